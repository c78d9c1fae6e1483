/**
 * What the models of a running program share: its workers, its faults, and the verdict.
 *
 * A program is *calm* if nothing has failed for a session timeout and a minute. Then it must be
 * quiet and busy. It must be safe at all times.
 */
import type { Copse } from "@copse/client";
import type { OwnPorts } from "../../support/own-ports.ts";
import type { ClientBuild } from "../../support/previous-client.ts";
import { type AppProcess, never, type Rig } from "../under-failure/rig.ts";
import type { Fault, Program, Step, Stop } from "./program.ts";

export type Property = "safe" | "quiet" | "busy" | "reachable" | "tidy";

export interface Worker {
  readonly process: AppProcess;
  readonly link: OwnPorts;
  readonly clients: Copse[];
  /** The option `signal` of its recipes. */
  readonly stopping: AbortController;
  readonly closes: ((how: Stop) => Promise<unknown>)[];
  isStopping: boolean;
}

/** Uses one recipe in each worker, and knows what that should achieve. */
export interface Model {
  start(worker: Worker): (how: Stop) => Promise<unknown>;
  /** Four times a second. */
  check(): void;
  act?(step: Step): Promise<void>;
  isFinished?(): boolean;
}

/** The orderly stops that a job or run is forgiven. */
export const forgivenMax = 100;

export const dependencyError = new Error("the database is down");

export class Stage {
  readonly rig: Rig;
  readonly program: Program;
  readonly build: ClientBuild;
  readonly workers: Worker[] = [];
  readonly faults = new Set<Fault>();
  /** The details of each kind of violation, as it was first seen. */
  readonly violations = new Map<string, string>();
  /** Finished work, by recipe. */
  readonly done: Record<string, number> = {};
  failedAt = Number.NEGATIVE_INFINITY;
  joinedAt = 0;
  readonly #since = new Map<string, number>();

  constructor(rig: Rig, program: Program, build: ClientBuild) {
    this.rig = rig;
    this.program = program;
    this.build = build;
  }

  get now(): number {
    return this.rig.hub.now();
  }

  get calmAt(): number {
    return this.failedAt + this.program.sessionTimeoutMs + 60_000;
  }

  get isCalm(): boolean {
    return this.faults.size === 0 && this.now > this.calmAt;
  }

  get hasFailed(): boolean {
    return Number.isFinite(this.failedAt);
  }

  get serving(): Worker[] {
    return this.workers.filter(({ process, isStopping }) => process.isAlive && !isStopping);
  }

  violate(property: Property, what: string, detail: unknown = ""): void {
    const isRecovery = this.hasFailed && (property === "quiet" || property === "busy");
    const kind = `${isRecovery ? "recovers" : property}: ${what}`;
    if (!this.violations.has(kind)) this.violations.set(kind, `at ${this.now} ms ${detail}`);
  }

  /** A calm program must not be idle in this way for longer than `ms`. */
  idle(what: string, isIdle: boolean, ms: number, which = ""): void {
    const since = this.#since.get(what + which) ?? this.now;
    if (!isIdle || !this.isCalm) return void this.#since.delete(what + which);
    this.#since.set(what + which, since);
    if (this.now - since > ms) this.violate("busy", what, which);
  }

  onError(recipe: string, { process }: Worker): (error: unknown) => void {
    return (error) => {
      if (process.isAlive && this.isCalm) this.violate("quiet", `${recipe} reports`, error);
    };
  }

  count(recipe: string): void {
    this.done[recipe] = (this.done[recipe] ?? 0) + 1;
  }

  isHolding(subject: string): boolean {
    const holder = this.rig.holders.get(subject);
    return holder?.process.isAlive === true && !holder.signal.aborted;
  }

  crash({ process, link }: Worker): void {
    if (process.isAlive) this.failedAt = this.now;
    process.kill();
    if (this.program.closesSockets) link.unplug();
  }

  /** The start of a user's function. */
  async useDependency(worker: Worker): Promise<void> {
    if (this.faults.has("a dependency ends processes")) {
      // While it connects, the process starts its other functions.
      await this.work(worker, 50);
      this.crash(worker);
    }
    if (!worker.process.isAlive) return never();
    if (this.faults.has("a dependency throws")) throw dependencyError;
  }

  /**
   * The body of a user's function. It returns false after an abort, and never in a dead process.
   * @param extend is called each second
   */
  async work(
    worker: Worker,
    ms: number,
    signal?: AbortSignal,
    extend?: () => void,
  ): Promise<boolean> {
    const end = this.now + ms;
    while (this.now < end && worker.process.isAlive && !signal?.aborted) {
      extend?.();
      await this.#sleep(worker, Math.min(end - this.now, extend ? 1_000 : ms), signal);
    }
    const isAborted = worker.process.isAlive && signal?.aborted === true;
    if (isAborted) await this.#sleep(worker, this.program.cleanupMs);
    return worker.process.isAlive ? !isAborted : never();
  }

  #sleep({ link }: Worker, ms: number, signal?: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      const end = () => {
        cancel();
        signal?.removeEventListener("abort", end);
        resolve();
      };
      const cancel = link.ports.after(ms, end);
      signal?.addEventListener("abort", end);
    });
  }
}
