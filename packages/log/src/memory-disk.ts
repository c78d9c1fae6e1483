/** A disk in memory: `crash` loses everything that is not synced. */
import type { Part } from "@copse/raft";
import type { Disk, Done } from "./disk.ts";

export interface MemoryDiskPorts {
  encode(text: string): Uint8Array;
  decode(bytes: Uint8Array): string;
  base64(bytes: Uint8Array): string;
  crc32(bytes: Uint8Array): number;
  defer(run: () => void): void;
}

interface MemoryFile {
  readonly bytes: Uint8Array;
  durable: number;
  readonly room: number;
}

/** Zeros after each commit, so that all tests cover them. */
const roomBytes = 24;

export class MemoryDisk implements Disk {
  readonly #ports: MemoryDiskPorts;
  readonly #files: Map<string, MemoryFile> = new Map();

  constructor(ports: MemoryDiskPorts) {
    this.#ports = ports;
  }

  encode(texts: readonly Part[], headBytes = 0): Uint8Array {
    const body = this.#ports.encode(texts.join(""));
    const bytes = new Uint8Array(headBytes + body.length);
    bytes.set(body, headBytes);
    return bytes;
  }

  decode(bytes: Uint8Array): string {
    return this.#ports.decode(bytes);
  }

  base64(bytes: Uint8Array): string {
    return this.#ports.base64(bytes);
  }

  crc32(bytes: Uint8Array): number {
    return this.#ports.crc32(bytes);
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
    const whole = new Uint8Array(bytes.length + room);
    whole.set(bytes);
    return whole.slice(offset, offset + length);
  }

  truncate(name: string, bytes: number): void {
    this.#files.set(name, { bytes: this.read(name, 0, bytes), durable: bytes, room: 0 });
  }

  rewrite(name: string): void {
    const file = this.#file(name);
    file.durable = file.bytes.length;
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
    this.#ports.defer(() =>
      file === undefined
        ? done(new Error(`no file ${name}`), new Uint8Array())
        : done(null, file.bytes.slice(offset, offset + length)),
    );
  }

  rename(from: string, to: string, done: Done): void {
    this.#files.set(to, this.#file(from));
    this.#files.delete(from);
    this.#ports.defer(() => done(null));
  }

  remove(name: string, done: Done): void {
    this.#files.delete(name);
    this.#ports.defer(() => done(null));
  }

  crash(): void {
    for (const [name, { bytes, durable, room }] of this.#files) {
      if (durable === 0) this.#files.delete(name);
      else this.#files.set(name, { bytes: bytes.slice(0, durable), durable, room });
    }
  }

  #grow(name: string, bytes: Uint8Array, isSynced: boolean, room: number, done: Done): void {
    const before = this.#files.get(name) ?? { bytes: new Uint8Array(), durable: 0, room: 0 };
    const length = before.bytes.length + bytes.length;
    const grown = new Uint8Array(length);
    grown.set(before.bytes);
    grown.set(bytes, before.bytes.length);
    this.#files.set(name, { bytes: grown, durable: before.durable, room });
    this.#ports.defer(() => {
      const file = this.#files.get(name);
      if (isSynced && file !== undefined)
        file.durable = Math.max(file.durable, Math.min(length, file.bytes.length));
      done(null);
    });
  }

  #file(name: string): MemoryFile {
    const file = this.#files.get(name);
    if (file === undefined) throw new Error(`no file ${name}`);
    return file;
  }
}
