/**
 * The state of one member, and the actions that all roles share. A role is a pair of functions,
 * `step` and `tick`.
 *
 * Invariants:
 * - The term never falls.
 * - A member votes at most once in a term: only a new term clears the vote.
 * - Messages that promise durable state (`afterStore`) are kept apart from the others, so the host
 *   can hold them back until the write is synced.
 *
 * Adapted from etcd-io/raft (Copyright The etcd Authors, Apache-2.0): see THIRD-PARTY-NOTICES.md.
 */
import { type Entry, type MemberId, nobody, type Proposal, type SnapshotHead } from "./entry.ts";
import { isReply, type Message, type MessageKind, message } from "./message.ts";
import { Inflights } from "./quorum/inflights.ts";
import {
  configurationOf,
  isJoint,
  type Members,
  noMembers,
  type Window,
} from "./quorum/membership.ts";
import { Progress } from "./quorum/progress.ts";
import { jointCommitted, jointVoteResult, type VoteResult } from "./quorum/quorum.ts";
import { ReadIndex } from "./quorum/read-index.ts";
import type { RaftLog } from "./raft-log.ts";

export type RoleName = "follower" | "pre-candidate" | "candidate" | "leader";

export interface RaftOptions {
  readonly id: MemberId;
  readonly electionTicks: number;
  readonly heartbeatTicks: number;
  readonly appendBytesMax: number;
  readonly applyBytesMax: number;
  /** Bytes of proposed entries that are not applied; further proposals are dropped. */
  readonly uncommittedBytesMax: number;
  readonly window: Window;
  readonly checksQuorum: boolean;
  readonly preVotes: boolean;
  /**
   * safe: a quorum confirms each batch of reads. lease: the leader trusts its clock, which needs
   * checksQuorum.
   */
  readonly reads: "safe" | "lease";
  readonly stepsDownOnRemoval: boolean;
  /** The host prevents overlapping membership changes. */
  readonly skipsChangeValidation: boolean;
  /** True for the voters that may commit early (R12). Without it, a leader makes no offers. */
  readonly offersTo?: (voter: MemberId) => boolean;
  readonly random: (below: number) => number;
  readonly snapshot: () => SnapshotHead;
}

export interface Role {
  readonly step: (core: Core, message: Message) => StepResult;
  readonly tick: (core: Core) => void;
}

/** dropped: no leader accepts the proposal now. */
export type StepResult = "done" | "dropped";

export interface ReadState {
  readonly index: number;
  readonly context: string;
}

export class Core {
  readonly id: MemberId;
  readonly options: RaftOptions;
  readonly log: RaftLog;
  readonly #roles: Readonly<Record<RoleName, Role>>;
  term = 0;
  vote: MemberId = nobody;
  lead: MemberId = nobody;
  role: RoleName = "follower";
  members: Members = noMembers;
  /** The answers to the present campaign. */
  votes: Map<MemberId, boolean> = new Map();
  /** The host may send these at once. */
  messages: Message[] = [];
  /** The host sends these only after the hard state and the entries so far are durable. */
  afterStore: Message[] = [];
  readStates: ReadState[] = [];
  /** The member that is to lead next. Meanwhile the leader takes no proposals. */
  transferee: MemberId = nobody;
  /** The next membership change waits until this index is applied. */
  pendingChangeIndex = 0;
  uncommittedBytes = 0;
  readIndex: ReadIndex = new ReadIndex();
  /** Reads that came before the leader had committed an entry of its own term. */
  waitingReads: Message[] = [];
  /** The highest index that this member has offered as the leader of this term. */
  sentOffer = 0;
  /** The highest index that the leader of this term has offered to this member. */
  receivedOffer = 0;
  /** Up to this index, the log on this follower's disk equals that of this term's leader. */
  acknowledged = 0;
  electionElapsed = 0;
  heartbeatElapsed = 0;
  /** Ticks, drawn anew for each term so that members rarely campaign together. */
  electionTimeout = 0;

  constructor(options: RaftOptions, log: RaftLog, roles: Readonly<Record<RoleName, Role>>) {
    this.id = options.id;
    this.options = options;
    this.log = log;
    this.#roles = roles;
  }

  step(received: Message): StepResult {
    return this.#roles[this.role].step(this, received);
  }

  tick(): void {
    this.#roles[this.role].tick(this);
  }

  progress(member: MemberId): Progress | undefined {
    return this.members.progress.get(member);
  }

