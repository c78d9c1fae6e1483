/** Programs without a client can use znodes over plain HTTP, with the commands of the guide. */
import { readFileSync } from "node:fs";
import * as http from "node:http";
import { createConnection } from "node:net";
import { connect } from "@copse/client";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { type Hub, nativeUws, startHub } from "../support/hub.ts";
import { mayUse } from "../support/machine.ts";
import { Process, root } from "../support/processes.ts";
import { transports } from "../support/transports.ts";

let hub: Hub;
let base: string;

const put = (path: string, body: string | Uint8Array, headers = {}): Promise<Response> =>
  fetch(base + path, { method: "PUT", body: body as BodyInit, headers });

const basicOf = (credential: string): string => `Basic ${btoa(credential)}`;

/** `fetch` does not let a program set these headers. */
const statusFor = (headers: http.OutgoingHttpHeaders, path = "/"): Promise<number | undefined> =>
  new Promise((resolve, reject) => {
    http
      .get(base + path, { headers }, (response) => resolve(response.resume().statusCode))
      .on("error", reject);
  });

describe.each(transports)("a znode over HTTP, by %s", (transport) => {
  beforeAll(async () => {
    hub = await startHub({ uws: transport === "uws" ? await nativeUws() : null });
    base = `http://127.0.0.1:${hub.port}/v1/znodes`;
  });
  afterAll(() => hub.destroy());

  it("[N1] is read with its type and its tag", async () => {
    expect((await put("/types/json", '{"a":1}')).status).toBe(201);
    await put("/types/text", "a: é");
    await put("/types/bytes", Uint8Array.of(255, 0));
    const found = await Promise.all(
      ["json", "text", "bytes"].map((name) => fetch(`${base}/types/${name}`)),
    );
    expect(found.map(({ headers }) => headers.get("content-type"))).toEqual([
      "application/json",
      "text/plain; charset=utf-8",
      "application/octet-stream",
    ]);
    expect(new Uint8Array(await found[2]!.arrayBuffer())).toEqual(Uint8Array.of(255, 0));
    const tag = found[0]!.headers.get("etag")!;
    expect((await fetch(`${base}/types/json`, { headers: { "If-None-Match": tag } })).status).toBe(
      304,
    );
    const names = await fetch(`${base}/types?children`);
    expect(await names.json()).toEqual({ children: ["bytes", "json", "text"] });
    const missing = await fetch(`${base}/none`);
    expect([missing.status, (await missing.json()).error.code]).toEqual([404, "NO_NODE"]);
    expect((await fetch(`${base}/%ff`)).status).toBe(400);
  });

  it("[N2] can be awaited until it changes", async () => {
    const tag = (await put("/waited", "1")).headers.get("etag")!;
    const waiting = fetch(`${base}/waited?wait=30s`, { headers: { "If-None-Match": tag } });
    const next = fetch(`${base}/waited?wait=30s`);
    await expect.poll(() => hub.member.figures.watches).toBe(2);
    await put("/waited", "2");
    expect(await (await waiting).text()).toBe("2");
    expect(await (await next).text()).toBe("2");
    const late = await fetch(`${base}/waited?wait=30s`, { headers: { "If-None-Match": tag } });
    expect(await late.text()).toBe("2");
    const same = { headers: { "If-None-Match": late.headers.get("etag")! } };
    expect((await fetch(`${base}/waited?wait=20ms`, same)).status).toBe(304);
  });

  it("[N3] can be followed as events, also from the last one", async () => {
    await put("/followed", "one\nline");
    const events = async (headers = {}): Promise<() => Promise<string>> => {
      const { body } = await fetch(`${base}/followed?stream`, { headers });
      const reader = body!.pipeThrough(new TextDecoderStream()).getReader();
      return async () => (await reader.read()).value ?? "";
    };
    const next = await events();
    const first = await next();
    expect(first).toMatch(/^id: \d+\ndata: one\ndata: line\n\n$/);
    await put("/followed", "two");
    const second = await next();
    expect(second).toMatch(/^id: \d+\ndata: two\n\n$/);
    await fetch(`${base}/followed`, { method: "DELETE" });
    expect(await next()).toMatch(/event: deleted\n/);
    const again = await events({ "Last-Event-ID": /\d+/.exec(first)![0] });
    expect(await again()).toContain("data: two");
  });

  it("[N2] [N3] sends every change in order while it is written", { tags: "ci" }, async () => {
    let isWriting = true;
    const writer = await connect(hub.url);
    await writer.create("/busy", "0");
    const writing = (async () => {
      for (let at = 1; isWriting; at++) await writer.set("/busy", String(at));
    })();
    const idsOf = async (): Promise<number[]> => {
      const { body } = await fetch(`${base}/busy?stream`);
      let text = "";
      for await (const part of body!.pipeThrough(new TextDecoderStream())) {
        text += part;
        if ((text.match(/^id: /gm) ?? []).length > 5) break;
      }
      return [...text.matchAll(/^id: (\d+)$/gm)].map(([, id]) => Number(id));
    };
    for (let round = 0; round < 20; round++) {
      const streams = await Promise.all(Array.from({ length: 5 }, idsOf));
      for (const ids of streams) expect(ids).toEqual([...ids].sort((a, b) => a - b));
      const polls = Array.from({ length: 10 }, () => fetch(`${base}/busy?wait=60s`));
      for (const { status } of await Promise.all(polls)) expect(status).toBe(200);
    }
    isWriting = false;
    await writing;
    await writer.close();
  });

  it("[N4] accepts several first writes at once", { tags: "ci" }, async () => {
    for (let at = 0; at < 20; at++) {
      const writes = Array.from({ length: 8 }, (_, by) => put(`/first/${at}`, `${by}`));
      const statuses = (await Promise.all(writes)).map(({ status }) => status);
      expect(statuses.sort()).toEqual([200, 200, 200, 200, 200, 200, 200, 201]);
    }
  });

  it("[N4] is written only if its version matches", async () => {
    expect((await put("/n", "1", { "If-None-Match": "*" })).status).toBe(201);
    expect((await put("/n", "2", { "If-None-Match": "*" })).status).toBe(412);
    const tag = (await put("/n", "2")).headers.get("etag")!;
    const both = await Promise.all([
      put("/n", "3", { "If-Match": tag }),
      put("/n", "4", { "If-Match": tag }),
    ]);
    expect(both.map(({ status }) => status).sort()).toEqual([200, 412]);
    expect((await put("/none", "", { "If-Match": "*" })).status).toBe(412);
    await put("/n/below", "");
    const remove = (query = "", headers = {}): Promise<Response> =>
      fetch(`${base}/n${query}`, { method: "DELETE", headers });
    expect((await remove("", { "If-Match": tag })).status).toBe(412);
    expect((await remove()).status).toBe(409);
    expect((await remove("?recursive")).status).toBe(204);
    for (const length of [1_100_000, 3_000_000])
      expect((await put("/large", "x".repeat(length))).status).toBe(413);
    // One is that of the slow upload.
    await expect.poll(() => hub.member.figures.sessions).toBeLessThan(2);
  });

  it("[N5] has the permissions of the caller", { tags: "ci" }, async () => {
    const client = await connect(hub.url, {
      auth: () => [{ scheme: "digest", credential: "ann:secret" }],
    });
    await client.create("/own", "x", { acl: [{ scheme: "auth", id: "", perms: ["read"] }] });
    await client.close();
    const anonymous = await fetch(`${base}/own`);
    expect([anonymous.status, (await anonymous.json()).error.code]).toEqual([401, "NO_AUTH"]);
    expect(anonymous.headers.get("www-authenticate")).toMatch(/^Bearer /);
    expect(await statusFor({ Authorization: basicOf("ann:wrong") }, "/own")).toBe(403);
    const headers = { Authorization: basicOf("ann:secret") };
    expect(await (await fetch(`${base}/own`, { headers })).text()).toBe("x");
    expect((await fetch(`${base}/own`, { headers: { Authorization: "Bearer x" } })).status).toBe(
      401,
    );
    expect((await fetch(`${base}/own`, { headers: { Authorization: "x" } })).status).toBe(400);
    expect(await statusFor({ Origin: "https://elsewhere.example" })).toBe(403);
  });

  it("[N6] refuses foreign host names that point to this machine", async () => {
    expect(await statusFor({ Host: "rebound.example" })).toBe(421);
    expect(await statusFor({ Host: "app.localhost:5173" })).toBe(200);
    expect(await statusFor({ Host: "localhost.example" })).toBe(421);
    expect(await statusFor({ Host: "rebound.example", Authorization: basicOf("x:y") })).toBe(421);
    expect(await statusFor({ Host: "rebound.example", Authorization: "Bearer x" })).toBe(401);
    expect(await statusFor({ Host: `localhost:${hub.port}` })).toBe(200);
  });

  it("has a description for tools", async () => {
    const { paths } = await (await fetch(base.replace("znodes", "openapi.json"))).json();
    expect(Object.keys(paths["/v1/znodes/{path}"])).toEqual(["parameters", "get", "put", "delete"]);
  });

  it("the commands of the guide work, block by block", { tags: "ci" }, async () => {
    mayUse("the commands of the HTTP guide", ["curl", "curl"]);
    const page = readFileSync(`${root}/apps/docs/http.md`, "utf8");
    const blocks = [...page.matchAll(/^```text\n([\s\S]*?)^```/gm)].map(([, block]) => block!);
    const outputs: string[] = [];
    for (const block of blocks.filter((one) => one.includes("curl "))) {
      const run = new Process("sh", ["-ec", block.replaceAll(":7181", `:${hub.port}`)]);
      expect([await run.exited, block]).toEqual([0, block]);
      outputs.push(run.out);
    }
    expect(outputs[0]).toBe('{"theme":"dark"}{"children":["web"]}');
    expect(outputs[1]).toBe("");
    expect(outputs[2]).toMatch(/^\{"theme":"light"\}id: \d+\ndata: \{"theme":"light"\}\n\n$/);
  });
});

