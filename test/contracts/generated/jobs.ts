/** Two work queues on each client. A job of the first may wait for a job of the second. */
import type { Observer } from "@copse/client";
import type { ExtendableJob } from "@copse/recipes/work-queue";
import { noteOf } from "@copse/tree/internal";
import { never } from "../under-failure/rig.ts";
import type { Put, Step, Stop } from "./program.ts";
import { forgivenMax, type Model, type Stage, type Worker } from "./stage.ts";

const queues = ["/app/orders", "/app/mails"] as const;
const [orders, mails] = queues;
const pauseMs = 55_000;

interface KnownJob {
  readonly queue: string;
  readonly body: Put["body"] | "crashes";
  readonly ms: number;
  readonly key: string | undefined;
  path: string;
  /** The earliest and the latest time at which its next attempt becomes due. */
  notBefore: number;
  dueAt: number;
  finishes: number;
  crashes: number;
  /** The failed attempts that the hub is known to have stored. */
  reported: number;
  isHandedBack: boolean;
  /** The czxids of its leases, and of those among them that an orderly stop has ended. */
  readonly attempts: Set<number>;
  readonly forgiven: Set<number>;
  /** False while only the crashes of other jobs have hit it, from which J6 must protect it. */
  isExposed: boolean;
  isCancelled: boolean;
  child?: KnownJob | null;
}

interface Attempt {
  readonly known: KnownJob;
  readonly worker: Worker;
  readonly job: ExtendableJob;
  readonly startedAt: number;
  isAbandoned: boolean;
}

export class JobsModel implements Model {
  readonly #stage: Stage;
  readonly #all: KnownJob[] = [];
  readonly #open = new Set<KnownJob>();
  readonly #handingBack = new Set<KnownJob>();
  readonly #running = new Set<Attempt>();
  readonly #attempts = new WeakMap<object, Attempt>();
  /** The last series of suspects that was reported, by worker and queue. */
  readonly #series = new Map<string, { readonly since: number; pausesEndAt?: number }>();
  #hasEndedSessions = false;

  constructor(stage: Stage) {
    this.#stage = stage;
    // A session can get a lease and end between two checks, before the function is called.
    const changes: Observer["changes"] = (all) => {
      for (const { path, stat } of all)
        for (const known of stat?.ephemeralOwner ? this.#open : [])
          if (known.path === path.replace("/leases/", "/jobs/")) known.attempts.add(stat!.czxid);
    };
    const observer = { changes, state: () => {}, failed: () => {} };
    for (const queue of queues)
      stage.rig.admin.observe(`${queue}/leases`, { scope: "children", data: false }, observer);
  }

  start(worker: Worker) {
    const { build, program } = this.#stage;
    const { leaseMs, ...options } = program.jobs;
    const started = queues.map((path) =>
      build
        .workQueue(worker.process.copse, path, leaseMs === undefined ? {} : { leaseMs })
        .work((job) => this.#attempt(worker, job), {
          ...options,
          signal: worker.stopping.signal,
          onError: (error, job) =>
            this.#reported(worker, error, job && this.#attempts.get(job), job?.data),
        }),
    );
    return (how: Stop) => {
      const own = how === "hand back" ? this.#runningIn(worker) : [];
      return Promise.all([
        ...own.map(({ job }) => job.close()),
        ...started.map((one) => one.close()),
      ]);
    };
  }

