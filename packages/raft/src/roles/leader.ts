/**
 * A leader appends proposals to its log, and commits what a majority has stored (paper, 5.3). Its
 * inputs only record facts. `sendOwed` derives the messages from them, before each Ready.
 *
 * Invariants:
 * - It only appends (R2), so the entries of its term are those from `#firstIndex` on.
 * - Its own copy of an entry counts like any other: once it is durable, and only with a vote.
 * - It accepts a change of members only when all earlier changes are applied (R7).
 */
import { endOfJoint, leavesJoint } from "../electorate.ts";
import {
  type Entry,
  type MemberId,
  type MembershipChange,
  nobody,
  type Proposal,
  payloadBytes,
} from "../entry.ts";
import { PeerCursor } from "../leading/peer-cursor.ts";
import { ReadRounds } from "../leading/read-rounds.ts";
import type { LocalState } from "../local-state.ts";
import type { Message, StepResult } from "../message.ts";

const emptyProposal: Proposal = { kind: "normal", payload: "", change: null };

export class LeaderRole {
  readonly name = "leader" as const;
  readonly lead: MemberId;
  /** A leader waits for no election. */
  readonly timer: null = null;
  readonly #local: LocalState;
  readonly #firstIndex: number;
  /** Nothing is sent through this cursor: the leader's disk moves it. */
  readonly #own: PeerCursor;
  #peers: ReadonlyMap<MemberId, PeerCursor> = new Map();
  readonly #reads: ReadRounds;
  /** The last entry that may be a change of members. At first, any inherited entry may. */
  #changeIndex: number;
  #unappliedBytes = 0;
  #highestOffer = 0;
  #handOver: { readonly to: MemberId; readonly endTick: number; isTold: boolean } | null = null;
  #ticks = 0;
  #isHeartbeatDue = false;
  #areOffersDue = false;

  constructor(local: LocalState) {
    const inherited = local.log.lastIndex;
    this.lead = local.id;
    this.#local = local;
    this.#reads = new ReadRounds(local);
    this.#changeIndex = inherited;
    this.#firstIndex = inherited + 1;
    // Inherited entries are committed only along with an entry of this term, so it makes one.
    this.#append(emptyProposal);
    this.#own = new PeerCursor(local, local.id, true);
    // They were durable before its vote was.
    this.#own.acknowledged(inherited);
    this.#placeCursors(false);
  }

  get written(): number {
    return this.#local.log.lastIndex;
  }

  get successor(): MemberId {
    return this.#handOver?.to ?? nobody;
  }

  peer(member: MemberId): PeerCursor | undefined {
    return this.#peers.get(member);
  }

  /** For a member of the electorate. */
  progressOf(member: MemberId): PeerCursor {
    return member === this.lead ? this.#own : this.#peers.get(member)!;
  }

  receive(received: Message): StepResult {
    const { kind, from, context } = received;
    if (kind === "propose") return this.#propose(received.proposals);
    if (kind === "read-index") this.#reads.add(from, context, this.#readIndex);
    else if (kind === "transfer-leader") this.#handOverTo(from);
    else if (kind === "append-reply" || kind === "heartbeat-reply") this.#noteReply(received);
    return "done";
  }

  synced(index: number): void {
    this.#own.acknowledged(index);
    this.#areOffersDue = true;
    this.#commit();
  }

