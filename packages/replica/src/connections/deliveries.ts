/**
 * Messages to clients. They are collected during a turn and sent in slices, so that an event for
 * ten thousand clients delays nothing else.
 *
 * Invariants:
 * - The messages of one connection are sent in order, and together if the turn has room.
 * - Each slice serves connections with little, more and much data, and within each kind the one
 *   that has waited longest. So none starves.
 * - A connection closes at the end of the turn, after its messages.
 */

import { type Chunk, unitsOfChunks } from "@copse/protocol";
import type { Agenda } from "../agenda.ts";
import { Link, LinkedList } from "../linked-list.ts";
import type { Clock, Gateway } from "../ports.ts";

/** One system call for each connection. */
export const deliveriesMaxDefault = 1_024;
/** A slice also ends after this time, which is checked each `deliveriesPerLook`. */
const sliceMsMax = 4;
const deliveriesPerLook = 32;
/** UTF-16 units of a slice, without its last chunk. */
const unitsMax = 262_144;
/** Upper bounds of "little" and "more", in UTF-16 units. */
const littleUnits = 65_536;
const moreUnits = 1_048_576;

function kindOf(units: number): 0 | 1 | 2 {
  return units <= littleUnits ? 0 : units <= moreUnits ? 1 : 2;
}

type OnDelivered = (bytes: number) => void;

export class SendQueue extends Link<SendQueue> {
  readonly connection: number;
  readonly onDelivered: OnDelivered;
  chunks: Chunk[] = [];
  /** UTF-16 units. */
  units = 0;
  close: { readonly code: number; readonly reason: string } | null = null;

  constructor(connection: number, onDelivered: OnDelivered) {
    super();
    this.connection = connection;
    this.onDelivered = onDelivered;
  }
}

export class Deliveries {
  readonly #gateway: Pick<Gateway, "deliver" | "close" | "unsent">;
  readonly #deliveriesMax: number;
  readonly #clock: Pick<Clock, "now">;
  /** Queues with chunks, by kind. */
  readonly #waiting: readonly LinkedList<SendQueue>[] = [0, 1, 2].map(() => new LinkedList());
  #ended: SendQueue[] = [];
  readonly #list: () => void;
  readonly #listCloses: () => void;

  constructor(
    gateway: Pick<Gateway, "deliver" | "close" | "unsent">,
    deliveriesMax: number,
    agenda: Agenda,
    clock: Pick<Clock, "now">,
  ) {
    this.#clock = clock;
    this.#listCloses = agenda.register("closes", { run: () => this.#closeEnded() });
    this.#list = agenda.register("deliveries", {
      run: () => this.#send(),
      isReady: () => this.#isWaiting,
    });
    this.#gateway = gateway;
    this.#deliveriesMax = deliveriesMax;
  }

  get #isWaiting(): boolean {
    for (const { size } of this.#waiting) if (size > 0) return true;
    return false;
  }

  /** Null if messages wait before the gateway. */
  unsent({ connection, units }: SendQueue): number | null {
    return units === 0 ? this.#gateway.unsent(connection) : null;
  }

  add(outbox: SendQueue, chunk: Chunk): void {
    const isFirst = outbox.chunks.length === 0;
    const before = kindOf(outbox.units);
    if (isFirst) outbox.chunks = [chunk];
    else outbox.chunks.push(chunk);
    outbox.units += chunk.text.length;
    const kind = kindOf(outbox.units);
    if (!isFirst && kind === before) return;
    this.#waiting[kind]!.add(outbox);
    this.#list();
  }

  close(outbox: SendQueue, code: number, reason: string): void {
    outbox.close = { code, reason };
    this.#ended.push(outbox);
    this.#listCloses();
  }

  #closeEnded(): void {
    const ended = this.#ended;
    this.#ended = [];
    for (const outbox of ended) this.#deliver(outbox, unitsMax);
  }

  #send(): void {
    let deliveries = 0;
    let units = 0;
    const until = this.#clock.now() + sliceMsMax;
    let isLate = false;
    for (const waiting of this.#waiting) {
      // Messages added meanwhile wait for the next slice.
      for (let left = waiting.size; left > 0 && waiting.first !== null; left--) {
        units += this.#deliver(waiting.first, Math.max(1, unitsMax - units));
        if (++deliveries % deliveriesPerLook === 0) isLate = this.#clock.now() >= until;
        if (isLate || deliveries >= this.#deliveriesMax || units >= unitsMax) break;
      }
    }
    if (this.#isWaiting) this.#list();
  }

  /**
   * @param most UTF-16 units after which the rest waits
   * @returns the units sent
   */
  #deliver(outbox: SendQueue, most: number): number {
    const { connection, chunks, units: all } = outbox;
    outbox.list?.delete(outbox);
    let units = 0;
    let next = 0;
    let backlog = 0;
    while (next < chunks.length && units < most) {
      const end = endOfDelivery(chunks, next, most - units);
      const delivered = end - next === chunks.length ? chunks : chunks.slice(next, end);
      backlog = this.#gateway.deliver(connection, delivered);
      units += unitsOfChunks(delivered);
      next = end;
    }
    outbox.chunks = next === chunks.length ? [] : chunks.slice(next);
    outbox.units = all - units;
    if (outbox.chunks.length > 0) this.#waiting[kindOf(outbox.units)]!.add(outbox);
    const { close } = outbox;
    if (outbox.chunks.length === 0 && close !== null) {
      outbox.close = null;
      this.#gateway.close(connection, close.code, close.reason);
    }
    if (chunks.length > 0) outbox.onDelivered(backlog + outbox.units);
    return units;
  }
}

/** One piece alone, or complete messages up to `most` units. */
function endOfDelivery(chunks: readonly Chunk[], from: number, most: number): number {
  let end = from + 1;
  if (chunks[from]!.piece !== null) return end;
  let units = chunks[from]!.text.length;
  while (end < chunks.length && chunks[end]!.piece === null && units < most)
    units += chunks[end++]!.text.length;
  return end;
}
