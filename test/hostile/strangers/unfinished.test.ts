/** Incomplete frames and unread answers count as memory of their client. */
// @module-tag ci

import { once } from "node:events";
import { createConnection, type Socket } from "node:net";
import { afterEach, describe, expect, it } from "vitest";
import { metric } from "../../support/ensemble.ts";
import { killAll } from "../../support/processes.ts";
import { frame, upgraded } from "../../support/raw-socket.ts";
import { expectServed, MiB, small } from "../small-hub.ts";

afterEach(killAll);

const unfinished: Readonly<Record<string, (port: number) => Promise<Socket>>> = {
  WebSocket: async (port) => {
    const socket = await upgraded(port);
    socket.write(frame(1, Buffer.from(connect)));
    socket.write(frame(1, Buffer.alloc(MiB, "x")).subarray(0, -1));
    return socket;
  },
  HTTP: async (port) => {
    const { post, socket } = await overHttp(port);
    socket.write(`${post(2)}Content-Length: ${MiB}\r\n\r\n`);
    socket.write(Buffer.alloc(MiB - 1, "x"));
    return socket;
  },
};
const connect = '{"id":1,"op":"connect","readOnly":true}';

async function overHttp(
  port: number,
): Promise<{ post: (n: number) => string; get: string; socket: Socket }> {
  const url = `http://127.0.0.1:${port}/v1/http`;
  const opened = await fetch(url, { method: "POST" });
  const { connection } = (await opened.json()) as { connection: string };
  const headers = { "Copse-Connection": connection };
  await fetch(`${url}?n=1`, { method: "POST", headers, body: connect });
  const named = `HTTP/1.1\r\nHost: localhost\r\nCopse-Connection: ${connection}\r\n`;
  const socket = createConnection(port, "127.0.0.1");
  await once(socket, "connect");
  return {
    post: (n) => `POST /v1/http?n=${n} ${named}`,
    get: `GET /v1/http?after=1 ${named}\r\n`,
    socket,
  };
}

describe("an incomplete frame", () => {
  it.each(Object.keys(unfinished))("[C13] counts for its address, over %s", async (carrier) => {
    const world = await small(
      { budgets: { receivedBytesPerAddress: 8 * MiB } },
      "--transport",
      "ws",
    );
    let closed = 0;
    for (let at = 0; at < 20; at++) {
      const socket = await unfinished[carrier]!(world.port);
      socket.on("error", () => {}).on("close", () => closed++);
      socket.resume();
    }
    await expect.poll(() => closed).toBeGreaterThanOrEqual(12);
    const held = await metric(world.port, "copse_received_bytes");
    expect(held).toBeGreaterThan(4 * MiB);
    expect(held).toBeLessThanOrEqual(8 * MiB);
    await expectServed(world);
  });
});

describe("an unread answer over HTTP", () => {
  it("[N3] is limited if it follows a znode", async () => {
    const world = await small({}, "--transport", "ws");
    await world.witness.ask({ op: "create", path: "/large", data: "x" });
    const socket = createConnection(world.port, "127.0.0.1");
    socket.write("GET /v1/znodes/large?stream HTTP/1.1\r\nHost: localhost\r\n\r\n");
    await once(socket, "data");
    socket.pause();
    const write = async (): Promise<number> => {
      await world.witness.ask({ op: "set", path: "/large", data: "x".repeat(MiB) });
      return metric(world.port, "copse_unsent_bytes");
    };
    await expect.poll(write).toBeGreaterThan(0);
    socket.destroy();
    await expect.poll(() => metric(world.port, "copse_unsent_bytes")).toBe(0);
    await expectServed(world);
  });

  it("is dropped when the next one begins", async () => {
    const world = await small({}, "--transport", "ws");
    await world.witness.ask({ op: "create", path: "/large", data: "x".repeat(MiB) });
    const { post, get, socket } = await overHttp(world.port);
    const ops = Array.from({ length: 15 }, () => ({ op: "get", path: "/large" }));
    const reads = JSON.stringify({ id: 2, op: "read", ops });
    socket.write(`${post(2)}Content-Length: ${reads.length}\r\n\r\n${reads}`);
    await once(socket, "data");
    socket.pause();
    socket.write(get);
    await expect.poll(() => metric(world.port, "copse_unsent_bytes")).toBeGreaterThan(14 * MiB);
    const next = createConnection(world.port, "127.0.0.1");
    next.write(get);
    await once(next, "data");
    let bytes = 0;
    socket
      .on("error", () => {})
      .on("data", (chunk: Buffer) => {
        bytes += chunk.length;
      });
    await once(socket.resume(), "close");
    expect(bytes).toBeLessThan(15 * MiB);
    next.destroy();
    await expectServed(world);
  });
});
