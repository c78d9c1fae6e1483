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
      { file: `${raft}/quorum/read-index.ts`, from: "if (known === context) break;", to: "" },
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
        file: `${raft}/roles/leader.ts`,
        from: 'core.readIndex.acknowledge(from, context)) !== "won"',
        to: 'core.readIndex.acknowledge(from, context)) === "lost"',
      },
    ],
  },
];
