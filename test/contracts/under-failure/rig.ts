/**
 * A hub, an operator, and processes that run one recipe below `/app`. The rules X1 to X7 of the
 * recipes' SPEC.md are its assertions.
 */
import { type ClientPorts, type ConnectOptions, Copse, isCopseError } from "@copse/client";
import { TestEnsemble, type TestEnsembleOptions } from "@copse/testing";
import { expect } from "vitest";
import { pathsIn } from "../../support/worker-clients.ts";

export const timeoutMs = 4_000;
export const url = "ws://member-1";
/** The simulated members' wall clock at the time 0. */
const epochMs = 1e12;

export interface RecipeAdapter {
  readonly name: string;
  /** Why a failure does not apply, by its name or that of its group. */
  readonly except?: Readonly<Record<string, string>>;
  /** Creates what the recipe needs, also after an operator has destroyed it. */
  prepare?(rig: Rig): Promise<unknown>;
  start(process: AppProcess, rig: Rig): RunningRecipe;
  /** The hub's figure for work that fails, and for work without workers. */
  failing?(rig: Rig): number;
  undone?(rig: Rig): number;
}

export interface RunningRecipe {
  /** True if it works now. It may let a few seconds pass. */
  works(): Promise<boolean>;
  close(): Promise<unknown>;
}

/** Replaces the healthy body of the user's function. */
export type Fault = (signal: AbortSignal, process: AppProcess) => Promise<unknown>;

export class AppProcess {
  readonly options: ConnectOptions;
  readonly errors: unknown[] = [];
  readonly recipe: RunningRecipe;
  isAlive = true;
  /** Those of its client that have neither run nor been cancelled. */
  readonly timers = new Set<object>();
  readonly #rig: Rig;
  #copse: Copse | undefined;

  constructor(rig: Rig, ports: ClientPorts, options: ConnectOptions) {
    this.#rig = rig;
    const whileAlive =
      <Given extends unknown[]>(call: (...given: Given) => void) =>
      (...given: Given): void =>
        void (this.isAlive && call(...given));
    const transport: ClientPorts["transport"] = (to, { opened, received, closed }) => {
      const { send, close } = ports.transport(to, {
        opened: whileAlive(opened),
        received: whileAlive(received),
        closed: whileAlive(closed),
      });
      return {
        send: whileAlive((text: string) => {
          rig.frames++;
          send(text);
        }),
        close,
      };
    };
    this.options = {
      sessionTimeoutMs: timeoutMs,
      auth: () => [{ scheme: "token", credential: rig.token }],
      ports: {
        ...ports,
        transport,
        wallNow: () => rig.wall,
        after: (ms, run) => {
          const cancel = ports.after(ms, () => {
            this.timers.delete(cancel);
            if (this.isAlive) run();
          });
          this.timers.add(cancel);
          return () => {
            this.timers.delete(cancel);
            cancel();
          };
        },
      },
      ...options,
    };
    this.recipe = rig.adapter.start(this, rig);
  }

  get copse(): Copse {
    const { hub, Client } = this.#rig;
    this.#copse ??= new Client(
      hub.members.map((id) => `ws://member-${id}`),
      this.options,
    );
    return this.#copse;
  }

  readonly onError = (error: unknown): void => {
    if (this.isAlive) this.errors.push(error);
    if (this.#rig.isOnErrorBroken) throw new Error("the logger is broken");
  };

  /** The user's function. Two processes must never hold the same `subject`. */
  async call(subject: string, signal: AbortSignal, healthy: () => unknown): Promise<void> {
    const rig = this.#rig;
    if (!this.isAlive) return never();
    const holder = rig.holders.get(subject);
    if (holder?.process.isAlive && !holder.signal.aborted) rig.overlaps.push(subject);
    const own = { process: this, signal };
    rig.holders.set(subject, own);
    rig.calls++;
    try {
      await (rig.fault === null ? healthy() : rig.fault(signal, this));
    } finally {
      if (rig.holders.get(subject) === own) rig.holders.delete(subject);
    }
  }

  /** Like `kill -9`: no timer runs, and nothing is sent. */
  kill(): void {
    this.isAlive = false;
  }

  /** What a handler of SIGTERM does. */
  async stop(): Promise<void> {
    await this.recipe.close();
    await this.#copse?.close();
    this.kill();
  }
}

