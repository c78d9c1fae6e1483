/**
 * Reads at a leader that doesn't know yet that another member leads. Random faults don't produce
 * this moment: a cut loses the acknowledgements that are on their way, and it takes so long to
 * elect another leader that the old one has stepped down.
 *
 * So the leader hands over, while all that the majority sends to its minority is late. It then
 * receives old acknowledgements from the majority and new ones from its minority, and neither may
 * confirm a read that began after the next leader's write.
 */
import { World } from "@copse/testing/simulation";
import { TimedHub } from "../support/timed-hub.ts";
import { Invariants, violate } from "./checkers/invariants.ts";

const rounds = 3;

/** Odd seeds have five voters, and even seeds have three. */
export async function runDeposedLeader(seed: number): Promise<{ readonly failure: string | null }> {
  const world = new World(seed);
  const invariants = new Invariants(world);
  const hub = new TimedHub({ world, members: seed % 2 === 1 ? 5 : 3, watcher: invariants });
  invariants.ensemble = hub.ensemble;
  try {
    await hub.start();
    await hub.until((await hub.connect(hub.leader)).create("/x"));
    for (let round = 0; round < rounds; round++) await readAtDeposedLeader(hub);
    return { failure: null };
  } catch (error) {
    return { failure: (error as Error).message };
  }
}

async function readAtDeposedLeader(hub: TimedHub): Promise<void> {
  const { ensemble, leader, followers, world } = hub;
  const { random } = world;
  const minority = [leader, ...followers.slice(0, followers.length / 2 - 1)];
  const successor = random.pick(followers.filter((node) => !minority.includes(node)));
  const isInMinority = (member: string): boolean => minority.some(({ id }) => id === member);
  const writer = await hub.connect(successor);
  const reader = await hub.connect(random.pick(minority));
  // A member asks again after half an election timeout, and so has two reads open.
  const lateMs = random.between(600, 1_000);
  ensemble.linkDelayMs = (from, to) => (!isInMinority(from) && isInMinority(to) ? lateMs : 1);
  const earlier = reader.sync();
  await hub.advance(random.between(5, 50));
  leader.member!.order.handOver([Number(successor.id)]);
  leader.member!.submit({ kind: "tick" });
  await hub.advance(20);
  const value = String(world.now);
  await hub.until(writer.set("/x", value));
  const [, { data }] = await hub.until(
    Promise.all([earlier, reader.get("/x", { linearizable: true })]),
  );
  if (data !== value) violate("S9", `a linearizable read gave ${data} after ${value} was set`);
  ensemble.linkDelayMs = () => 1;
  await hub.until(Promise.all([writer.close(), reader.close()]));
  await hub.advance(1_500);
}
