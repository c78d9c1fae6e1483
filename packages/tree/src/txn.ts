/**
 * The requests that the ordering engine replicates, and their form in the log.
 *
 * Invariants:
 * - A txn is self-contained: from the state before it and the entry's time, every member computes
 *   the same result.
 * - Decoding an encoded txn gives an equal one, so the proposer may apply its own object.
 * - An entry begins with its format, and an unknown format is refused.
 */

import {
  type AclItem,
  type ByteWriter,
  type CutFrame,
  decodeGuards,
  decodeWrite,
  encodeWrite,
  fingerprint,
  type Guard,
  type Identity,
  isRefusal,
  type LoggedWrite,
  noLimits,
  type Write,
  writeOperation,
} from "@copse/protocol";
import type { Proof } from "./access/identities.ts";
import type { CreatorBudget } from "./creators.ts";
import type { EnsembleTable } from "./ensemble.ts";
import { type TxnFormat, type txnFormat, txnFormats } from "./formats.ts";
import type { CheckedSchemas } from "./history/schemas.ts";
import type { TreeLimits } from "./tree.ts";

export interface Authenticate {
  readonly op: "auth";
  readonly identities: readonly Identity[];
  /** Credentials that expire, or that prove several identities. */
  readonly proofs?: readonly Proof[];
}

export interface WriteTxn extends LoggedWrite {
  readonly kind: "write";
  readonly write: Write | Authenticate;
  /** Selects the checks. Absent for those of the oldest builds. */
  readonly format?: TxnFormat;
  /** Does not belong to the session. */
  readonly certificate?: Proof;
  readonly budget?: CreatorBudget;
  readonly schemas?: CheckedSchemas;
}

export type DraftTxn = { -readonly [Name in keyof WriteTxn]: WriteTxn[Name] };

export interface OpenTxn {
  readonly kind: "open" | "move";
  readonly session: string;
  readonly secretHash: string;
  readonly timeoutMs: number;
  readonly identities: readonly Identity[];
  /** Identifies the connection, so that a second copy of its txn has no effect. */
  readonly connection: string;
  readonly proofs?: readonly Proof[];
  readonly wall?: number;
  /** The limit for one token subject. It applies only if the session gets its first token. */
  readonly sessionsMax?: number;
  /** A move with `reloads` also deletes the session's places. */
  readonly format?:
    | typeof txnFormat.stricterChecks
    | typeof txnFormat.identities
    | typeof txnFormat.logins
    | typeof txnFormat.lateLogins
    | typeof txnFormat.reloads;
}

export interface EndTxn {
  readonly kind: "close";
  readonly session: string;
  readonly generation: number;
  /** It was not orderly, so the session's jobs get a note as in `ExpireTxn`. */
  readonly format?: typeof txnFormat.jobNotes;
}

export interface ExpireTxn {
  readonly kind: "expire";
  readonly session: string;
  readonly generation: number;
  /** Absent in the oldest logs, like `lastId`. */
  readonly term?: number;
  /** The newest write at the time of the decision. */
  readonly lastId?: number;
  /** The session's jobs get a note of the crash. */
  readonly format?: typeof txnFormat.jobNotes;
}

export interface LapseTxn {
  readonly kind: "lapse";
  readonly session: string;
  readonly wall: number;
  readonly format: typeof txnFormat.identities;
}

export interface EvictTxn {
  readonly kind: "evict";
  readonly session: string;
  /** With `jobNotes`, the session's jobs get a note as in `ExpireTxn`. */
  readonly format: typeof txnFormat.identities | typeof txnFormat.jobNotes;
}

/** Deletes a place whose client was never told of its turn, unless the session has been resumed. */
export interface SkipTxn {
  readonly kind: "skip";
  readonly session: string;
  readonly generation: number;
  readonly path: string;
  readonly czxid: number;
  readonly format: typeof txnFormat.skips;
}

export interface ReapTxn {
  readonly kind: "reap";
  readonly path: string;
  readonly czxid: number;
  readonly format?: typeof txnFormat.unrecordedRooms;
}

