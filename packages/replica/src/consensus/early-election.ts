/**
 * Campaigns before the election timeout, if the link to the leader is lost or all founders start
 * together. It only shortens a wait: safety never depends on it.
 *
 * Voters that have lost their leader take turns by their ids, so that they don't split the vote.
 * The first campaigns at once.
 */
import { type MemberId, type Message, nobody, type Raft, votersOf } from "@copse/raft";

/** Random ticks, so that not all members campaign at once. */
const ticksMax = 2;
/** Ticks that are left to the campaign of another voter. */
const turnTicks = 3;
/** A pre-vote and a vote. A voter that hears no answers would otherwise keep its turn for ever. */
const yieldsMax = 2;

export class EarlyElection {
  readonly #raft: Raft;
  readonly #random: (below: number) => number;
  #ticks: number | null = null;
  /** True for the second in turn, until it has campaigned. */
  #isNext = false;
  #yieldsLeft = 0;
  /** A pre-vote of this tick, which raft ignored because this member still had its leader. */
  #early: Message | null = null;

  constructor(raft: Raft, random: (below: number) => number) {
    this.#raft = raft;
    this.#random = random;
  }

  /** For founders. Skipped if there is a leader by then. */
  prepare(): void {
    this.#ticks = this.#random(ticksMax + 1);
  }

  /** @param isLinked a voter without a link, such as the lost leader, gets no turn */
  loseLeader(isLinked: (voter: MemberId) => boolean): void {
    const { id, members } = this.#raft;
    const ahead = votersOf(members.voters).filter((voter) => voter < id && isLinked(voter)).length;
    this.#ticks = ahead * turnTicks;
    this.#isNext = ahead === 1;
    this.#yieldsLeft = yieldsMax;
    const early = this.#early;
    this.#early = null;
    if (ahead === 0) this.#campaign(0);
    else if (early !== null) {
      // For raft, this is a message that the network has delayed.
      this.#raft.step(early);
      this.heard(early);
    }
  }

  /** Call it after raft has answered. A request that can't get this vote passes the turn on. */
  heard(message: Message): void {
    const { kind, logTerm, index } = message;
    if (kind !== "pre-vote" && kind !== "vote") return;
    const { lead, log, role } = this.#raft;
    if (lead !== nobody && kind === "pre-vote") this.#early = message;
    if (this.#ticks === null || lead !== nobody || role !== "follower") return;
    if (!log.isUpToDate(logTerm, index)) {
      if (this.#isNext) this.#campaign(1);
    } else if (this.#yieldsLeft-- > 0) this.#ticks = Math.max(this.#ticks, turnTicks);
  }

  cancel(): void {
    this.#ticks = null;
    this.#isNext = false;
    this.#yieldsLeft = 0;
  }

  /** Plans another campaign in case of a split vote. */
  tick(): void {
    this.#early = null;
    if (this.#ticks === null || this.#ticks-- > 0) return;
    if (this.#raft.lead !== nobody) this.cancel();
    else this.#campaign(1 + this.#random(2 * ticksMax + 1));
  }

  #campaign(ticksToNext: number): void {
    this.#raft.campaign();
    this.#ticks = ticksToNext;
    this.#isNext = false;
  }
}
