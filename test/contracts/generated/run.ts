/** Runs a program on simulated time, as its deployment tool and its supervisor would. */
import type { ClientPorts } from "@copse/client";
import { onTestFinished, vi } from "vitest";
import { ownPorts } from "../../support/own-ports.ts";
import type { ClientBuild } from "../../support/previous-client.ts";
import { pathsIn } from "../../support/worker-clients.ts";
import { adapters } from "../under-failure/adapters.ts";
import { AppProcess, Rig } from "../under-failure/rig.ts";
import { GroupsModel } from "./groups.ts";
import { cartsModel, cronModel, electionModel, leadModel, ownersModel } from "./holders.ts";
import { JobsModel } from "./jobs.ts";
import { locksModel } from "./locks.ts";
import type { Fault, Program, Step, Stop } from "./program.ts";
import { reservationsModel, ttlMs } from "./reservations.ts";
import { serviceModel } from "./service.ts";
import { type Model, Stage, type Worker } from "./stage.ts";

const tickMs = 250;
const restartMs = 2_000;
const finishMsMax = 4 * 3_600_000;
/** Whatever a program has done, only these may remain. */
const lasting =
  /^\/(?:locks|services(?:\/pay)?|app(?:\/\w+(?:\/(?:jobs|leases|workers|owners|crashes|(?:failed|keys).*))?)?)$/;

export interface Outcome {
  readonly violations: Readonly<Record<string, string>>;
  /** Until the last step has ended. */
  readonly done: Readonly<Record<string, number>>;
}

/** @param finishes false ends it after the last step, which saves up to hours of simulated time */
export async function run(
  program: Program,
  build: ClientBuild,
  { finishes = true, released = build, hasGroups = false } = {},
): Promise<Outcome> {
  const members = program.steps.some((step) => step.do === "change the leader") ? 3 : 1;
  const bare = { name: "bare", start: () => ({ works: async () => true, close: async () => {} }) };
  const rig = new Rig(bare, { members, seed: program.seed }, build.Copse);
  const stage = new Stage(rig, program, build);
  const { owners, cron, election, lead, service, carts, locks } = program;
  await rig.prepare();
  const jobs = new JobsModel(stage);
  const logged = vi.spyOn(console, "error").mockImplementation((line) => jobs.logged(String(line)));
  // A stop that waits for a job says so.
  const warned = vi.spyOn(console, "warn").mockImplementation(() => {});
  onTestFinished(() => {
    for (const spy of [logged, warned]) spy.mockRestore();
  });
  const models = [
    hasGroups ? new GroupsModel(stage, released) : jobs,
    owners && (await ownersModel(stage, owners)),
    cron && cronModel(stage, cron),
    election && electionModel(stage, election),
    lead && leadModel(stage, lead),
    service && serviceModel(stage, service),
    carts && cartsModel(stage, carts),
    locks && locksModel(stage, locks, released),
    locks && reservationsModel(stage, locks.ms),
  ].filter((model) => model !== null);
  const fleet = new Fleet(stage, models);
  await fleet.act({ do: "scale", stop: "close", to: program.workers });
  for (const step of [program.backlog, ...program.steps]) await fleet.act(step);
  await fleet.pass(10_000);
  const done = { ...stage.done };
  if (finishes) await fleet.finish();
  for (const subject of rig.overlaps.splice(0)) stage.violate("safe", "two holders", subject);
  await rig.close();
  return { violations: Object.fromEntries(stage.violations), done };
}

class Fleet {
  readonly #stage: Stage;
  readonly #models: readonly Model[];
  readonly #connectedAt = new Map<AppProcess, number>();
  #size = 0;

  constructor(stage: Stage, models: readonly Model[]) {
    this.#stage = stage;
    this.#models = models;
  }