/** Applied only if the table still has this version. */
export interface ConfigureTxn {
  readonly kind: "configure";
  readonly table: EnsembleTable;
  readonly limits: TreeLimits;
  /** Only in the oldest logs, instead of `table`. */
  readonly config?: string;
  /** For a new cluster. */
  readonly rootAcl?: readonly AclItem[];
  /**
   * `migrations`: a step of a migration, which clients do not see. `replacements`: a step of a
   * replacement, whose table has the next version.
   */
  readonly format?: (typeof txnFormat)["stricterChecks" | "migrations" | "replacements"];
}

/** Drops old history. */
export interface ShedTxn {
  readonly kind: "shed";
  readonly until: number;
  readonly format: typeof txnFormat.history;
}

/** Every member hashes its tree at this entry, to compare them. */
export interface HashTxn {
  readonly kind: "hash";
  readonly format: typeof txnFormat.draining;
}

export type Txn =
  | WriteTxn
  | OpenTxn
  | EndTxn
  | ExpireTxn
  | LapseTxn
  | EvictTxn
  | SkipTxn
  | ReapTxn
  | ConfigureTxn
  | HashTxn
  | ShedTxn;

/** Distinguishes requests with the same id. */
export function printOf(operation: string, guards: readonly Guard[]): number {
  return fingerprint(guards.length === 0 ? operation : operation + JSON.stringify(guards));
}

export function encodeOperation(write: Write | Authenticate): string {
  return write.op === "auth" ? JSON.stringify(write) : encodeWrite(write);
}

/** Returns `printOf` a write. Its text replaces the content of `writer`. */
export function writeAndPrint(write: Write, guards: readonly Guard[], writer: ByteWriter): number {
  writer.length = 0;
  writeOperation(write, writer);
  const { length } = writer;
  if (guards.length > 0) writer.text(JSON.stringify(guards));
  const print = writer.fingerprint;
  writer.length = length;
  return print;
}

/** @throws Error if the payload is invalid or has an unknown format */
export function decodeTxns(payload: string | CutFrame): Txn[] {
  const cut = typeof payload === "string" ? null : payload;
  const { format, txns } = JSON.parse(cut?.text ?? (payload as string)) as {
    format: number;
    txns: Record<string, unknown>[];
  };
  const [oldest, newest] = txnFormats;
  if (format < oldest || format > newest)
    throw new Error(
      `an entry has format ${format}; this build reads formats ${oldest} to ${newest}`,
    );
  cut?.restore(txns.map(({ write }) => write));
  return txns.map(decodeTxn);
}

function decodeTxn(txn: Record<string, unknown>): Txn {
  checkShape(txn);
  if (txn["kind"] === "open" || txn["kind"] === "move")
    return { connection: "", ...txn } as unknown as OpenTxn;
  if (txn["kind"] !== "write") return txn as unknown as Txn;
  const message = txn["write"] as Record<string, unknown>;
  if (message["op"] === "auth") checkProofs(message["proofs"]);
  const write =
    message["op"] === "auth"
      ? (message as unknown as Authenticate)
      : decodeWrite(message, noLimits);
  const guards = decodeGuards(txn, noLimits);
  if (isRefusal(write) || isRefusal(guards))
    throw new Error("an entry holds a write that does not decode");
  const logged = txn as unknown as WriteTxn;
  const { session, generation, id, after, ack, print, address, why, name } = logged;
  const decoded: DraftTxn = {
    kind: "write",
    session,
    generation,
    id,
    after,
    ack,
    print,
    address,
    guards,
    write,
  };
  if (typeof why === "string") decoded.why = why;
  if (typeof name === "string") decoded.name = name;
  copyTerms(logged, decoded);
  return decoded;
}

