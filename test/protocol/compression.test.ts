/** Long values are compressed on the wire, and nothing else is. */
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import type { Socket } from "node:net";
import { buffer } from "node:stream/consumers";
import { constants, deflateRawSync, gunzipSync, type ZlibOptions } from "node:zlib";
import { connect } from "@copse/client";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { WebSocket } from "ws";
import { catalog } from "../support/catalog.js";
import { type Hub, startHub } from "../support/hub.ts";
import { type Message, RawClient } from "../support/raw-client.ts";
import { closeCodeFor, frame } from "../support/raw-socket.ts";
import { Relay } from "../support/relay.ts";

const origin = "http://localhost";
const asPage = { Origin: origin, "Sec-WebSocket-Extensions": "permessage-deflate" };
const accepted = "permessage-deflate; server_no_context_takeover; client_no_context_takeover";
const shop = catalog(100_000);
let hub: Hub;
let writer: RawClient;

beforeAll(async () => {
  hub = await startHub({ uws: null });
  writer = (await RawClient.connect(hub.url)).answering();
  await writer.ask({ op: "create", path: "/shop", data: shop });
});
afterAll(() => hub.destroy());

interface Page {
  readonly client: RawClient;
  /** Returns the bytes since the last call. */
  wire(): Buffer;
}

/** By default it compresses every message, like a browser. */
async function openPage(terms: Message = {}, url = hub.url, threshold = 0): Promise<Page> {
  const socket = new WebSocket(url, { origin, perMessageDeflate: { threshold } });
  const upgraded = once(socket, "upgrade");
  const client = await RawClient.over(socket);
  const chunks: Buffer[] = [];
  ((await upgraded)[0].socket as Socket).prependListener("data", (chunk: Buffer) =>
    chunks.push(chunk),
  );
  await client.ask({ op: "connect", ...terms });
  chunks.length = 0;
  return { client, wire: () => Buffer.concat(chunks.splice(0)) };
}

function extensionsFor(headers: Record<string, string>, port = hub.port): Promise<unknown> {
  const key = { "Sec-WebSocket-Key": "dGhlIHNhbXBsZSBub25jZQ==", "Sec-WebSocket-Version": "13" };
  const all = { Connection: "Upgrade", Upgrade: "websocket", ...key, ...headers };
  const asked = request({ host: "127.0.0.1", port, path: "/v1", headers: all }).end();
  return once(asked, "upgrade").then(([response, socket]) => {
    socket.destroy();
    return response.headers["sec-websocket-extensions"];
  });
}

function deflated(text: string | Buffer, options: ZlibOptions = {}): Buffer {
  return deflateRawSync(text, { finishFlush: constants.Z_SYNC_FLUSH, ...options }).subarray(0, -4);
}

const compressedFrame = (payload: Buffer, fin = true): Buffer =>
  frame(1, payload, { rsv: 0x40, fin });

describe("[C4] the offer", () => {
  it.each([
    ["permessage-deflate", accepted],
    ["permessage-deflate; client_max_window_bits", accepted],
    ['permessage-deflate;client_max_window_bits="10" ; client_no_context_takeover', accepted],
    ["permessage-deflate; server_max_window_bits=10, x-other, permessage-deflate", accepted],
    ["permessage-deflate; server_max_window_bits=10", undefined],
    ["permessage-deflate; client_max_window_bits=16", undefined],
    ["permessage-deflate; client_max_window_bits; client_max_window_bits=9", undefined],
    ["permessage-deflate; unknown", undefined],
    ["x-webkit-deflate-frame", undefined],
    [';,="', undefined],
  ])("%s of a page", async (offer, answer) => {
    expect(await extensionsFor({ ...asPage, "Sec-WebSocket-Extensions": offer })).toBe(answer);
  });

  it("of a program counts only if it asks for no context", async () => {
    const offer = (text: string) => extensionsFor({ "Sec-WebSocket-Extensions": text });
    expect(await offer("permessage-deflate; client_max_window_bits")).toBe(undefined);
    expect(await offer("permessage-deflate; server_no_context_takeover")).toBe(accepted);
  });

  const webKit = "AppleWebKit/605.1.15 (KHTML, like Gecko)";
  it.each([
    [`(Macintosh; Intel Mac OS X 10_15_7) ${webKit} Version/18.5 Safari/605.1.15`, undefined],
    [`(iPhone; CPU iPhone OS 18_5 like Mac OS X) ${webKit} CriOS/137.0 Safari/604.1`, undefined],
    [`(iPhone; CPU iPhone OS 18_5 like Mac OS X) ${webKit} Mobile/15E148`, undefined],
    ["(Macintosh) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/137.0 Safari/537.36", accepted],
    ["(Macintosh; Intel Mac OS X 10.15; rv:140.0) Gecko/20100101 Firefox/140.0", accepted],
  ])("is declined only for WebKit: %s", async (agent, answer) => {
    expect(await extensionsFor({ ...asPage, "User-Agent": `Mozilla/5.0 ${agent}` })).toBe(answer);
  });

  it("is declined with `compression: off`, and so is gzip", async () => {
    const plain = await startHub({ compression: "off", uws: null });
    expect(await extensionsFor(asPage, plain.port)).toBe(undefined);
    await fetch(`${plain.page}/v1/znodes/shop`, { method: "PUT", body: shop });
    const { headers } = await fetch(`${plain.page}/v1/znodes/shop`);
    expect([headers.get("content-length"), headers.get("vary")]).toEqual([
      `${shop.length}`,
      "Origin, Authorization",
    ]);
    await plain.destroy();
  });
});

