/** The counters and times of a member, for metrics. They never affect its behaviour. */

import { type ErrorCode, type Op, opNames, type ShownAlert } from "@copse/protocol";
import { ExpiringTokens } from "./figures/expiring-tokens.ts";
import { RefusedClients } from "./figures/refused-clients.ts";

/** Upper bounds; a last bucket has all greater values. */
export const histogramBoundsMs: readonly number[] = [
  0.5, 1, 2.5, 5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 5_000, 10_000,
];

export class Histogram {
  /** Not cumulative. */
  readonly counts: number[] = new Array<number>(histogramBoundsMs.length + 1).fill(0);
  sumMs = 0;

  note(ms: number): void {
    let at = 0;
    while (at < histogramBoundsMs.length && ms > histogramBoundsMs[at]!) at++;
    this.counts[at]!++;
    this.sumMs += ms;
  }
}

export class Tally {
  /** Times from arrival to answer. */
  readonly requests: ReadonlyMap<Op, Histogram> = new Map(
    opNames.map((op) => [op, new Histogram()]),
  );
  readonly #requested: Counts = new Counts();
  readonly #refused: Counts = new Counts();
  readonly syncs: Histogram = new Histogram();
  readonly applies: Histogram = new Histogram();
  /** Times from this member's proposal to the commit. */
  readonly commits: Histogram = new Histogram();
  readonly writtenSnapshots: Histogram = new Histogram();
  readonly turns: Histogram = new Histogram();
  /** Sessions of the whole ensemble. */
  sessionsOpened = 0;
  sessionsExpired = 0;
  leaderChanges = 0;
  /** The leader changes that the former leader has asked for. */
  handOvers = 0;
  elections = 0;
  /** Peers' trees with another hash at the same zxid. */
  hashMismatches = 0;
  warnings: readonly string[] = [];
  readonly expiringTokens: ExpiringTokens = new ExpiringTokens();
  readonly refusedClients: RefusedClients = new RefusedClients();
  alerts: readonly ShownAlert[] = [];
  /** Asks the host for the faults that last at this moment. */
  faults: () => readonly ShownAlert[] = () => [];

  /** Receives the trace context too, or "". */
  listener: ((op: Op, ms: number, traceparent: string) => void) | null = null;

  get requestCounts(): ReadonlyMap<string, number> {
    return this.#requested.all;
  }

  get refusalCounts(): ReadonlyMap<string, number> {
    return this.#refused.all;
  }

  /** @param op "refused" for an unreadable request */
  requested(op: string): void {
    this.#requested.add(op);
  }

  refused(code: ErrorCode): void {
    this.#refused.add(code);
  }

  answered(op: Op, ms: number, traceparent = ""): void {
    this.requests.get(op)?.note(ms);
    this.listener?.(op, ms, traceparent);
  }
}

class Counts {
  readonly #byName: Map<string, { count: number }> = new Map();

  add(name: string): void {
    const known = this.#byName.get(name);
    if (known === undefined) this.#byName.set(name, { count: 1 });
    else known.count++;
  }

  get all(): ReadonlyMap<string, number> {
    return new Map([...this.#byName].map(([name, { count }]) => [name, count]));
  }
}
