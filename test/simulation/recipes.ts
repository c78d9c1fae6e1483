/** Clients use the recipes while members crash, links break and sessions are lost (README.md). */

import { pathToFileURL } from "node:url";
import { Copse, type Guard, isCopseError } from "@copse/client";
import { counter } from "@copse/recipes/counter";
import { doubleBarrier } from "@copse/recipes/double-barrier";
import { election } from "@copse/recipes/election";
import { lock, tryLock } from "@copse/recipes/lock";
import { multiLock } from "@copse/recipes/multi-lock";
import { readLock, writeLock } from "@copse/recipes/read-write-lock";
import { semaphore } from "@copse/recipes/semaphore";
import { type Job, workQueue } from "@copse/recipes/work-queue";
import { type Prng, SimulatedEnsemble, World } from "@copse/testing/simulation";
import type { ClientBuild } from "../support/previous-client.ts";
import { Violation, violate } from "./checkers/invariants.ts";
import { Nemesis } from "./nemesis.ts";
import { Owners } from "./owners.ts";
import { Registries } from "./registries.ts";
import { chooseFaults, type RunReport } from "./run.ts";

interface Holding {
  readonly token: number;
  readonly signal: AbortSignal;
  readonly guard: Parameters<Copse["set"]>[2] extends { guard?: infer Guards } | undefined
    ? Guards
    : never;
  close(): Promise<void>;
}

type Build = Pick<
  ClientBuild,
  "Copse" | "lock" | "semaphore" | "readLock" | "writeLock" | "election" | "workQueue"
>;
type Work = (copse: Copse, name: string, build: Build) => Promise<void>;

const present: Build = { Copse, lock, semaphore, readLock, writeLock, election, workQueue };
/** In these, one client in three is of the last release. */
const sharedKinds = ["lock", "semaphore", "read-write lock", "election", "work queue"];

const faultsMs = 14_000;
const healedMs = 90_000;
const clientsOfEach = 3;
const jobsOfEach = 6;
/**
 * A lost client blocks the queue until its session expires, which a new coordinator counts from the
 * start.
 */
const lastJobsWaitMs = 20_000;

/** Without `provideReleasedClient`, as for mutations, all clients are of this build. */
async function releasedClient(): Promise<Build> {
  const file = process.env["COPSE_RELEASED_CLIENT"];
  return file === undefined ? present : import(/* @vite-ignore */ pathToFileURL(file).href);
}

export async function runRecipes(seed: number): Promise<RunReport> {
  const world = new World(seed);
  const nobody = { turned: () => {}, sent: () => {}, toServer: () => {}, toClient: () => {} };
  const ensemble = new SimulatedEnsemble(world, 3, chooseFaults(world), nobody);
  const nemesis = new Nemesis(world, ensemble, false);
  const run = new Run(world, ensemble, await releasedClient());
  let failure: string | null = null;
  try {
    for (const node of ensemble.nodes) ensemble.start(node);
    run.start();
    nemesis.start();
    const look = (): void => {
      ensemble.lookAtLinks();
      world.after(500, look);
    };
    look();
    await world.run(faultsMs, () => run.failure !== null);
    nemesis.stop();
    run.stop();
    await world.run(world.now + healedMs, () => run.failure !== null || run.running.size === 0);
    if (run.failure !== null) throw run.failure;
    if (run.running.size > 0)
      violate("recipes", `these sleep for ever: ${[...run.running].join(", ")}`);
    await world.run(world.now + 20_000);
    run.verify();
  } catch (error) {
    failure =
      error instanceof Violation
        ? error.message
        : `unexpected: ${(error as Error).stack ?? String(error)}`;
  }
  const { events, now } = world;
  const figures = {
    members: 3,
    simulatedMs: Math.round(now),
    events,
    operations: run.grants,
    entries: 0,
    terms: 0,
  };
  return { seed, ...figures, faults: nemesis.counts, failure };
}

class Run {
  readonly #world: World;
  readonly #random: Prng;
  readonly #ensemble: SimulatedEnsemble;
  readonly #released: Build;
  readonly #holders: Map<string, Set<AbortSignal>> = new Map();
  readonly #writers: Map<string, AbortSignal> = new Map();
  readonly #tokens: Map<string, number> = new Map();
  readonly #inside: Map<number, Set<{ signal: AbortSignal; hasLeft: boolean }>> = new Map();
  readonly #done: Map<string, number> = new Map();
  #unknown = 0;
  #put = 0;
  #added = { least: 0, most: 0 };
  #isOver = false;
  readonly running: Set<string> = new Set();
  grants = 0;
  failure: Error | null = null;

