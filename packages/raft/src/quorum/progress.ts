/**
 * A follower's log as its leader knows it. In the state probe, one append is sent at a time, until
 * the logs agree. In replicate, a window of appends is sent. In snapshot, the follower needs
 * entries that the leader no longer has.
 *
 * Invariant: match < next.
 *
 * Adapted from etcd-io/raft (Copyright The etcd Authors, Apache-2.0): see THIRD-PARTY-NOTICES.md.
 */
import type { Inflights } from "./inflights.ts";

export type ProgressState = "probe" | "replicate" | "snapshot";

export class Progress {
  state: ProgressState = "probe";
  /**
   * The follower has stored all entries up to this index, and they equal the leader's. It never
   * falls.
   */
  match: number;
  /** The first entry of the next append. In replicate it runs ahead of the acknowledgements. */
  next: number;
  /** In the state snapshot, the index of the one on its way; otherwise 0. */
  pendingSnapshot = 0;
  /** True if the follower has answered since the last quorum check. */
  isActive: boolean;
  isLearner: boolean;
  /** True while a probe is unanswered or the window is full. A heartbeat's reply clears it. */
  isFlowPaused = false;
  /** The highest commit index on its way to the follower, so that none is sent twice. */
  sentCommit = 0;
  /** The highest index that was offered to the follower in this state. */
  offered = 0;
  /** Empty except in the state replicate. */
  inflights: Inflights;

  constructor(born: {
    match: number;
    next: number;
    isLearner: boolean;
    isActive: boolean;
    inflights: Inflights;
  }) {
    this.match = born.match;
    this.next = born.next;
    this.isLearner = born.isLearner;
    this.isActive = born.isActive;
    this.inflights = born.inflights;
  }

  copy(): Progress {
    const copy = new Progress(this);
    return Object.assign(copy, {
      state: this.state,
      pendingSnapshot: this.pendingSnapshot,
      isFlowPaused: this.isFlowPaused,
      sentCommit: this.sentCommit,
      offered: this.offered,
    });
  }

  get isPaused(): boolean {
    return this.state === "snapshot" || this.isFlowPaused;
  }

  becomeProbe(): void {
    // If a snapshot was sent, the logs agree at its index.
    const next = Math.max(this.match, this.pendingSnapshot) + 1;
    this.#enter("probe");
    this.next = next;
    this.sentCommit = Math.min(this.sentCommit, this.next - 1);
  }

  becomeReplicate(): void {
    this.#enter("replicate");
    this.next = this.match + 1;
  }

  becomeSnapshot(index: number): void {
    this.#enter("snapshot");
    this.pendingSnapshot = index;
    this.next = index + 1;
    this.sentCommit = index;
  }

  sent(entries: number, bytes: number): void {
    if (this.state === "replicate") {
      if (entries > 0) {
        this.next += entries;
        this.inflights.add(this.next - 1, bytes);
      }
      this.isFlowPaused = this.inflights.isFull;
    } else if (entries > 0) this.isFlowPaused = true;
  }

  canBumpCommit(index: number): boolean {
    return index > Math.max(this.sentCommit, this.offered) && this.sentCommit < this.next - 1;
  }

  /** Returns false if that was known. */
  update(index: number): boolean {
    if (index <= this.match) return false;
    this.match = index;
    this.next = Math.max(this.next, index + 1);
    this.isFlowPaused = false;
    return true;
  }

  /** The logs may agree at `hint`. Returns false if the rejection is outdated. */
  decrease(rejected: number, hint: number): boolean {
    if (this.state === "replicate") {
      if (rejected <= this.match) return false;
      this.next = this.match + 1;
      this.sentCommit = Math.min(this.sentCommit, this.next - 1);
      return true;
    }
    if (this.next - 1 !== rejected) return false;
    this.next = Math.max(Math.min(rejected, hint + 1), this.match + 1);
    this.sentCommit = Math.min(this.sentCommit, this.next - 1);
    this.isFlowPaused = false;
    return true;
  }

  #enter(state: ProgressState): void {
    this.isFlowPaused = false;
    this.pendingSnapshot = 0;
    this.offered = 0;
    this.state = state;
    this.inflights.reset();
  }
}
