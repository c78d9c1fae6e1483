/**
 * What `npm run test:mutants` changes, and the quick tests that must notice it. Each entry is a
 * file or a folder. A test that isn't named here doesn't count, because every survivor runs all of
 * them.
 */

/** @typedef {{ sources: readonly string[], tests: readonly string[] }} Target */

/** It needs `../shared/oracles`, and the survivors must be the same on every machine. */
export const ignoredTests = ["packages/raft/test/etcd-data.test.ts"];

/** @type {readonly Target[]} */
export const targets = [
  { sources: ["packages/raft/src"], tests: ["packages/raft/test"] },
  { sources: ["packages/log/src"], tests: ["packages/log/test"] },
  {
    sources: ["apply", "session-table", "queues", "access/permission"].map(
      (name) => `packages/tree/src/${name}.ts`,
    ),
    tests: ["txns", "queues", "permission", "tree"].map(
      (name) => `packages/tree/test/${name}.test.ts`,
    ),
  },
  ...["order/barriers", "order/proposals", "sessions/session-expiry"].map((name) => ({
    sources: [`packages/replica/src/${name}.ts`],
    tests: [`packages/replica/test/${name.split("/")[1]}.test.ts`],
  })),
  {
    sources: ["liveness", "outbox"].map((name) => `packages/client/src/session/${name}.ts`),
    tests: ["liveness", "proofs-of-life", "outbox"].map(
      (name) => `packages/client/test/${name}.test.ts`,
    ),
  },
];
