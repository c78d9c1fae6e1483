/** Known bugs in the handling of a member that has lost acknowledged entries. */
const consensus = "packages/replica/src/consensus";

export const damageMutations = [
  {
    name: "K1",
    what: "an only voter leads before its peers can object",
    violates: /^(S1|S2|S3|S5):/,
    runs: "runDamage",
    among: [1, 2],
    patches: [
      { file: `${consensus}/log-guard.ts`, from: "objectionMs = 3_000", to: "objectionMs = 0" },
    ],
  },
  {
    name: "K2",
    what: "a member ignores the proof of its loss",
    violates: /^(S1|S2|S3|S5):/,
    runs: "runDamage",
    patches: [
      { file: `${consensus}/log-guard.ts`, from: "if (mark === null) return;", to: "return;" },
    ],
  },
  {
    name: "K3",
    what: "a member that only lags takes itself for damaged",
    violates: /^S25:/,
    patches: [{ file: `${consensus}/log-evidence.ts`, from: "&& this.#staysOnlyVoter;", to: ";" }],
  },
  {
    name: "K4",
    what: "an empty directory is linked before consensus has removed its member",
    violates: /^S26:/,
    among: [27, 32],
    patches: [
      {
        file: "packages/replica/src/ensemble/replacements.ts",
        from: 'role: "leaving", successor: { directory: facts.directory, role: row.role } }',
        to: "directory: facts.directory, acknowledged: 0 }",
      },
      {
        file: "packages/replica/src/ensemble/roster.ts",
        from: "refusalOfCopy(members, facts, consensus.acknowledged(Number(member)))",
        to: "null",
      },
    ],
  },
];
