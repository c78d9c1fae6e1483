/**
 * Whether this member can use etcd, and if not, the reason for its operators.
 *
 * Invariants: etcd is up only while both the lease and the watch on the log answer. "outdated" is
 * final, because a member that has seen more than etcd has must never write to it again.
 */

export type EtcdState =
  /** `failure` is the last error, if there was one. */
  | { readonly kind: "down"; readonly failure: string | null }
  | { readonly kind: "up" }
  | { readonly kind: "outdated" };

export type EtcdPart = "lease" | "reader";

/** Milliseconds of failing appends before a report; shorter ones may be an election. */
const failingMsMin = 1_000;

export const outdated =
  "etcd lacks writes that this member has seen: it was restored from a backup, or has lost its data";

export class EtcdHealth {
  #state: EtcdState = { kind: "down", failure: null };
  readonly #answering: Set<EtcdPart> = new Set();
  /** Appends may fail while etcd is up, for example if it is out of space. */
  #failing: { readonly since: number; readonly reason: string | null } | null = null;
  /** It is reported when etcd goes down, which is often noticed later than the error. */
  #lastFailure: string | null = null;

  get state(): EtcdState["kind"] {
    return this.#state.kind;
  }

  get lastFailure(): string | null {
    return this.#lastFailure;
  }

  /** Null if all is well. */
  get waitsFor(): string | null {
    const state = this.#state;
    if (state.kind === "outdated") return outdated;
    const isDown = state.kind === "down";
    return this.#failing?.reason ?? (isDown ? (state.failure ?? "etcd does not answer") : null);
  }

  answers(part: EtcdPart): boolean {
    return this.#answering.has(part);
  }

  /** Returns true if the state has changed. */
  noteAnswer(part: EtcdPart, isAnswering: boolean): boolean {
    if (this.#state.kind === "outdated") return false;
    if (isAnswering) this.#answering.add(part);
    else this.#answering.delete(part);
    const isUp = this.answers("lease") && this.answers("reader");
    if (isUp === (this.#state.kind === "up")) return false;
    if (isUp) this.#lastFailure = null;
    this.#state = isUp ? { kind: "up" } : { kind: "down", failure: this.#lastFailure };
    return true;
  }

  noteFailure(failure: string): void {
    this.#lastFailure = failure;
    if (this.#state.kind === "down") this.#state = { kind: "down", failure };
  }

  /**
   * Returns true if the reason has changed.
   * @param error null if the append has succeeded
   */
  noteAppend(error: string | null, now: number): boolean {
    const before = this.#failing?.reason ?? null;
    const since = this.#failing?.since ?? now;
    // gRPC's status for a server that can't be reached.
    const verb = error?.startsWith("14 ") === true ? "does not answer" : "refuses writes";
    // No election ends that, and each write that is accepted meanwhile has to wait for space.
    const isFull = error?.includes("database space exceeded") === true;
    const reason = isFull || now - since > failingMsMin ? `etcd ${verb} (${error})` : null;
    this.#failing = error === null ? null : { since, reason };
    return (this.#failing?.reason ?? null) !== before;
  }

  outdate(): void {
    this.#state = { kind: "outdated" };
    this.#answering.clear();
  }
}