describe("[C19] a long value", () => {
  it("is compressed in a state, a change, a delta and a reply, each as one frame", async () => {
    await writer.ask({ op: "create", path: "/each", data: catalog(100_000, 2) });
    const { client, wire } = await openPage({ deltas: true });
    const expectShort = (message: Message, wanted: Message): void => {
      expect(message).toMatchObject(wanted);
      const bytes = wire();
      // Final, compressed, text.
      expect(bytes[0]).toBe(0xc1);
      expect(bytes.length).toBeLessThan(20_000);
    };
    const changed = async (data: string): Promise<Message> => {
      const { zxid } = await writer.ask({ op: "set", path: "/each", data });
      return client.until((message) => message["zxid"] === zxid && "change" in message);
    };
    const state = await client.ask({ op: "subscribe", path: "/each", scope: "node" });
    expectShort(state, { nodes: [{ data: catalog(100_000, 2) }] });
    expectShort(await changed(shop), { data: shop });
    const text = `ü${catalog(40_000, 3)}ü`;
    expectShort(await changed(text + shop), { delta: { from: 0, to: 0, text } });
    await changed(shop);
    wire();
    expectShort(await client.ask({ op: "get", path: "/each" }), { data: shop });
  });

  it("shares no context with the rest of its message, or with another value", async () => {
    const secret = randomBytes(1_000).toString("hex");
    const path = `/${secret.slice(0, 100)}`;
    for (const name of ["/one", "/two", path])
      await writer.ask({ op: "create", path: name, data: secret.repeat(3) });
    const { client, wire } = await openPage();
    await client.ask({ op: "subscribe", path, scope: "node" });
    const alone = deflated(JSON.stringify(secret.repeat(3)));
    const state = wire();
    expect([state.includes(alone), state.includes(`"path":"${path}"`)]).toEqual([true, true]);
    await client.ask({
      op: "read",
      ops: ["/one", "/two"].map((one) => ({ op: "get", path: one })),
    });
    const both = wire();
    expect(both.indexOf(alone)).toBeLessThan(both.lastIndexOf(alone));
  });

  it("is the only thing that is compressed", async () => {
    const data = "x".repeat(4_000);
    const paths = Array.from({ length: 30 }, (_, at) => `/short${at}`);
    await writer.ask({ op: "multi", ops: paths.map((path) => ({ op: "create", path, data })) });
    const { client, wire } = await openPage();
    await client.ask({ op: "read", ops: paths.map((path) => ({ op: "get", path })) });
    const bytes = wire();
    expect([bytes[0], bytes.includes(client.frames.at(-1)!)]).toEqual([0x81, true]);
  });

  it("leaves a long message of short values as it is, for each subscriber", async () => {
    await writer.ask({ op: "create", path: "/tree" });
    const clients = [writer, (await openPage()).client, (await openPage()).client];
    for (const one of clients) await one.ask({ op: "subscribe", path: "/tree", scope: "tree" });
    const data = "é😀".repeat(1_000);
    const ops = ["a", "b", "c"].map((name) => ({ op: "create", path: `/tree/${name}`, data }));
    await writer.ask({ op: "multi", ops });
    for (const one of clients)
      expect(await one.until(({ path }) => path === "/tree/c")).toMatchObject({ data });
  });

  it("keeps its place among short messages, and before a close", async () => {
    const texts = Array.from({ length: 24 }, (_, at) =>
      at % 2 === 0 ? `${at}` : `${catalog(5_000 * at * (at % 5), at)}😀`,
    );
    for (const [at, data] of texts.entries())
      await writer.ask({ op: "create", path: `/order${at}`, data });
    const { client } = await openPage();
    for (const at of texts.keys()) client.sendAll([{ op: "get", path: `/order${at}` }]);
    client.sendAll([{ op: "close" }]);
    expect((await client.closed).code).toBe(1000);
    const received = client.received.slice(1, -1).map(({ data }) => data);
    expect(received.map((data, at) => data === texts[at])).toEqual(texts.map(() => true));
  });

  it("reaches more pages than one turn resumes, and a plain client among them", {
    tags: "ci",
  }, async () => {
    await writer.ask({ op: "create", path: "/many" });
    const pages = await Promise.all(
      Array.from({ length: 300 }, () => openPage({ readOnly: true }, hub.url, 1_024)),
    );
    const clients = [await RawClient.connect(hub.url), ...pages.map(({ client }) => client)];
    await Promise.all(
      clients.map((one) => one.ask({ op: "subscribe", path: "/many", scope: "node" })),
    );
    const data = catalog(5_000);
    await writer.ask({ op: "set", path: "/many", data });
    await Promise.all(clients.map((one) => one.until((message) => message["data"] === data)));
    expect(Math.max(...pages.map(({ wire }) => wire().length))).toBeLessThan(2_500);
    for (const { socket } of clients) socket.terminate();
  });

  it("comes as it is if the hub has compressed too much", { tags: "ci" }, async () => {
    const own = await startHub({ uws: null });
    const plain = await RawClient.connect(own.url);
    const data = "y".repeat(1_000_000);
    const ops = Array.from({ length: 10 }, (_, at) => ({ op: "get", path: `/${at}` }));
    for (const { path } of ops) await plain.ask({ op: "create", path, data });
    const { client, wire } = await openPage({}, own.url);
    const { results } = await client.ask({ op: "read", ops });
    expect(results.filter((one: Message) => one["data"] === data)).toHaveLength(10);
    expect(Math.floor(wire().length / data.length)).toBe(2);
    await own.destroy();
  });

  it("is compressed for a store in Node, not for its get, after a PUT and after a restart", {
    tags: "ci",
  }, async () => {
    let own = await startHub({ uws: null });
    await fetch(`${own.page}/v1/znodes/shop`, { method: "PUT", body: shop });
    for (let starts = 0; starts < 2; starts++) {
      const relay = new Relay();
      relay.to = own.port;
      const copse = await connect(`ws://127.0.0.1:${await relay.listen()}`);
      const store = copse.store("/shop");
      await store.ready();
      expect(store.get()).toBe(shop);
      expect(relay.downloadedBytes).toBeLessThan(20_000);
      expect((await copse.get("/shop")).data).toBe(shop);
      expect(relay.downloadedBytes).toBeGreaterThan(shop.length);
      await copse.close();
      relay.close();
      await own.stop();
      own = await startHub({ uws: null }, own.data);
    }
    await own.destroy();
  });
});

