/**
 * How long a member has not heard from those that it needs for a write: a follower from its leader,
 * and a leader from a quorum. Raft itself takes up to two election timeouts to notice that.
 *
 * It counts ticks, so a pause of this process is no silence of the others. Safety never depends on
 * it.
 */
import { jointCommitted, type MemberId, nobody, type Raft } from "@copse/raft";

export class QuorumContact {
  readonly #raft: Raft;
  /** The tick of each linked member's last message. */
  readonly #heardAt: Map<MemberId, number> = new Map();
  #ticks = 0;
  /** 0 until the first contact. */
  #contactAt = 0;

  constructor(raft: Raft) {
    this.#raft = raft;
  }

  heard(member: MemberId): void {
    this.#heardAt.set(member, this.#ticks);
  }

  lost(member: MemberId): void {
    this.#heardAt.delete(member);
  }

  tick(): void {
    this.#contactAt = this.#lastContact;
    this.#ticks++;
  }

  /** 0 for a member that has had no contact since its start. */
  get silentTicks(): number {
    const at = this.#lastContact;
    return at === 0 ? 0 : this.#ticks - at;
  }

  get #lastContact(): number {
    const { id, lead, members } = this.#raft;
    if (lead === nobody) return this.#contactAt;
    const heardAt = (member: MemberId): number =>
      member === id ? this.#ticks : (this.#heardAt.get(member) ?? 0);
    const at = lead === id ? jointCommitted(members.voters, heardAt) : heardAt(lead);
    return Math.max(this.#contactAt, at);
  }
}
