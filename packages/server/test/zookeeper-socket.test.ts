/** A fault in the handling of one ZooKeeper client ends only its connection. */
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { Traffic } from "@copse/zookeeper";
import { expect, it } from "vitest";
import type { ClientSocket, MessageSocket } from "../src/clients/client-socket.ts";
import { ZookeeperSocket } from "../src/clients/zookeeper/zookeeper-socket.ts";

/** A request for a new session: length, version, zxid, timeout, session, password. */
const greeting = Buffer.alloc(48);
greeting.writeInt32BE(44, 0);
greeting.writeInt32BE(10_000, 16);
greeting.writeInt32BE(16, 28);

it.each(["request", "reply"])("a fault in a %s is reported, and others are served", async (at) => {
  const failures: unknown[] = [];
  const client = {
    receive: () => {},
    arriving: () => {},
    closed: () => {},
  } as unknown as ClientSocket;
  const add = (messages: MessageSocket): ClientSocket => {
    if (at === "request") throw new RangeError("no connection");
    setImmediate(() => messages.deliver([null as never]));
    return client;
  };
  const server = createServer((socket) => {
    new ZookeeperSocket(socket, {
      packetBytesMax: 1_000,
      login: { sasl: () => expect.unreachable(), postponed: () => {}, missed: () => {} },
      timeoutOf: (ms) => ms,
      zxid: () => 0,
      ensemble: () => expect.unreachable(),
      all: new Traffic(),
      word: (word) => (word === "ruok" ? "imok" : null),
      add,
      failed: (error) => failures.push(error),
    });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const open = (): Socket => connect((server.address() as AddressInfo).port, "127.0.0.1");
  const [faulty, other] = [open(), open()];
  faulty.resume().write(greeting);
  await once(faulty, "close");
  expect(failures).toEqual([expect.any(at === "request" ? RangeError : TypeError)]);
  other.write("ruok");
  expect(String(await once(other, "data"))).toBe("imok");
  await once(server.close(), "close");
});
