/** The servers to which the inspector may connect. */
import { expect, it } from "vitest";
import { pagePolicy } from "../src/clients/http/page-policy.ts";

const sourcesFor = (urls: string[]) => /connect-src ([^;]*)/.exec(pagePolicy([], urls))![1];

it("lists the origins of advertised URLs, and no other text", () => {
  const odd = [
    "ws://a; script-src *",
    "ws://*.example",
    "ws://[::1]:1/v1",
    "ws://u:p@c",
    "ftp://d",
  ];
  expect(sourcesFor(["wss://a/copse/v1", ...odd, "ws://b:7181"])).toBe(
    "'self' wss://a https://a ws://b:7181 http://b:7181",
  );
});

it("lists nothing for members that share a proxy", () => {
  expect(sourcesFor(["wss://a/v1", "wss://a/v1"])).toBe("'self'");
});

it("stays short beside many edges, and keeps the first URLs", () => {
  const sources = sourcesFor(Array.from({ length: 500 }, (_, at) => `wss://server-${at}.example`))!;
  expect(sources).toContain("wss://server-8.example");
  expect(sources.length).toBeLessThan(1_600);
});
