/**
 * The moments in which early commit could go wrong, which random faults rarely produce: disks and
 * links of very different speeds, and a leader that dies after its offer has overtaken the entry.
 */
import { World } from "@copse/testing/simulation";
import { TimedHub } from "../support/timed-hub.ts";
import { Invariants, violate } from "./checkers/invariants.ts";

const rounds = 4;
const writesPerRound = 8;

export async function runOffers(seed: number): Promise<{ readonly failure: string | null }> {
  const world = new World(seed);
  const invariants = new Invariants(world);
  invariants.syncedShare = 1;
  const hub = new TimedHub({ world, watcher: invariants });
  invariants.ensemble = hub.ensemble;
  try {
    await hub.start();
    await hub.until((await hub.connect(hub.leader)).create("/x"));
    for (let round = 0; round < rounds; round++) {
      await readAfterWrites(hub);
      await loseLeaderAfterOffer(hub);
    }
    return { failure: null };
  } catch (error) {
    return { failure: (error as Error).message };
  }
}

async function readAfterWrites(hub: TimedHub): Promise<void> {
  const { random } = hub.world;
  const { nodes } = hub.ensemble;
  for (const { disk } of nodes) disk.delayMs = () => random.pick([0, 1, 30]);
  hub.ensemble.linkDelayMs = () => random.pick([0.1, 1, 30]);
  const writer = await hub.connect(random.pick(nodes));
  const reader = await hub.connect(random.pick(nodes));
  for (let count = 0; count < writesPerRound; count++) {
    const value = String(hub.world.now);
    await hub.until(writer.set("/x", value));
    const { data } = await hub.until(reader.get("/x", { linearizable: true }));
    if (data !== value) violate("S9", `a linearizable read gave ${data} after ${value} was set`);
  }
  await hub.until(Promise.all([writer.close(), reader.close()]));
}

async function loseLeaderAfterOffer(hub: TimedHub): Promise<void> {
  const { ensemble, leader } = hub;
  const writer = await hub.connect(leader);
  await hub.advance(300);
  ensemble.linkDelayMs = (from, _to, sent) =>
    from === leader.id && sent.kind === "raft" && sent.message.kind === "append" ? 2_500 : 1;
  writer.create(`/lost-${leader.member!.term}`).catch(() => {});
  await hub.advance(100);
  ensemble.crash(leader);
  await hub.advance(2_000);
  ensemble.linkDelayMs = () => 1;
  ensemble.start(leader);
  await hub.advance(2_000);
}
