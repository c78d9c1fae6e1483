/**
 * A work queue whose jobs have groups, or replace each other. Every other worker is the previous
 * release's.
 */
import { cancelJob, type ExtendableJob, type Job, workQueue } from "@copse/recipes/work-queue";
import type { Znode } from "@copse/tree";
import { readyJobsIn } from "../../simulation/checkers/turns.ts";
import type { ClientBuild } from "../../support/previous-client.ts";
import type { Step } from "./program.ts";
import type { Model, Stage, Worker } from "./stage.ts";

const path = "/app/tenants";
const concurrency = 2;
const workMsMax = 2_000;
const tenants = 5;
const snoozeMs = 300;

interface GroupedJob {
  /** Its group, or else its key. */
  readonly group: string;
  readonly ms: number;
  readonly dueAt: number;
  readonly isDelayed: boolean;
  snoozesLeft: number;
}

/** The wait of a group's first job. */
interface ReadyJob {
  readonly version: number;
  readonly sinceZxid: number;
  /** The jobs of each group that were taken since. */
  readonly passedBy: Map<string, string[]>;
}

export class GroupsModel implements Model {
  readonly #stage: Stage;
  readonly #builds: readonly ClientBuild[];
  /** A job's data is its index here. */
  readonly #all: GroupedJob[] = [];
  /** The jobs that must still finish. */
  readonly #open = new Set<GroupedJob>();
  readonly #running = new Map<Job, readonly [Worker, string]>();
  /** By group: the newest job without a delay that has started, and the last token. */
  readonly #newest = new Map<string, number>();
  readonly #tokens = new Map<string, number>();
  /** A worker of the previous release leaves the tombstone of a cancelled job to its TTL. */
  readonly #heldUntil = new Map<string, number>();
  /** By group. A snoozed job holds up the jobs behind it. */
  readonly #snoozedUntil = new Map<string, number>();
  #ready = new Map<Znode, ReadyJob>();

  constructor(stage: Stage, released: ClientBuild) {
    this.#stage = stage;
    this.#builds = [stage.build, released];
  }

  start(worker: Worker) {
    const stage = this.#stage;
    const started = this.#builds[stage.workers.length % 2]!.workQueue(
      worker.process.copse,
      path,
    ).work((job) => this.#attempt(worker, job), {
      concurrency,
      attemptsMax: Number.POSITIVE_INFINITY,
      retryMs: 0,
      signal: worker.stopping.signal,
      onError: stage.onError("a group", worker),
    });
    return () => started.close();
  }

  async #attempt(worker: Worker, job: ExtendableJob): Promise<void> {
    const stage = this.#stage;
    const number = Number(job.data);
    const known = this.#all[number]!;
    const { group } = known;
    if (worker.process.isAlive && !job.signal.aborted) {
      if (job.token <= (this.#tokens.get(group) ?? 0))
        stage.violate("safe", "a token falls", group);
      this.#tokens.set(group, job.token);
      if (stage.now + 1 < known.dueAt) stage.violate("safe", "a job starts early", job.path);
      if (!known.isDelayed && number < (this.#newest.get(group) ?? 0))
        stage.violate("safe", "a job overtakes another of its group", job.path);
      if (!known.isDelayed) this.#newest.set(group, number);
      if (job.group !== undefined) this.#checkTurn(job, job.group);
    }
    this.#running.set(job, [worker, group]);
    try {
      await worker.process.call(`job of ${group}`, job.signal, async () => {
        // Messages may take no time, so attempts without a delay would stop the clock.
        if (stage.faults.size > 0) await stage.work(worker, 200);
        await stage.useDependency(worker);
        if (!(await stage.work(worker, known.ms, job.signal))) return;
        // The previous release has no snooze.
        if ("snooze" in job && known.snoozesLeft-- > 0) {
          this.#snoozedUntil.set(group, stage.now + snoozeMs);
          return job.snooze(snoozeMs);
        }
        this.#open.delete(known);
        stage.count("groups");
      });
    } finally {
      this.#running.delete(job);
    }
  }

  /** L28: only the repeat of an interrupted attempt may belong to the same turn. */
  #checkTurn({ path: taken, token }: Job, group: string): void {
    this.#noteReady();
    for (const [{ name }, { sinceZxid, passedBy }] of this.#ready) {
      if (token <= sinceZxid) continue;
      const paths = [...(passedBy.get(group) ?? []), taken];
      passedBy.set(group, paths);
      this.#stage.count("turns");
      if (paths.length > 2 || paths[0] !== taken)
        this.#stage.violate("busy", "a group waits for a second turn of another group", name);
    }
  }

  #noteReady(): void {
    const { hub } = this.#stage.rig;
    if (hub.leader === null) return;
    const { tree } = hub.member();
    const waitOf = (job: Znode): ReadyJob => {
      const known = this.#ready.get(job);
      if (known?.version === job.version) return known;
      return { version: job.version, sinceZxid: tree.zxid, passedBy: new Map() };
    };
    this.#ready = new Map(readyJobsIn(tree, path).map((job) => [job, waitOf(job)]));
  }

  async act(step: Step): Promise<void> {
    if (step.do === "cancel" || step.do === "delete a job") return this.#cancel(step.which);
    if (step.do !== "put") return;
    const { rig, now } = this.#stage;
    const { key, delayMs } = step;
    const ms = Math.min(step.ms, workMsMax);
    for (let at = 0; at < 3 * step.count; at++) {
      const group = at % 3 === 2 && key !== undefined ? key : `tenant ${at % tenants}`;
      const delay = at % 2 === 0 ? delayMs : 0;
      const known = {
        group,
        ms,
        dueAt: now + delay,
        isDelayed: delay > 0,
        snoozesLeft: at % 4 === 1 ? 2 : 0,
      };
      const terms = group === key ? ({ key, ifExists: "replace" } as const) : { group };
      // Only the newest data of a key must run.
      if (group === key)
        for (const one of this.#open) if (one.group === key) this.#open.delete(one);
      this.#open.add(known);
      const data = String(this.#all.push(known) - 1);
      await workQueue(rig.admin, path).put(data, { ...terms, delayMs: delay });
    }
  }

  async #cancel(which: number): Promise<void> {
    const [job] = [...this.#running][which % this.#running.size] ?? [];
    if (job === undefined) return;
    const stage = this.#stage;
    const known = this.#all[Number(job.data)]!;
    this.#heldUntil.set(known.group, Number.POSITIVE_INFINITY);
    if (await cancelJob(stage.rig.admin, path, job.path)) this.#open.delete(known);
    this.#heldUntil.set(known.group, stage.now + stage.program.sessionTimeoutMs);
  }

  check(): void {
    const stage = this.#stage;
    this.#noteReady();
    const running = [...this.#running.values()];
    const hasSlot = stage.serving.some(
      (worker) => running.filter(([one]) => one === worker).length < concurrency,
    );
    const mayStart = [...this.#open].some(
      ({ group, dueAt }) =>
        Math.max(dueAt, this.#heldUntil.get(group) ?? 0, this.#snoozedUntil.get(group) ?? 0) <=
          stage.now && !running.some(([, one]) => one === group),
    );
    stage.idle("a slot is free while a job may start", hasSlot && mayStart, 1_000);
  }

  isFinished(): boolean {
    const { tree } = this.#stage.rig.hub.member();
    const isEmpty = (folder: string) => !tree.find(`${path}/${folder}`)?.numChildren;
    return this.#open.size === 0 && isEmpty("jobs") && isEmpty("leases");
  }
}
