/**
 * Consensus: `step` a message, `tick` the clock, take a `ready`, and `advance` when it is done.
 *
 * Follows the paper (Ongaro and Ousterhout, 2014) and the dissertation (Ongaro, 2014).
 * Invariants: SPEC.md.
 *
 * Adapted from etcd-io/raft (Copyright The etcd Authors, Apache-2.0): see THIRD-PARTY-NOTICES.md.
 */
import { Core, type RaftOptions, type RoleName, type StepResult } from "./core.ts";
import {
  type Configuration,
  type Entry,
  emptyConfiguration,
  type HardState,
  type MemberId,
  type MembershipChange,
  nobody,
  type Payload,
  type Proposal,
  type SnapshotHead,
  sizeOfAll,
} from "./entry.ts";
import { isLocal, type Message, message, transferContext } from "./message.ts";
import { Changer, type Members, restoreMembers } from "./quorum/membership.ts";
import { RaftLog } from "./raft-log.ts";
import { mustStore, type Ready } from "./ready.ts";
import { hup } from "./roles/campaign.ts";
import { candidate } from "./roles/candidate.ts";
import { countOwnCopy } from "./roles/early-commit.ts";
import { follower } from "./roles/follower.ts";
import { leader } from "./roles/leader.ts";
import { switchMembers } from "./roles/replication.ts";

export interface RaftStart {
  readonly hardState: HardState;
  /** The last compacted entry; zeros for an empty log. */
  readonly base: { readonly index: number; readonly term: number };
  /** The snapshot's; later changes are applied again. */
  readonly configuration: Configuration;
  readonly entries: readonly Entry[];
}

export const emptyStart: RaftStart = {
  hardState: { term: 0, vote: nobody, commit: 0 },
  base: { index: 0, term: 0 },
  configuration: emptyConfiguration,
  entries: [],
};

type SoftState = NonNullable<Ready["soft"]>;

export class Raft {
  readonly #core: Core;
  #lastSoft: SoftState;
  #lastHard: HardState;
  /** Readys whose sync has an effect, oldest first, and the messages to this member that follow. */
  readonly #storing: { readonly ready: Ready; readonly own: readonly Message[] }[] = [];
  #newest: Ready | null = null;
  #number = 0;
  /** True if nothing has happened since `hasReady` was false. */
  #isQuiet = false;

