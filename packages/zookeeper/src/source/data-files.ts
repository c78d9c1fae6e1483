/**
 * Reads the newest intact snapshot of a stopped ZooKeeper server, and the logs up to their first
 * damaged entry.
 */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { JuteError, JuteReader } from "../jute.ts";
import { FileState } from "./file-state.ts";
import type { SourceZnode } from "./source-znode.ts";

const snapshotMagic = 0x5a4b534e; // ZKSN
const logMagic = 0x5a4b4c47; // ZKLG
/** Magic, version and the id of the database. */
const headBytes = 16;
const entryEnd = 0x42; // B
const epochShift = 32n;

export interface FileTree {
  readonly znodes: Iterable<SourceZnode>;
  readonly zxid: bigint;
  /** A log with a damaged entry: changes after `zxid` are missing. */
  readonly damaged: string | null;
}

/**
 * @param folder `dataDir` of the server, or its `version-2`
 * @throws Error if there is no intact snapshot
 */
export function readDataFiles(folder: string): FileTree {
  const inner = readdirSync(folder).includes("version-2") ? join(folder, "version-2") : folder;
  const [state, since] = newestSnapshot(inner);
  const logs = listByZxid(inner, "log.");
  let zxid = since;
  for (const [at, [name]] of logs.entries()) {
    const { last, end } = replay(readFileSync(join(inner, name)), state, since, zxid);
    zxid = last;
    const next = logs[at + 1]?.[1] ?? null;
    const isNeeded = next === null || next > since + 1n;
    const isDamaged = end === "damaged" || (end === "torn" && next !== null && isGap(zxid, next));
    if (isDamaged && isNeeded) return { znodes: state.znodes(), zxid, damaged: name };
  }
  return { znodes: state.znodes(), zxid, damaged: null };
}

/** After a torn write, the next log continues with the next zxid, or in a new epoch. */
function isGap(last: bigint, next: bigint): boolean {
  return next >> epochShift === last >> epochShift && next > last + 1n;
}

/** Oldest first. */
function listByZxid(folder: string, prefix: string): (readonly [name: string, zxid: bigint])[] {
  return readdirSync(folder)
    .filter((name) => name.startsWith(prefix) && /^[\da-f]+$/.test(name.slice(prefix.length)))
    .map((name) => [name, BigInt(`0x${name.slice(prefix.length)}`)] as const)
    .sort(([, one], [, other]) => (one < other ? -1 : 1));
}

function newestSnapshot(folder: string): readonly [FileState, bigint] {
  const names = readdirSync(folder);
  if (names.some((name) => /^snapshot\..*\.(gz|snappy)$/.test(name)))
    throw new Error("its snapshots are compressed: unpack snapshot.*.gz first");
  for (const [name, zxid] of listByZxid(folder, "snapshot.").reverse()) {
    const state = readSnapshot(readFileSync(join(folder, name)));
    if (state !== null) return [state, zxid];
  }
  throw new Error("there is no intact snapshot.* file");
}

/** Returns null if the file is damaged. */
function readSnapshot(bytes: Buffer): FileState | null {
  if (bytes.length < headBytes || bytes.readUInt32BE() !== snapshotMagic) return null;
  const state = new FileState();
  const input = new JuteReader(bytes.subarray(headBytes));
  try {
    state.load(input);
    const sum = adler32(bytes.subarray(0, headBytes + input.at));
    return Number(input.long()) === sum ? state : null;
  } catch (error) {
    if (error instanceof JuteError) return null;
    throw error;
  }
}

/** An entry is a checksum, a packet and a mark; the rest of the file is zeros. */
function replay(
  bytes: Buffer,
  state: FileState,
  since: bigint,
  newest: bigint,
): { readonly last: bigint; readonly end: "whole" | "torn" | "damaged" } {
  // The server may have stopped before it wrote to a new log.
  const magic = bytes.length < headBytes ? 0 : bytes.readUInt32BE();
  if (magic !== logMagic) return { last: newest, end: magic === 0 ? "torn" : "damaged" };
  const input = new JuteReader(bytes.subarray(headBytes));
  let last = newest;
  try {
    for (;;) {
      const [sum, entry] = [Number(input.long()), input.buffer()];
      const isWhole = entry !== null && entry.length > 0 && input.byte() === entryEnd;
      if (!isWhole) return { last, end: sum === 0 ? "whole" : "torn" };
      if (adler32(entry) !== sum) return { last, end: "damaged" };
      const txn = new JuteReader(entry);
      const session = txn.long();
      txn.int();
      const zxid = txn.long();
      txn.long();
      if (zxid > since) state.apply(txn.int(), txn, session);
      if (zxid > last) last = zxid;
    }
  } catch (error) {
    // The server stopped while it wrote.
    if (error instanceof JuteError) return { last, end: "torn" };
    throw error;
  }
}

const adlerPrime = 65_521;
/** Bytes after which the sums must be reduced. */
const adlerBytes = 3_800;

function adler32(bytes: Buffer): number {
  let [low, high] = [1, 0];
  for (let from = 0; from < bytes.length; from += adlerBytes) {
    const end = Math.min(bytes.length, from + adlerBytes);
    for (let at = from; at < end; at++) {
      low += bytes[at]!;
      high += low;
    }
    low %= adlerPrime;
    high %= adlerPrime;
  }
  return high * 65_536 + low;
}
