/**
 * Decides which clients a member sends away next when it stops or is drained.
 *
 * A session that is sent away has as little as a third of its timeout to resume. So only a window
 * of sessions is under way, and the rest is served meanwhile. The log shows each resume: a quick
 * one widens the window, and a slow one narrows it. Clients without a session have no deadline, so
 * they go last.
 *
 * Invariant: it waits only while other members take most sessions. Clients that don't resume may
 * reach only this member, and waiting would delay its restart.
 */
import type { Txn } from "@copse/tree";
import type { Clock } from "../ports.ts";
import type { Connection } from "./connection.ts";

/** The other members take so few connections at once. */
const fewMax = 200;
const windowMin = 40;
const windowMax = 400;
/** Shares of a session's timeout: a resume is quick, and a session has not come back. */
const quickShare = 1 / 30;
const awaitedShare = 1 / 10;
const awaitedMsMax = 2_000;

export interface DismissalsState {
  readonly clock: Pick<Clock, "now">;
  readonly connections: Iterable<Connection>;
  /** The local edges of one member stop together, so they share its limits. */
  readonly processes: () => number;
  /** False if no other member could take a session. */
  readonly hasSuccessor: () => boolean;
}

export class Dismissals {
  readonly #state: DismissalsState;
  /** The sessions that were sent away and have not resumed. */
  readonly #underWay: Map<string, { readonly at: number; readonly timeoutMs: number }> = new Map();
  /** Those that are no longer awaited. At most one for each connection of this member. */
  readonly #missing: Set<string> = new Set();
  #resumed = 0;
  #processes = 1;
  /** The connections at the start; null before it. */
  #total: number | null = null;
  #window = windowMin;

  constructor(state: DismissalsState) {
    this.#state = state;
  }

  /** The connections that must still be sent away. */
  get left(): number {
    return this.#open().length;
  }

  /**
   * Returns up to `most` connections, which the caller must close now.
   * @param mayWait false if the time is over
   */
  take(most: number, mayWait: boolean): readonly Connection[] {
    const now = this.#state.clock.now();
    const open = this.#open().sort((one, other) => rankOf(one) - rankOf(other));
    this.#processes = this.#state.processes();
    this.#total ??= open.length * this.#processes;
    this.#giveUpLate(now);
    const sessions = open.filter(({ session }) => session !== null).length;
    const isPaced =
      mayWait &&
      this.#total > fewMax &&
      this.#missing.size <= this.#resumed &&
      sessions + this.#underWay.size > 0 &&
      this.#state.hasSuccessor();
    const window = Math.ceil(this.#window / this.#processes);
    const room = Math.min(sessions, Math.max(0, window - this.#underWay.size));
    const taken = open.slice(0, isPaced ? Math.min(most, room) : most);
    for (const { session, timeoutMs } of taken)
      if (session !== null) this.#underWay.set(session.id, { at: now, timeoutMs });
    return taken;
  }

  /** Called for every txn, from any member. */
  applied(txn: Txn): void {
    if (txn.kind !== "move") return;
    const sent = this.#underWay.get(txn.session);
    if (this.#underWay.delete(txn.session) || this.#missing.delete(txn.session)) this.#resumed++;
    if (sent === undefined) return;
    this.#resize(this.#state.clock.now() - sent.at <= sent.timeoutMs * quickShare ? 1 : -1);
  }

  /** The member takes clients again. */
  end(): void {
    this.#underWay.clear();
    this.#missing.clear();
    this.#resumed = 0;
    this.#total = null;
    this.#window = windowMin;
  }

  #giveUpLate(now: number): void {
    for (const [session, { at, timeoutMs }] of this.#underWay) {
      if (now - at < Math.min(awaitedMsMax, timeoutMs * awaitedShare)) continue;
      this.#underWay.delete(session);
      this.#missing.add(session);
      this.#resize(-1);
    }
  }

  #resize(by: number): void {
    this.#window = Math.min(windowMax, Math.max(windowMin, this.#window + by * this.#processes));
  }

  #open(): Connection[] {
    return [...this.#state.connections].filter(({ isClosed }) => !isClosed);
  }
}

/** Short timeouts go first, because those who are left at the end of a stop go all at once. */
function rankOf({ session, timeoutMs, isConnecting }: Connection): number {
  return session !== null ? timeoutMs : Number.MAX_SAFE_INTEGER - (isConnecting ? 0 : 1);
}
