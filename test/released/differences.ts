/**
 * Lines of records that this build does not keep, each with its reason. The upgrade guide names
 * each case that a program can notice.
 */
import { expect } from "vitest";

interface Difference {
  readonly of: readonly string[];
  readonly why: string;
  readonly lines: readonly string[];
}

const differences: Readonly<Record<"types" | "surface" | "guide", readonly Difference[]>> = {
  types: [
    // No record has the other inner names that went with that core: the methods of `Progress`, its
    // `inflights`, `pendingSnapshot`, `isFlowPaused`, `sentCommit` and `offered`, and
    // `maybeAppend`, `acceptStore` and `acceptApply` of `RaftLog`.
    {
      of: ["2fcb366", "632986d", "df677e91"],
      why: "it described functions over the inner state of the core that was adapted from etcd",
      lines: ["@copse/raft exports Role"],
    },
    {
      of: ["1b29ff18", "ccf28274"],
      why: "only the command and the inspector import it, and the diagnosis has notes about budgets",
      lines: ["recipes/internal Problem.kind"],
    },
    {
      of: ["1175efa0"],
      why: "only the command and the inspector import it, and the diagnosis has refusals and notes",
      lines: ["recipes/internal Problem.kind", "recipes/internal Problem.severity"],
    },
    {
      of: ["2fcb366", "df677e91"],
      why: '`changes` also yields "denied", as the types of 632986d state',
      lines: ["client Change.kind"],
    },
    {
      of: ["2fcb366"],
      why: 'a store may also be "cached" or "denied"',
      lines: ["client StoreStatus"],
    },
    {
      of: ["2fcb366", "632986d"],
      why: "there are more codes of errors",
      lines: ["client ErrorCode"],
    },
    {
      of: ["2fcb366"],
      why: "there are more codes of errors, and a multi may have a setAcl",
      lines: ["client CopseErrorCode", "client MultiOp"],
    },
    {
      of: ["2fcb366"],
      why: "an item with `all` has no scheme and no id",
      lines: ["client AclItem.id", "client AclItem.scheme"],
    },
    {
      of: ["632986d"],
      why: "calls accept any string, as in the other releases; `getAcl` returns the exact types",
      lines: ["client AclIdentity.scheme", "client AclItem"],
    },
    {
      of: ["2fcb366"],
      why: "the client passes a second function, which a port of that release ignores",
      lines: ["client ClientPorts.onWake"],
    },
    {
      of: ["632986d"],
      why: "it is a component with the same props, and no longer React's object for a context",
      lines: ["react CopseProvider"],
    },
    {
      of: ["2fcb366"],
      why: "parts of the server's encoders, which no guide describes and 632986d lacks too",
      lines: [
        "@copse/protocol exports ConnectReply",
        "@copse/protocol exports base64Decode",
        "@copse/protocol exports base64Encode",
        "@copse/protocol exports encodeValue",
        "@copse/protocol exports errorBody",
        "@copse/tree exports shownItems",
      ],
    },
  ],
  surface: [
    {
      of: ["2fcb366"],
      why: "it is accepted, and hidden from the help because it has no effect",
      lines: ["copse member add --client-url VALUE"],
    },
    {
      of: ["2fcb366", "632986d"],
      why: "a path without its first slash is accepted, as in df677e91",
      lines: ["get nope exits with 2"],
    },
  ],
  guide: [
    {
      of: ["2fcb366"],
      why: "without `initial`, the value may be undefined, as the types of 632986d state",
      lines: ["start.ts: await copse.update(Web, (value) => ({ ...value, limit: 30 }));"],
    },
  ],
};

/** A difference that is listed and no longer exists fails too. */
export function expectOnlyListed(
  commit: string,
  kind: keyof typeof differences,
  found: string[],
): void {
  const listed = differences[kind].flatMap(({ of, lines }) => (of.includes(commit) ? lines : []));
  expect([...new Set(found)].sort()).toEqual(listed.sort());
}
