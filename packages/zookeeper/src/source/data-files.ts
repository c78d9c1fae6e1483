/**
 * Reads the newest intact snapshot of a stopped ZooKeeper server, and its logs for as long as each
 * txn follows the one before. The result is always a state that the server had.
 */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { JuteError, JuteReader } from "../jute.ts";
import { FileState } from "./file-state.ts";
import { unpack } from "./packed-snapshots.ts";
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
  /** Why changes after `zxid` may be missing. */
  readonly fault: string | null;
}

/**
 * @param folder `dataDir` of the server, or its `version-2`
 * @param logFolder its `dataLogDir`, or the `version-2` of that
 * @throws Error if there is no intact snapshot, and the logs do not begin with the first txn
 */
export function readDataFiles(folder: string, logFolder: string = folder): FileTree {
  const inner = filesIn(logFolder);
  const logs = listByZxid(inner, /^log\.([\da-f]+)$/);
  const [state, since] = newestSnapshot(filesIn(folder)) ?? beginning(logs[0]?.[1]);
  const result = (zxid: bigint, fault: string | null): FileTree => ({
    znodes: state.znodes(),
    zxid,
    fault,
  });
  if (logs.length === 0) return result(since, `${inner} has no log.* file`);
  let [zxid, logged] = [since, 0n];
  for (const [at, [name]] of logs.entries()) {
    const next = logs[at + 1]?.[1];
    const isInSnapshot = next !== undefined && next <= since + 1n;
    if (isInSnapshot) logged = next - 1n;
    for (const txn of isInSnapshot ? [] : txnsIn(readFileSync(join(inner, name)))) {
      if (txn === "damaged") return result(zxid, `${name} is damaged`);
      const [session, , own, time] = [txn.long(), txn.int(), txn.long(), txn.long()];
      logged = own;
      if (own <= zxid) continue;
      if (!isNext(zxid, own)) return result(zxid, `a log before ${name} is missing or damaged`);
      state.apply(txn.int(), txn, { session, zxid: Number(own), time: Number(time) });
      zxid = own;
    }
  }
  // A new epoch begins with a snapshot, not with a txn.
  const isBehind = logged < since && countOf(since) > 0n;
  return result(zxid, isBehind ? `the logs in ${inner} are older than the snapshot` : null);
}

function isNext(last: bigint, next: bigint): boolean {
  return next === last + 1n || (next >> epochShift > last >> epochShift && countOf(next) <= 1n);
}

/** The number of a txn in its epoch. */
function countOf(zxid: bigint): bigint {
  return BigInt.asUintN(Number(epochShift), zxid);
}

function filesIn(folder: string): string {
  return readdirSync(folder).includes("version-2") ? join(folder, "version-2") : folder;
}

/** Oldest first. */
function listByZxid(folder: string, pattern: RegExp): (readonly [name: string, zxid: bigint])[] {
  return readdirSync(folder)
    .filter((name) => pattern.test(name))
    .map((name) => [name, BigInt(`0x${pattern.exec(name)![1]}`)] as const)
    .sort(([, one], [, other]) => (one < other ? -1 : 1));
}

/**
 * Up to 3.4, a server wrote no snapshot before its first 50 000 txns. The first txn of a single
 * server has the epoch 0, and that of an ensemble the epoch 1.
 */
function beginning(firstLogged: bigint | undefined): readonly [FileState, bigint] {
  if (firstLogged === 1n || firstLogged === (1n << epochShift) + 1n) return [FileState.empty(), 0n];
  throw new Error("there is no intact snapshot.* file, and no log that begins with the first txn");
}

function newestSnapshot(folder: string): readonly [FileState, bigint] | null {
  const snapshots = listByZxid(folder, /^snapshot\.([\da-f]+)(?:\.gz|\.snappy)?$/);
  for (const [name, zxid] of snapshots.reverse()) {
    const bytes = unpack(name, readFileSync(join(folder, name)));
    const state = bytes === null ? null : readSnapshot(bytes);
    if (state !== null) return [state, zxid];
  }
  return null;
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

/**
 * An entry is a checksum, a packet and a mark; the rest of the file is zeros. The server may have
 * stopped while it wrote the head or the last entry, which no client has seen.
 */
function* txnsIn(bytes: Buffer): Generator<JuteReader | "damaged", undefined> {
  const isEmptyFrom = (at: number): boolean => areZeros(bytes.subarray(at));
  if (bytes.length < headBytes || bytes.readUInt32BE() !== logMagic) {
    if (!isEmptyFrom(headBytes)) yield "damaged";
    return;
  }
  const input = new JuteReader(bytes.subarray(headBytes));
  try {
    for (;;) {
      const [sum, entry] = [Number(input.long()), input.buffer()];
      if (entry === null || entry.length === 0 || input.byte() !== entryEnd) {
        if (!isEmptyFrom(headBytes + input.at)) yield "damaged";
        return;
      }
      yield adler32(entry) === sum ? new JuteReader(entry) : "damaged";
    }
  } catch (error) {
    if (!(error instanceof JuteError)) throw error;
    // A file with zeros at its end was not cut, so the length of an entry is wrong.
    const isCut = !areZeros(bytes.subarray(-headBytes));
    if (!isCut && !isEmptyFrom(headBytes + input.at)) yield "damaged";
  }
}

/** Each byte equals the next one. A log has up to 64 MB of them, too many for a loop. */
function areZeros(bytes: Buffer): boolean {
  return bytes.length === 0 || (bytes[0] === 0 && bytes.subarray(1).equals(bytes.subarray(0, -1)));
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
