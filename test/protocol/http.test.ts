/**
 * The protocol over HTTP, on both transports. The project "protocol over HTTP" runs the other files
 * of this folder over it.
 */
import { once } from "node:events";
import { Agent, type IncomingMessage, request as requestOf } from "node:http";
import { defaultLimits } from "@copse/server";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type Hub, nativeUws, startHub } from "../support/hub.ts";
import { transports } from "../support/transports.ts";

type Headers = Record<string, string>;

describe.each(transports)("over %s", (transport) => {
  let hub: Hub;
  let url: string;

  beforeAll(async () => {
    hub = await startHub({
      uws: transport === "uws" ? await nativeUws() : null,
      origins: ["https://app.example.com"],
      isInsecure: true,
    });
    url = `${hub.page}/v1/http`;
  });
  afterAll(() => hub.destroy());

  async function opened(): Promise<Headers> {
    const answer = await fetch(url, { method: "POST" });
    expect(answer.status).toBe(200);
    const { connection } = (await answer.json()) as { connection: string };
    expect(connection).toMatch(/^[\w-]{22,}$/);
    return { "Copse-Connection": connection };
  }
  const up = (headers: Headers, n: number, frame: unknown): Promise<Response> =>
    fetch(`${url}?n=${n}`, { method: "POST", headers, body: JSON.stringify(frame) });
  const poll = async (headers: Headers, after: number): Promise<Record<string, unknown>[]> => {
    const answer = await fetch(`${url}?after=${after}`, { headers });
    expect([answer.status, answer.headers.get("content-type")]).toEqual([
      200,
      "application/x-ndjson",
    ]);
    return (await answer.text())
      .split("\n")
      .filter((line) => line !== "")
      .map((line) => JSON.parse(line) as Record<string, unknown>);
  };

  it("[H1] [H2] handles each frame once, even if it is repeated, and none after a gap", async () => {
    const headers = await opened();
    expect((await up(headers, 1, { id: 1, op: "connect" })).status).toBe(200);
    const create = { id: 2, op: "create", path: `/${transport}-`, sequential: true };
    expect((await up(headers, 2, create)).status).toBe(200);
    expect((await up(headers, 2, create)).status).toBe(200);
    expect((await up(headers, 4, { id: 4, op: "whoami" })).status).toBe(409);
    expect((await up(headers, 3, { id: 3, op: "children", path: "/" })).status).toBe(200);
    const frames: unknown[] = [];
    for (let after = 0; JSON.stringify(frames).split('"id":3').length < 2;) {
      const lines = await poll(headers, after);
      expect(lines.map(({ n }) => n)).toEqual(lines.map((_, at) => after + at + 1));
      frames.push(...lines.map(({ frame }) => frame));
      after += lines.length;
    }
    const children = (frames.flat() as { id: number; children?: string[] }[]).find(
      ({ id }) => id === 3,
    );
    expect(children?.children?.filter((name) => name.startsWith(`${transport}-`))).toHaveLength(1);
  });

  it("[H3] repeats unconfirmed messages, and streams new ones line by line", async () => {
    const headers = await opened();
    await up(headers, 1, { id: 1, op: "connect", readOnly: true });
    const [first] = await poll(headers, 0);
    expect(first).toMatchObject({ n: 1, frame: { id: 1 } });
    expect(await poll(headers, 0)).toEqual([first]);
    const answer = await fetch(`${url}?stream=1&after=1`, { headers });
    const reader = answer.body!.pipeThrough(new TextDecoderStream()).getReader();
    // The first line comes at once, so that a client notices if a proxy holds answers back.
    expect((await reader.read()).value).toBe("\n");
    for (const id of [2, 3]) {
      await up(headers, id, { id, op: "whoami" });
      expect(JSON.parse((await reader.read()).value!)).toMatchObject({ n: id, frame: { id } });
    }
    await reader.cancel();
    expect((await poll(headers, 2)).map(({ n }) => n)).toEqual([3]);
  });

  it("[H4] ends with the reason for the close, and then forgets the connection", async () => {
    const headers = await opened();
    await up(headers, 1, [
      { id: 1, op: "connect" },
      { id: 2, op: "close" },
    ]);
    const lines: Record<string, unknown>[] = [];
    while (lines.at(-1)?.["close"] === undefined)
      lines.push(...(await poll(headers, lines.length)));
    expect(lines.at(-1)).toEqual({ close: 1000, reason: "closed" });
    expect((await up(headers, 2, { id: 3, op: "whoami" })).status).toBe(410);
    const malformed = await opened();
    await up(malformed, 1, { op: "none" });
    expect(await poll(malformed, 0)).toMatchObject([{ close: 4400 }]);
    const bytes = await opened();
    const body = new Uint8Array([0x22, 0xff, 0x22]);
    await fetch(`${url}?n=1`, { method: "POST", headers: bytes, body });
    expect(await poll(bytes, 0)).toMatchObject([{ close: 1007 }]);
    const gone = await opened();
    expect((await fetch(url, { method: "DELETE", headers: gone })).status).toBe(200);
    expect((await up(gone, 1, { id: 1, op: "connect" })).status).toBe(410);
  });

  it("[H5] is for allowed origins, and needs the header of the connection", async () => {
    const origin = "https://app.example.com";
    const asked = await fetch(url, { method: "OPTIONS", headers: { Origin: origin } });
    expect([asked.status, asked.headers.get("access-control-allow-headers")]).toEqual([
      204,
      "Copse-Connection, Content-Type",
    ]);
    const allowed = await fetch(url, { method: "POST", headers: { Origin: origin } });
    expect([allowed.status, allowed.headers.get("access-control-allow-origin")]).toEqual([
      200,
      origin,
    ]);
    const foreign = { Origin: "https://evil.example.com" };
    for (const method of ["OPTIONS", "POST", "GET"]) {
      const refused = await fetch(url, { method, headers: foreign });
      expect([refused.status, refused.headers.get("access-control-allow-origin")]).toEqual([
        403,
        null,
      ]);
    }
    // No unread data remain before the next answer.
    const agent = new Agent({ keepAlive: true, maxSockets: 1 });
    for (const method of ["HEAD", "POST"]) {
      const request = requestOf(url, { method, agent }).end();
      const [answer] = (await once(request, "response")) as [IncomingMessage];
      expect(answer.statusCode).toBe(method === "HEAD" ? 405 : 200);
      await once(answer.resume(), "end");
    }
    agent.destroy();
    expect((await fetch(`${url}?after=0`)).status).toBe(400);
    expect((await fetch(`${url}?after=0`, { headers: { "Copse-Connection": "x" } })).status).toBe(
      410,
    );
    expect((await fetch(`${url}?cluster=another`, { method: "POST" })).status).toBe(421);
  });

  it("[H2] buffers at most two incoming frames", async () => {
    const headers = await opened();
    const { port, hostname } = new URL(url);
    // Each request announces a frame of the largest size, and sends only its first byte.
    const half = async (): Promise<{ status: Promise<number>; end: () => void }> => {
      const request = requestOf({
        port,
        hostname,
        path: "/v1/http?n=1",
        method: "POST",
        headers: { ...headers, "Content-Length": defaultLimits.frameBytes },
      });
      request.on("error", () => {});
      const status = once(request, "response").then(([answer]) => answer.statusCode as number);
      status.catch(() => {});
      request.write("{");
      return { status, end: () => request.destroy() };
    };
    const halves = [await half(), await half(), await half()];
    expect(await Promise.race(halves.map(({ status }) => status))).toBe(429);
    for (const { end } of halves) end();
    await expect
      .poll(async () => (await up(headers, 1, { id: 1, op: "connect" })).status)
      .toBe(200);
  });

  it("[H6] has the limits of a WebSocket", async () => {
    const headers = await opened();
    await up(headers, 1, { id: 1, op: "connect", readOnly: true });
    const large = { id: 2, op: "get", path: "x".repeat(2 * 1_048_576) };
    await up(headers, 2, large).catch(() => null);
    const lines: Record<string, unknown>[] = [];
    while (lines.at(-1)?.["close"] === undefined)
      lines.push(...(await poll(headers, lines.length)));
    expect(lines.at(-1)).toMatchObject({ close: 1009 });
  });
});

