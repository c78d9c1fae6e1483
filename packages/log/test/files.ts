/** Files of the log as the tests write and damage them. */
import { crc32 } from "node:zlib";
import { type Disk, type MemoryDisk, type SnapshotPlace, Wal } from "@copse/log";
import { type Entry, emptyConfiguration, type Payload } from "@copse/raft";
import { memoryDisk } from "../../../test/support/memory-disk.ts";
import { encodeRecord } from "../src/record.ts";
import type { WalOptions } from "../src/wal.ts";

export const directory = "d1";

/** With Node's checksum, which is quick enough for megabytes. */
export function quickDisk(): MemoryDisk {
  return Object.assign(memoryDisk(), { crc32: (bytes: Uint8Array) => crc32(bytes) });
}

export function entryAt(index: number, payload: Payload = "x", term = 1): Entry {
  return { index, term, kind: "normal", payload, change: null };
}

export function placeAt(index: number, term = 1): SnapshotPlace {
  return { index, term, configuration: emptyConfiguration };
}

export function fileName(index: number, ending: "wal" | "snap"): string {
  return `${String(index).padStart(16, "0")}.${ending}`;
}

/** Lets the disk finish the calls that are under way, and those that follow them. */
export async function idle(): Promise<void> {
  for (let turn = 0; turn < 20; turn++) await new Promise((resolve) => setImmediate(resolve));
}

export function emptyWal(disk: Disk, options: Partial<WalOptions> = {}): Wal {
  const onError = (error: Error): void => {
    throw error;
  };
  return new Wal(disk, [], 0, { directory, nextIndex: 1, onError, ...options });
}

export function stored(wal: Wal, ...entries: Entry[]): Promise<void> {
  return new Promise((resolve) => wal.append(entries, null, resolve));
}

/** Appends a record for each text, and bytes as they are. */
export function put(disk: Disk, name: string, ...records: (string | Uint8Array)[]): void {
  for (const one of records)
    disk.append(name, typeof one === "string" ? encodeRecord(disk, [one]) : one, true, () => {});
}

export function segmentHead(firstIndex: number): string {
  return `S {"format":1,"directory":"d1","firstIndex":${firstIndex}}`;
}

export function snapshotHead(index: number, term = 1): string {
  return `A${JSON.stringify({ format: 1, directory, ...placeAt(index, term) })}`;
}

export function bytesOf(disk: Disk, name: string): Uint8Array {
  return disk.read(name, 0, disk.size(name));
}
