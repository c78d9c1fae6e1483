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
        from: 'if (!core.append(kept)) return "dropped";',
        to: 'if (!core.append(kept)) return "dropped"; sendOffers(core, core.log.lastIndex);',
      },
      {
        file: `${raft}/roles/early-commit.ts`,
        from: "member === voter ? synced",
        to: "member === voter || member === core.id ? synced",
      },
    ],
  },
  {
    name: "O2",
    what: "a follower uses an offer in a later term",
    violates: /^S4:/,
    runs: "runOffers",
    patches: [{ file: `${raft}/core.ts`, from: "this.receivedOffer = 0;", to: "" }],
  },
  {
    name: "O3",
    what: "a barrier ignores offers",
    violates: /^S9:/,
    runs: "runOffers",
    patches: [
      {
        file: `${raft}/roles/early-commit.ts`,
        from: "Math.max(core.log.committed, core.sentOffer)",
        to: "core.log.committed",
      },
    ],
  },
];
