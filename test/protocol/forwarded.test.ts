/** A hub that trusts loopback, behind a proxy that it does not know of. */
import { openPolicy } from "@copse/replica";
import { expect, it } from "vitest";
import { WebSocket } from "ws";
import { type Hub, nativeUws, startHub } from "../support/hub.ts";
import { RawClient } from "../support/raw-client.ts";
import { RecordedMember } from "../support/recorded-member.ts";
import { transports } from "../support/transports.ts";

type Headers = Record<string, string>;

const visitor = { "X-Forwarded-For": "203.0.113.9" };
const put = async ({ page }: Hub, headers: Headers): Promise<number> =>
  (await fetch(`${page}/v1/znodes/a`, { method: "PUT", headers })).status;
const open = ({ url }: Hub, headers: Headers): Promise<RawClient> =>
  RawClient.over(new WebSocket(url, { headers }));

it.each(transports)("[A5] refuses a client of another machine over %s", async (transport) => {
  const hub = await startHub({ uws: transport === "ws" ? null : await nativeUws() });
  const foreign: Headers[] = [
    visitor,
    { "X-Forwarded-For": "127.0.0.1, 203.0.113.9" },
    { "X-Forwarded-For": "10.0.0.7, 127.0.0.1" },
    { Forwarded: 'proto=https;for="[2001:db8::1]:80"' },
    { Forwarded: "for=unknown" },
    { "X-Real-IP": "203.0.113.9" },
  ];
  for (const headers of foreign) {
    const { error } = await (await open(hub, headers)).ask({ op: "connect" });
    expect(error).toMatchObject({
      code: "AUTH_FAILED",
      message: expect.stringMatching(/init.*--insecure/),
    });
    expect(await put(hub, headers)).toBe(401);
  }
  expect(await put(hub, { "X-Forwarded-For": "::ffff:127.0.0.1, ::1" })).toBe(201);
});

it("[A5] lets it in with --insecure, or without the rights of loopback if the root is closed", async () => {
  expect(await put(await startHub({ isInsecure: true }), visitor)).toBe(201);
  const hub = await startHub();
  const [near, far] = [await open(hub, {}), await open(hub, visitor)];
  await near.ask({ op: "connect" });
  await near.ask({
    op: "setAcl",
    path: "/",
    acl: [{ scheme: "ip", id: "127.0.0.1", perms: ["admin", "create"] }],
  });
  await far.ask({ op: "connect" });
  expect(await far.ask({ op: "create", path: "/a" })).toMatchObject({ error: { code: "NO_AUTH" } });
});

it.each([
  ["", true],
  ["127.0.0.1", false],
])("[A5] closes the connection from %j after its admin's logout: %s", async (address, closes) => {
  const member = await RecordedMember.serving({ policy: { ...openPolicy, trustsLoopback: true } });
  await member.connect(1, { auth: [{ scheme: "super", credential: "super" }] }, { address });
  expect(await member.ask(1, { id: 2, op: "whoami" })).toMatchObject({ admin: true });
  await member.ask(1, { id: 3, op: "logout" });
  expect(member.sent.includes("1 closed with 4401")).toBe(closes);
});

it.each(transports)("[A5] takes a foreign Host for a proxy over %s", async (transport) => {
  const hub = await startHub({ uws: transport === "ws" ? null : await nativeUws() });
  const codeFor = async (Host: string): Promise<unknown> =>
    (await (await open(hub, { Host })).ask({ op: "connect" }))["error"]?.code;
  for (const host of ["shop.example", "localhost.example:80", "203.0.113.9", "[2001:db8::1]:80"])
    expect(await codeFor(host), host).toBe("AUTH_FAILED");
  for (const host of ["localhost:5173", "App.localhost", "127.0.0.1:1", "[::1]:8080"])
    expect(await codeFor(host), host).toBeUndefined();
});