  async act(step: Step): Promise<void> {
    const stage = this.#stage;
    const { hub, admin } = stage.rig;
    for (const model of this.#models) if (model.act) await hub.until(model.act(step));
    if (step.do === "wait") await this.pass(step.ms);
    else if (step.do === "fail") await this.#fail(step.faults, step.ms);
    else if (step.do === "scale") {
      this.#size = step.to;
      for (const worker of stage.serving.slice(step.to)) void this.#stop(worker, step.stop);
      while (stage.serving.length < step.to) this.#start();
      await this.pass(1_500);
    } else if (step.do === "deploy") {
      for (let round = 0; round < step.times; round++)
        for (const old of stage.serving) {
          this.#start();
          await this.pass(1_500);
          void this.#stop(old, step.stop);
          await this.pass(500);
        }
    } else if (step.do === "change the leader") {
      const lead = hub.members.find((id) => id !== hub.leader);
      await hub.until(admin.calls.write({ op: "reconfig", lead }, {}));
    }
    await this.pass(tickMs);
  }

  async pass(ms: number): Promise<void> {
    const stage = this.#stage;
    for (const end = stage.now + ms; stage.now < end;) {
      await stage.rig.hub.advance(tickMs);
      for (const model of this.#models) model.check();
      for (const worker of stage.serving)
        for (const error of worker.process.errors.splice(0))
          stage.onError("an ephemeral", worker)(error);
      if (stage.now % restartMs >= tickMs) continue;
      const newest = stage.serving.at(-1);
      if (newest && stage.faults.has("a worker is in a crash loop")) stage.crash(newest);
      while (stage.serving.length < this.#size) this.#start();
      if (!stage.hasFailed) this.#checkAttention();
    }
  }

  #checkAttention(): void {
    const { work, tally } = this.#stage.rig.hub.member();
    for (const { reason } of tally.refusedClients.shown)
      this.#stage.violate("quiet", "the hub shows a refusal", reason);
    // A run of over a minute really makes the next one that late.
    const mayBeLate = (this.#stage.program.cron?.ms ?? 0) > 60_000;
    for (const figure of [
      "failingKeys",
      "unownedKeys",
      "failingSchedules",
      ...(mayBeLate ? [] : (["overdueSchedules"] as const)),
      "downServices",
    ] as const)
      if (work[figure] > 0) this.#stage.violate("quiet", `the hub shows ${figure}`);
  }

  #start(): void {
    const stage = this.#stage;
    const { sessionTimeoutMs, others, delayMs } = stage.program;
    const link = ownPorts(stage.rig.admin.clock as ClientPorts, delayMs);
    const process = new AppProcess(stage.rig, link.ports, { sessionTimeoutMs });
    stage.rig.processes.push(process);
    const worker: Worker = {
      process,
      link,
      clients: [process.copse],
      stopping: new AbortController(),
      closes: [],
      isStopping: false,
    };
    process.copse.onState(() => this.#connectedAt.set(process, stage.now));
    stage.workers.push(worker);
    stage.joinedAt = stage.now;
    for (const model of this.#models) worker.closes.push(model.start(worker));
    // Their first write rejects if the hub refuses it, and the adapters don't expect that.
    if (!stage.isCalm) return;
    for (const adapter of adapters)
      if (others.includes(adapter.name))
        worker.closes.push(adapter.start(process, stage.rig).close);
  }

  async #stop(worker: Worker, how: Stop): Promise<void> {
    const stage = this.#stage;
    const { process } = worker;
    worker.isStopping = true;
    if (how === "signal") worker.stopping.abort();
    if (how !== "client") await Promise.all(worker.closes.map((close) => close(how)));
    await Promise.all(worker.clients.map((copse) => copse.close()));
    await stage.rig.sleep(stage.program.cleanupMs + 100);
    if (how !== "client" && process.isAlive && !stage.hasFailed && process.timers.size > 0)
      stage.violate("tidy", "a timer outlives its client");
    process.kill();
  }

  async #fail(faults: readonly Fault[], ms: number): Promise<void> {
    const stage = this.#stage;
    const { rig } = stage;
    const { hub, admin } = rig;
    const has = (fault: Fault) => faults.includes(fault);
    stage.failedAt = stage.now;
    for (const fault of faults) stage.faults.add(fault);
    if (has("the quota is full"))
      await admin.create("/copse/quota/app", '{"count":0}', { parents: true });
    const overlaps = rig.overlaps.length;
    if (has("sessions are ended")) await hub.until(rig.endSessions());
    if (has("the token is revoked")) await admin.revoke("token sim:app", { before: rig.wall + 1 });
    const earlier = new Set(rig.holders.values());
    const broken = has("locks are broken") ? await hub.until(this.#breakLocks()) : [];
    // X6 excepts the time of one message: a successor may hear of the end first.
    const isEnded = has("sessions are ended") || has("the token is revoked");
    if (isEnded || has("locks are broken")) await hub.advance(stage.program.delayMs);
    rig.overlaps.length = overlaps;
    for (const [subject, { signal }] of broken)
      if (!signal.aborted) stage.violate("safe", "a holder outlives its broken lock", subject);
    const unlucky = stage.serving.filter((_, at) => at % 2 === 0);
    for (const { link } of unlucky) {
      if (has("workers lose their connections")) link.unplug();
      if (has("workers are cut off")) link.cutOff();
      if (has("workers are frozen")) link.freeze();
    }
    const killed = has("a dependency ends processes")
      ? stage.serving
      : has("a worker is killed")
        ? stage.serving.slice(0, 1)
        : [];
    for (const worker of killed) stage.crash(worker);
    if (has("the hub is down")) for (const id of hub.members) hub.kill(id);
    // X6 also excepts a holder that has no connection on which to hear of the end. A holder that
    // has begun since then is a rightful one, and may outlast a short outage.
    if (isEnded || has("locks are broken"))
      for (const [subject, holder] of rig.holders)
        if ((has("the hub is down") && earlier.has(holder)) || !this.#isConnected(holder.process))
          rig.holders.delete(subject);
    await this.pass(ms);
    for (const { link, process } of unlucky) if (process.isAlive) link.heal();
    if (has("the hub is down")) for (const id of hub.members) hub.start(id);
    rig.issueToken();
    while (admin.state !== "connected" || hub.leader === null) await this.pass(tickMs);
    if (has("the quota is full")) await hub.until(admin.delete("/copse/quota/app"));
    stage.faults.clear();
    stage.failedAt = stage.now;
  }

  #isConnected(process: AppProcess): boolean {
    const { clients } = this.#stage.workers.find((one) => one.process === process)!;
    return process.isAlive && clients.every(({ state }) => state === "connected");
  }

  /** Deletes all places, and returns the holders that must hear of it. */
  async #breakLocks() {
    const { hub, admin, holders } = this.#stage.rig;
    const isPlace = (path: string) => /\/(lock|read|write|lease|candidate)-\d+$/.test(path);
    // After a resume, the watches first have to reach the hub.
    const isWatching = (process: AppProcess) =>
      this.#isConnected(process) &&
      this.#stage.now >= this.#connectedAt.get(process)! + this.#stage.program.delayMs;
    const told = [...holders].filter(
      ([subject, { process }]) => !subject.startsWith("job") && isWatching(process),
    );
    const places = pathsIn(hub).filter(isPlace);
    // A place may have left by itself meanwhile.
    await Promise.allSettled(places.map((path) => admin.delete(path)));
    return told;
  }

  async finish(): Promise<void> {
    const stage = this.#stage;
    const { hub } = stage.rig;
    const isFinished = () =>
      stage.now > stage.calmAt + 3_000 &&
      this.#models.every((model) => model.isFinished?.() ?? true);
    while (!isFinished() && stage.violations.size === 0 && stage.now < finishMsMax)
      await this.pass(tickMs);
    if (stage.violations.size > 0) return;
    if (!isFinished()) return stage.violate("busy", "the work never ends");
    for (const worker of stage.serving) void this.#stop(worker, "signal");
    while (stage.workers.some(({ process }) => process.isAlive)) {
      if (stage.now > finishMsMax) return stage.violate("tidy", "a worker never stops");
      await hub.advance(1_000);
    }
    if (hub.member().figures.sessions > 1) stage.violate("tidy", "sessions remain");
    const left = pathsIn(hub).filter((path) => !lasting.test(path));
    // Only a reservation may outlive its worker, until its time is up.
    await hub.advance(ttlMs + 1_000);
    const remaining = left.filter(
      (path) => !path.startsWith("/app/seats/") || hub.member().tree.find(path),
    );
    if (remaining.length > 0) stage.violate("tidy", "znodes remain", remaining);
  }
}
