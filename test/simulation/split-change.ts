/**
 * A partition in the middle of a change from five voters to three. Random faults rarely hit that
 * moment.
 *
 * The network splits when the leader commits the change, so three voters never learn of that
 * commit. They are a majority of the former voters, and the leader's side is a majority of the new
 * voters. Only one side may commit (R7).
 */
import { World } from "@copse/testing/simulation";
import { TimedHub } from "../support/timed-hub.ts";
import { Invariants, violate } from "./checkers/invariants.ts";

const splitMs = 6_000;

export async function runSplitChange(seed: number): Promise<{ readonly failure: string | null }> {
  const world = new World(seed);
  const invariants = new Invariants(world);
  const hub = new TimedHub({ world, members: 5, watcher: invariants });
  invariants.ensemble = hub.ensemble;
  try {
    await splitDuringChange(await hub.start());
    return { failure: null };
  } catch (error) {
    return { failure: (error as Error).message };
  }
}

async function splitDuringChange(hub: TimedHub): Promise<void> {
  const { ensemble, leader, followers, world } = hub;
  const copse = await hub.connect(leader);
  const { log } = leader.member!.order.raft;
  const start = log.committed + 1;
  const isWithLeader = (id: string): boolean => id === leader.id || id === followers[0].id;
  let healsAt = 0;
  ensemble.linkDelayMs = (from, to) => {
    if (healsAt === 0 && log.slice(start, log.committed + 1).some(({ change }) => change !== null))
      healsAt = world.now + splitMs;
    return isWithLeader(from) === isWithLeader(to) ? 1 : Math.max(1, healsAt - world.now);
  };
  const removal = copse.reconfig({ remove: followers.slice(2).map(({ id }) => id) });
  await hub.advance(500);
  if (healsAt === 0) throw new Error("the leader has committed no change");
  await hub.until(Promise.all([removal, copse.create("/x")]));
  await hub.advance(splitMs);
  const { voters, outgoing } = hub.leader.member!.order.members;
  if (voters.length !== 3 || outgoing.length > 0) violate("L3", "the change has not ended");
}
