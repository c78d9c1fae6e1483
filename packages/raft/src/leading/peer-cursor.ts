/**
 * A leader's place in its log for one member. Answers only move the cursor, and `sendEntries` and
 * `sendCommit` derive from it what the member is owed. So all proposals of a turn share an append,
 * and any number of answers in a turn cause at most one repetition.
 *
 * Invariants:
 * - match < next, and `match` never falls, so a late or repeated answer does no harm.
 * - Entries leave only on credit (R11): one append while the cursor probes for the place where the
 *   logs agree, a window of appends while it replicates, and none while a snapshot is under way.
 */
import { type Entry, type MemberId, none, payloadBytes } from "../entry.ts";
import type { LocalState } from "../local-state.ts";
import type { Progress, ProgressState } from "../members.ts";
import type { Message } from "../message.ts";

interface UnansweredAppend {
  readonly lastIndex: number;
  readonly bytes: number;
}

type CursorMode =
  | { readonly state: "probe"; hasCredit: boolean }
  | { readonly state: "replicate"; readonly unanswered: UnansweredAppend[]; creditBytes: number }
  | { readonly state: "snapshot"; readonly index: number };

export class PeerCursor implements Progress {
  readonly id: MemberId;
  match = 0;
  next: number;
  isActive: boolean;
  readonly #local: LocalState;
  #mode: CursorMode = { state: "probe", hasCredit: true };
  /** How far the member can commit if all appends and offers arrive. Heartbeats repair a loss. */
  #toldCommit = 0;
  /** A probe must leave even if there are no entries to send with it. */
  #isProbeDue = false;
  /** An append must leave, even an empty one. Its answer shows whether earlier ones were lost. */
  #isLossCheckDue = false;
  /** Since the last append, a rejection or a check has asked for what the member lacks. */
  #maySendSnapshot = false;

  /** Guesses that the member lacks only the last entry. */
  constructor(local: LocalState, id: MemberId, isActive: boolean) {
    this.#local = local;
    this.id = id;
    this.next = local.log.lastIndex;
    this.isActive = isActive;
  }

  get state(): ProgressState {
    return this.#mode.state;
  }

  get isLearner(): boolean {
    return !this.#local.electorate.isVoter(this.id);
  }

  get isPaused(): boolean {
    const mode = this.#mode;
    if (mode.state === "snapshot") return true;
    if (mode.state === "probe") return !mode.hasCredit;
    return mode.creditBytes <= 0 || mode.unanswered.length >= this.#local.options.window.countMax;
  }

  acknowledged(index: number): void {
    const { log, options } = this.#local;
    const mode = this.#mode;
    this.match = Math.max(this.match, index);
    this.next = Math.max(this.next, index + 1);
    if (mode.state === "replicate") {
      while (mode.unanswered.length > 0 && mode.unanswered[0]!.lastIndex <= index)
        mode.creditBytes += mode.unanswered.shift()!.bytes;
    } else if (index + 1 === this.next && this.next >= log.firstIndex) {
      // The logs agree right before the cursor, and the leader still has the entries from there.
      const creditBytes = options.window.bytesMax || Number.POSITIVE_INFINITY;
      this.#mode = { state: "replicate", unanswered: [], creditBytes };
    }
  }

  /**
   * One lost append makes the member reject all that follow it. Only the first rejection counts,
   * because the others don't echo the index of the probe that it has caused.
   *
   * Stepping back entry by entry would cost a round trip for each. Instead, the member's hint skips
   * its entries that can't match, and the leader skips its own, so each probe rules out a term.
   */
  rejected({ index, hint, logTerm }: Message): void {
    if (this.state === "snapshot") return;
    if (this.state === "probe" ? index !== this.next - 1 : index <= this.match) return;
    const { log } = this.#local;
    const guess = logTerm === 0 ? hint : log.lastWithin({ index: hint, term: logTerm }).index;
    this.#probeAfter(Math.min(guess, index - 1), true);
    this.#isProbeDue = true;
    this.#maySendSnapshot = true;
  }

  /** Appends have no timer. A member that is alive, but may lack entries, is asked again. */
  check(): void {
    const mode = this.#mode;
    if (mode.state === "probe") mode.hasCredit = true;
    this.#isProbeDue = mode.state === "probe";
    this.#isLossCheckDue = this.match < this.#local.log.lastIndex;
    this.#maySendSnapshot = true;
  }

  /** The unanswered appends are probably lost, and so would more be. */
  disconnected(): void {
    if (this.state === "replicate") this.#probeAfter(this.match, true);
  }

  /** Waits for the member's next answer, because a host that fails at once would otherwise spin. */
  snapshotEnded(isTaken: boolean): void {
    if (this.#mode.state === "snapshot") this.#probeAfter(isTaken ? this.#mode.index : 0, false);
  }

  #probeAfter(index: number, hasCredit: boolean): void {
    this.#mode = { state: "probe", hasCredit };
    this.next = Math.max(index, this.match) + 1;
    this.#toldCommit = 0;
    this.#awaitAnswer();
  }

  #awaitAnswer(): void {
    this.#isProbeDue = false;
    this.#isLossCheckDue = false;
    this.#maySendSnapshot = false;
  }

  sendEntries(): void {
    const { log, options } = this.#local;
    const mode = this.#mode;
    if (mode.state === "snapshot") return;
    if (this.next < log.firstIndex) return this.#sendSnapshot();
    while (this.next <= log.lastIndex && !this.isPaused) {
      const entries = log.read(this.next, log.lastIndex, options.appendBytesMax);
      this.#sendAppend(entries);
      if (mode.state === "probe") mode.hasCredit = false;
      else {
        const bytes = payloadBytes(entries);
        this.next += entries.length;
        mode.creditBytes -= bytes;
        mode.unanswered.push({ lastIndex: this.next - 1, bytes });
      }
    }
    if (this.#isProbeDue || this.#isLossCheckDue) this.#sendAppend(none);
  }

  /**
   * Tells the member of a commit that no append has carried, once it can use that commit.
   * @param offer replaces that notice (R12); 0 for no offer
   */
  sendCommit(offer: number): void {
    const { log } = this.#local;
    if (this.state !== "replicate" || this.next < log.firstIndex) return;
    if (offer > this.#toldCommit) {
      this.#toldCommit = offer;
      this.#local.send("commit-offer", this.id, { index: offer });
    }
    if (Math.min(log.committed, this.next - 1) > this.#toldCommit) this.#sendAppend(none);
  }

  /** The member doesn't compare logs for a heartbeat, so the commit must not exceed `match`. */
  sendHeartbeat(context: string): void {
    const commit = Math.min(this.#local.log.committed, this.match);
    this.#local.send("heartbeat", this.id, { commit, context });
  }

  #sendAppend(entries: readonly Entry[]): void {
    const { log } = this.#local;
    const index = this.next - 1;
    const commit = log.committed;
    this.#local.send("append", this.id, { index, logTerm: log.termAt(index)!, entries, commit });
    this.#toldCommit = Math.max(this.#toldCommit, Math.min(commit, index + entries.length));
    this.#awaitAnswer();
  }

  /** A snapshot is expensive, so it goes only to a member that has just answered (R8). */
  #sendSnapshot(): void {
    if (!this.#maySendSnapshot || !this.isActive) return;
    const snapshot = this.#local.options.snapshot();
    this.#mode = { state: "snapshot", index: snapshot.index };
    this.#local.send("snapshot", this.id, { snapshot });
  }
}
