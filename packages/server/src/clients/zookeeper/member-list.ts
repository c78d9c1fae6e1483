/**
 * The members as ZooKeeper's clients see them. A member reports its address for them while it is
 * linked, and this one remembers it. Before that, the address from a `reconfig` counts.
 */
import { isStaying, type Member } from "@copse/replica";
import { type ListedEnsemble, listingOf } from "@copse/zookeeper";

const lookMs = 500;

export class MemberList {
  readonly #member: () => Member;
  readonly #isShown: boolean;
  /** By id. An address is forgotten if its member gets another peer address. */
  readonly #known: Map<string, { readonly peer: string; readonly client: string }> = new Map();
  readonly #looking: NodeJS.Timeout;
  #change = { listing: "", zxid: 0 };
  #term = { number: 0, since: performance.now() };

  constructor(member: () => Member, isShown: boolean) {
    this.#member = member;
    this.#isShown = isShown;
    this.#looking = setInterval(() => this.#look(), lookMs).unref();
  }

  get listed(): ListedEnsemble {
    this.#look();
    return this.#ensemble;
  }

  get #ensemble(): ListedEnsemble {
    const { members, version } = this.#member().tree.ensemble;
    return {
      members: members.filter(isStaying).map(({ id, peer, isVoting, zookeeper = "" }) => {
        return { id, peer, isVoting, client: this.#known.get(id)?.client ?? zookeeper };
      }),
      version,
      zxid: this.#change.zxid,
      isShown: this.#isShown,
    };
  }

  /** The age of the present term, exact to `lookMs`. */
  get termMs(): number {
    this.#look();
    return Math.round(performance.now() - this.#term.since);
  }

  stop(): void {
    clearInterval(this.#looking);
  }

  #look(): void {
    // Undefined while the server starts.
    const member = this.#member() as Member | undefined;
    if (member == null) return;
    if (member.term !== this.#term.number)
      this.#term = { number: member.term, since: performance.now() };
    const rows = member.tree.ensemble.members;
    for (const [id, { peer }] of this.#known)
      if (!rows.some((row) => row.id === id && row.peer === peer)) this.#known.delete(id);
    for (const { id, peer } of rows) {
      const client = member.factsOf(id)?.zookeeper;
      if (client !== undefined) this.#known.set(id, { peer, client });
    }
    const listing = listingOf(this.#ensemble);
    if (listing !== this.#change.listing)
      this.#change = {
        listing,
        zxid: member.tree.find("/copse/config")?.mzxid ?? member.tree.zxid,
      };
  }
}