  applied(entries: readonly Entry[]): void {
    for (const { index, payload } of entries)
      if (index > this.#firstIndex) this.#unappliedBytes -= payload.length;
  }

  electorateChanged(): void {
    // A new voter can't have answered yet, so it passes the next check of contact.
    this.#placeCursors(true);
    if (!this.#local.electorate.isVoter(this.successor)) this.#handOver = null;
    this.#commit();
  }

  /**
   * Returns false if no majority has answered for an election's time. The leader must then step
   * down, because the members that still hear it would ignore every candidate (R6).
   */
  tick(): boolean {
    const { options, electorate } = this.#local;
    this.#ticks++;
    if (this.#ticks % options.heartbeatTicks === 0) this.#isHeartbeatDue = true;
    if (this.#ticks === this.#handOver?.endTick) {
      this.#handOver = null;
      // The host may begin the next hand-over before it takes a Ready.
      this.#endJoint();
    }
    if (!options.checksQuorum || this.#ticks % options.electionTicks !== 0) return true;
    const hasContact = electorate.isMajority((voter) => this.progressOf(voter).isActive);
    for (const peer of this.#peers.values()) peer.isActive = false;
    return hasContact;
  }

  /** The only place where a leader sends. Without new facts, it sends nothing. */
  sendOwed(): void {
    this.#endJoint();
    // Before that commit, the leader doesn't know how much of its log is committed (R9).
    const servesReads = this.#local.log.committed >= this.#firstIndex;
    if (servesReads) this.#reads.answerConfirmed();
    if (this.#isHeartbeatDue || (servesReads && this.#reads.needsRound)) this.#sendHeartbeats();
    for (const peer of this.#peers.values()) {
      const offer = this.#areOffersDue ? this.#offerFor(peer) : 0;
      this.#highestOffer = Math.max(this.#highestOffer, offer);
      peer.sendEntries();
      peer.sendCommit(offer);
    }
    this.#areOffersDue = false;
    this.#tellSuccessor();
  }

  #placeCursors(areNewActive: boolean): void {
    const local = this.#local;
    const others = local.electorate.members.filter((id) => id !== local.id);
    this.#peers = new Map(
      others.map((id) => [id, this.peer(id) ?? new PeerCursor(local, id, areNewActive)]),
    );
  }

  #propose(proposals: readonly Proposal[]): StepResult {
    const { id, electorate, options } = this.#local;
    // A successor could never catch up with a log that keeps growing (R10).
    if (this.#handOver !== null || !electorate.has(id)) return "dropped";
    const bytes = payloadBytes(proposals);
    // A lone proposal always fits, or it would be dropped for ever.
    const isLimited = bytes > 0 && this.#unappliedBytes > 0;
    if (isLimited && this.#unappliedBytes + bytes > options.uncommittedBytesMax) return "dropped";
    for (const one of proposals)
      this.#append(one.change === null || this.#accepts(one.change) ? one : emptyProposal);
    return "done";
  }

  #append({ kind, payload, change }: Proposal): void {
    const { log, term } = this.#local;
    const index = log.lastIndex + 1;
    this.#local.put({ term, index, kind, payload, change });
    this.#unappliedBytes += payload.length;
    if (change !== null) this.#changeIndex = index;
  }

  get #isChangePending(): boolean {
    return this.#changeIndex > this.#local.backlog.applied;
  }

  #accepts(change: MembershipChange): boolean {
    const { options, electorate } = this.#local;
    if (options.skipsChangeValidation) return true;
    return !this.#isChangePending && leavesJoint(change) === electorate.isJoint;
  }

  /** Each pass tries it, so neither a hand-over nor a change of leader can lose the end. */
  #endJoint(): void {
    if (this.#local.electorate.configuration.autoLeave && !this.#isChangePending)
      this.#propose([{ kind: "change", payload: "", change: endOfJoint }]);
  }

  #noteReply(reply: Message): void {
    const peer = this.peer(reply.from);
    // No append of this term has led beyond the log.
    if (peer === undefined || reply.index > this.written) return;
    peer.isActive = true;
    if (reply.kind === "heartbeat-reply") {
      this.#reads.echoed(peer.id, reply.context);
      peer.check();
    } else if (reply.isRejected) peer.rejected(reply);
    else {
      peer.acknowledged(reply.index);
      this.#commit();
    }
  }

  readonly #matchOf = (voter: MemberId): number => this.progressOf(voter).match;

  /**
   * Copies are counted only for an entry of this term (R3). An older entry is not safe even on a
   * majority: a member with a newer last term could still win, and replace it (paper, figure 8).
   */
  #commit(): void {
    const { log, term, electorate } = this.#local;
    log.commitIfPresent({ index: electorate.reached(this.#matchOf), term });
  }

  /** What `#commit` would commit if the peer had stored all that the leader has (R12), or 0. */
  #offerFor({ id, state }: PeerCursor): number {
    const { log, term, electorate, options } = this.#local;
    if (this.#isChangePending || electorate.isJoint) return 0;
    if (state !== "replicate" || options.offersTo?.(id) !== true) return 0;
    // The copy of a learner adds nothing to the commit, so a learner gets no offer.
    const index = electorate.reached((voter) => this.#matchOf(voter === id ? this.lead : voter));
    return index > log.committed && log.has({ index, term }) ? index : 0;
  }

  /** Covers all that earlier leaders, this leader and its followers (R14) may have committed. */
  get #readIndex(): number {
    return Math.max(this.#firstIndex, this.#local.log.committed, this.#highestOffer);
  }

  /** A round that is only for reads leaves out the learners, whose answers don't count. */
  #sendHeartbeats(): void {
    const context = this.#reads.beginRound();
    for (const peer of this.#peers.values())
      if (this.#isHeartbeatDue || !peer.isLearner) peer.sendHeartbeat(context);
    this.#isHeartbeatDue = false;
  }

  #handOverTo(to: MemberId): void {
    const { id, electorate, options } = this.#local;
    if (to === id) this.#handOver = null;
    else if (to !== this.successor && electorate.isVoter(to)) {
      this.#handOver = { to, endTick: this.#ticks + options.electionTicks, isTold: false };
      this.peer(to)!.check();
    }
  }

  /** With the whole log, the successor can get every vote (R10; dissertation, 3.10). */
  #tellSuccessor(): void {
    const handOver = this.#handOver;
    if (handOver === null || handOver.isTold || this.#matchOf(handOver.to) < this.written) return;
    handOver.isTold = true;
    this.#local.send("timeout-now", handOver.to);
  }
}
