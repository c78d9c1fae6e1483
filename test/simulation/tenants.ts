/**
 * Tenants share a work queue while members crash, load snapshots and change their builds
 * (README.md). S6 shows that all members choose the same job.
 */
import { pathToFileURL } from "node:url";
import { Copse, isCopseError } from "@copse/client";
import { cancelJob, type ExtendableJob, workQueue } from "@copse/recipes/work-queue";
import { Prng, SimulatedEnsemble, World } from "@copse/testing/simulation";
import { txnFormat } from "@copse/tree/internal";
import { Invariants, Violation, violate } from "./checkers/invariants.ts";
import { TurnsCheck } from "./checkers/turns.ts";
import { Nemesis } from "./nemesis.ts";
import { chooseFaults, type RunReport } from "./run.ts";

const path = "/queue";
const faultsMs = 12_000;
const healedMs = 240_000;
const jobsMax = 150;
/** The first tenant puts the most jobs. */
const tenants = [..."aaabcdefg", undefined];
const present = { Copse, workQueue };

/** Without the variable, as for mutations, this build stands in for the last release. */
async function released<Build>(variable: string): Promise<Build | undefined> {
  const file = process.env[variable];
  return file === undefined ? undefined : import(/* @vite-ignore */ pathToFileURL(file).href);
}

/** In odd seeds, members change between the last release and this build. */
export async function runTenants(seed: number): Promise<RunReport> {
  const world = new World(seed);
  const invariants = new Invariants(world);
  const faults = { ...chooseFaults(world), snapshotLogBytes: 8_000 };
  const ensemble = new SimulatedEnsemble(world, 3, faults, invariants);
  const nemesis = new Nemesis(world, ensemble, true);
  const turns = new TurnsCheck(path);
  invariants.ensemble = ensemble;
  invariants.onApplied = (txn, applied) => turns.applied(invariants.reference, txn, applied);
  const { nodes } = ensemble;
  const olderMember = await released<(typeof nodes)[number]["build"]>("COPSE_RELEASED_MEMBER");
  const olderClient = await released<typeof present>("COPSE_RELEASED_CLIENT");
  if (seed % 2 === 1 && olderMember !== undefined)
    nemesis.changeBuilds(olderMember, new Prng(seed));
  for (const node of nodes) node.heldFormat &&= txnFormat.jobGroups;
  const service = new Service(world, ensemble);
  let failure: string | null = null;
  try {
    for (const node of nodes) ensemble.start(node);
    for (const build of [present, present, olderClient ?? present]) service.work(build);
    const putting = service.put();
    nemesis.start();
    const look = (): void => {
      ensemble.lookAtLinks();
      world.after(500, look);
    };
    look();
    await world.run(faultsMs);
    nemesis.stop();
    nemesis.finishUpgrade();
    for (const node of nodes.filter(({ heldFormat }) => heldFormat !== null)) {
      node.heldFormat = null;
      ensemble.crash(node);
      ensemble.start(node);
    }
    const left = (folder: string): number => invariants.reference.find(folder)?.numChildren ?? 0;
    const isOver = (): boolean => service.hasPutAll && left(`${path}/jobs`) === 0;
    await world.run(world.now + healedMs, isOver);
    if (!isOver()) violate("S27", `${left(`${path}/jobs`)} jobs are left`);
    await putting;
    service.verify();
    if (left("/copse/job-notes") > 0) violate("S27", "a note outlives its jobs");
    await world.run(world.now + 3_000);
    for (const node of nodes)
      if (node.member?.tree.index === invariants.reference.index) invariants.compare(node);
  } catch (error) {
    failure =
      error instanceof Violation
        ? error.message
        : `unexpected: ${(error as Error).stack ?? String(error)}`;
  }
  return {
    seed,
    members: nodes.length,
    simulatedMs: Math.round(world.now),
    events: world.events,
    operations: turns.contested,
    entries: invariants.committed.length,
    terms: invariants.leaders.size,
    faults: nemesis.counts,
    failure,
  };
}

class Service {
  hasPutAll = false;
  readonly #world: World;
  readonly #ensemble: SimulatedEnsemble;
  readonly #put: Set<string> = new Set();
  /** The jobs that have finished, failed for good, or were cancelled. */
  readonly #ended: Set<string> = new Set();

  constructor(world: World, ensemble: SimulatedEnsemble) {
    this.#world = world;
    this.#ensemble = ensemble;
  }

  #connect(build: typeof present): Copse {
    const urls = this.#ensemble.nodes.map(({ id }) => `ws://member-${id}`);
    return new build.Copse(urls, { sessionTimeoutMs: 4_000, ports: this.#ensemble.clientPorts(1) });
  }

  #pause(most: number): Promise<void> {
    const { random } = this.#world;
    return new Promise((resolve) => void this.#world.after(random.between(1, most), resolve));
  }

  work(build: typeof present): void {
    const { random } = this.#world;
    const run = async (job: ExtendableJob): Promise<void> => {
      await this.#pause(400);
      if (random.chance(0.1)) throw new Error("down");
      // The last release has neither call.
      if (build === present && random.chance(0.2)) return job.snooze(random.pick([0, 50, 500]));
      this.#ended.add(job.path);
      if (build === present && random.chance(0.05)) return job.fail("never");
    };
    const options = { attemptsMax: 10_000, retryMs: 20, onError: () => {} };
    build.workQueue(this.#connect(build), path).work(run, options);
  }

  async put(): Promise<void> {
    const { random } = this.#world;
    const copse = this.#connect(present);
    const putOne = async (): Promise<void> => {
      const delayMs = random.chance(0.15) ? random.between(100, 3_000) : 0;
      const terms = { group: random.pick(tenants), delayMs };
      this.#put.add(await workQueue(copse, path).put(delayMs > 0 ? "delayed" : "job", terms));
    };
    const cancelOne = async (): Promise<void> => {
      const job = random.pick([...this.#put]);
      this.#ended.add(job);
      await cancelJob(copse, path, job);
    };
    while (this.#put.size < jobsMax) {
      const calls = Array.from({ length: 10 }, putOne);
      if (this.#put.size > 0) calls.push(cancelOne());
      for (const result of await Promise.allSettled(calls))
        if (result.status === "rejected" && !isCopseError(result.reason)) throw result.reason;
      await this.#pause(800);
    }
    this.hasPutAll = true;
  }

  verify(): void {
    for (const job of this.#put) if (!this.#ended.has(job)) violate("S27", `${job} is lost`);
  }
}
