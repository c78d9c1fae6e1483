/**
 * Appends entries to the shared log, in the order of the calls. One request is open at a time, and
 * later entries go with the next.
 *
 * Invariants:
 * - A repeated request appends an entry once, because its key must not exist before.
 * - Nothing is appended to a sealed log, or to one that lacks known entries.
 * - Entries over the queue's limit are dropped; their member proposes them again when the queue
 *   is empty.
 */
import { setTimeout as after } from "node:timers/promises";
import { type EntryHead, encodeEntry } from "./entry.ts";
import type { Etcd } from "./etcd.ts";
import type { RequestOp } from "./etcd-messages.ts";
import { type Keys, sortable } from "./keys.ts";
import { putLong, valueBytesMax } from "./long-values.ts";

const entriesMax = 100;
const waitingUnitsMax = 67_108_864;
const retryMs = 100;

interface PendingEntry {
  readonly key: string;
  readonly head: EntryHead;
  readonly payload: string;
}

export interface AppenderHost {
  readonly newest: () => number;
  readonly lacksNewest: () => void;
  /** Entries were dropped, and there is room again. */
  readonly refused: () => void;
  /** Null after a success. */
  readonly fails: (why: string | null) => void;
}

export class Appender {
  readonly #etcd: Etcd;
  readonly #keys: Keys;
  readonly #author: string;
  #waiting: PendingEntry[] = [];
  #units = 0;
  #count = 0;
  #isAppending = false;
  #isHeld = false;
  #isOver = false;
  #hasDropped = false;
  readonly #host: AppenderHost;

  /** @param author unique among all members and starts */
  constructor(etcd: Etcd, keys: Keys, author: string, host: AppenderHost) {
    this.#etcd = etcd;
    this.#keys = keys;
    this.#author = author;
    this.#host = host;
  }

  append(head: EntryHead, payload: string): void {
    const isFull = this.#units + payload.length > waitingUnitsMax;
    this.#hasDropped ||= isFull;
    if (this.#isOver || isFull) return;
    const key = `${this.#author}/${sortable(++this.#count)}`;
    this.#waiting.push({ key, head, payload });
    this.#units += payload.length;
    this.#begin();
  }

  hold(): void {
    this.#isHeld = true;
  }

  /** @param head replaces that of the waiting entries */
  release(head?: EntryHead): void {
    if (head !== undefined) this.#waiting = this.#waiting.map((entry) => ({ ...entry, head }));
    this.#isHeld = false;
    this.#begin();
  }

  end(): void {
    this.#isOver = true;
  }

  #begin(): void {
    if (!this.#isAppending && !this.#isHeld) void this.#run();
  }

  async #run(): Promise<void> {
    this.#isAppending = true;
    while (this.#waiting.length > 0 && !this.#isHeld && !this.#isOver) {
      const entries: { readonly key: string; readonly value: Buffer }[] = [];
      let [bytes, taken] = [0, 0];
      for (const { key, head, payload } of this.#waiting) {
        if (entries.length >= entriesMax) break;
        const value = Buffer.from(encodeEntry(head, payload));
        const isLong = value.length > valueBytesMax;
        if (entries.length > 0 && (isLong || bytes + value.length > valueBytesMax)) break;
        if (isLong) {
          await this.#untilDone(() => putLong(this.#etcd, `${this.#keys.parts}${key}/`, value));
          entries.push({ key, value: Buffer.from(encodeEntry({ ...head, isApart: true }, "")) });
        } else entries.push({ key, value });
        bytes += value.length;
        taken++;
        if (isLong) break;
      }
      await this.#untilDone(() => this.#put(entries));
      for (const { payload } of this.#waiting.splice(0, taken)) this.#units -= payload.length;
    }
    this.#isAppending = false;
    if (!this.#hasDropped || this.#waiting.length > 0) return;
    this.#hasDropped = false;
    this.#host.refused();
  }

  async #put(entries: readonly { readonly key: string; readonly value: Buffer }[]): Promise<void> {
    const { entries: prefix, sealed, head } = this.#keys;
    const puts = entries.map(
      ({ key, value }): RequestOp => ({ request_put: { key: prefix + key, value } }),
    );
    const since = this.#host.newest();
    const { succeeded, responses } = await this.#etcd.txn({
      compare: [
        { key: sealed, create_revision: 0 },
        { key: prefix + entries[0]!.key, create_revision: 0 },
        { key: head, changed_since: since },
      ],
      success: [...puts, { request_put: { key: head, value: this.#author } }],
      failure: [{ request_range: { key: head, keys_only: true } }],
    });
    if (!succeeded && (responses[0]!.response_range!.kvs[0]?.mod_revision ?? 0) < since) {
      this.#host.lacksNewest();
      throw new Error("the log in etcd lacks entries that were read earlier");
    }
  }

  async #untilDone(run: () => Promise<void>): Promise<void> {
    while (!this.#isOver) {
      try {
        await run();
        return this.#host.fails(null);
      } catch (error) {
        this.#host.fails((error as Error).message);
        await after(retryMs);
      }
    }
  }
}
