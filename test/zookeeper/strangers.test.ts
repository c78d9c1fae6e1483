// @module-tag full

import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createConnection, type Socket } from "node:net";
import { afterEach, describe, expect, it } from "vitest";
import { type Hub, startHub, temporaryFolder, zookeeperOn } from "../support/hub.ts";
import { freePort, until } from "../support/processes.ts";
import { creating, RawZookeeper, reading } from "./raw.ts";

const op = { create: 1, getData: 4, ping: 11, close: -11 };
const MiB = 1_048_576;

let hub: Hub;
let port: number;
const sockets: Socket[] = [];

async function start(settings: Parameters<typeof startHub>[0] = {}): Promise<void> {
  port = await freePort();
  const zookeeper = zookeeperOn(port, { words: ["ruok", "mntr"] });
  hub = await startHub({ zookeeper, ...settings });
}

afterEach(async () => {
  for (const socket of sockets.splice(0)) socket.destroy();
  await hub.destroy();
});

async function silent(): Promise<Socket> {
  const socket = createConnection(port, "127.0.0.1");
  sockets.push(socket);
  socket.on("error", () => {});
  await once(socket, "connect");
  return socket;
}

/** The answer to a four-letter word; empty if the hub takes no connection. */
async function word(name: string): Promise<string> {
  const socket = await silent();
  let text = "";
  socket.on("data", (chunk) => (text += String(chunk))).write(name);
  await once(socket, "close");
  return text;
}

describe("a connection without a session", () => {
  it("counts for its address", async () => {
    await start({ budgets: { connectionsPerAddress: 3 } });
    const held = [await silent(), await silent(), await silent()];
    await until(async () => (await word("ruok")) === "");
    held[0]!.destroy();
    await until(async () => (await word("ruok")) === "imok");
  });

  it("may send no large packet", async () => {
    await start();
    const socket = await silent();
    const length = Buffer.alloc(4);
    length.writeInt32BE(MiB);
    socket.resume().write(length);
    await once(socket, "close");
  });

  it("[Z19] ends after 30 s, and is not read while it reads nothing", async () => {
    const identityFile = `${temporaryFolder("identity")}/identity.json`;
    writeFileSync(identityFile, '{"anonymous":"deny"}');
    await start({ identityFile });
    const quiet = (await silent()).resume();
    const deaf = new RawZookeeper(port);
    sockets.push(deaf.socket);
    await deaf.connect();
    deaf.socket.pause();
    const ping = Buffer.alloc(12);
    ping.writeInt32BE(8);
    ping.writeInt32BE(-2, 4);
    ping.writeInt32BE(op.ping, 8);
    const pings = Buffer.concat(Array.from({ length: 50_000 }, () => ping));
    let received = 0;
    for (let sent = 0; sent < 100 * MiB; sent += pings.length)
      deaf.socket.write(pings, (error) => {
        if (error == null) received += pings.length;
      });
    // Not `once`, which rejects if the end comes as a reset.
    const ended = [quiet, deaf.socket].map(
      (socket) => new Promise((end) => socket.on("close", end)),
    );
    await Promise.all(ended);
    expect(received).toBeLessThan(30 * MiB);
  });
});

it("a client that stops reading is forgotten after its close", async () => {
  await start();
  const client = new RawZookeeper(port);
  sockets.push(client.socket);
  await client.connect();
  await client.ask(op.create, creating("/large", Buffer.alloc(MiB)));
  client.socket.pause();
  for (let at = 0; at < 30; at++) client.send(op.getData, reading("/large"));
  client.send(op.close);
  await until(async () => /^zk_num_alive_connections\t1$/m.test(await word("mntr")));
});