function copyTerms(from: WriteTxn, to: DraftTxn): void {
  if (from.format === undefined) return;
  to.format = from.format;
  if (from.wall !== undefined) to.wall = from.wall;
  if (from.certificate !== undefined) to.certificate = from.certificate;
  if (from.budget !== undefined) to.budget = from.budget;
  if (from.retentionMs !== undefined) to.retentionMs = from.retentionMs;
  if (from.sessionsMax !== undefined) to.sessionsMax = from.sessionsMax;
  if (from.isWorldAdmin !== undefined) to.isWorldAdmin = from.isWorldAdmin;
  if (from.schemas !== undefined) to.schemas = from.schemas;
}

type Shape = Readonly<Record<string, "string" | "number" | "object" | "array">>;

/** `apply` reads these without further checks. */
const shapes: Readonly<Record<string, Shape>> = {
  write: {
    session: "string",
    generation: "number",
    id: "number",
    after: "number",
    ack: "number",
    print: "number",
    address: "string",
  },
  open: { session: "string", secretHash: "string", timeoutMs: "number", identities: "array" },
  move: { session: "string", secretHash: "string", timeoutMs: "number", identities: "array" },
  close: { session: "string", generation: "number" },
  expire: { session: "string", generation: "number" },
  lapse: { session: "string", wall: "number" },
  evict: { session: "string" },
  skip: { session: "string", generation: "number", path: "string", czxid: "number" },
  reap: { path: "string", czxid: "number" },
  configure: { limits: "object" },
  hash: {},
  shed: { until: "number" },
};
const tableShape: Shape = {
  cluster: "string",
  version: "number",
  leader: "string",
  members: "array",
};
const rowShape: Shape = { id: "string", role: "string", url: "string", peer: "string" };
const identityShape: Shape = { scheme: "string", id: "string" };

/** Peers are authenticated, but their build may have errors. */
function checkShape(txn: Record<string, unknown>): void {
  const shape = Object.hasOwn(shapes, String(txn["kind"]))
    ? shapes[String(txn["kind"])]
    : undefined;
  if (shape === undefined) throw new Error("an entry holds a txn of an unknown kind");
  expectShape(txn, shape);
  for (const identity of (txn["identities"] ?? []) as unknown[])
    expectShape(identity, identityShape);
  checkProofs(txn["proofs"]);
  if (txn["certificate"] !== undefined) checkProofs([txn["certificate"]]);
  if (txn["budget"] !== undefined) expectShape(txn["budget"], { creator: "string" });
  if (txn["schemas"] !== undefined)
    expectShape(txn["schemas"], { zxid: "number", policies: "array" });
  const { wall = 0, retentionMs = 0 } = txn;
  if (typeof wall !== "number" || typeof retentionMs !== "number")
    throw new Error("an entry holds a txn with an invalid time");
  if (txn["kind"] !== "configure" || txn["config"] !== undefined) return;
  expectShape(txn["table"], tableShape);
  for (const row of (txn["table"] as EnsembleTable).members) expectShape(row, rowShape);
}

function checkProofs(proofs: unknown): void {
  if (proofs === undefined) return;
  if (!Array.isArray(proofs)) throw new Error("an entry holds invalid proofs");
  for (const proof of proofs as Record<string, unknown>[]) {
    expectShape(proof, { identities: "array" });
    for (const identity of proof["identities"] as unknown[]) expectShape(identity, identityShape);
    const { subject = "", issuedAt = 0, expiresAt = 0 } = proof;
    if (
      typeof subject !== "string" ||
      typeof issuedAt !== "number" ||
      typeof expiresAt !== "number"
    )
      throw new Error("an entry holds invalid proofs");
  }
}

function expectShape(given: unknown, shape: Shape): void {
  const members = (typeof given === "object" && given !== null ? given : {}) as Record<
    string,
    unknown
  >;
  for (const name in shape) {
    const kind = shape[name];
    const member = members[name];
    if (!isOfKind(member, kind!)) throw new Error(`an entry holds a txn with an invalid ${name}`);
  }
}

function isOfKind(member: unknown, kind: Shape[string]): boolean {
  if (kind === "number") return typeof member === "number";
  if (kind === "string") return typeof member === "string";
  return kind === "array" ? Array.isArray(member) : typeof member === "object" && member !== null;
}
