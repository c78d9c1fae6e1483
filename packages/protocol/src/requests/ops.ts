/** All ops, with what must be known of a request before it is decoded. */

import type { Op } from "../replies/result.ts";
import { type WriteResults, writeCodecs } from "./write.ts";

export type OpKind =
  "connect" | "write" | "auth" | "read" | "follow" | "ping" | "recall" | "close" | "part";

interface OpFacts {
  readonly kind: OpKind;
  /** Takes equally long for any size of the tree. */
  readonly isQuick?: true;
}

const read = { kind: "read" } as const;
const follow = { kind: "follow" } as const;
const writes = Object.fromEntries(
  Object.entries(writeCodecs).map(([op, { isQuick }]) => [
    op,
    isQuick ? { kind: "write", isQuick } : { kind: "write" },
  ]),
) as Readonly<Record<keyof WriteResults, OpFacts>>;

export const ops: Readonly<Record<Op, OpFacts>> = {
  connect: { kind: "connect", isQuick: true },
  auth: { kind: "auth" },
  ping: { kind: "ping", isQuick: true },
  recall: { kind: "recall" },
  close: { kind: "close" },

  ...writes,
  /** Only in a multi. */
  check: { kind: "part" },

  get: { ...read, isQuick: true },
  exists: { ...read, isQuick: true },
  children: read,
  read,
  getAcl: read,
  count: read,
  ephemerals: read,
  whoami: read,
  explain: read,
  revoked: read,
  quotas: read,
  ensemble: read,
  sync: read,
  snapshot: read,
  sessions: read,
  queues: read,
  work: read,
  jobs: read,
  watchers: read,
  search: read,
  stats: read,
  history: read,
  subscribers: read,
  rejected: read,

  subscribe: follow,
  unsubscribe: follow,
  addWatch: follow,
  removeWatch: follow,
  restoreWatches: follow,
  awaitTurn: { ...follow, isQuick: true },
  report: { ...follow, isQuick: true },
  participate: { ...follow, isQuick: true },
};

export const opNames: readonly Op[] = Object.keys(ops) as Op[];

const factsOf: ReadonlyMap<unknown, OpFacts> = new Map(Object.entries(ops));

/** @param op an unchecked field */
export function kindOf(op: unknown): OpKind | undefined {
  return factsOf.get(op)?.kind;
}

export function isQuick(op: unknown): boolean {
  return factsOf.get(op)?.isQuick === true;
}