  constructor(options: RaftOptions, start: RaftStart) {
    const log = new RaftLog(start.base, start.entries, options.applyBytesMax);
    this.#core = new Core(options, log, {
      follower,
      candidate,
      "pre-candidate": candidate,
      leader,
    });
    const core = this.#core;
    switchMembers(core, restoreMembers(start.configuration, log.lastIndex, options.window));
    core.term = start.hardState.term;
    core.vote = start.hardState.vote;
    log.commitTo(start.hardState.commit);
    core.becomeFollower(core.term, nobody);
    this.#lastSoft = this.#soft;
    this.#lastHard = this.hardState;
  }

  get #changing(): Core {
    this.#isQuiet = false;
    return this.#core;
  }

  get id(): MemberId {
    return this.#core.id;
  }

  get role(): RoleName {
    return this.#core.role;
  }

  get term(): number {
    return this.#core.term;
  }

  /** A voter campaigns at this point. A learner can't, and would remember its leader for ever. */
  get isLeaderSilent(): boolean {
    const { role, lead, electionElapsed, electionTimeout } = this.#core;
    return role === "follower" && lead !== nobody && electionElapsed >= electionTimeout;
  }

  get lead(): MemberId {
    return this.#core.lead;
  }

  /** The voter to which this leader is handing over, or nobody. */
  get transferee(): MemberId {
    return this.#core.transferee;
  }

  get log(): RaftLog {
    return this.#core.log;
  }

  get members(): Members {
    return this.#core.members;
  }

  get hardState(): HardState {
    const { term, vote, log } = this.#core;
    return { term, vote, commit: log.committed };
  }

  tick(): void {
    this.#changing.tick();
  }

  /**
   * Starts from the founders' common state. Votes and terms stay valid. Has no effect if there is a
   * log.
   */
  found(snapshot: SnapshotHead): void {
    if (this.log.lastIndex > 0) return;
    this.#step(
      message("snapshot", { to: this.id, term: Math.max(this.term, snapshot.term), snapshot }),
    );
  }

  campaign(): void {
    hup(this.#changing, this.#core.options.preVotes ? "pre-election" : "election");
  }

  propose(payload: Payload): StepResult {
    return this.#propose({ kind: "normal", payload, change: null });
  }

  /** @param asSimple uses the older kind of entry, with a single change */
  proposeChange(change: MembershipChange, asSimple = false): StepResult {
    return this.#propose({ kind: asSimple ? "simple-change" : "change", payload: "", change });
  }

  /** Requests a read; a later Ready has its index. */
  read(context: string): void {
    this.#changing.step(message("read-index", { context }));
  }

  transferLeadership(to: MemberId): void {
    this.#changing.step(message("transfer-leader", { from: to }));
  }

  forgetLeader(): void {
    this.#changing.step(message("forget-leader"));
  }

  reportUnreachable(member: MemberId): void {
    this.#changing.step(message("unreachable", { from: member }));
  }

  reportSnapshot(member: MemberId, isTaken: boolean): void {
    this.#changing.step(message("snapshot-status", { from: member, isRejected: !isTaken }));
  }

  /** Sets the next election, for deterministic scripts. */
  setElectionTimeout(ticks: number): void {
    this.#core.electionTimeout = ticks;
  }

  /** Returns "unknown" if the sender is not a member; it gets an answer. */
  step(received: Message): StepResult | "unknown" {
    if (isLocal(received.kind)) throw new Error(`a ${received.kind} must come from the local host`);
    return this.#core.isKnownSender(received) ? this.#step(received) : "unknown";
  }

  /**
   * Applies a committed membership change and returns the configuration.
   * @throws MembershipError
   */
  applyChange(change: MembershipChange): Configuration {
    const { members, log, options } = this.#core;
    return switchMembers(
      this.#changing,
      new Changer(members, log.lastIndex, options.window).change(change),
    );
  }

  /** True if there can't be a Ready, because nothing has happened since the last. */
  get isQuiet(): boolean {
    return this.#isQuiet;
  }

  get hasReady(): boolean {
    if (this.#isQuiet) return false;
    const { log, messages, afterStore, readStates } = this.#core;
    const hasWork =
      messages.length > 0 ||
      afterStore.length > 0 ||
      log.hasEntriesToStore ||
      log.hasEntriesToApply ||
      readStates.length > 0 ||
      log.snapshotToStore !== null ||
      !this.#isSameSoft ||
      this.#changedHard !== null;
    this.#isQuiet = !hasWork;
    return hasWork;
  }

  /**
   * Returns all outstanding work. The next Ready may be taken before this one is done: `persisted`
   * and `applied` report that separately, `advance` together.
   */
  ready(): Ready {
    const core = this.#core;
    const { log } = core;
    const entries = log.entriesToStore;
    const soft = this.#isSameSoft ? null : this.#soft;
    const hardState = this.#changedHard;
    const ready: Ready = {
      number: ++this.#number,
      soft,
      hardState,
      reads: core.readStates,
      entries,
      snapshot: log.snapshotToStore,
      committed: log.entriesToApply,
      messages: core.messages,
      messagesAfterStore: core.afterStore.filter(({ to }) => to !== core.id && to !== nobody),
      mustStore: mustStore(hardState ?? this.#lastHard, this.#lastHard, entries.length),
    };
    if (core.afterStore.length > 0 || ready.snapshot !== null)
      this.#storing.push({ ready, own: core.afterStore.filter(({ to }) => to === core.id) });
    if (soft !== null) this.#lastSoft = soft;
    if (hardState !== null) this.#lastHard = hardState;
    core.messages = [];
    core.afterStore = [];
    core.readStates = [];
    log.acceptStore();
    log.acceptApply(ready.committed);
    this.#newest = ready;
    return ready;
  }

  advance(): void {
    const ready = this.#newest;
    if (ready === null) throw new Error("no Ready is under way");
    this.#newest = null;
    this.persisted(ready.number);
    this.applied(ready);
  }

  persisted(number: number): void {
    for (
      let first = this.#storing[0];
      first !== undefined && first.ready.number <= number;
      first = this.#storing[0]
    ) {
      this.#storing.shift();
      for (const own of first.own) this.#step(own);
      for (const reply of first.ready.messagesAfterStore) countOwnCopy(this.#changing, reply);
      if (first.ready.snapshot !== null)
        this.#changing.log.storedSnapshot(first.ready.snapshot.index);
    }
  }

  /** Must be called in order. */
  applied({ committed }: Ready): void {
    const applied = committed[committed.length - 1];
    if (applied === undefined) return;
    const bytes = committed.reduce((sum, { payload }) => sum + payload.length, 0);
    this.#core.uncommittedBytes = Math.max(0, this.#core.uncommittedBytes - bytes);
    this.#markApplied(applied.index, sizeOfAll(committed));
  }

  #markApplied(index: number, bytes: number): void {
    const core = this.#changing;
    core.log.appliedTo(index, bytes);
    if (core.members.autoLeave && index >= core.pendingChangeIndex && core.role === "leader") {
      this.#propose({ kind: "change", payload: "", change: { transition: "auto", changes: [] } });
    }
  }

  #propose(proposal: Proposal): StepResult {
    return this.#changing.step(message("propose", { from: this.#core.id, proposals: [proposal] }));
  }

  get #soft(): SoftState {
    return { lead: this.#core.lead, role: this.#core.role };
  }

  get #isSameSoft(): boolean {
    return this.#core.lead === this.#lastSoft.lead && this.#core.role === this.#lastSoft.role;
  }

  get #changedHard(): HardState | null {
    const { term, vote, log } = this.#core;
    const { committed: commit } = log;
    const last = this.#lastHard;
    const isSame = term === last.term && vote === last.vote && commit === last.commit;
    return isSame ? null : this.hardState;
  }

  /** Checks the term (paper, section 5.1), then votes, then calls the role. */
  #step(received: Message): StepResult {
    const core = this.#changing;
    const { kind, term } = received;
    if (term > core.term) {
      const isVote = kind === "vote" || kind === "pre-vote";
      const inLease =
        core.options.checksQuorum &&
        core.lead !== nobody &&
        core.electionElapsed < core.options.electionTicks;
      if (isVote && inLease && received.context !== transferContext) return "done";
      const keepsTerm = kind === "pre-vote" || (kind === "pre-vote-reply" && !received.isRejected);
      if (!keepsTerm) core.becomeFollower(term, nobody);
    } else if (term !== 0 && term < core.term) {
      this.#answerOlderTerm(received);
      return "done";
    }
    if (kind !== "vote" && kind !== "pre-vote") return core.step(received);
    this.#vote(received);
    return "done";
  }

  /**
   * Informs a member of an older term, which could otherwise be stuck (dissertation, section 9.6).
   */
  #answerOlderTerm({ kind, from }: Message): void {
    const core = this.#core;
    const { checksQuorum, preVotes } = core.options;
    if ((checksQuorum || preVotes) && (kind === "heartbeat" || kind === "append"))
      core.send("append-reply", from);
    else if (kind === "pre-vote") core.send("pre-vote-reply", from, { isRejected: true });
  }

  /**
   * A former voter sends its commit index: the candidate may lack the change that removed this
   * vote, and could never win.
   */
  #commitIfNotVoter(): { readonly commit: number; readonly logTerm: number } | undefined {
    const { id, log, members } = this.#core;
    if (members.voters[0].has(id) || members.voters[1].has(id)) return undefined;
    return { commit: log.committed, logTerm: log.term(log.committed) ?? 0 };
  }

  #vote({ kind, from, term, index, logTerm }: Message): void {
    const core = this.#core;
    const reply = kind === "vote" ? "vote-reply" : "pre-vote-reply";
    const isFree =
      core.vote === from ||
      (core.vote === nobody && core.lead === nobody) ||
      (kind === "pre-vote" && term > core.term);
    if (!isFree || !core.log.isUpToDate(logTerm, index))
      return core.send(reply, from, { isRejected: true, ...this.#commitIfNotVoter() });
    core.send(reply, from, { term });
    if (kind !== "vote") return;
    core.electionElapsed = 0;
    core.vote = from;
  }
}
