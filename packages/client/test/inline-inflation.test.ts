/** Node's socket inflates without the thread pool. This fails if `ws` changes its private parts. */
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import zlib from "node:zlib";
import { expect, it, onTestFinished, vi } from "vitest";
import { type WebSocket as ServerSocket, WebSocketServer } from "ws";
import { WebSocket } from "../src/transport/node-web-socket.ts";

async function link() {
  const perMessageDeflate = { threshold: 0 };
  const server = new WebSocketServer({ host: "127.0.0.1", port: 0, perMessageDeflate });
  await once(server, "listening");
  const near = new WebSocket(`ws://127.0.0.1:${(server.address() as AddressInfo).port}`, "p");
  const [[far, request]] = await Promise.all([once(server, "connection"), once(near, "open")]);
  onTestFinished(() => void [near.terminate(), server.close()]);
  return { near, far: far as ServerSocket, stream: request.socket };
}

it("keeps whole and fragmented messages in order, and opens no stream of zlib", async () => {
  const streams = vi.spyOn(zlib, "createInflateRaw");
  const { near, far } = await link();
  const got: string[] = [];
  near.on("message", (data) => got.push(String(data)));
  far.send("a".repeat(6_000));
  far.send("b".repeat(3_000), { fin: false });
  far.send("c");
  far.send("plain", { compress: false });
  while (got.length < 3) await once(near, "message");
  expect(got).toEqual(["a".repeat(6_000), `${"b".repeat(3_000)}c`, "plain"]);
  expect(streams).not.toHaveBeenCalled();
});

it("reports a message that can't be inflated as an error of the socket", async () => {
  const { near, stream } = await link();
  stream.write(Buffer.from([0xc1, 2, 0xff, 0xff]));
  expect((await once(near, "error"))[0].code).toBe("Z_DATA_ERROR");
});
