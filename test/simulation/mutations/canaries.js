/** Known bugs of rollouts. */
export const canaryMutations = [
  {
    name: "M42",
    what: "a participant keeps a canary that was withdrawn",
    violates: /^canary:/,
    runs: "runCanaries",
    patches: [
      {
        file: "packages/client/src/canaries/participant.ts",
        from: "if (!znode?.data) return void this.#end();",
        to: "if (!znode?.data) return;",
      },
    ],
  },
  {
    name: "M43",
    what: "everyone may read a canary",
    violates: /^canary:/,
    runs: "runCanaries",
    patches: [
      {
        file: "packages/tree/src/operations/canary.ts",
        from: "acl: znode.acl, kind",
        to: "acl: tree.root.acl, kind",
      },
      {
        file: "packages/tree/src/reserved.ts",
        from: "if (tried === null) return true;",
        to: 'if (tried !== "") return true;',
      },
    ],
  },
];