describe("[C4] [C5] a compressed message of a client", () => {
  it("may have each form of RFC 7692, section 7.2.3", async () => {
    const { client } = await openPage();
    const stream = (client.socket as unknown as { _socket: Socket })._socket;
    const forms: readonly ((text: string) => Buffer)[] = [
      (text) => compressedFrame(deflated(text)),
      (text) => compressedFrame(deflated(text, { level: 0 })),
      (text) => compressedFrame(deflated(text, { strategy: constants.Z_HUFFMAN_ONLY })),
      (text) => compressedFrame(Buffer.concat([deflateRawSync(text), Buffer.alloc(1)])),
      (text) => {
        const [first, second] = [deflated(text.slice(0, 9)), deflated(text.slice(9))];
        return compressedFrame(Buffer.concat([first, Buffer.from([0, 0, 255, 255]), second]));
      },
      (text) => {
        const bytes = deflated(text);
        const rest = [frame(0, bytes.subarray(3), { fin: false }), frame(0, Buffer.alloc(0))];
        return Buffer.concat([compressedFrame(bytes.subarray(0, 3), false), ...rest]);
      },
      // Final blocks in the middle, and a reference across them.
      (text) => {
        const bytes = Buffer.from(text);
        const dictionary = bytes.subarray(0, bytes.length >> 1);
        const last = deflated(bytes.subarray(dictionary.length), { dictionary });
        return compressedFrame(
          Buffer.concat([deflateRawSync(""), deflateRawSync(dictionary), deflateRawSync(""), last]),
        );
      },
      (text) => frame(1, Buffer.from(text)),
    ];
    const texts = ["é", catalog(2_000), "x".repeat(16_300), "x".repeat(16_400), catalog(300_000)];
    const ids = forms.flatMap((form, kind) =>
      texts.map((data, at) => {
        const id = client.nextId();
        stream.write(form(JSON.stringify({ id, op: "create", path: `/f${kind}-${at}`, data })));
        return id;
      }),
    );
    await client.reply(ids.at(-1)!);
    expect(client.received.slice(1).map(({ id, stat }) => [id, stat?.dataLength])).toEqual(
      ids.map((id, at) => [id, Buffer.byteLength(texts[at % texts.length]!)]),
    );
  });

  it("may be as long as a plain one, and no longer", async () => {
    const { frameBytes } = writer.session["limits"];
    const { client } = await openPage();
    client.sendText('{"id":2,"op":"ping"}'.padEnd(frameBytes));
    await client.reply(2);
    client.sendText('{"id":3,"op":"ping"}'.padEnd(frameBytes + 1));
    expect((await client.closed).code).toBe(1009);
  });

  it.each([
    ["a bomb", 1009, () => deflated(Buffer.alloc(50_000_000, " "))],
    [
      "a bomb in several streams",
      1009,
      () => Buffer.concat(Array(50).fill(deflateRawSync(Buffer.alloc(1_000_000, " ")))),
    ],
    ["countless final blocks", 1009, () => Buffer.alloc(60_000, deflateRawSync(""))],
    ["no DEFLATE", 1007, () => Buffer.from([0xff, 0xff, 0xff])],
    ["no UTF-8", 1007, () => deflated(Buffer.from([0xc3, 0x28]))],
    [
      "a reference to an earlier message",
      1007,
      () => deflated("abcdefgh", { dictionary: Buffer.from("abcdefgh") }),
    ],
  ])("that is %s closes with %i", async (_what, code, payload) => {
    expect(await closeCodeFor(hub.port, compressedFrame(payload()), asPage)).toBe(code);
  });

  it("closes with 1002 without the extension", async () => {
    expect(await closeCodeFor(hub.port, compressedFrame(deflated("{}")))).toBe(1002);
  });
});

