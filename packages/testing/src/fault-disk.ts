/** A disk that keeps only synced data: a power failure tears or loses the rest. */
import { crc32 } from "node:zlib";
import type { Disk, Done } from "@copse/log";
import type { Piece } from "@copse/protocol";
import type { World } from "./world.ts";

/** Of a log record. */
const headBytes = 12;

interface FaultFile {
  bytes: Buffer;
  /** These bytes survive a power failure. */
  durable: number;
  /** Later syncs report success, but a power failure loses data from this offset on. */
  failedAt: number;
  /** Zeros after the data. */
  room: number;
}

/** Few enough that every seed reaches their end. */
const roomBytes = 24;

export interface DiskFaults {
  readonly latencyMsMax: number;
  /** Probabilities. A stall takes a second. */
  readonly stalls: number;
  readonly errors: number;
}

export class FaultDisk implements Disk {
  readonly #world: World;
  #files: Map<string, FaultFile> = new Map();
  #renames: { from: string; to: string; replaced: FaultFile | undefined }[] = [];
  /** Operations that were in progress at a power failure never call back. */
  #power = 0;
  #busyUntil = 0;
  faults: DiskFaults;
  /** Is added to the time of each operation. */
  delayMs: () => number = () => 0;

  constructor(world: World, faults: DiskFaults) {
    this.#world = world;
    this.faults = faults;
  }

  encode(texts: readonly Piece[], headBytes = 0): Uint8Array {
    return Buffer.concat([
      Buffer.alloc(headBytes),
      ...texts.map((text) => Buffer.from(String(text), "utf8")),
    ]);
  }

  decode(bytes: Uint8Array): string {
    return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString("utf8");
  }

  crc32(bytes: Uint8Array): number {
    return crc32(bytes);
  }

  base64(bytes: Uint8Array): string {
    return Buffer.from(bytes).toString("base64");
  }

