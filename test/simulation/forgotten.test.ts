/** [V11] Forgotten data are on no disk after the second snapshot of each member. */
// @module-tag ci

import { Copse } from "@copse/client";
import { forget } from "@copse/client/history";
import { noFaults, SimulatedEnsemble, World } from "@copse/testing/simulation";
import { expect, it } from "vitest";
import { TimedHub } from "../support/timed-hub.ts";

const secret = "a secret that nobody may find";

it("removes forgotten data from the log and from snapshots, on all members", async () => {
  const world = new World(7);
  const watcher = { turned: () => {}, sent: () => {}, toServer: () => {}, toClient: () => {} };
  const ensemble = new SimulatedEnsemble(world, 3, noFaults, watcher);
  for (const node of ensemble.nodes) ensemble.start(node);
  const look = (): void => {
    ensemble.lookAtLinks();
    world.after(500, look);
  };
  look();
  const copse = new Copse(["ws://member-1"], { ports: ensemble.clientPorts(1) });
  const holding = (): string[] =>
    ensemble.nodes.flatMap(({ disk, id }) =>
      disk
        .list()
        .filter((name) => disk.decode(disk.read(name, 0, disk.size(name))).includes(secret))
        .map((name) => `${id}: ${name}`),
    );
  let isDone = false;
  const work = (async () => {
    await copse.create("/copse/history", "{}");
    await copse.create("/token", secret);
    await copse.set("/token", "another one");
    await forget(copse, "/token");
    isDone = true;
  })();
  await world.run(60_000, () => isDone);
  await work;
  expect(holding()).not.toEqual([]);
  await world.run(world.now + 200_000);
  expect(holding()).not.toEqual([]);
  await world.run(world.now + 300_000);
  expect(holding()).toEqual([]);
});

it.each(["a backup", "a write"])("removes them if %s follows at once", async (next) => {
  const hub = await new TimedHub({ members: 1 }).start();
  const { disk, member } = hub.leader;
  const copse = await hub.connect(hub.leader);
  await hub.until(copse.create("/copse/history", "{}"));
  await hub.until(copse.create("/token", secret));
  await hub.until(copse.set("/token", "another one"));
  await hub.until(forget(copse, "/token"));
  if (next === "a backup") member!.openSnapshot((_file, _zxid, close) => close());
  else {
    disk.hang(500);
    await hub.until(copse.create("/other"));
  }
  await hub.advance(310_000);
  const holds = (name: string): boolean =>
    disk.decode(disk.read(name, 0, disk.size(name))).includes(secret);
  expect(disk.list().filter(holds)).toEqual([]);
  // The first is that of the founding.
  expect(hub.traced("snapshot-taken")).toHaveLength(3);
});
