/**
 * One question to this member's subscribers of a path, and their reports.
 *
 * Invariants:
 * - A connection counts once, however many subscriptions and tabs it has. The worst report counts.
 * - The question follows all changes that this member has sent on that connection, so a report of
 *   an older value means that the client is really behind.
 */
import type { SubscriberCounts } from "@copse/protocol";
import type { ValueReport } from "@copse/protocol/internal";
import type { Connection } from "../connections/connection.ts";
import { type CountedReason, clientName, Reasons } from "./reasons.ts";

export interface RoundResult {
  readonly counts: Omit<SubscriberCounts, "total">;
  readonly reasons: readonly CountedReason[];
  /** The anonymous visitors among them, if the hub is exposed. */
  readonly visitors?: readonly (readonly [address: string, current: number, reporting: number])[];
  /** Subscribers without a participant. */
  readonly outside?: number;
}

/** From the best to the worst. */
const verdicts = ["silent", "unknown", "current", "behind", "rejected"] as const;

interface AskedSubscriber {
  verdict: (typeof verdicts)[number];
  reason: string;
  reports: number;
}

/** Reasons in one member's answer: more than are shown, because others add to them. */
const reasonsMax = 100;

export class ReportRound {
  readonly startedAt: number;
  readonly #path: string;
  readonly #mzxid: number;
  readonly #subscribers: Iterator<Connection | null>;
  readonly #asked: Map<Connection, AskedSubscriber> = new Map();
  readonly #awaited: Set<Connection> = new Set();
  #hasAskedAll = false;

  /** @param subscribers yields null for a follower that is none, so that each step is short */
  constructor(path: string, mzxid: number, subscribers: Iterator<Connection | null>, now: number) {
    this.#path = path;
    this.#mzxid = mzxid;
    this.#subscribers = subscribers;
    this.startedAt = now;
  }

  get isComplete(): boolean {
    return this.#hasAskedAll && this.#awaited.size === 0;
  }

  /** Returns true if more are left. */
  askSome(most: number): boolean {
    for (let count = 0; count < most; count++) {
      const { done, value: connection } = this.#subscribers.next();
      this.#hasAskedAll = done === true;
      if (done === true) return false;
      if (connection === null || this.#asked.has(connection)) continue;
      const question = connection.reports ? connection.wire.events.report?.(this.#path) : undefined;
      const verdict = question === undefined ? "unknown" : "silent";
      this.#asked.set(connection, { verdict, reason: "", reports: 0 });
      // One that does not read stays silent, and its backlog must not grow.
      if (question === undefined || connection.isCongested) continue;
      this.#awaited.add(connection);
      connection.send(question);
    }
    return true;
  }

  awaits(connection: Connection): boolean {
    return this.#awaited.has(connection);
  }

  /** @param showsCanary then it has no use for the stable value */
  note(connection: Connection, { mzxid, rejected, of }: ValueReport, showsCanary: boolean): void {
    const asked = this.#asked.get(connection);
    if (asked === undefined || !this.#awaited.has(connection)) return;
    if (++asked.reports >= of) this.#awaited.delete(connection);
    const usable = rejected === null || showsCanary ? "current" : "rejected";
    const verdict = mzxid === null ? "unknown" : mzxid < this.#mzxid ? "behind" : usable;
    if (verdicts.indexOf(verdict) <= verdicts.indexOf(asked.verdict)) return;
    asked.verdict = verdict;
    asked.reason = rejected ?? "";
  }

  forget(connection: Connection): void {
    this.#asked.delete(connection);
    this.#awaited.delete(connection);
  }

  result(
    reporterOf: (connection: Connection) => string,
    takesPart: (connection: Connection) => boolean,
  ): RoundResult {
    const counts = { current: 0, behind: 0, rejected: 0, silent: 0, unknown: 0 };
    const reasons = new Reasons();
    const visitors = new Map<string, readonly [string, number, number]>();
    let outside = 0;
    for (const [connection, { verdict, reason }] of this.#asked) {
      const reporter = reporterOf(connection);
      counts[verdict]++;
      if (!takesPart(connection)) outside++;
      if (verdict === "rejected") reasons.addOne(reason, clientName(connection), reporter);
      if (reporter === "" || verdict === "unknown") continue;
      const [, current = 0, reporting = 0] = visitors.get(reporter) ?? [];
      visitors.set(reporter, [reporter, current + Number(verdict === "current"), reporting + 1]);
    }
    return {
      counts,
      reasons: reasons.counted(reasonsMax),
      visitors: [...visitors.values()],
      outside,
    };
  }
}