  list(): readonly string[] {
    return [...this.#files.keys()].sort();
  }

  size(name: string): number {
    const { bytes, room } = this.#file(name);
    return bytes.length + room;
  }

  read(name: string, offset: number, length: number): Uint8Array {
    const { bytes, room } = this.#file(name);
    return Buffer.concat([bytes, Buffer.alloc(room)]).subarray(offset, offset + length);
  }

  truncate(name: string, bytes: number): void {
    const file = this.#file(name);
    this.#files.set(name, {
      bytes: file.bytes.subarray(0, bytes),
      durable: bytes,
      failedAt: file.failedAt < bytes ? file.failedAt : Number.POSITIVE_INFINITY,
      room: 0,
    });
  }

  rewrite(name: string, offset: number): void {
    const file = this.#file(name);
    if (file.failedAt >= offset) file.failedAt = Number.POSITIVE_INFINITY;
    file.durable = file.bytes.length;
    this.#renames = [];
  }

  finishRewrites(): void {}

  append(name: string, bytes: Uint8Array, isSynced: boolean, done: Done): void {
    this.#grow(name, bytes, isSynced, 0, done);
  }

  commit(name: string, bytes: Uint8Array, done: Done): void {
    this.#grow(name, bytes, true, roomBytes, done);
  }

  readLater(
    name: string,
    offset: number,
    length: number,
    done: (error: Error | null, bytes: Uint8Array) => void,
  ): void {
    const file = this.#files.get(name);
    this.#perform((error) => {
      const nothing = Buffer.alloc(0);
      if (error !== null || file === undefined)
        done(error ?? new Error(`no file ${name}`), nothing);
      else done(null, file.bytes.subarray(offset, offset + length));
    });
  }

  rename(from: string, to: string, done: Done): void {
    const rename = { from, to, replaced: this.#files.get(to) };
    this.#files.set(to, this.#file(from));
    this.#files.delete(from);
    this.#renames.push(rename);
    this.#perform((error) => {
      if (error === null) this.#renames = this.#renames.filter((other) => other !== rename);
      done(error);
    });
  }

  remove(name: string, done: Done): void {
    this.#files.delete(name);
    this.#perform(done);
  }

  /** No operation that begins within this time ends before the time is over. */
  hang(ms: number): void {
    this.#busyUntil = Math.max(this.#busyUntil, this.#world.now + ms);
  }

  wipe(): void {
    this.#files.clear();
    this.#renames = [];
  }

  /** Takes over the files of a `durableCopy`. */
  restore(copy: FaultDisk): void {
    this.#files = copy.durableCopy().#files;
    this.#renames = [];
  }

  /** The machine continues, so all written data is readable. */
  kill(): void {
    this.#power++;
    this.#busyUntil = this.#world.now;
  }

  /** Any part of the unsynced data may survive. */
  crash(): void {
    const { random } = this.#world;
    this.#power++;
    this.#busyUntil = this.#world.now;
    for (const { from, to, replaced } of this.#renames.splice(0).reverse()) {
      if (random.chance(0.5)) continue;
      const file = this.#files.get(to);
      this.#files.delete(to);
      if (file !== undefined) this.#files.set(from, file);
      if (replaced !== undefined) this.#files.set(to, replaced);
    }
    for (const [name, file] of this.#files) {
      const durable = Math.min(file.durable, file.failedAt);
      const unsynced = file.bytes.length - durable;
      const kept = durable + (random.chance(0.5) ? random.below(unsynced + 1) : 0);
      if (kept === 0) this.#files.delete(name);
      else
        this.#files.set(name, {
          bytes: Buffer.from(file.bytes.subarray(0, kept)),
          durable: kept,
          failedAt: Number.POSITIVE_INFINITY,
          room: file.room,
        });
    }
  }

  /**
   * Flips a bit of durable data, but not in the last record: damage there can't be distinguished
   * from a torn write.
   */
  rot(): boolean {
    const { random } = this.#world;
    const names = [...this.#files.keys()].filter((name) => name.endsWith(".wal")).sort();
    const name = names.length === 0 ? "" : random.pick(names);
    const { bytes, durable } = this.#files.get(name) ?? { bytes: Buffer.alloc(0), durable: 0 };
    const after = (at: number): number => at + headBytes + bytes.readUInt32BE(at + 4);
    let last = 0;
    for (let next = 0; next + headBytes <= durable && after(next) <= durable; next = after(next))
      last = next;
    const end = name === names[names.length - 1] ? last : durable;
    if (end < headBytes) return false;
    const at = random.below(end);
    bytes[at] = bytes[at]! ^ (1 << random.below(8));
    return true;
  }

  /** With the minimum that survives a power failure. */
  durableCopy(): FaultDisk {
    const copy = new FaultDisk(this.#world, { latencyMsMax: 0, stalls: 0, errors: 0 });
    for (const [name, file] of this.#files) {
      const durable = Math.min(file.durable, file.failedAt);
      if (durable > 0 && !name.endsWith(".tmp"))
        copy.#files.set(name, {
          ...file,
          bytes: Buffer.from(file.bytes.subarray(0, durable)),
          durable,
        });
    }
    return copy;
  }

  #grow(name: string, bytes: Uint8Array, isSynced: boolean, room: number, done: Done): void {
    const file = this.#files.get(name) ?? {
      bytes: Buffer.alloc(0),
      durable: 0,
      failedAt: Number.POSITIVE_INFINITY,
      room,
    };
    const from = file.bytes.length;
    file.bytes = Buffer.concat([file.bytes, bytes]);
    this.#files.set(name, file);
    const length = file.bytes.length;
    this.#perform((error) => {
      if (error === null && isSynced) file.durable = Math.max(file.durable, length);
      if (error !== null) file.failedAt = Math.min(file.failedAt, from);
      done(error);
    });
  }

  #perform(end: Done): void {
    const { random } = this.#world;
    const { latencyMsMax, stalls, errors } = this.faults;
    const power = this.#power;
    const latencyMs = random.chance(stalls) ? 1_000 : random.next() * latencyMsMax;
    this.#busyUntil = Math.max(this.#busyUntil, this.#world.now) + latencyMs + this.delayMs();
    const error = random.chance(errors) ? new Error("EIO: simulated") : null;
    this.#world.after(this.#busyUntil - this.#world.now, () => power === this.#power && end(error));
  }

  #file(name: string): FaultFile {
    const file = this.#files.get(name);
    if (file === undefined) throw new Error(`no file ${name}`);
    return file;
  }
}