describe("[C15] is not closed as too slow", () => {
  const stallMs = 4_500;
  let hub: Hub;
  beforeAll(async () => {
    hub = await startHub({ budgets: { stallMs } });
  });
  afterAll(() => hub.destroy());

  it("[H3] a client that reads its stream", { tags: "ci" }, async () => {
    const url = `${hub.page}/v1/http`;
    const { connection } = (await (await fetch(url, { method: "POST" })).json()) as Headers;
    const headers = { "Copse-Connection": connection! };
    const stream = await fetch(`${url}?stream=1&after=0`, { headers });
    await fetch(`${url}?n=1`, { method: "POST", headers, body: '{"id":1,"op":"connect"}' });
    // The answer ends in time for the request that confirms it.
    expect(await stream.text()).not.toContain('"close"');
    await fetch(url, { method: "DELETE", headers });
  });

  it("[N2] a request that waits for a change", { tags: "ci" }, async () => {
    const url = `${hub.page}/v1/znodes/awaited`;
    await fetch(url, { method: "PUT", body: "same" });
    const begun = performance.now();
    expect(await (await fetch(`${url}?wait=${stallMs + 1_500}ms`)).text()).toBe("same");
    expect(performance.now() - begun).toBeGreaterThan(stallMs + 1_000);
  });
});

it("[C2] [H5] accepts the hub's own page through a forwarded port", { tags: "ci" }, async () => {
  const hub = await startHub({ localPages: "own", advertise: "wss://hub.example/v1" } as object);
  const own = `http://127.0.0.1:${hub.port}`;
  const statusFor = async (origin: string): Promise<number> =>
    (await fetch(`${own}/v1/http`, { method: "POST", headers: { origin } })).status;
  expect(await statusFor("http://127.0.0.1:1")).toBe(403);
  expect(await statusFor(own)).toBe(200);
  await hub.destroy();
});
