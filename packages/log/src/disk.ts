/**
 * The port to a data directory: flat files that only grow at their end.
 *
 * The contract, which test/contracts/ports/disk checks:
 * - Only the start, and the load of a large received snapshot, use synchronous calls. The others
 *   never block the loop, and call back once and later.
 * - `append` calls on one file happen in order.
 * - After a synced append, its bytes, all before them and the file itself survive a power cut.
 * - A file that grows by `commit` may end in zeros. The next `commit` overwrites them, and readers
 *   must skip them.
 * - After an error the state of the file is unknown, so the owner must end and not retry.
 */
import type { Part } from "@copse/raft";

export type Done = (error: Error | null) => void;

export interface Disk {
  /** @param headBytes room before the text, for the caller */
  encode(texts: readonly Part[], headBytes?: number): Uint8Array;
  decode(bytes: Uint8Array): string;
  /** `decode` for a long text that is kept and seldom read. */
  keep?(bytes: Uint8Array): readonly Part[];
  /** @param texts parts whose checksums may be known */
  crc32(bytes: Uint8Array, texts?: readonly Part[]): number;
  base64(bytes: Uint8Array): string;

  /**
   * True while files that a restart needs are missing. No write completes until they are back.
   * Unlike the calls below, a running member may use it.
   */
  isLost?(): boolean;

  list(): readonly string[];
  size(name: string): number;
  /** Fewer than `length` bytes only at the end of the file. */
  read(name: string, offset: number, length: number): Uint8Array;
  /** Cuts a file durably. */
  truncate(name: string, bytes: number): void;
  /**
   * Writes the bytes from `offset` on again: those that a process failed to write are readable
   * until a power cut, and a later sync does not report them.
   */
  rewrite(name: string, offset: number): void;
  /** Completes an interrupted `rewrite`. Must be called before any read. */
  finishRewrites(): void;

  append(name: string, bytes: Uint8Array, isSynced: boolean, done: Done): void;
  /**
   * Adds bytes durably. Zeros may follow them, so that the next write does not change the file's
   * size. Never together with `append`.
   */
  commit(name: string, bytes: Uint8Array, done: Done): void;
  readLater(
    name: string,
    offset: number,
    length: number,
    done: (error: Error | null, bytes: Uint8Array) => void,
  ): void;
  rename(from: string, to: string, done: Done): void;
  /**
   * Removes a file, not necessarily durably. A new file may have its name at once. Writes under way
   * still succeed.
   */
  remove(name: string, done: Done): void;
}
