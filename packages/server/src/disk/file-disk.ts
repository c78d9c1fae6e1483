/**
 * The Disk port on a real directory. A small commit that makes the file longer adds zeros: later
 * writes inside the file need no journal, and two thirds of the time.
 *
 * After `close` no operation begins or calls back; it resolves when all have ended.
 * While its files are lost, operations and their results wait, because an error would end the
 * process, whose memory may have the only copy of the tree. They go on if the same files come back.
 */
import * as fs from "node:fs";
import { join } from "node:path";
import { crc32 } from "node:zlib";
import { BufferText, byteLengthOf, keptPieces, textOf } from "@copse/buffers";
import type { Disk, Done } from "@copse/log";
import type { Piece } from "@copse/protocol";
import { canSyncDirectories, finishRewrites, rewriteEnd } from "./file-end.ts";
import { crc32Of } from "./joined-crc32.ts";
import { NeededFiles } from "./needed-files.ts";
import { removeFile } from "./removal.ts";
import { SpareFiles } from "./spare-files.ts";

interface OpenFile {
  readonly fd: number;
  /** Its name and its writes. A descriptor closed earlier would pass them to another file. */
  users: number;
  isNameDurable: boolean;
  /** Bytes in use, and bytes of the file; zeros between them are room for commits. */
  length: number;
  allocated: number;
}

interface FileWrite {
  readonly file: OpenFile;
  readonly done: Done;
}

/** Larger commits add no zeros, because the disk and not the journal limits them. */
const smallBytesMax = 8_192;
const room: Uint8Array = new Uint8Array(65_536);
const memoryBytesMax = 8_388_608;
/** One for the log and one for a snapshot, which are written at the same time. */
const memoriesMax = 2;
/** With so many waiting operations, the files stay lost until a restart. */
const waitingMax = 4_096;
/** Each start removes the files `removed-N` with this suffix. */
const temporary = ".tmp";
const committing: number =
  fs.constants.O_WRONLY | fs.constants.O_CREAT | (fs.constants.O_DSYNC ?? 0);
/** On macOS, O_DSYNC leaves the bytes in the drive's cache. Windows has no such flag. */
const cachingSystems: ReadonlySet<string> = new Set(["darwin", "win32"]);

export class FileDisk implements Disk {
  readonly #directory: string;
  readonly #isCached: boolean;
  readonly #spare: SpareFiles;
  readonly #needed: NeededFiles;
  /** Null unless the files are lost. */
  #waiting: (() => void)[] | null = null;
  readonly #open: Map<string, OpenFile> = new Map();
  /** Later records reuse them. The smallest is first. */
  readonly #memories: Buffer[] = [];
  /** Memory that `encode` has handed out: that of other buffers may be shared. */
  readonly #own: WeakSet<ArrayBufferLike> = new WeakSet();
  #removals = 0;
  #underWay = 0;
  #movedAt = 0;
  #closed: (() => void) | null = null;

  constructor(directory: string, system: string = process.platform) {
    this.#directory = directory;
    this.#isCached = cachingSystems.has(system);
    this.#spare = new SpareFiles(directory);
    this.#needed = new NeededFiles(directory, fs.existsSync(directory) ? this.list() : []);
  }

  isLost(): boolean {
    // Not at once, because the caller may be in the middle of a turn.
    if (this.#waiting !== null) queueMicrotask(() => this.#resumeIfBack());
    else if (this.#closed === null && this.#needed.areLost) this.#waiting = [];
    return this.#waiting !== null;
  }

  #resumeIfBack(): void {
    const waiting = this.#waiting;
    if (waiting === null || waiting.length >= waitingMax || !this.#needed.areBack) return;
    this.#waiting = null;
    for (const resume of waiting) resume();
  }

  #wait(resume: () => void): null {
    if (this.#waiting!.length < waitingMax) this.#waiting!.push(resume);
    return null;
  }

  encode(texts: readonly Piece[], headBytes = 0): Uint8Array {
    const length = texts.reduce((sum: number, text) => sum + byteLengthOf(text), headBytes);
    const bytes = this.#acquireMemory(length);
    let at = headBytes;
    for (const text of texts) at += writeText(text, bytes, at);
    return bytes.subarray(0, at);
  }

  #acquireMemory(length: number): Buffer {
    const at = this.#memories.findIndex((memory) => memory.length >= length);
    const memory =
      at >= 0
        ? this.#memories.splice(at, 1)[0]!
        : Buffer.allocUnsafeSlow(2 ** Math.ceil(Math.log2(length)));
    this.#own.add(memory.buffer);
    return memory;
  }

  #giveBack({ buffer }: Uint8Array): void {
    const { byteLength } = buffer;
    if (!this.#own.delete(buffer) || byteLength > memoryBytesMax) return;
    this.#memories.push(Buffer.from(buffer));
    this.#memories.sort((one, other) => one.length - other.length);
    if (this.#memories.length > memoriesMax) this.#memories.shift();
  }

  decode(bytes: Uint8Array): string {
    return textOf(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength));
  }

  keep(bytes: Uint8Array): readonly Piece[] {
    return keptPieces(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength));
  }

