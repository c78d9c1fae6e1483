/**
 * A voter limps if it is remote or starved, or its disk hangs. Clients are better off elsewhere.
 *
 * Invariant: it says so only while a majority of other voters is healthy and quick, so there are
 * always members that serve. Observers never limp, because they are often far away on purpose.
 */
import type { Coordinator } from "../order/coordinator.ts";
import type { Clock } from "../ports.ts";
import type { Trace } from "../trace.ts";
import { diskHangsMs, lastingMs, remoteMs } from "./pace.ts";
import type { Paces } from "./paces.ts";

/** Clients should gain at least a factor of two by moving. */
const quickMsMax = remoteMs / 2;

export interface LimpingState {
  readonly member: string;
  readonly toleratesSlowMembers?: boolean;
  readonly clock: Pick<Clock, "now">;
  readonly coordinator: Pick<Coordinator, "member">;
  readonly paces: Paces;
  readonly trace: Trace | null;
}

export class Limping {
  readonly #state: LimpingState;
  #remoteSince: number | null = null;
  /** Why this member sends its clients elsewhere, or null. */
  why: string | null = null;

  constructor(state: LimpingState) {
    this.#state = state;
  }

  look(): void {
    const { trace } = this.#state;
    const fault = this.#lookForFault();
    const why = fault !== null && this.#areOthersBetter ? fault : null;
    if (why !== null && this.why === null) trace?.tell({ kind: "limping", why });
    if (why === null && this.why !== null) trace?.tell({ kind: "limping-ended" });
    this.why = why;
  }

  #lookForFault(): string | null {
    const { member, paces, clock, toleratesSlowMembers = false } = this.#state;
    const pace = paces.of(member);
    if (pace === null || !paces.voters.includes(member)) return null;
    if (pace.diskStalledMs >= diskHangsMs)
      return `its disk has not answered for ${Math.round(pace.diskStalledMs / 1_000)} s`;
    const ms = paces.distanceMs(member);
    // If clients cause the delay, they would only take it to the next member.
    const mayBeLoad = pace.isBusy && this.why === null;
    const isRemote = !toleratesSlowMembers && Number.isFinite(ms) && ms >= remoteMs && !mayBeLoad;
    this.#remoteSince = isRemote ? (this.#remoteSince ?? clock.now()) : null;
    if (this.#remoteSince === null || clock.now() - this.#remoteSince < lastingMs) return null;
    const { pauseMs = 0 } = pace;
    if (pauseMs > ms / 2) return `it is starved of CPU time, and keeps pausing for ${pauseMs} ms`;
    return `a round trip to the other members takes ${Math.round(ms)} ms (if it is far away on purpose, set tolerateSlowMembers)`;
  }

  get #areOthersBetter(): boolean {
    const { member, paces, coordinator } = this.#state;
    // While this member leads, writes are no faster elsewhere.
    if (coordinator.member === member) return false;
    const quick = paces.healthy.filter((id) => paces.commitMs(id) < quickMsMax);
    return quick.length > paces.voters.length / 2;
  }
}