  get isPromotable(): boolean {
    const own = this.progress(this.id);
    return own !== undefined && !own.isLearner && !this.log.hasSnapshot;
  }

  send(kind: MessageKind, to: MemberId, fields: Partial<Message> = {}): void {
    const sent = message(kind, fields, this.id, to, this.term);
    const waits = kind === "append-reply" || kind === "vote-reply" || kind === "pre-vote-reply";
    (waits ? this.afterStore : this.messages).push(sent);
  }

  forward(received: Message, to: MemberId): void {
    this.messages.push({
      ...received,
      to,
      from: received.from === nobody ? this.id : received.from,
    });
  }

  reset(term: number): void {
    if (term < this.term) throw new Error(`the term would fall from ${this.term} to ${term}`);
    if (this.term !== term) {
      this.term = term;
      this.vote = nobody;
      this.sentOffer = 0;
      this.receivedOffer = 0;
      this.acknowledged = 0;
    }
    this.lead = nobody;
    this.electionElapsed = 0;
    this.heartbeatElapsed = 0;
    this.drawElectionTimeout();
    this.transferee = nobody;
    this.votes = new Map();
    const { countMax, bytesMax } = this.options.window;
    const { lastIndex } = this.log;
    const progress = new Map<MemberId, Progress>();
    for (const [member, { isLearner }] of this.members.progress) {
      const inflights = new Inflights(countMax, bytesMax);
      const match = member === this.id ? lastIndex : 0;
      progress.set(
        member,
        new Progress({ match, next: lastIndex + 1, isLearner, isActive: false, inflights }),
      );
    }
    this.members = { ...this.members, progress };
    this.pendingChangeIndex = 0;
    this.uncommittedBytes = 0;
    this.readIndex = new ReadIndex();
  }

  drawElectionTimeout(): void {
    const { electionTicks, random } = this.options;
    this.electionTimeout = electionTicks + random(electionTicks);
  }

  becomeFollower(term: number, lead: MemberId): void {
    this.reset(term);
    this.lead = lead;
    this.role = "follower";
  }

  becomeCandidate(): void {
    this.reset(this.term + 1);
    this.vote = this.id;
    this.role = "candidate";
  }

  /**
   * Asks for votes before it raises its term, so that a candidate that can't win does not disturb
   * the others (dissertation, section 9.6).
   */
  becomePreCandidate(): void {
    this.votes = new Map();
    this.lead = nobody;
    this.role = "pre-candidate";
  }

  becomeLeader(): void {
    this.reset(this.term);
    this.lead = this.id;
    this.role = "leader";
    const own = this.progress(this.id)!;
    own.becomeReplicate();
    own.isActive = true;
    // Older entries may contain a change.
    this.pendingChangeIndex = this.log.lastIndex;
    // An entry of its own term lets the leader commit all earlier ones (paper, section 5.4.2).
    this.append([{ kind: "normal", payload: "", change: null }]);
  }

  append(proposals: readonly Proposal[]): boolean {
    const bytes = proposals.reduce((sum, { payload }) => sum + payload.length, 0);
    if (
      this.uncommittedBytes > 0 &&
      bytes > 0 &&
      this.uncommittedBytes + bytes > this.options.uncommittedBytesMax
    )
      return false;
    this.uncommittedBytes += bytes;
    const first = this.log.lastIndex + 1;
    const entries: Entry[] = proposals.map(({ kind, payload, change }, at) => ({
      term: this.term,
      index: first + at,
      kind,
      payload,
      change,
    }));
    // The leader counts its own copy once it is durable.
    this.send("append-reply", this.id, { index: this.log.append(entries) });
    return true;
  }

  countVote(member: MemberId, isYes: boolean): VoteResult {
    if (!this.votes.has(member)) this.votes.set(member, isYes);
    return jointVoteResult(this.members.voters, this.votes);
  }

  /** Commits only entries of this term (paper, section 5.4.2). */
  maybeCommit(): boolean {
    const index = jointCommitted(this.members.voters, (member) => this.progress(member)?.match);
    if (index <= this.log.committed || this.log.term(index) !== this.term) return false;
    this.log.commitTo(index);
    return true;
  }

  get configuration(): ReturnType<typeof configurationOf> {
    return configurationOf(this.members);
  }

  get isJoint(): boolean {
    return isJoint(this.members);
  }

  isKnownSender({ kind, from }: Message): boolean {
    return !isReply(kind) || from === this.id || this.members.progress.has(from);
  }
}
