import { once } from "node:events";
import { readFileSync } from "node:fs";
import { defaultLimits } from "@copse/protocol";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import WebSocket from "ws";
import { type Hub, startHub } from "../support/hub.ts";
import { RawClient } from "../support/raw-client.ts";
import { upgrade } from "../support/raw-socket.ts";

let hub: Hub;

beforeAll(async () => {
  hub = await startHub({ origins: ["https://app.example.com"], isInsecure: true });
});
afterAll(() => hub.destroy());

async function get(path: string): Promise<{ status: number; text: string; headers: Headers }> {
  const response = await fetch(`${hub.page}${path}`);
  return { status: response.status, text: await response.text(), headers: response.headers };
}

describe("the upgrade", () => {
  it("[C1] accepts copse.v1 or no subprotocol, and refuses others", async () => {
    expect(await upgrade(hub.port, "/v1", { "Sec-WebSocket-Protocol": "copse.v1" })).toBe(101);
    expect(await upgrade(hub.port, "/v1", { "Sec-WebSocket-Protocol": "other, copse.v1" })).toBe(
      101,
    );
    expect(await upgrade(hub.port, "/v1")).toBe(101);
    expect(await upgrade(hub.port, "/v1", { "Sec-WebSocket-Protocol": "copse.v2" })).toBe(400);
    expect(await upgrade(hub.port, "/elsewhere")).toBe(404);
  });

  it("[C1] treats an upgrade of the root as one of /v1", async () => {
    expect(await upgrade(hub.port, "/")).toBe(101);
    expect(await upgrade(hub.port, "/", { Origin: "https://other.example" })).toBe(403);
  });

  it("[C1] selects copse.v1 if it was offered", async () => {
    const client = await RawClient.open(hub.url, { protocols: ["x", "copse.v1"] });
    expect(client.socket.protocol).toBe("copse.v1");
    await client.cut();
  });

  it.each([
    ["http://127.0.0.1:5173", 101],
    ["http://localhost:1234", 101],
    ["https://[::1]", 101],
    ["https://app.example.com", 101],
    ["https://app.example.com:444", 403],
    ["http://evil.example.com", 403],
    ["null", 403],
    ["http://127.0.0.1.evil.com", 403],
    ["file://127.0.0.1", 403],
  ])("[C2] origin %s gets %i", async (origin, status) => {
    expect(await upgrade(hub.port, "/v1", { Origin: origin, Host: "evil.example.com" })).toBe(
      status,
    );
  });
});

describe("plain HTTP", () => {
  it("[C3] serves health, readiness and metrics", async () => {
    // Until the first session, the member reports that it is not ready.
    await (await RawClient.connect(hub.url)).cut();
    expect(await get("/healthz")).toMatchObject({ status: 200, text: "ok\n" });
    expect((await get("/readyz")).status).toBe(200);
    const { status, text } = await get("/metrics");
    expect(status).toBe(200);
    const names = text.split("\n").filter((line) => line !== "" && !line.startsWith("#"));
    expect(names.length).toBeGreaterThan(20);
    expect(names.filter((name) => !name.startsWith("copse_"))).toEqual([]);
    for (const limit of Object.keys(defaultLimits))
      expect(text).toContain(`copse_limit{limit="${limit}"}`);
  });

  it("[C3] answers a plain GET of the endpoint with 426, and other paths with 404", async () => {
    expect((await get("/v1")).status).toBe(426);
    expect((await get("/etc/passwd")).status).toBe(404);
    expect((await get("/..%2f..%2fpackage.json")).status).toBe(404);
    expect((await fetch(`${hub.page}/`, { method: "POST" })).status).toBe(405);
  });
});

describe("the first message", () => {
  it("[C6] must be connect", async () => {
    const client = await RawClient.open(hub.url);
    client.send({ id: 1, op: "get", path: "/" });
    expect((await client.closed).code).toBe(4400);
  });

  it("[C6] comes once", async () => {
    const client = await RawClient.connect(hub.url);
    client.send({ id: 7, op: "connect" });
    expect((await client.closed).code).toBe(4400);
  });

  it("[C6] [M1] may be followed at once by requests, in its own frame too", async () => {
    const client = await RawClient.open(hub.url);
    client.send([
      { id: 1, op: "connect" },
      { id: 2, op: "exists", path: "/" },
    ]);
    client.send({ id: 3, op: "ping" });
    expect((await client.reply(2))["stat"]).toMatchObject({ version: 0 });
    expect((await client.reply(3))["error"]).toBeUndefined();
    await client.cut();
  });

  it("[C10] announces every limit", async () => {
    const client = await RawClient.connect(hub.url);
    expect(client.session["limits"]).toEqual(defaultLimits);
    await client.cut();
  });
});

