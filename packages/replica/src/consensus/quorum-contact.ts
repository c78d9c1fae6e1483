/**
 * How long a member has heard from neither its leader nor a quorum. That tells a member that is cut
 * off from one in an election, which still gets the statuses of the other voters.
 *
 * It counts ticks, so a pause of this process is no silence of the others. Safety never depends on
 * it.
 */
import { jointCommitted, type MemberId, type Raft } from "@copse/raft";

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

  isLinked(member: MemberId): boolean {
    return this.#heardAt.has(member);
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
    if (members.voters[0].size === 0) return this.#contactAt;
    const heardAt = (member: MemberId): number =>
      member === id ? this.#ticks : (this.#heardAt.get(member) ?? 0);
    const leaderAt = this.#heardAt.get(lead) ?? 0;
    return Math.max(this.#contactAt, leaderAt, jointCommitted(members.voters, heardAt));
  }
}