  crc32(bytes: Uint8Array, texts?: readonly Piece[]): number {
    return texts === undefined ? crc32(bytes) : crc32Of(bytes, texts);
  }

  base64(bytes: Uint8Array): string {
    return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString("base64");
  }

  /** With links, even broken ones: a log without its newest segment would look whole. */
  list(): readonly string[] {
    return fs
      .readdirSync(this.#directory, { withFileTypes: true })
      .filter((entry) => entry.isFile() || entry.isSymbolicLink())
      .map((entry) => entry.name)
      .sort();
  }

  size(name: string): number {
    return fs.statSync(this.#path(name)).size;
  }

  read(name: string, offset: number, length: number): Uint8Array {
    const fd = this.#spare.open(this.#path(name), "r");
    try {
      const bytes = Buffer.allocUnsafe(
        Math.max(0, Math.min(length, fs.fstatSync(fd).size - offset)),
      );
      let filled = 0;
      while (filled < bytes.length) {
        const count = fs.readSync(fd, bytes, filled, bytes.length - filled, offset + filled);
        if (count === 0) break;
        filled += count;
      }
      return bytes.subarray(0, filled);
    } finally {
      fs.closeSync(fd);
    }
  }

  truncate(name: string, bytes: number): void {
    const fd = this.#spare.open(this.#path(name), "r+");
    try {
      fs.ftruncateSync(fd, bytes);
      fs.fsyncSync(fd);
    } finally {
      fs.closeSync(fd);
    }
  }

  rewrite(name: string, offset: number): void {
    rewriteEnd(this.#directory, name, offset, this.read(name, offset, this.size(name)));
  }

  finishRewrites(): void {
    finishRewrites(this.#directory);
  }

  append(name: string, bytes: Uint8Array, isSynced: boolean, onDone: Done): void {
    const again = (): void => this.append(name, bytes, isSynced, onDone);
    const write = this.#beginWrite(name, "a", isSynced, onDone, again);
    if (write === null) return;
    const { file, done } = write;
    writeAll(file.fd, bytes, null, (error) => {
      this.#giveBack(bytes);
      if (error !== null || !isSynced) done(error);
      else fs.fdatasync(file.fd, done);
    });
  }

  commit(name: string, bytes: Uint8Array, onDone: Done): void {
    const again = (): void => this.commit(name, bytes, onDone);
    const write = this.#beginWrite(name, committing, true, onDone, again);
    if (write === null) return;
    const { file, done } = write;
    this.#needed.committingTo(name, file.fd);
    const at = file.length;
    file.length += bytes.length;
    const isGrowing = file.length > file.allocated;
    const padded =
      isGrowing && bytes.length <= smallBytesMax ? Buffer.concat([bytes, room]) : bytes;
    file.allocated = Math.max(file.allocated, at + padded.length);
    writeAll(file.fd, padded, at, (error) => {
      if (error === null) this.#needed.committed(name, at, bytes);
      this.#giveBack(bytes);
      if (error !== null || !this.#isCached) done(error);
      else fs.fdatasync(file.fd, done);
    });
  }

  readLater(
    name: string,
    offset: number,
    length: number,
    onDone: (error: Error | null, bytes: Uint8Array) => void,
  ): void {
    const done = this.#begin(onDone, () => this.readLater(name, offset, length, onDone));
    if (done === null) return;
    const nothing = Buffer.alloc(0);
    let fd: number;
    try {
      fd = this.#spare.open(this.#path(name), "r");
    } catch (error) {
      return queueMicrotask(() => done(error as Error, nothing));
    }
    const bytes = Buffer.allocUnsafe(length);
    const fill = (filled: number): void => {
      fs.read(fd, bytes, filled, length - filled, offset + filled, (error, count) => {
        if (error === null && count > 0 && filled + count < length) return fill(filled + count);
        fs.close(fd, () => done(error, bytes.subarray(0, filled + Math.max(0, count))));
      });
    };
    fill(0);
  }

  rename(from: string, to: string, onDone: Done): void {
    const renamed: Done = (error) => (error === null ? this.#syncNames(onDone) : onDone(error));
    const done = this.#begin(renamed, () => this.rename(from, to, onDone));
    if (done === null) return;
    this.#close(from);
    fs.rename(this.#path(from), this.#path(to), (error) => {
      if (error === null) this.#needed.added(to);
      done(error);
    });
  }

  remove(name: string, onDone: Done): void {
    const done = this.#begin(onDone, () => this.remove(name, onDone));
    if (done === null) return;
    this.#close(name);
    const removed = this.#path(`removed-${++this.#removals}${temporary}`);
    try {
      fs.renameSync(this.#path(name), removed);
    } catch (error) {
      const isGone = (error as NodeJS.ErrnoException).code === "ENOENT" && !this.isLost();
      return queueMicrotask(() => done(isGone ? null : (error as Error)));
    }
    removeFile(removed, () => this.#closed !== null).then(() => done(null), done);
  }

  get stalledMs(): number {
    return this.#underWay === 0 ? 0 : performance.now() - this.#movedAt;
  }

  async close(): Promise<void> {
    await new Promise<void>((resolve) => {
      this.#closed = resolve;
      if (this.#underWay === 0) resolve();
    });
    for (const name of [...this.#open.keys()]) this.#close(name);
    this.#spare.close();
  }

  /**
   * @param again repeats an operation that has not begun, or has not found its file
   * @param isOpen it uses no name, so it can't reach a directory that has replaced ours
   */
  #begin<Results extends [Error | null, ...unknown[]]>(
    onDone: (...results: Results) => void,
    again: () => void,
    isOpen = false,
  ): ((...results: Results) => void) | null {
    if (this.#closed !== null) return null;
    if (this.#waiting !== null || (!isOpen && this.isLost())) return this.#wait(again);
    if (this.#underWay++ === 0) this.#movedAt = performance.now();
    return (...results) => {
      this.#underWay--;
      this.#movedAt = performance.now();
      const error: NodeJS.ErrnoException | null = results[0];
      if (this.#closed !== null) {
        if (this.#underWay === 0) this.#closed();
      } else if (error === null ? this.#waiting === null : !this.isLost()) onDone(...results);
      else if (error?.code === "ENOENT" || error?.code === "ENOTDIR") this.#wait(again);
      // The operations that have waited begin before any that this result leads to.
      else this.#wait(() => queueMicrotask(() => this.#closed ?? onDone(...results)));
    };
  }

  #beginWrite(
    name: string,
    flags: string | number,
    isSynced: boolean,
    onDone: Done,
    again: () => void,
  ): FileWrite | null {
    let file: OpenFile;
    const written: Done = (error) => {
      if (error !== null || !isSynced || file.isNameDurable) return onDone(error);
      file.isNameDurable = true;
      this.#syncNames(onDone);
    };
    const ended = this.#begin(written, again, this.#open.has(name));
    if (ended === null) return null;
    try {
      file = this.#open.get(name) ?? this.#openFile(name, flags);
    } catch (error) {
      queueMicrotask(() => ended(error as Error));
      return null;
    }
    file.users++;
    const done: Done = (error) => {
      release(file);
      ended(error);
    };
    return { file, done };
  }

  #openFile(name: string, flags: string | number): OpenFile {
    const fd = this.#spare.open(this.#path(name), flags, 0o600);
    const { size } = fs.fstatSync(fd);
    const file = { fd, users: 1, isNameDurable: false, length: size, allocated: size };
    this.#open.set(name, file);
    return file;
  }

  /** An operation of its own, so that repeating it doesn't repeat the write before it. */
  #syncNames(onDone: Done): void {
    const done = this.#begin(onDone, () => this.#syncNames(onDone));
    if (done !== null) syncDirectory(this.#directory, this.#spare, done);
  }

  #path(name: string): string {
    return join(this.#directory, name);
  }

  #close(name: string): void {
    this.#needed.dropped(name);
    const file = this.#open.get(name);
    if (file === undefined) return;
    this.#open.delete(name);
    release(file);
  }
}

function release(file: OpenFile): void {
  if (--file.users === 0) fs.closeSync(file.fd);
}

function writeText(text: Piece, to: Buffer, at: number): number {
  return text instanceof BufferText ? text.bytes.copy(to, at) : to.write(String(text), at, "utf8");
}

function syncDirectory(directory: string, spare: SpareFiles, done: Done): void {
  if (!canSyncDirectories) return queueMicrotask(() => done(null));
  let fd: number;
  try {
    fd = spare.open(directory, "r");
  } catch (error) {
    return queueMicrotask(() => done(error as Error));
  }
  fs.fsync(fd, (error) => fs.close(fd, () => done(error)));
}

function writeAll(fd: number, bytes: Uint8Array, at: number | null, done: Done): void {
  fs.write(fd, bytes, 0, bytes.length, at, (error, written) => {
    if (error !== null) done(error);
    else if (written < bytes.length)
      writeAll(fd, bytes.subarray(written), at === null ? null : at + written, done);
    else done(null);
  });
}
