/** An instance's own health check. One failure may be a hiccup, so it takes two in a row. */
import { type Clock, CopseError } from "@copse/client";
import { awaitCallback } from "../waiting/callback.ts";
import { ignoreFailure } from "../waiting/own-znode.ts";
import { messageOf } from "../waiting/report.ts";
import { sleep } from "../waiting/sleep.ts";
import { Tenure } from "../waiting/tenure.ts";

export interface HealthOptions {
  /** Unhealthy if this returns false or null, throws or times out, twice in a row. */
  readonly check?: ((context: { readonly signal: AbortSignal }) => unknown) | undefined;
  /** The time between two checks, and the time limit of each. Default 2 000. */
  readonly checkMs?: number | undefined;
}

const failuresMax = 2;
const reasonUnitsMax = 200;

export class HealthCheck {
  /** Null while the instance is healthy. */
  problem: CopseError | null = null;
  /** The problem in short, for the registration. */
  reason: string | undefined;
  readonly #clock: Clock;
  readonly #path: string;
  readonly #check: HealthOptions["check"];
  readonly #checkMs: number;
  /** The first check decides alone. */
  #failures = failuresMax;
  #checkedAt = 0;

  constructor(clock: Clock, path: string, { check, checkMs = 2_000 }: HealthOptions) {
    if (!(checkMs > 0 && checkMs < 2 ** 31))
      throw new RangeError("checkMs must be above 0, and finite");
    this.#clock = clock;
    this.#path = path;
    this.#check = check;
    this.#checkMs = Number(checkMs);
  }

  async once(ended: AbortSignal | undefined): Promise<void> {
    const check = this.#check;
    if (check === undefined) return;
    this.#checkedAt = this.#clock.now();
    const tenure = new Tenure();
    const { signal } = tenure;
    if (ended !== undefined) tenure.endWith(ended);
    tenure.limit(this.#clock, this.#checkMs, this.#path, ignoreFailure, "checkMs");
    const end = await awaitCallback(this.#clock, signal, 0, () => check({ signal }));
    const isLate = tenure.isOver;
    tenure.fail("CLOSED", "the check is over", this.#path);
    const isGood = !isLate && end.kind === "returned" && end.value !== false && end.value !== null;
    this.#failures = isGood ? 0 : this.#failures + 1;
    if (isGood) [this.problem, this.reason] = [null, undefined];
    if (this.#failures < failuresMax) return;
    const how = end.kind === "threw" ? `threw: ${messageOf(end.error)}` : "returned false or null";
    const reason = `its check ${isLate ? "timed out" : how}`;
    const why = `the instance is unhealthy, because ${reason}`;
    this.reason ??= reason.slice(0, reasonUnitsMax);
    const cause = end.kind === "threw" ? { cause: end.error } : {};
    this.problem ??= new CopseError("UNAVAILABLE", why, { path: this.#path, ...cause });
  }

  /** Rejects when `ended` aborts. */
  async repeat(ended: AbortSignal, changed: () => void): Promise<void> {
    while (this.#check !== undefined) {
      const before = this.problem;
      await sleep(
        this.#clock,
        Math.max(0, this.#checkedAt + this.#checkMs - this.#clock.now()),
        ended,
      );
      await this.once(ended);
      if (this.problem !== before && !ended.aborted) changed();
    }
  }
}