  #runningIn(worker: Worker, queue?: string): Attempt[] {
    return [...this.#running].filter(
      (one) =>
        one.worker === worker && !one.isAbandoned && one.known.queue === (queue ?? one.known.queue),
    );
  }

  #slotsKey(worker: Worker, queue: string): string {
    return `${this.#stage.workers.indexOf(worker)} ${queue}`;
  }

  /** The highest attempt among this worker's jobs of a crash. */
  #highestCount(worker: Worker, queue?: string): number {
    const { sessionId } = worker.process.copse;
    const tree = this.#tree;
    const own = [...this.#open].filter(
      (one) =>
        one.queue === (queue ?? one.queue) &&
        tree.find(one.path.replace("/jobs/", "/leases/"))?.kind.owner === sessionId,
    );
    return Math.max(...own.map(({ path }) => this.#countAfterCrashes(path)));
  }

  /**
   * The number of a job's latest attempt, or 0 after too few crashes to make it a suspect. A job
   * that is short of crashes counts like a job that is as short of attempts.
   */
  #countAfterCrashes(path: string): number {
    const job = this.#tree.find(path);
    const { crashes = 0, returns = 0 } = job === undefined ? {} : noteOf(job);
    if (crashes < (this.#attemptsMax > 2 ? 2 : 1)) return 0;
    const { version, aversion, mzxid } = job!;
    const lease = this.#tree.find(path.replace("/jobs/", "/leases/"));
    const isReserved = lease?.kind.owner != null && lease.czxid > mzxid;
    const count = version - returns + (isReserved ? 1 : 0);
    const crashed = Math.min(crashes, count - 1 - aversion);
    if (crashed >= this.#crashesMax - 1) return Math.max(count, this.#attemptsMax);
    return crashed >= this.#crashesMax / 2 ? Math.max(count, this.#shortFrom) : count;
  }

  get #attemptsMax(): number {
    return this.#stage.program.jobs.attemptsMax ?? 12;
  }

  get #crashesMax(): number {
    return this.#stage.program.jobs.attemptsMax ?? 5;
  }

  #isLast({ path, attempt }: ExtendableJob): boolean {
    return Math.max(attempt, this.#countAfterCrashes(path)) >= this.#attemptsMax;
  }

  /** From this attempt on, a turn has no time limit. */
  get #shortFrom(): number {
    return 1 + Math.min(this.#attemptsMax / 2, 10);
  }

  /** An interrupted job may wait behind others, so its turn can come long after the crash. */
  logged(line: string): void {
    const stage = this.#stage;
    const [, path, queue] = /runs alone.* \(((.+)\/jobs\/.+)\)$/.exec(line) ?? [];
    if (path === undefined || queue === undefined) return;
    const owner = this.#tree.find(path.replace("/jobs/", "/leases/"))?.kind.owner;
    const worker = stage.workers.find(
      ({ process }) => process.isAlive && process.copse.sessionId === owner,
    );
    if (worker === undefined) return;
    const key = this.#slotsKey(worker, queue);
    const isNewSeries =
      stage.hasFailed &&
      this.#countAfterCrashes(path) > 0 &&
      stage.now >= (this.#series.get(key)?.since ?? Number.NEGATIVE_INFINITY) + pauseMs;
    if (isNewSeries) this.#series.set(key, { since: stage.now });
    else stage.onError("work", worker)(line);
  }

  /** J6: a worker that has a trial may pause, if it has reported that. */
  #isPaused(worker: Worker, queue: string): boolean {
    const { faults, now } = this.#stage;
    const series = this.#series.get(this.#slotsKey(worker, queue));
    // During a fault, the hub may be down.
    if (
      series === undefined ||
      faults.size > 0 ||
      this.#highestCount(worker, queue) < this.#attemptsMax
    )
      return false;
    series.pausesEndAt ??= now + pauseMs;
    return now < series.pausesEndAt;
  }

  /** J6 leaves a last attempt open to a crash after a retry, and to new jobs after the pause. */
  #isExposed({ known, job, worker }: Attempt, crasher: KnownJob): boolean {
    const { now, program } = this.#stage;
    const series = this.#series.get(this.#slotsKey(worker, known.queue));
    const safeMs = Math.min(pauseMs, (program.jobs.leaseMs ?? Number.POSITIVE_INFINITY) / 2);
    const isAfterPause = series !== undefined && now >= series.since + safeMs;
    const isNew = this.#countAfterCrashes(crasher.path) === 0;
    return this.#isLast(job) && (known.isHandedBack || (isAfterPause && isNew));
  }

  /** J6: a client that has a suspect leaves the other jobs of a crash in the queue. */
  #maySkip(worker: Worker, { path, queue }: KnownJob): boolean {
    const { hasFailed, isCalm, now } = this.#stage;
    if (!hasFailed || !isCalm || this.#countAfterCrashes(path) === 0) return false;
    if (this.#highestCount(worker) >= this.#shortFrom) return true;
    const series = this.#series.get(this.#slotsKey(worker, queue));
    return (
      series !== undefined && now < series.since + pauseMs && this.#highestCount(worker, queue) > 0
    );
  }

  #reported(worker: Worker, error: unknown, attempt: Attempt | undefined, data: unknown): void {
    const stage = this.#stage;
    const known = this.#all[Number(data)];
    // An outage is no reason to give a function's slot away.
    const mayAbandon =
      stage.program.jobs.leaseMs !== undefined || this.#hasEndedSessions || known?.isCancelled;
    if (attempt !== undefined && String(error).includes("TIMEOUT")) {
      attempt.isAbandoned = true;
      if (!mayAbandon && !worker.isStopping)
        stage.violate("safe", "a function loses its slot", error);
    }
    if (
      (known && this.#isUsedUp(known)) ||
      (attempt !== undefined && attempt.startedAt <= stage.calmAt)
    )
      return;
    if (attempt?.isAbandoned && known?.body === "ignores its signal") return;
    stage.onError("work", worker)(error);
  }

  async #attempt(worker: Worker, job: ExtendableJob): Promise<void> {
    if (!worker.process.isAlive) return never();
    const stage = this.#stage;
    const { concurrency = 1, leaseMs } = stage.program.jobs;
    const known = this.#all[Number(job.data)]!;
    if (this.#runningIn(worker, known.queue).length >= concurrency)
      stage.violate("safe", "more jobs run than concurrency allows");
    const isBesideItself = [...this.#running].some(
      (one) => one.worker === worker && one.known === known,
    );
    if (isBesideItself && concurrency === 1 && leaseMs === undefined && !this.#hasEndedSessions)
      stage.violate("safe", "a job runs beside itself");
    // The hub's time has whole milliseconds.
    if (stage.now + 1 < known.notBefore)
      stage.violate("safe", "a job starts before its delay ends");
    if (known.finishes > 0 && !stage.hasFailed)
      stage.violate("quiet", "a finished job is repeated");
    const attempt = { known, worker, job, startedAt: stage.now, isAbandoned: false };
    this.#running.add(attempt);
    known.attempts.add(job.guard.czxid);
    this.#attempts.set(job, attempt);
    // Such a stop counts as a crash (J4).
    if (known.attempts.size > forgivenMax)
      job.signal.addEventListener("abort", () => {
        if (!worker.isStopping) return;
        stage.failedAt = stage.now;
        known.isExposed = true;
      });
    try {
      await worker.process.call(`job ${job.data}`, job.signal, () => this.#body(attempt));
    } catch (error) {
      this.#expectRetry(attempt);
      throw error;
    } finally {
      this.#running.delete(attempt);
      const isOrderly = worker.isStopping && stage.isCalm && attempt.startedAt > stage.calmAt;
      if (isOrderly && this.#attemptsMax > 1 && known.forgiven.size < forgivenMax)
        known.forgiven.add(job.guard.czxid);
    }
  }

  /** A job that is still open has no attempt that succeeded, so each threw or was interrupted. */
  #isUsedUp({ attempts, forgiven, reported }: KnownJob): boolean {
    const counted = attempts.size - forgiven.size;
    return counted >= this.#attemptsMax || counted - reported >= this.#crashesMax;
  }

  #expectRetry({ known, job }: Attempt): void {
    const { now, program } = this.#stage;
    const { retryMs = 1_000 } = program.jobs;
    known.dueAt = now + Math.min(300_000, retryMs * 2 ** Math.min(32, job.attempt - 1));
  }

  async #body(attempt: Attempt): Promise<void> {
    const stage = this.#stage;
    const { known, worker, job } = attempt;
    const { retryMs = 1_000, leaseMs } = stage.program.jobs;
    // Messages may take no time, so attempts without a delay would stop the clock.
    if (stage.faults.size > 0) await stage.work(worker, 200);
    await stage.useDependency(worker);
    if (known.body === "crashes" && job.attempt < 12) {
      await stage.work(worker, 100);
      if (!job.signal.aborted && ++known.crashes > this.#crashesMax)
        stage.violate("safe", "a job exceeds attemptsMax");
      for (const other of this.#runningIn(worker))
        other.known.isExposed ||= this.#isExposed(other, known);
      stage.crash(worker);
    }
    if (known.body === "hands back once" && !known.isHandedBack) {
      known.isHandedBack = true;
      known.isExposed ||= stage.hasFailed && this.#isLast(job);
      this.#expectRetry(attempt);
      if (!worker.isStopping && !stage.hasFailed) known.notBefore = stage.now + retryMs;
      this.#handingBack.add(known);
      return job.close().finally(() => this.#handingBack.delete(known));
    }
    const extend = leaseMs === undefined ? undefined : () => job.signal.aborted || job.extend();
    if (known.body === "waits for a child") {
      known.child ??= await this.#put(mails, { body: "works", ms: known.ms });
      while (this.#open.has(known.child!) && !job.signal.aborted)
        await stage.work(worker, 1_000, job.signal, extend);
    } else
      await stage.work(
        worker,
        known.ms,
        known.body === "ignores its signal" ? undefined : job.signal,
        extend,
      );
    if (job.signal.aborted) return;
    if (known.finishes++ === 0) stage.count("jobs");
  }

  async #put(
    queue: string,
    {
      body,
      ms,
      delayMs = 0,
      key,
    }: Pick<KnownJob, "body" | "ms"> & Partial<Pick<Put, "delayMs" | "key">>,
  ): Promise<KnownJob | null> {
    const stage = this.#stage;
    const dueAt = stage.now + delayMs;
    const isExposed = body === "crashes" || stage.program.jobs.attemptsMax === 1;
    const known = {
      queue,
      body,
      ms,
      key,
      path: "",
      notBefore: dueAt,
      dueAt,
      finishes: 0,
      crashes: 0,
      reported: 0,
      isHandedBack: false,
      attempts: new Set<number>(),
      forgiven: new Set<number>(),
      isExposed,
      isCancelled: false,
    };
    const data = String(this.#all.push(known) - 1);
    try {
      known.path = await stage.build.workQueue(stage.rig.admin, queue).put(data, { delayMs, key });
    } catch (error) {
      // Each job has other data, so a key that is in use refuses it.
      const isTwin = key !== undefined && (error as { code?: string }).code === "NODE_EXISTS";
      if (stage.isCalm && !isTwin) stage.violate("quiet", "a put is refused", error);
      return null;
    }
    const twin = [...this.#open].find(
      (one) =>
        key !== undefined &&
        one.key === key &&
        (one.path === known.path || this.#isIn("jobs", one)),
    );
    if (twin !== undefined) stage.violate("safe", "two jobs have one key");
    this.#open.add(known);
    return known;
  }

  /** A follower may have answered a write that the leader has yet to apply. */
  get #tree() {
    const { hub } = this.#stage.rig;
    return hub.members
      .map((id) => hub.member(id).tree)
      .reduce((one, other) => (other.zxid > one.zxid ? other : one));
  }

  #isIn(folder: "jobs" | "failed", known: KnownJob): boolean {
    const tree = this.#tree;
    const json = `"${this.#all.indexOf(known)}"`;
    if (folder === "jobs") return tree.find(known.path)?.value?.json === json;
    const failed = tree.find(`${known.queue}/failed`)?.children?.after(null) ?? [];
    return [...failed].some(({ value }) => value?.json === json);
  }

  async act(step: Step): Promise<void> {
    if (step.do === "put") {
      const count = step.ms < 600_000 ? step.count : 1;
      for (let at = 0; at < count; at++) await this.#put(orders, step);
    } else if (step.do === "fail") {
      // The hub may never hear of these delays.
      for (const known of this.#handingBack) known.notBefore = 0;
      this.#hasEndedSessions ||= step.faults.some((one) => /ended|revoked/.test(one));
      if (step.faults.includes("jobs crash their process"))
        for (let at = 0; at < 3; at++) await this.#put(orders, { body: "crashes", ms: 0 });
    } else if ("which" in step) await this.#remove(step.do, step.which);
  }

  async #remove(how: Extract<Step, { which: number }>["do"], which: number): Promise<void> {
    const { rig, build } = this.#stage;
    const open = [...this.#open].filter((one) => one.queue === orders && this.#isIn("jobs", one));
    const chosen = open[which % open.length];
    if (chosen === undefined) return;
    const mayGo =
      how === "delete the folder"
        ? open
        : how === "clear"
          ? open.filter((one) => !this.#isHeld(one))
          : [chosen];
    if (how === "cancel") await build.cancelJob(rig.admin, orders, chosen.path);
    else if (how === "clear") await build.clearJobs(rig.admin, orders);
    else
      await rig.admin.delete(how === "delete a job" ? chosen.path : `${orders}/jobs`, {
        recursive: true,
      });
    for (const known of mayGo) {
      known.isCancelled = !this.#isIn("jobs", known);
      if (known.isCancelled) this.#open.delete(known);
      else if (how === "clear" && this.#isLeased(known)) continue;
      else if (this.#stage.isCalm && !this.#isHeld(known))
        this.#stage.violate("tidy", "a cancelled job stays");
    }
    if (how !== "clear" || !this.#stage.isCalm) return;
    const { waiting, delayed } = await build.countJobs(rig.admin, orders);
    if (waiting + delayed > 0) this.#stage.violate("tidy", "cleared jobs are counted");
  }

  #isHeld(known: KnownJob): boolean {
    return [...this.#running].some((one) => one.known === known && !one.job.signal.aborted);
  }

  /** A job runs from its lease on, although the worker hears of that later. */
  #isLeased({ path }: KnownJob): boolean {
    const lease = this.#tree.find(path.replace("/jobs/", "/leases/"));
    return lease?.kind.owner != null && lease.version === 0;
  }

  /** L27: a cancelled job keeps its key until its function has ended, or its tombstone's TTL. */
  #isBehindCancelled({ queue, key }: KnownJob): boolean {
    if (key === undefined || !this.#stage.isCalm) return false;
    return this.#all.some(
      (one) => one.isCancelled && one.queue === queue && one.key === key && this.#hasTombstone(one),
    );
  }

  #hasTombstone({ path }: KnownJob): boolean {
    return this.#tree.find(path.replace("/jobs/", "/leases/cancelled-")) !== undefined;
  }

  /** J6: a worker has taken it for a trial, and waits for its running jobs. */
  #awaitsRoom({ path, queue }: KnownJob): boolean {
    const { hasFailed, isCalm, serving } = this.#stage;
    if (!hasFailed || !isCalm) return false;
    const owner = this.#tree.find(path.replace("/jobs/", "/leases/"))?.kind.owner;
    return serving.some(
      (one) => one.process.copse.sessionId === owner && this.#isPaused(one, queue),
    );
  }

  check(): void {
    const stage = this.#stage;
    for (const attempt of this.#running)
      if (!attempt.worker.process.isAlive) this.#running.delete(attempt);
    // Only a job that crashes its process must harm no other job of its queue.
    const isHarmful = [...stage.faults].some((one) => !/jobs crash|503|silent/.test(one));
    for (const known of this.#open) {
      known.isExposed ||= isHarmful || (stage.hasFailed && known.queue === mails);
      if (stage.rig.hub.leader === null) continue;
      // A worker may fail before it hears of its lease.
      const lease = this.#tree.find(known.path.replace("/jobs/", "/leases/"));
      if (lease?.kind.owner != null) known.attempts.add(lease.czxid);
      if (this.#isIn("jobs", known)) {
        known.reported = this.#tree.find(known.path)!.aversion;
        continue;
      }
      this.#open.delete(known);
      if (!this.#isIn("failed", known)) {
        if (known.finishes === 0) stage.violate("safe", "a job is lost", known.path);
      } else if (!this.#isUsedUp(known))
        stage.violate("safe", "a job fails with attempts left", known.path);
      else if (!known.isExposed) stage.violate("quiet", "a good job has failed", known.path);
    }
    const { concurrency = 1 } = stage.program.jobs;
    for (const queue of queues) {
      const due = [...this.#open].filter(
        (one) =>
          one.queue === queue &&
          one.dueAt <= stage.now &&
          !this.#isHeld(one) &&
          !this.#isBehindCancelled(one),
      );
      const free = stage.serving.filter(
        (one) => !this.#isPaused(one, queue) && this.#runningIn(one, queue).length < concurrency,
      );
      const isIdle = due.some(
        (job) => !this.#awaitsRoom(job) && free.some((one) => !this.#maySkip(one, job)),
      );
      stage.idle("a slot is free while a job is due", isIdle, 1_000, queue);
    }
  }

  isFinished(): boolean {
    const isBuried = (one: KnownJob) => one.isCancelled && this.#hasTombstone(one);
    return this.#open.size === 0 && !this.#all.some(isBuried);
  }
}
