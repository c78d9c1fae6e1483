/** Known bugs that show data to a client with an expired, revoked or insufficient identity. */
const replica = "packages/replica/src";
const tree = "packages/tree/src";

export const identityMutations = [
  {
    name: "M31",
    what: "a revocation misses the subscriptions that are open",
    violates: /^S17:/,
    among: [7, 8],
    patches: [
      {
        file: `${replica}/sessions/sessions.ts`,
        from: "held !== undefined && held !== connection.identities.held &&",
        to: "held === undefined && connection.identities.held === null &&",
      },
    ],
  },
  {
    name: "M32",
    what: "whether an identity has ended is judged by the clock where the write is applied",
    violates: /^S6:/,
    among: [7, 8],
    patches: [
      {
        file: `${tree}/apply.ts`,
        from: "return Math.max(txn.wall ?? 0, stamp);",
        to: "return Date.now() % 2 === 0 ? 0 : 1e15;",
      },
    ],
  },
  {
    name: "M33",
    what: "a member shows what an identity gave after that has ended by its clock",
    violates: /^S17:/,
    among: [7, 8],
    patches: [
      {
        file: `${replica}/sessions/identity-expiry.ts`,
        from: "if (wall < this.#nextCheckAt) return;",
        to: "if (wall >= 0) return;",
      },
    ],
  },
  {
    name: "M41",
    what: "a renewal gives subscriptions their state again",
    violates: /^renewal:/,
    runs: "runRenewals",
    patches: [
      {
        file: `${replica}/sessions/identity-expiry.ts`,
        from: "if (areSame(before, connection.caller.identities)) return;",
        to: "",
      },
    ],
  },
];
