/**
 * Entries, the hard state, heads of snapshots, and configurations. Payloads are opaque to
 * consensus. A change of members is an entry, because the members must agree on it.
 *
 * Invariant: two entries with the same index and term are equal, and so are all entries before them
 * (paper, section 5.3).
 *
 * The types follow etcd-io/raft (Copyright The etcd Authors, Apache-2.0): see
 * THIRD-PARTY-NOTICES.md.
 */

/** A positive integer; 0 for no member. */
export type MemberId = number;
export const nobody: MemberId = 0;

/** The empty list that all messages and Readys share. */
export const none: readonly never[] = [];

export type ChangeKind = "add-voter" | "add-learner" | "remove" | "update";

export interface MemberChange {
  readonly kind: ChangeKind;
  readonly member: MemberId;
}

/**
 * A membership change (dissertation, chapter 4). `auto` uses a joint configuration only if several
 * members change, and leaves it by itself. The other two always use one; `explicit` leaves it on
 * request.
 */
export interface MembershipChange {
  readonly transition: "auto" | "implicit" | "explicit";
  readonly changes: readonly MemberChange[];
}

/** A string, or an object with a text that the host keeps. */
export interface Part {
  readonly length: number;
  toString(): string;
}

/**
 * A text in parts. They are joined only if the text is read, so that large values go from socket to
 * disk without a copy.
 */
export class Parts {
  readonly parts: readonly Part[];
  /** UTF-16 units. */
  readonly length: number;

  constructor(parts: readonly Part[]) {
    this.parts = parts;
    this.length = parts.reduce((sum, part) => sum + part.length, 0);
  }
}

export type Payload = string | Parts;

export function partsOf(payload: Payload): readonly Part[] {
  return typeof payload === "string" ? [payload] : payload.parts;
}

export function payloadText(payload: Payload): string {
  return typeof payload === "string" ? payload : payload.parts.join("");
}

export type EntryKind = "normal" | "simple-change" | "change";

export interface Entry {
  readonly term: number;
  readonly index: number;
  readonly kind: EntryKind;
  readonly payload: Payload;
  /** A change without members leaves a joint configuration. */
  readonly change: MembershipChange | null;
}

export type EntryId = Pick<Entry, "index" | "term">;

export type Proposal = Pick<Entry, "kind" | "payload" | "change">;

export interface HardState {
  readonly term: number;
  readonly vote: MemberId;
  readonly commit: number;
}

export interface Configuration {
  readonly voters: readonly MemberId[];
  /** Voters of the old configuration, while it is joint. */
  readonly outgoing: readonly MemberId[];
  readonly learners: readonly MemberId[];
  /** Voters of the old configuration that will become learners. */
  readonly learnersNext: readonly MemberId[];
  readonly autoLeave: boolean;
}

export const emptyConfiguration: Configuration = {
  voters: [],
  outgoing: [],
  learners: [],
  learnersNext: [],
  autoLeave: false,
};

export interface SnapshotHead {
  readonly index: number;
  readonly term: number;
  readonly configuration: Configuration;
}

/** The size in an append or a Ready: that of the entry as a protocol buffer. */
export function sizeOf(entry: Entry): number {
  const { length } = entry.payload;
  const payload = length === 0 && entry.kind === "normal" ? 0 : 1 + varintBytes(length) + length;
  const kind = 2;
  return kind + 1 + varintBytes(entry.term) + 1 + varintBytes(entry.index) + payload;
}

export function sizeOfAll(entries: readonly Entry[]): number {
  return entries.reduce((sum, entry) => sum + sizeOf(entry), 0);
}

function varintBytes(value: number): number {
  let bytes = 1;
  for (let left = value; left >= 128; left = Math.floor(left / 128)) bytes++;
  return bytes;
}

export function payloadBytes(proposals: readonly Proposal[]): number {
  return proposals.reduce((sum, { payload }) => sum + payload.length, 0);
}

/** Where to end a slice so that it fits in `bytesMax`. Its first entry always fits. */
export function endWithin(
  entries: readonly Entry[],
  start: number,
  end: number,
  bytesMax: number,
): number {
  for (let at = start, bytesLeft = bytesMax; at < end; at++) {
    bytesLeft -= sizeOf(entries[at]!);
    if (bytesLeft < 0) return Math.max(at, start + 1);
  }
  return end;
}
