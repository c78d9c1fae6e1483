/**
 * Decides which sessions a member that limps sends to the other members. A slow member is better
 * than none, and a client may know or reach no other.
 *
 * Invariant: a session loses one connection and one attempt to resume, because a client first tries
 * its given URL again. If it still comes back, it stays.
 */
import type { Clock } from "../ports.ts";

/** Milliseconds in which a new client can learn the other members, or finish a short task. */
const graceMs = 3_000;
/** A session without a connection to this member is forgotten after this time. */
const keptMs = 60_000;

interface Referral {
  readonly dueAt: number;
  seenAt: number;
  stage: "due" | "closed" | "refused";
}

export class Referrals {
  readonly #clock: Pick<Clock, "now">;
  readonly #bySession: Map<string, Referral> = new Map();
  #wasLimping = false;

  constructor(clock: Pick<Clock, "now">) {
    this.#clock = clock;
  }

  /** Returns those of the connected sessions whose connection the caller must close now. */
  take(connected: Iterable<string>, countMax: number): readonly string[] {
    const now = this.#clock.now();
    const dueAt = this.#wasLimping ? now + graceMs : now;
    this.#wasLimping = true;
    const taken: string[] = [];
    for (const session of connected) {
      const referral = this.#bySession.get(session) ?? { dueAt, seenAt: now, stage: "due" };
      this.#bySession.set(session, referral);
      referral.seenAt = now;
      if (referral.stage !== "due" || referral.dueAt > now || taken.length >= countMax) continue;
      referral.stage = "closed";
      taken.push(session);
    }
    for (const [session, { seenAt }] of this.#bySession)
      if (now - seenAt >= keptMs) this.#bySession.delete(session);
    return taken;
  }

  /** Counts an attempt to resume, and returns true if the caller must refuse it. */
  refuses(session: string): boolean {
    const referral = this.#bySession.get(session);
    if (referral?.stage !== "closed") return false;
    referral.stage = "refused";
    return true;
  }

  end(): void {
    this.#bySession.clear();
    this.#wasLimping = false;
  }
}
