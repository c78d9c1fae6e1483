/** All ops, with what must be known of a request before it is decoded. */
import type { Op } from "../replies/result.ts";

export type OpKind = "connect" | "write" | "auth" | "read" | "follow" | "ping" | "close" | "part";

interface OpFacts {
  readonly kind: OpKind;
  /** Takes equally long for any size of the tree. */
  readonly isQuick?: true;
}

const [write, read, follow] = [{ kind: "write" }, { kind: "read" }, { kind: "follow" }] as const;

export const ops: Readonly<Record<Op, OpFacts>> = {
  connect: { kind: "connect", isQuick: true },
  auth: { kind: "auth" },
  ping: { kind: "ping", isQuick: true },
  close: { kind: "close" },

  create: { ...write, isQuick: true },
  set: { ...write, isQuick: true },
  setAcl: write,
  delete: write,
  multi: write,
  /** Only in a multi. */
  check: { kind: "part" },
  reconfig: write,
  stepTime: write,
  logout: write,
  revoke: write,
  endSession: write,
  undo: write,
  forget: write,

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
  watchers: read,
  search: read,
  stats: read,
  history: read,

  subscribe: follow,
  unsubscribe: follow,
  addWatch: follow,
  removeWatch: follow,
  restoreWatches: follow,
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
