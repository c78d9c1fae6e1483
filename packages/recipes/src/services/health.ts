/** An instance's own health check. One failure may be a hiccup, so it takes two in a row. */
import { type Clock, CopseError } from "@copse/client";
import { awaitCallback } from "../waiting/callback.ts";
import { ignoreFailure } from "../waiting/own-znode.ts";
import { messageOf } from "../waiting/report.ts";
import { sleep } from "../waiting/sleep.ts";
import { Tenure } from "../waiting/tenure.ts";
import { causesOf } from "./tries.ts";

/** The health check of an instance. */
export interface HealthOptions {
  /**
   * Tests the instance. It is unhealthy if this returns false or null, throws or times out, twice
   * in a row.
   */
  readonly check?: ((context: { readonly signal: AbortSignal }) => unknown) | undefined;
  /** The time between two checks, and the time limit of each. Default: 2 000 ms. */
  readonly checkMs?: number | undefined;
}

const failuresMax = 2;
/** A code or a name, as opposed to free text. */
const identifier = /^[\w.-]{1,64}$/;

/** An error's HTTP status, code or name. Its message may have a command line with a password. */
function kindOf(error: unknown): string {
  const causes = causesOf(error);
  for (const { code, statusCode, status = statusCode } of causes) {
    if (typeof status === "number" && status >= 100 && status < 600) return `status ${status}`;
    if (typeof code === "number") return `code ${code}`;
    if (typeof code === "string" && identifier.test(code)) return code;
  }
  const name = causes[0]?.["name"];
  return typeof name === "string" && identifier.test(name) ? name : "an error";
}

export class HealthCheck {
  /** Null while the instance is healthy. */
  problem: CopseError | null = null;
  /** The problem for the registration, which all callers can read: without the error's text. */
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
    const reason = (describe: (error: unknown) => string): string => {
      const how = end.kind === "threw" ? `threw: ${describe(end.error)}` : "returned false or null";
      return `its check ${isLate ? "timed out" : how}`;
    };
    const why = `the instance is unhealthy, because ${reason(messageOf)}`;
    this.reason ??= reason(kindOf);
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
