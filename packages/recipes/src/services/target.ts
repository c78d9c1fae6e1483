/**
 * One address of a service, and what this caller has seen of it.
 *
 * Invariant: of all tries that are under way together, only the first failure counts. Otherwise a
 * hundred requests to one hung instance would give it the longest rest at once.
 */
import { backoffMs } from "../waiting/backoff.ts";
import type { ServiceInstance } from "./entries.ts";

const [restMsFirst, restMsMax] = [1_000, 5_000];

/** failed: it has answered with an error. silent: it has not answered. unknown: aborted. */
export type TryOutcome = "worked" | "failed" | "silent" | "unknown";

export class ServiceTarget {
  readonly address: string;
  /** The origin and the base path, or null if the address is no HTTP URL. */
  readonly httpBase: string | null;
  instance: ServiceInstance;
  /** Of its registration. 0 if it is known only from the cache. */
  readonly stat: { readonly czxid: number };
  /** For a fallback: when it left the list, on the clock of the hub's reachable time. */
  vanishedAt: number | null = null;
  /** In a row. */
  failures = 0;
  /** False if the last try has not reached a program that answers. */
  answers = true;
  #workedAt = Number.NEGATIVE_INFINITY;
  #restsUntil = 0;
  #probes = 0;
  #round = 0;

  constructor(address: string, instance: ServiceInstance, czxid: number) {
    this.address = address;
    this.instance = instance;
    this.stat = { czxid };
    this.httpBase = httpBaseOf(address);
  }

  isAwake(now: number): boolean {
    return this.failures === 0 || (now >= this.#restsUntil && this.#probes === 0);
  }

  /** True if it has worked lately and the other has not, so not all instances are failing. */
  outdoes(other: ServiceTarget, now: number): boolean {
    return this.#workedAt > Math.max(now - restMsMax, other.#workedAt + restMsFirst);
  }

  /** Returns the function that ends the try. */
  beginTry(): (outcome: TryOutcome, now: number) => void {
    const [round, probes] = [this.#round, this.failures > 0 ? 1 : 0];
    this.#probes += probes;
    return (outcome, now) => {
      this.#probes -= probes;
      if (outcome === "unknown") return;
      this.answers = outcome !== "silent";
      if (outcome === "worked") this.#workedAt = now;
      if (round !== this.#round) return;
      if (outcome === "worked") {
        this.failures = 0;
        return;
      }
      this.#round++;
      this.#restsUntil = now + backoffMs(restMsFirst, ++this.failures, restMsMax);
    };
  }
}

function httpBaseOf(address: string): string | null {
  try {
    const { protocol, origin, pathname } = new URL(address);
    return /^https?:$/.test(protocol) ? origin + pathname.replace(/\/$/, "") : null;
  } catch {
    return null;
  }
}
