/** Known bugs of early commit. The model in `test/raft` has the same three. */
const raft = "packages/raft/src";

export const offerMutations = [
  {
    name: "O1",
    what: "a leader offers an entry before it has synced it",
    violates: /^S4:/,
    runs: "runOffers",
    patches: [
      {
        file: `${raft}/roles/leader.ts`,
        from: "this.#areOffersDue ? this.#offerFor(peer) : 0",
        to: "this.#offerFor(peer)",
      },
      {
        file: `${raft}/roles/leader.ts`,
        from: "this.#matchOf(voter === id ? this.lead : voter)",
        to: "voter === id || voter === this.lead ? log.lastIndex : this.#matchOf(voter)",
      },
    ],
  },
  {
    name: "O2",
    what: "a follower uses an offer in a later term",
    violates: /^S4:/,
    runs: "runOffers",
    patches: [
      {
        file: `${raft}/roles/follower.ts`,
        from: "this.#offer = Math.max(",
        to: "this.#local.offer = this.#offer = Math.max(",
      },
      {
        file: `${raft}/roles/follower.ts`,
        from: "this.#local = local;",
        to: "this.#local = local; this.#offer = local.offer ?? 0;",
      },
    ],
  },
  {
    name: "O3",
    what: "a barrier ignores offers",
    violates: /^S9:/,
    runs: "runOffers",
    patches: [
      {
        file: `${raft}/roles/leader.ts`,
        from: "log.committed, this.#highestOffer)",
        to: "log.committed)",
      },
    ],
  },
];