  constructor(world: World, ensemble: SimulatedEnsemble, released: Build) {
    this.#released = released;
    this.#world = world;
    this.#random = world.random;
    this.#ensemble = ensemble;
  }

  start(): void {
    const registries = new Registries({
      clients: clientsOfEach,
      isOver: () => this.#isOver,
      now: () => this.#world.now,
      pause: (least, most) => this.#pause(least, most),
      repeat: (work) => this.#repeat(work),
      granted: () => this.grants++,
    });
    const owners = new Owners({
      isOver: () => this.#isOver,
      now: () => this.#world.now,
      pause: (least, most) => this.#pause(least, most),
      chance: (share) => this.#random.chance(share),
      grant: (name, held) => this.#grant(name, 1, held, true),
      fail: (error) => this.#fail(error),
    });
    const kinds: Record<string, Work> = {
      lock: (copse, _, build) => this.#contend("lock", 1, () => build.lock(copse, "/lock"), copse),
      "a lock for each key": (copse) => this.#lockKeys(copse),
      owners: (copse) => owners.work(copse),
      "multi-lock": (copse) => this.#contend("multi-lock", 1, () => lockBoth(copse), copse),
      semaphore: (copse, _, build) =>
        this.#contend(
          "semaphore",
          2,
          () => build.semaphore(copse, "/semaphore", { permits: 2 }),
          copse,
        ),
      "kinds of lock": (copse) => this.#contend("any kind", 1, () => this.#anyKind(copse), copse),
      "read-write lock": (copse, _, build) => this.#shareOrWrite(copse, build),
      election: (copse, _, build) => this.#campaign(copse, build),
      "double barrier": (copse) => this.#meet(copse),
      "work queue": (copse, _, build) => this.#work(copse, build),
      counter: (copse) => this.#add(copse),
      group: (copse, name) => registries.join(copse, name),
      service: (copse, name) => registries.register(copse, name),
      presence: (copse, name) => registries.appear(copse, name),
      barrier: (copse, name) => registries.pass(copse, name),
      "tree cache": (copse, name) => registries.keep(copse, name),
    };
    // With more than three at a time, each would make little progress.
    const names = Object.keys(kinds);
    for (let count = 0; count < 3; count++) {
      const [name] = names.splice(this.#random.below(names.length), 1) as [string];
      for (let number = 0; number < clientsOfEach; number++) {
        const isReleased = number === 1 && sharedKinds.includes(name);
        this.#run(`${name} ${number}`, kinds[name]!, isReleased ? this.#released : present);
      }
    }
  }

  stop(): void {
    this.#isOver = true;
  }

  verify(): void {
    const { tree } =
      this.#ensemble.nodes.find(({ member }) => member?.order.coordinates === true)?.member ??
      violate("L1", "nobody leads");
    for (const session of tree.sessions.values()) {
      const paths = [...session.ephemerals.after(null)];
      if (paths.length > 0) violate("recipes", `ghosts: ${paths.join(", ")}`);
    }
    if (tree.transientFolders > 0 || tree.find("/keys")?.numChildren)
      violate("folders", `${tree.transientFolders} folders of locks are left`);
    const left = tree.find("/queue/jobs")?.numChildren ?? 0;
    if (left > this.#unknown) violate("recipes", `${left} jobs are left`);
    if (this.#done.size < this.#put - this.#unknown)
      violate("recipes", `${this.#done.size} jobs of ${this.#put} were done`);
    const sum = Number(JSON.parse(tree.find("/counter")?.value?.json ?? "0"));
    const { least, most } = this.#added;
    if (sum < least || sum > most)
      violate("recipes", `the counter is at ${sum}, not ${least} to ${most}`);
  }

  #fail(error: unknown): void {
    this.failure ??= error instanceof Error ? error : new Error(String(error));
  }

  #run(name: string, work: Work, build: Build): void {
    this.running.add(name);
    const ports = this.#ensemble.clientPorts(this.#random.between(0.92, 1.08));
    const urls = this.#ensemble.nodes.map(({ id }) => `ws://member-${id}`);
    const copse = new build.Copse(urls, {
      sessionTimeoutMs: this.#random.pick([3_000, 4_000, 6_000]),
      ports,
    });
    const { clients } = this.#ensemble;
    const silence = (): void => {
      if (this.#isOver) return;
      clients.hold(ports);
      this.#world.after(this.#random.between(200, 6_000), () => clients.release(ports));
      this.#world.after(this.#random.between(3_000, 12_000), silence);
    };
    this.#world.after(this.#random.between(2_000, 12_000), silence);
    work(copse, name, build)
      .catch((error: unknown) => this.#fail(error))
      .finally(async () => {
        await copse.close();
        this.running.delete(name);
        // A client that has closed itself comes back as a new process.
        if (!this.#isOver && this.failure === null) this.#run(name, work, build);
      });
  }

  #pause(least: number, most: number): Promise<void> {
    return new Promise(
      (resolve) => void this.#world.after(this.#random.between(least, most), resolve),
    );
  }

  /** Also repeats `work` after errors of the client. */
  async #repeat(work: () => Promise<void>, copse?: Copse): Promise<void> {
    while (!this.#isOver && copse?.state !== "closed") {
      try {
        await work();
      } catch (error) {
        if (!isCopseError(error)) throw error;
      }
      await this.#pause(1, 80);
    }
  }

  #grant(
    name: string,
    most: number,
    { signal, token }: { signal: AbortSignal; token: number },
    isOrdered: boolean,
  ): () => void {
    const holders = this.#holders.get(name) ?? new Set();
    this.#holders.set(name, holders);
    for (const other of holders) if (other.aborted) holders.delete(other);
    if (!signal.aborted) holders.add(signal);
    if (holders.size > most) violate("S19", `${holders.size} hold ${name} at once`);
    const last = this.#tokens.get(name) ?? 0;
    // Replies for a semaphore may overtake each other.
    if (isOrdered && token <= last)
      violate("S19", `the tokens of ${name} do not grow: ${token} after ${last}`);
    this.#tokens.set(name, Math.max(last, token));
    this.grants++;
    return () => void holders.delete(signal);
  }

