import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { expect, it, onTestFinished } from "vitest";
import { WebSocket, WebSocketServer } from "ws";
import { unfinishedMessageOf, useInflater } from "../src/clients/listeners/ws-internals.ts";

it("this version of ws counts fragments, and passes compressed ones to our inflater", async () => {
  const server = new WebSocketServer({ host: "127.0.0.1", port: 0 });
  await once(server, "listening");
  const client = new WebSocket(`ws://127.0.0.1:${(server.address() as AddressInfo).port}`);
  onTestFinished(() => {
    client.terminate();
    server.close();
  });
  const [[served], [{ socket }]] = await Promise.all([
    once(server, "connection"),
    once(client, "upgrade"),
  ]);
  useInflater(served, {
    decompress: (bytes, isLast, done) =>
      setImmediate(done, null, Buffer.from(`${bytes} ${isLast};`)),
    cleanup: () => {},
  });
  // Masked with zeros: a compressed text "a", a continuation "bc", and a ping.
  socket.write(Buffer.from([0x41, 0x81, 0, 0, 0, 0, 97, 0, 0x82, 0, 0, 0, 0, 98, 99]));
  socket.write(Buffer.from([0x89, 0x80, 0, 0, 0, 0]));
  await once(served, "ping");
  expect(unfinishedMessageOf(served)).toEqual({ fragments: 2, bytes: 3 });
  socket.write(Buffer.from([0x80, 0x81, 0, 0, 0, 0, 100]));
  expect(String((await once(served, "message"))[0])).toBe("a false;bc false;d true;");
  expect(unfinishedMessageOf(served)).toEqual({ fragments: 0, bytes: 0 });
});