it("[N2] ?wait=500 is half a second", { tags: "ci" }, async () => {
  const hub = await startHub();
  onTestFinished(() => hub.destroy());
  const signal = AbortSignal.timeout(20_000);
  expect((await fetch(`${hub.page}/v1/znodes/?wait=500`, { signal })).status).toBe(200);
});

describe("[N3] a stream is forgotten if its client leaves", () => {
  const request = "GET /v1/znodes/a?stream HTTP/1.1\r\nHost: localhost\r\n";

  it.each(transports)("while its password is checked, by %s", async (transport) => {
    const own = await startHub({ uws: transport === "uws" ? await nativeUws() : null });
    onTestFinished(own.destroy);
    const socket = createConnection(own.port, "127.0.0.1").resume();
    socket.end(`${request}Authorization: ${basicOf("ann:secret")}\r\n\r\n`);
    await expect.poll(() => own.metrics()).toContain("copse_derivations_total 1");
    await expect.poll(() => own.member.figures.connections).toBe(0);
  });

  it("while it waits behind another one", async () => {
    const own = await startHub({ uws: null });
    onTestFinished(own.destroy);
    const socket = createConnection(own.port, "127.0.0.1");
    socket.write(`${request}\r\n`.repeat(2));
    await expect.poll(() => own.member.figures.subscriptions).toBe(2);
    socket.destroy();
    await expect.poll(() => own.member.figures.connections).toBe(0);
  });
});

