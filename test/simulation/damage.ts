/**
 * One member comes back with less than it had acknowledged, while clients work.
 *
 * The ordinary faults come first, and end before the damage: a loss can be noticed only while a
 * member that knows better is reachable. Odd seeds grow their hub from one member under those
 * faults, so an older copy may name one voter.
 */
import { Copse } from "@copse/client";
import {
  defaultSettings,
  type FaultDisk,
  SimulatedEnsemble,
  type SimulatedMember,
  World,
} from "@copse/testing/simulation";
import { Invariants, violate } from "./checkers/invariants.ts";
import { maxima } from "./checkers/schemas.ts";
import { Nemesis } from "./nemesis.ts";
import { chooseFaults, settle } from "./run.ts";
import { Workload } from "./workload.ts";

export async function runDamage(seed: number): Promise<{ readonly failure: string | null }> {
  const world = new World(seed);
  const { random } = world;
  const isGrown = seed % 2 === 1;
  const invariants = new Invariants(world);
  const settings = { ...defaultSettings, schemas: maxima, beginsAlone: isGrown };
  const ensemble = new SimulatedEnsemble(world, 3, chooseFaults(world), invariants, settings);
  invariants.ensemble = ensemble;
  const { nodes } = ensemble;
  const workload = new Workload(world, ensemble, invariants);
  const nemesis = new Nemesis(world, ensemble, true);
  const pass = (from: number, to: number) => world.run(world.now + random.between(from, to));
  const look = (): void => {
    ensemble.lookAtLinks();
    world.after(500, look);
  };
  try {
    for (const node of nodes) ensemble.start(node);
    look();
    workload.start(2, false);
    nemesis.start();
    const victim = isGrown ? nodes[0]! : random.pick(nodes);
    if (isGrown) world.after(random.between(1_000, 3_000), () => void grow(world, ensemble));
    await pass(500, 3_000);
    const copy = victim.disk.durableCopy();
    await pass(1_000, 3_000);
    nemesis.stop();
    const isWhole = (): boolean =>
      nodes.every(({ member }) => member?.isServing && member.order.members.voters.length === 3);
    await world.run(world.now + 60_000, isWhole);
    if (!isWhole()) violate("L1", "the hub does not come to three voters");
    await pass(1_500, 2_000);

    const lagging = random.pick(nodes.filter((node) => node !== victim));
    if (random.chance(0.6)) ensemble.crash(lagging);
    await pass(500, 2_000);
    ensemble.crash(victim);
    damage(world, victim, copy);
    await pass(0, 3_000);
    ensemble.start(victim);
    await pass(100, 1_000);
    ensemble.start(lagging);
    // As a service manager does. A member that has stored its proof is then lost.
    for (let starts = 0; starts < 3; starts++) {
      await pass(500, 1_000);
      ensemble.start(victim);
    }
    await settle(world, ensemble, workload, nemesis, invariants);
    if (workload.failure !== null) throw workload.failure;
    return { failure: null };
  } catch (error) {
    return { failure: (error as Error).message };
  }
}

async function grow(world: World, ensemble: SimulatedEnsemble): Promise<void> {
  const admin = new Copse(["ws://member-1"], { ports: ensemble.clientPorts(1) });
  for (const id of ["2", "3"])
    while (!(await admin.reconfig({ add: [{ id, peer: `host:${id}` }] }).catch(() => false)))
      await new Promise<void>((resolve) => world.after(300, resolve));
  await admin.close();
}

function damage({ random }: World, node: SimulatedMember, copy: FaultDisk): void {
  const { disk } = node;
  const segments = disk.list().filter((name) => name.endsWith(".wal"));
  const newest = segments.at(-1)!;
  node.hasForgotten = true;
  node.isRotten = true;
  random.pick([
    () => disk.restore(copy),
    () => disk.restore(copy),
    () => disk.truncate(newest, random.below(disk.size(newest) >> 1)),
    () => segments.map((name) => disk.remove(name, () => {})),
  ])();
}