export class Rig {
  readonly hub: TestEnsemble;
  readonly adapter: RecipeAdapter;
  readonly admin: Copse;
  /** The processes' client, which may be that of a release. */
  readonly Client: typeof Copse;
  readonly processes: AppProcess[] = [];
  readonly holders = new Map<string, { process: AppProcess; signal: AbortSignal }>();
  readonly overlaps: string[] = [];
  token = "";
  fault: Fault | null = null;
  isOnErrorBroken = false;
  /** Of the user's function, and sent to the hub. */
  calls = 0;
  frames = 0;

  constructor(adapter: RecipeAdapter, options: TestEnsembleOptions = {}, Client = Copse) {
    this.hub = new TestEnsemble(options);
    this.admin = this.hub.client({
      auth: () => [{ scheme: "super", credential: "secret" }],
      allowClusterChange: true,
    });
    this.Client = Client;
    this.adapter = adapter;
    this.issueToken();
  }

  get wall(): number {
    return Math.floor(epochMs + this.hub.now());
  }

  get paths(): string[] {
    return ["/app", ...pathsIn(this.hub, "/app")];
  }

  issueToken(lifeMs = 86_400_000): void {
    this.token = JSON.stringify({ sub: "app", iat: this.wall, exp: this.wall + lifeMs });
  }

  async prepare(): Promise<void> {
    await this.hub.until(this.admin.connected());
    await this.admin.update("/app", () => "");
    await this.adapter.prepare?.(this);
  }

  start(options: ConnectOptions = {}): AppProcess {
    const process = new AppProcess(this, this.admin.clock as ClientPorts, options);
    this.processes.push(process);
    return process;
  }

  async working(options: ConnectOptions = {}): Promise<AppProcess> {
    const process = this.start(options);
    await this.recovers(process, 10_000);
    return process;
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.hub.after(ms, resolve));
  }

  /** Makes the processes ask again for all that they have. */
  async endSessions(): Promise<void> {
    for (const { id } of (await this.admin.sessions()).sessions)
      if (id !== this.admin.sessionId) await this.admin.endSession(id);
  }

  async recovers({ recipe }: AppProcess, withinMs = 45_000): Promise<void> {
    const end = this.hub.now() + withinMs;
    while (!(await recipe.works())) {
      expect(this.hub.now(), "X2: the work resumes").toBeLessThan(end);
      await this.hub.advance(250);
    }
  }

  /** Forgets the reports, so that the next outage can be checked. */
  isLoud({ errors }: AppProcess, code: string): void {
    const codes = errors.splice(0).map((error) => (isCopseError(error) ? error.code : error));
    expect(codes, "X3: one report of the cause").toEqual([code]);
  }

  /** Lets the time pass. A cron job for every other second is within these rates. */
  async isPaced(ms: number): Promise<void> {
    const { calls, frames } = this;
    await this.hub.advance(ms);
    expect(this.calls - calls, "X4: calls").toBeLessThan(30 + ms / 1_000);
    expect(this.frames - frames, "X4: requests").toBeLessThan(100 + ms / 150);
  }

  isVisible(what: "failing" | "undone"): void {
    const figure = this.adapter[what];
    if (figure !== undefined) expect(figure(this), `X5: ${what} work`).toBeGreaterThan(0);
  }

  async stops(process: AppProcess, withinMs: number): Promise<void> {
    const since = this.hub.now();
    await this.hub.until(process.stop());
    expect(this.hub.now() - since, "X1: close() returns").toBeLessThanOrEqual(withinMs);
  }

  async close(): Promise<void> {
    for (const process of this.processes) process.kill();
    await this.hub.close();
    expect(this.overlaps, "X6: one holder").toEqual([]);
  }
}

export function never(): Promise<never> {
  return new Promise(() => {});
}
