/** Known bugs in the confirmation of reads, which only a leader that was replaced shows. */
const raft = "packages/raft/src";

export const readMutations = [
  {
    name: "D1",
    what: "a confirmed read also releases later reads",
    violates: /^S9:/,
    runs: "runDeposedLeader",
    isAlwaysTried: true,
    patches: [
      {
        file: `${raft}/leading/read-rounds.ts`,
        from: "while (this.#waiting.length > 0 && this.#waiting[0]!.round <= confirmed)",
        to: "if (this.#waiting[0]!.round <= confirmed) while (this.#waiting.length > 0)",
      },
    ],
  },
  {
    name: "D2",
    what: "one acknowledgement confirms a read, also with five voters",
    violates: /^S9:/,
    runs: "runDeposedLeader",
    among: [1, 2],
    isAlwaysTried: true,
    patches: [
      {
        file: `${raft}/leading/read-rounds.ts`,
        from: "local.electorate.reached(this.#roundOf)",
        to: "Math.max(...[...this.#answered.values()].filter(Number.isFinite))",
      },
    ],
  },
];
