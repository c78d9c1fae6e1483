/**
 * Keeps a member that has lost acknowledged entries from voting, leading and answering. The proof
 * comes from its own mark (`log/log-mark`) or from a proved peer (`log-evidence`).
 *
 * Invariants:
 * - From the proof on, the member runs no turn. It stores the proof, and only then ends its
 *   process, so that the next start is refused without any peer.
 * - An only voter whose settings or table name other members first gives them time to object,
 *   because its directory may be a copy from before they joined. With `needsPeers`, it
 *   waits without end while `peers` names a member that its log doesn't know, and none is linked.
 */
import {
  checkMark,
  type Disk,
  type Done,
  type LogMark,
  LostEntriesError,
  writeMark,
} from "@copse/log";
import type { Message } from "@copse/raft";
import type { AppliedEntry, PeerFacts } from "../peers/peer-facts.ts";
import type { Clock, PeerAddress } from "../ports.ts";
import { type EvidenceState, LogEvidence } from "./log-evidence.ts";
import type { RaftOrder } from "./order-raft.ts";
import { isOnlyVoter } from "./standing.ts";

/** A running member dials, or is dialled, at least once a second. */
const objectionMs = 3_000;

interface GuardState extends EvidenceState {
  readonly order: RaftOrder;
  readonly disk: Disk;
  readonly clock: Clock;
  readonly founders: readonly PeerAddress[];
  readonly needsPeers?: boolean;
  readonly onFatal: (error: Error) => void;
}

export class LogGuard {
  readonly #state: GuardState;
  readonly evidence: LogEvidence;
  readonly #markedIndex: number;
  /** What each linked member had applied when it was linked. */
  readonly #linked: Map<number, AppliedEntry | undefined> = new Map();
  #replayedAt: number | null = null;
  #hasWaited = false;
  loss: LogMark | null = null;

  /** @throws LostEntriesError */
  constructor(state: GuardState) {
    this.#state = state;
    this.evidence = new LogEvidence(state);
    this.#markedIndex = checkMark(state.disk, state.directory, state.order.lastIndex);
  }

  get isHalted(): boolean {
    return this.loss !== null;
  }

  /** True while this only voter waits for objections. */
  get isWaiting(): boolean {
    const { order, founders } = this.#state;
    const { raft } = order;
    if (raft.role !== "follower" || !isOnlyVoter(raft)) return false;
    if (this.#hasWaited) return this.#unknownPeers.length > 0;
    const named = [...founders.map(({ id }) => Number(id)), ...raft.members.progress.keys()];
    return named.some((id) => id !== raft.id && !this.#linked.has(id));
  }

  /** Why it still waits after the time for objections. */
  get waitsFor(): string | null {
    if (!this.#hasWaited || !this.isWaiting) return null;
    return `\`peers\` names member ${this.#unknownPeers.join(" and ")}, but this member's data knows no such member and no peer answers, so the data may be a copy from before the hub grew. Start the other members. If this is the hub's only member, remove them from \`peers\`, or start it once with \`found\``;
  }

  get #unknownPeers(): readonly string[] {
    const { needsPeers, founders, tree, order } = this.#state;
    if (needsPeers !== true || this.#linked.size > 0) return [];
    const known = [String(order.raft.id), ...tree.ensemble.members.map(({ id }) => id)];
    return founders.map(({ id }) => id).filter((id) => !known.includes(id));
  }

  tick(): void {
    const { tree, order, clock } = this.#state;
    this.evidence.remember();
    if (this.#hasWaited || tree.index < order.committedAtStart) return;
    this.#replayedAt ??= clock.now();
    this.#hasWaited = clock.now() - this.#replayedAt >= objectionMs;
  }

  linked({ member, applied }: PeerFacts): void {
    this.#linked.set(Number(member), applied);
  }

  lost(member: string): void {
    this.#linked.delete(Number(member));
  }

  /**
   * True if this member would vote for a log that lacks an entry which a linked member has applied.
   * Such a candidate can win only with the vote of a member that has lost that entry.
   */
  isUnsafeVote({ kind, index, logTerm }: Message): boolean {
    if (kind !== "vote" && kind !== "pre-vote") return false;
    return (
      this.#state.order.raft.log.isUpToDate(logTerm, index) &&
      [...this.#linked.values()].some((one) => one && (index < one.index || logTerm < one.term))
    );
  }

  /** As for `LogEvidence.lossShownBy`. */
  hear(facts: PeerFacts, hasFoundFork: boolean): void {
    const mark = this.isHalted ? null : this.evidence.lossShownBy(facts, hasFoundFork);
    if (mark === null) return;
    this.loss = mark;
    const { order, onFatal } = this.#state;
    const loss = new LostEntriesError(mark, order.lastIndex);
    this.#write(mark, (cause) => onFatal(cause === null ? loss : Object.assign(loss, { cause })));
  }

  /** For an orderly stop, after the links have ended. */
  markEnd(done: Done): void {
    const index = this.#state.order.durablyCommitted;
    if (this.isHalted || index <= this.#markedIndex) done(null);
    else this.#write({ index }, done);
  }

  #write(mark: LogMark, done: Done): void {
    const { disk, directory } = this.#state;
    // The write would wait until the directory is back.
    if (disk.isLost?.() === true) done(null);
    else writeMark(disk, directory, mark, done);
  }
}