describe("limits", () => {
  it("[C7] more unanswered requests than allowed close with 4429; as many as allowed do not", async () => {
    const full = await RawClient.connect(hub.url);
    full.sendAll(
      Array.from({ length: 1_000 }, () => ({ op: "create", path: "/full-", sequential: true })),
    );
    full.skipTo(1_001);
    expect((await full.reply(1_001))["error"]).toBeUndefined();
    await full.cut();
    const over = await RawClient.connect(hub.url);
    over.sendAll(
      Array.from({ length: 1_001 }, () => ({ op: "create", path: "/full-", sequential: true })),
    );
    expect((await over.closed).code).toBe(4429);
  });

  it("[C8] [C9] apply to deletes, ephemerals, watches and subscriptions", async () => {
    const limits = {
      ...defaultLimits,
      recursiveDeletes: 3,
      ephemerals: 2,
      watches: 2,
      subscriptions: 1,
    };
    const small = await startHub({ limits });
    const client = await RawClient.connect(small.url);
    for (const path of ["/a", "/a/1", "/a/2", "/a/3"]) await client.ask({ op: "create", path });
    expect(await client.ask({ op: "delete", path: "/a", recursive: true })).toMatchObject({
      error: { code: "TOO_LARGE", path: "/a" },
    });
    await client.ask({ op: "delete", path: "/a/3" });
    expect(await client.ask({ op: "delete", path: "/a", recursive: true })).toMatchObject({
      deleted: 3,
    });
    for (const path of ["/1", "/2"])
      expect((await client.ask({ op: "create", path, ephemeral: true }))["error"]).toBeUndefined();
    expect(await client.ask({ op: "create", path: "/3", ephemeral: true })).toMatchObject({
      error: { code: "QUOTA_EXCEEDED" },
    });
    for (const path of ["/1", "/2"])
      expect((await client.ask({ op: "get", path, watch: true }))["error"]).toBeUndefined();
    expect((await client.ask({ op: "get", path: "/1", watch: true }))["error"]).toBeUndefined();
    expect(await client.ask({ op: "addWatch", path: "/9", mode: "recursive" })).toMatchObject({
      error: { code: "QUOTA_EXCEEDED" },
    });
    expect((await client.ask({ op: "subscribe", path: "/", scope: "node" }))["sub"]).toBe(1);
    expect(await client.ask({ op: "subscribe", path: "/1", scope: "node" })).toMatchObject({
      error: { code: "QUOTA_EXCEEDED" },
    });
    await client.cut();
    await small.destroy();
  });

  it("[C9] a connection has 1 000 subscriptions to one path and scope, counted from the first", async () => {
    const client = await RawClient.connect(hub.url);
    const alike = { op: "subscribe", path: "/none", scope: "node" };
    await client.ask({ ...alike, scope: "children" });
    const ids = client.sendAll(Array.from({ length: 1_000 }, () => alike));
    expect(await client.reply(ids.at(-1)!)).toMatchObject({ sub: 1_001 });
    expect(await client.ask(alike)).toMatchObject({ error: { code: "QUOTA_EXCEEDED" } });
    await client.ask({ op: "unsubscribe", sub: 2 });
    expect(await client.ask(alike)).toMatchObject({ sub: 2 });
    await client.cut();
  });

  it("[C11] a reply over 16 MiB is TOO_LARGE, and pages fit", { tags: "ci" }, async () => {
    const client = await RawClient.connect(hub.url);
    await client.ask({ op: "create", path: "/big" });
    for (let at = 0; at < 20; at++)
      await client.ask({ op: "create", path: `/big/${at}`, data: "x".repeat(1_000_000) });
    const gets = Array.from({ length: 20 }, (_, at) => ({ op: "get", path: `/big/${at}` }));
    expect(await client.ask({ op: "read", ops: gets })).toMatchObject({
      error: { code: "TOO_LARGE" },
    });
    expect((await client.ask({ op: "read", ops: gets.slice(0, 10) }))["results"]).toHaveLength(10);
    await client.cut();
  });

  it("[C11] a reply just below it arrives whole, and before later ones", async () => {
    const client = await RawClient.connect(hub.url);
    await client.ask({ op: "create", path: "/long", data: "é".repeat(500_000) });
    await client.ask({ op: "exists", path: "/long", watch: true });
    const gets = Array.from({ length: 16 }, () => ({ op: "get", path: "/long" }));
    const ids = client.sendAll([
      { op: "read", ops: gets },
      { op: "set", path: "/long", data: "new" },
      { op: "close" },
    ]);
    const [read, set] = await Promise.all(ids.map((id) => client.reply(id)));
    expect(read!["results"]).toEqual(
      gets.map(() => expect.objectContaining({ data: "é".repeat(500_000) })),
    );
    const event = client.received.findIndex(({ event }) => event !== undefined);
    expect(client.received.indexOf(read!)).toBeLessThan(event);
    expect(event).toBeLessThan(client.received.indexOf(set!));
    expect(await client.closed).toMatchObject({ code: 1000 });
  });
});

it.each([
  ["/config/site", "/v1/znodes/config/site "],
  ["/v1/config/site", "/v1/znodes/config/site "],
  ["/%3Cb%3E", "/v1/znodes/PATH "],
  ["/health", "/healthz"],
])("the 404 for %s names the right route", async (path, route) => {
  expect(await get(path)).toMatchObject({ status: 404, text: expect.stringContaining(route) });
});

it.each([
  ["getData", /did you mean get\?$/],
  ["get_children", /did you mean children\?$/],
  ["getACL", /did you mean getAcl\?$/],
  ["constructor", /know the op$/],
])("the refusal of the op %s names the right one, if there is any", async (op, advice) => {
  const client = await RawClient.connect(hub.url);
  expect(await client.ask({ op, path: "/" })).toMatchObject({
    error: { code: "UNIMPLEMENTED", message: expect.stringMatching(advice) },
  });
  await client.cut();
});

it("the conversation that opens the SPEC can be pasted", async () => {
  const spec = readFileSync(new URL("../../packages/protocol/SPEC.md", import.meta.url), "utf8");
  const [typed, shown] = [...spec.matchAll(/```text\n([^`]*)\n```/g)].map(([, block]) =>
    block!.split("\n"),
  );
  const socket = new WebSocket(`ws://127.0.0.1:${hub.port}`);
  const received: unknown[] = [];
  socket.on("message", (frame) => received.push(JSON.parse(String(frame))));
  await once(socket, "open");
  for (const line of typed!) socket.send(line);
  await once(socket, "close");
  expect(received.flat()).toMatchObject(shown!.map((line) => JSON.parse(line)));
});