describe("[N8] over HTTP", () => {
  async function get(path: string, headers: Record<string, string> = {}, method = "GET") {
    const asked = request(`${hub.page}/v1/znodes${path}`, { headers, method }).end();
    const [response] = (await once(asked, "response")) as [IncomingMessage];
    return { status: response.statusCode, headers: response.headers, body: await buffer(response) };
  }
  const gzip = { "Accept-Encoding": "br, gzip;q=0.5" };
  const vary = "Origin, Authorization, Accept-Encoding";

  it("a long value is sent with gzip, and its weak tag works in conditions", async () => {
    const [plain, zipped] = [await get("/shop"), await get("/shop", gzip)];
    expect([String(plain.body), String(gunzipSync(zipped.body))]).toEqual([shop, shop]);
    expect(zipped.body.length).toBeLessThan(20_000);
    const etag = `W/${plain.headers.etag}`;
    expect(plain.headers).toMatchObject({ vary });
    expect(zipped.headers).toMatchObject({ vary, etag, "content-encoding": "gzip" });
    const { date: _, ...headers } = zipped.headers;
    expect((await get("/shop", gzip, "HEAD")).headers).toMatchObject(headers);
    const known = await get("/shop", { ...gzip, "If-None-Match": etag });
    expect(known).toMatchObject({ status: 304, headers: { vary, etag } });
    const put = { method: "PUT", headers: { "If-Match": etag }, body: shop };
    expect((await fetch(`${hub.page}/v1/znodes/shop`, put)).ok).toBe(true);
    expect((await fetch(`${hub.page}/v1/znodes/shop`, put)).status).toBe(412);
  });

  it("other answers stay as they are", async () => {
    const data64 = randomBytes(10_000).toString("base64");
    await writer.ask({ op: "create", path: "/random", data64 });
    await writer.ask({ op: "create", path: "/brief", data: "x".repeat(4_095) });
    const names = ["a", "b", "c"].map((name) => `/brief/${name.repeat(2_000)}`);
    for (const path of names) await writer.ask({ op: "create", path });
    const answers = [
      await get("/brief", gzip),
      await get("/brief?children", gzip),
      await get("/random", gzip),
      await get("/shop", { "Accept-Encoding": "gzip;q=0" }),
      await get("/shop", { "Accept-Encoding": "gzip;Q=0" }),
    ];
    expect(answers.map(({ status, headers }) => [status, headers["content-encoding"]])).toEqual(
      answers.map(() => [200, undefined]),
    );
    expect(answers[0]!.headers.etag).toMatch(/^"/);
  });
});
