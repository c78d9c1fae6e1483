/**
 * The changes of one persistent znode in the history.
 *
 * Invariant: a change is immutable, and a znode drops its oldest change first. So a change is kept
 * exactly if it is not older than its znode's `first`, and dropping it does not touch its txn.
 */
import { isSameValue, utf8Length, type Value } from "@copse/protocol";
import type { Acl } from "../access/acl.ts";
import type { Znode } from "../znode.ts";
import type { Coverage } from "./coverage.ts";

export interface ZnodeState {
  readonly version: number;
  readonly value: Value | null;
  readonly acl: Acl;
  readonly creations: number;
  readonly isForgotten: boolean;
  /** Only before the deletion of a delayed job: the state's time at which its delay ends. */
  readonly dueAt?: number;
}

export interface HistoryAuthor {
  readonly identities: readonly string[];
  /** The client's own name, or "". */
  readonly name: string;
  readonly address: string;
}

export function isSameAuthor(one: HistoryAuthor, other: HistoryAuthor): boolean {
  return (
    one === other ||
    (one.name === other.name &&
      one.address === other.address &&
      one.identities.length === other.identities.length &&
      one.identities.every((identity, at) => identity === other.identities[at]))
  );
}

export class ZnodeChange {
  readonly znode: ZnodeHistory;
  readonly zxid: number;
  /** Null if it did not exist. */
  readonly was: ZnodeState | null;
  readonly is: ZnodeState | null;
  /** The znode's change before this one, or 0. */
  readonly previous: number;
  /** 0 if only the path is left. */
  readonly bytes: number;

  constructor(
    znode: ZnodeHistory,
    zxid: number,
    was: ZnodeState | null,
    is: ZnodeState | null,
    previous: number,
    bytes: number,
  ) {
    this.znode = znode;
    this.zxid = zxid;
    this.was = was;
    this.is = is;
    this.previous = previous;
    this.bytes = bytes;
  }

  get path(): string {
    return this.znode.path;
  }

  get isKept(): boolean {
    return this.zxid >= this.znode.first;
  }
}

export function droppedChange(znode: ZnodeHistory, zxid: number): ZnodeChange {
  return new ZnodeChange(znode, zxid, null, null, 0, 0);
}

export function isDropped({ bytes }: ZnodeChange): boolean {
  return bytes === 0;
}

export function isKept(change: ZnodeChange): boolean {
  return change.isKept;
}

export class ZnodeHistory {
  readonly path: string;
  readonly pathBytes: number;
  coverage: Coverage;
  /** Oldest first. */
  changes: ZnodeChange[] = [];
  /** Of the oldest change. */
  first: number = Number.POSITIVE_INFINITY;
  bytes = 0;

  constructor(path: string, coverage: Coverage) {
    this.path = path;
    this.pathBytes = utf8Length(path);
    this.coverage = coverage;
  }

  get newest(): ZnodeChange | undefined {
    return this.changes[this.changes.length - 1];
  }

  add(change: ZnodeChange): void {
    if (this.changes.length === 0) this.first = change.zxid;
    this.changes.push(change);
    this.bytes += change.bytes;
  }

  replace(at: number, change: ZnodeChange): void {
    this.bytes += change.bytes - this.changes[at]!.bytes;
    this.changes[at] = change;
  }

  /** Returns the bytes of the dropped changes. */
  drop(count: number): number {
    const { changes, bytes } = this;
    if (count === 1) this.bytes -= changes.shift()!.bytes;
    else {
      // Sums the shorter part, because there may be a million changes.
      this.changes = changes.slice(count);
      const isMost = count > this.changes.length;
      this.bytes = isMost ? bytesOf(this.changes) : bytes - bytesOf(changes.slice(0, count));
    }
    this.first = this.changes[0]?.zxid ?? Number.POSITIVE_INFINITY;
    return bytes - this.bytes;
  }

  countUntil(zxid: number): number {
    let low = 0;
    let high = this.changes.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.changes[middle]!.zxid <= zxid) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

function bytesOf(changes: readonly ZnodeChange[]): number {
  let sum = 0;
  for (const { bytes } of changes) sum += bytes;
  return sum;
}

const changeBytes = 256;

export function bytesOfChange(
  pathBytes: number,
  whyBytes: number,
  was: ZnodeState | null,
  is: ZnodeState | null,
): number {
  const bytes = changeBytes + pathBytes + whyBytes;
  if (was === null) return bytes;
  const data = isSameValue(was.value, is?.value ?? null) ? 0 : (was.value?.bytes ?? 0);
  return bytes + data + (was.acl.key === is?.acl.key ? 0 : was.acl.key.length);
}

export function stateOf({ version, value, acl, creations }: Znode): ZnodeState {
  return { version, value, acl, creations, isForgotten: false };
}

/** False for forgotten states. */
export function isSameState(one: ZnodeState | null, other: ZnodeState | null): boolean {
  if (one === null || other === null) return one === other;
  return (
    !one.isForgotten &&
    !other.isForgotten &&
    isSameValue(one.value, other.value) &&
    isSameAcl(one.acl, other.acl)
  );
}

export function isEqualState(one: ZnodeState | null, other: ZnodeState | null): boolean {
  if (one === other) return true;
  return (
    one !== null &&
    other !== null &&
    one.version === other.version &&
    one.creations === other.creations &&
    one.isForgotten === other.isForgotten &&
    isSameAcl(one.acl, other.acl) &&
    isSameValue(one.value, other.value)
  );
}

function isSameAcl(one: Acl, other: Acl): boolean {
  return one === other || one.key === other.key;
}
