/**
 * The writes of the log that are in progress, with the messages to send after each.
 *
 * Invariants:
 * - They complete in order, whatever the disk does, because an acknowledgement also promises all
 *   earlier entries.
 * - They are bounded, if the owner accepts no entries while `isFull`. Consensus alone does not
 *   bound them: the others can commit without this member's disk.
 */
import type { Message, Ready } from "@copse/raft";
import type { Unsynced } from "../engine.ts";
import type { Clock } from "../ports.ts";

/** Limits of unsynced payloads, in UTF-16 units, and of writes. */
const unsyncedUnitsMax = 67_108_864;
const unsyncedWritesMax = 65_536;
/** A burst may exceed the limits for this long, so that a working disk costs no proposal. */
const burstMsMax = 1_000;

interface LogWrite {
  readonly number: number;
  readonly isWritten: boolean;
  readonly messages: readonly Message[];
  readonly units: number;
  /** Infinite without entries. */
  readonly firstIndex: number;
  readonly begunAt: number;
}

export class Stores implements Unsynced {
  readonly #clock: Pick<Clock, "now">;
  readonly #underWay: LogWrite[] = [];
  #units = 0;
  #answeredAt = 0;

  constructor(clock: Pick<Clock, "now">) {
    this.#clock = clock;
  }

  begin({ number, mustStore, snapshot, entries, messagesAfterStore: messages }: Ready): LogWrite {
    const last = this.#underWay.at(-1);
    // The next one implies it. Otherwise each heartbeat would add one while the disk hangs.
    if (last?.isWritten === false && last.messages.length === 0) this.#underWay.pop();
    const units = entries.reduce((sum, { payload }) => sum + payload.length, 0);
    const isWritten = mustStore || snapshot !== null;
    const firstIndex = entries[0]?.index ?? Number.POSITIVE_INFINITY;
    const store = { number, isWritten, messages, units, firstIndex, begunAt: this.#clock.now() };
    this.#underWay.push(store);
    this.#units += units;
    return store;
  }

  /** The newest entry up to `index` that waits for no write. */
  durableUpTo(index: number): number {
    return this.#underWay.reduce((most, { firstIndex }) => Math.min(most, firstIndex - 1), index);
  }

  get isFirst(): boolean {
    return this.#underWay.length === 1;
  }

  get stalledMs(): number {
    const first = this.#underWay[0];
    return first === undefined ? 0 : this.#clock.now() - Math.max(first.begunAt, this.#answeredAt);
  }

  get isFull(): boolean {
    const isOver = this.#units >= unsyncedUnitsMax || this.#underWay.length >= unsyncedWritesMax;
    return isOver && this.#clock.now() - this.#underWay[0]!.begunAt >= burstMsMax;
  }

  /**
   * Removes the writes that are complete when this one is durable: all before it, and later ones
   * without data.
   */
  *done(number: number): Generator<LogWrite> {
    for (let first = this.#underWay[0]; first !== undefined; first = this.#underWay[0]) {
      if (first.number > number && first.isWritten) return;
      this.#underWay.shift();
      this.#units -= first.units;
      if (first.isWritten) this.#answeredAt = this.#clock.now();
      yield first;
    }
  }
}
