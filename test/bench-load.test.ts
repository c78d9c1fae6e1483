/** The benchmark's load is like that of real clients, so that no system skips work. */
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { expect, it } from "vitest";
import { WebSocketServer } from "ws";
import { documents } from "./bench/documents.js";
import { copseRequests, RawConnection } from "./bench/raw-connection.js";

it.each([100, 1_024, 10_000])("has JSON documents of %d bytes that differ", (bytes) => {
  const texts = Array.from({ length: 100 }, documents(bytes));
  expect(new Set(texts).size).toBe(100);
  expect(new Set(texts.map((text) => Buffer.byteLength(text)))).toEqual(new Set([bytes]));
  expect(texts.filter((text) => text.length < bytes)).toHaveLength(25);
  for (const text of texts) expect(JSON.parse(text)[0]).toHaveProperty("name");
});

it("masks its writes at each alignment, and acknowledges only replies that have arrived", {
  tags: "ci",
}, async () => {
  const server = new WebSocketServer({ host: "127.0.0.1", port: 0 });
  await once(server, "listening");
  const opening = RawConnection.open((server.address() as AddressInfo).port);
  const [socket] = await once(server, "connection");
  socket.send('{"id":1,"session":{"id":"s"}}');
  const [connection] = await Promise.all([opening, once(socket, "message")]);
  for (const bytes of [20, 10_000, 100_000]) {
    const [{ change }, next] = [copseRequests(bytes), documents(bytes)];
    for (const path of ["/a", "/ab", "/abc", "/abcd"]) {
      const id = connection.nextId++;
      const frame = change(id, path, connection);
      expect(frame.includes('"op":"set"')).toBe(false);
      connection.write(frame);
      const [message] = await once(socket, "message");
      expect(JSON.parse(message)).toEqual({ id, op: "set", path, data: next(), ack: 1 });
    }
  }
  connection.end();
  server.close();
});
