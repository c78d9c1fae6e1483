// @module-tag ci

import { expect, it } from "vitest";
import { startHub, zookeeperOn } from "../support/hub.ts";
import { freePort } from "../support/processes.ts";
import { seed } from "../support/seed.ts";
import { sized } from "../support/sizes.ts";
import { RawZookeeper, reading } from "./raw.ts";

const packetsMin = sized(4_000, 10_000);
/** Few, because malformed bytes end a connection. */
const perConnection = 10;
const operations = [
  ...[1, 2, 3, 4, 5, 6, 7, 8, 9, 11, 12, 13, 14, 15, 16, 17, 18, 19, 21, 22],
  ...[100, 101, 102, 103, 104, 105, 106, 107, -10, 0, 500],
];

function randomOf(seed: number): (below: number) => number {
  let state = seed | 1;
  return (below) => {
    state ^= state << 13;
    state ^= state >>> 17;
    state ^= state << 5;
    return (state >>> 0) % below;
  };
}

function rubbish(random: (below: number) => number): Buffer {
  const parts: Buffer[] = [];
  for (let left = random(8); left > 0; left--) {
    const length = [0, 1, 4, 7, 40][random(5)]!;
    const head = Buffer.alloc(4);
    head.writeInt32BE(
      [length, -1, 1_000_000_000, random(100), -7][random(10) > 5 ? random(5) : 0]!,
    );
    const text = `/${"ab\u0000é/z".slice(0, length)}`;
    const bytes = random(3) === 0 ? Buffer.from(text) : Buffer.alloc(length, random(256));
    parts.push(random(4) === 0 ? bytes : Buffer.concat([head, bytes]));
  }
  return Buffer.concat(parts);
}

it("random packets stop no hub, and slow down no other client", async () => {
  console.log(`rubbish with COPSE_SEED=${seed}`);
  const random = randomOf(seed);
  const port = await freePort();
  const hub = await startHub({
    zookeeper: zookeeperOn(port),
  });
  const good = new RawZookeeper(port);
  await good.connect();
  let answered = 0;
  for (let sent = 0; sent < packetsMin; sent += perConnection) {
    const bad = new RawZookeeper(port);
    if (random(10) > 0) await bad.connect();
    for (let at = 0; at < perConnection && !bad.isClosed; at++) {
      bad.send(operations[random(operations.length)]!, () => {}, random(50) - 10);
      const packet = rubbish(random);
      const head = Buffer.alloc(12);
      head.writeInt32BE(packet.length + 8);
      head.writeInt32BE(at, 4);
      head.writeInt32BE(operations[random(operations.length)]!, 8);
      bad.socket.write(Buffer.concat([head, packet]));
    }
    expect((await good.ask(3, reading("/"))).error).toBe(0);
    answered++;
    bad.socket.destroy();
  }
  expect(answered).toBe(packetsMin / perConnection);
  good.socket.destroy();
  await hub.destroy();
});
