/** The settings with which a hub trusts clients without a credential. */
import { completeConfig, isTrusting, type ServerConfig } from "@copse/server";
import { pino } from "pino";
import { expect, it } from "vitest";

function trusts(settings: Partial<ServerConfig>): boolean {
  const logger = pino({ level: "silent" });
  return isTrusting(completeConfig({ dataDirectory: "", logger, onFatal: () => {}, ...settings }));
}

it("a public admin port exposes the hub only if it serves the inspector", () => {
  const adminListen = { host: "0.0.0.0", port: 0 };
  expect(trusts({ adminListen })).toBe(true);
  expect(trusts({ inspector: "admin", adminListen: { host: "127.0.0.1", port: 0 } })).toBe(true);
  expect(trusts({ inspector: "admin", adminListen })).toBe(false);
});

it("a host name is not on loopback because it begins like such an address", () => {
  expect(trusts({ advertise: "ws://127.0.0.2:7181" })).toBe(true);
  expect(trusts({ advertise: "wss://127.pr.example.com" })).toBe(false);
});