it("[N6] accepts the host of an origin with a port", async () => {
  const origins = ["http://plain.example:8080", "https://app.example:8443"];
  const own = await startHub({ origins, isInsecure: true });
  onTestFinished(own.destroy);
  base = `http://127.0.0.1:${own.port}/v1/znodes`;
  const hosts = ["plain.example:8080", "app.example:8443", "other.example:8443"];
  expect(await Promise.all(hosts.map((host) => statusFor({ host })))).toEqual([200, 200, 421]);
});

it.each(transports)("[C13] refuses an unfinished upload over its budget, by %s", async (by) => {
  const uws = by === "uws" ? await nativeUws() : null;
  const own = await startHub({ uws, budgets: { receivedBytesPerAddress: 2_500_000 } });
  onTestFinished(own.destroy);
  const url = `${own.page}/v1/znodes/a`;
  const body = "x".repeat(1_000_000);
  const uploads = Array.from({ length: 6 }, () => http.request(url, { method: "PUT" }));
  const answer = new Promise<http.IncomingMessage>((resolve) => {
    for (const upload of uploads) upload.on("response", resolve).on("error", () => {});
  });
  for (const upload of uploads) upload.flushHeaders();
  await expect.poll(() => own.member.figures.sessions).toBe(uploads.length);
  for (const upload of uploads) upload.write(body);
  expect((await answer).statusCode).toBe(503);
  for (const upload of uploads) upload.destroy();
  await expect.poll(() => own.member.figures.connections).toBe(0);
  expect((await fetch(url, { method: "PUT", body })).status).toBe(201);
  expect(await (await fetch(url)).text()).toHaveLength(body.length);
});

it.each(transports)(
  "stores nothing of an upload that breaks off, by %s",
  { tags: "ci" },
  async (by) => {
    const own = await startHub({ uws: by === "uws" ? await nativeUws() : null });
    onTestFinished(own.destroy);
    const url = `${own.page}/v1/znodes/a`;
    for (const headers of [{}, { "Content-Length": "100" }]) {
      const upload = http.request(url, { method: "PUT", headers }).on("error", () => {});
      upload.write("a part");
      await expect.poll(() => own.member.figures.sessions).toBe(1);
      upload.destroy();
      await expect.poll(() => own.member.figures.sessions).toBe(0);
    }
    expect((await fetch(url)).status).toBe(404);
  },
);