  async #contend(
    name: string,
    most: number,
    take: () => Promise<Holding>,
    copse: Copse,
  ): Promise<void> {
    await this.#repeat(async () => this.#hold(name, most, await take(), copse), copse);
  }

  /** The hub refuses the second kind, and `#repeat` tries again. */
  #anyKind(copse: Copse): Promise<Holding> {
    const takes = [
      () => lock(copse, "/kinds"),
      () => writeLock(copse, "/kinds"),
      () => semaphore(copse, "/kinds", { permits: 1 }),
    ];
    return this.#random.pick(takes)();
  }

  async #lockKeys(copse: Copse): Promise<void> {
    await this.#repeat(async () => {
      const path = `/keys/user/${this.#random.below(2)}/cart`;
      const options = { holdMs: this.#random.pick([100, 1_000, 60_000]) };
      const held = this.#random.chance(0.3)
        ? await tryLock(copse, path, options)
        : await lock(copse, path, { ...options, waitMs: this.#random.pick([50, 5_000]) });
      if (held !== null) await this.#hold(path, 1, held, copse);
    }, copse);
  }

  /** Ends the holding without its handle. The holder still counts until its signal aborts. */
  async #endOtherwise({ guard }: Holding, copse: Copse): Promise<void> {
    const [own] = [guard as Guard | Guard[]].flat() as [Guard];
    const ways = [
      () => copse.close(),
      () => copse.endSession(copse.sessionId ?? ""),
      () => copse.delete(own.path, { guard: own }),
      () => copse.multi([{ op: "delete", path: own.path }], { guard: own }),
    ];
    await this.#random.pick(ways)().catch(unlessCopse);
  }

  async #hold(name: string, most: number, held: Holding, copse: Copse): Promise<void> {
    const leave = this.#grant(name, most, held, most === 1);
    const session = copse.sessionSignal;
    await this.#pause(1, this.#random.chance(0.15) ? 7_000 : 300);
    if (this.#random.chance(0.3))
      await copse
        .create("/guarded", null, { guard: held.guard, timeoutMs: 2_000 })
        .catch(unlessCopse);
    if (this.#random.chance(0.15)) await this.#endOtherwise(held, copse);
    leave();
    const wasLost = held.signal.aborted;
    await held.close();
    const isLost = wasLost || session.aborted;
    if (this.#isOver || copse.state === "closed" || this.#random.chance(0.7)) return;
    await this.#pause(1, 2_000);
    // A released or lost lock is refused. The session may outlive the client's signal.
    if (isLost && (most > 1 || this.#tokens.get(name) === held.token)) return;
    const error = await copse
      .set("/", null, { guard: held.guard, timeoutMs: 5_000 })
      .catch((refusal: unknown) => refusal);
    if (!isCopseError(error))
      violate("recipes", `a guard of ${name} held after its end: ${JSON.stringify(error)}`);
  }

  async #shareOrWrite(copse: Copse, { readLock, writeLock }: Build): Promise<void> {
    const name = "read-write lock";
    await this.#repeat(async () => {
      if (this.#random.chance(0.6)) {
        const reader = await readLock(copse, "/rw");
        const writer = this.#writers.get(name);
        if (writer !== undefined && !writer.aborted && !reader.signal.aborted)
          violate("S19", "somebody reads while another writes");
        await this.#hold(name, clientsOfEach, reader, copse);
        return;
      }
      const writer = await writeLock(copse, "/rw");
      const leave = this.#grant(name, 1, writer, false);
      this.#writers.set(name, writer.signal);
      await this.#pause(1, 200);
      leave();
      if (this.#random.chance(0.5)) return writer.close();
      const reader = await writer.downgrade().catch(async (error: unknown) => {
        await writer.close();
        throw error;
      });
      await this.#hold(name, clientsOfEach, reader, copse);
    }, copse);
  }

  async #campaign(copse: Copse, { election }: Build): Promise<void> {
    const controller = new AbortController();
    const look = (): void => {
      if (this.#isOver) controller.abort();
      else this.#world.after(200, look);
    };
    look();
    for await (const term of election(copse, "/election", { signal: controller.signal })) {
      const leave = this.#grant("election", 1, term, true);
      await this.#pause(1, 300);
      leave();
    }
  }

  async #meet(copse: Copse): Promise<void> {
    const count = clientsOfEach - 1;
    await this.#repeat(async () => {
      const one = await doubleBarrier(copse, "/meeting", { count, waitMs: 5_000 });
      const mine = { signal: one.signal, hasLeft: false };
      const all = this.#inside.get(one.round) ?? new Set();
      this.#inside.set(one.round, all.add(mine));
      this.grants++;
      await this.#pause(1, 200);
      mine.hasLeft = true;
      await one.leave();
      // A late client may be in a round that has ended; then its signal is aborted.
      const here = [...all].filter(({ signal, hasLeft }) => !signal.aborted && !hasLeft);
      if (here.length > 0)
        violate("recipes", `${here.length} are inside while another has left with all`);
    });
  }

  async #work(copse: Copse, build: Build): Promise<void> {
    const queue = build.workQueue(copse, "/queue");
    for (let number = 0; number < jobsOfEach; number++) {
      this.#put++;
      const delay = number === 1 ? { delayMs: 300 } : {};
      // A worker of the previous release puts no group, but it must obey them.
      const group = build.workQueue === workQueue && number % 2 === 1 ? { group: "tenant" } : {};
      await queue.put(`job ${this.#put}`, { ...delay, ...group }).catch(() => this.#unknown++);
    }
    const finish = async (job: Job, giveBack: () => unknown): Promise<void> => {
      const leave = this.#grant(job.path.endsWith("+tenant") ? "a group" : job.path, 1, job, true);
      await this.#pause(1, this.#random.chance(0.1) ? 5_000 : 200);
      leave();
      if (!this.#isOver && this.#random.chance(0.6)) return void (await giveBack());
      await job.done().catch((error: unknown) => {
        // The op may have succeeded although the reply was lost.
        if (isCopseError(error) && error.outcome === "unknown") this.#unknown++;
        throw error;
      });
      const times = (this.#done.get(job.path) ?? 0) + 1;
      if (times > 1) violate("recipes", `${job.path} was done ${times} times`);
      this.#done.set(job.path, times);
    };
    const take = async (waitMs: number): Promise<boolean> => {
      const job = await queue.take({ waitMs });
      await finish(job, job.close).finally(job.close);
      return true;
    };
    if (this.#random.chance(0.5)) {
      const failure = new Error("try again");
      const onError = (error: unknown): void =>
        void (error === failure || isCopseError(error) || this.#fail(error));
      const options = { concurrency: 2, attemptsMax: 10_000, retryMs: 1, onError };
      const worker = queue.work((job) => finish(job, () => Promise.reject(failure)), options);
      while (!this.#isOver) await this.#pause(200, 200);
      await worker.close();
    }
    await this.#repeat(async () => void (await take(this.#random.pick([5, 20, 3_000]))));
    for (let hasMore = true; hasMore;) {
      hasMore = await take(lastJobsWaitMs).catch((error: unknown) => {
        if (isCopseError(error, "TIMEOUT")) return false;
        if (!isCopseError(error)) throw error;
        return true;
      });
    }
  }

  async #add(copse: Copse): Promise<void> {
    const sum = counter(copse, "/counter");
    await this.#repeat(async () => {
      this.#added.most++;
      try {
        await sum.add(1);
        this.#added.least++;
        this.grants++;
      } catch (error) {
        if (isCopseError(error) && error.outcome === "none") this.#added.most--;
        throw error;
      }
    });
  }
}

function unlessCopse(error: unknown): void {
  if (!isCopseError(error)) throw error;
}

async function lockBoth(copse: Copse): Promise<Holding> {
  const held = await multiLock(copse, ["/m/b", "/m/a"]);
  return Object.assign(held, { token: held.tokenOf("/m/a") });
}
