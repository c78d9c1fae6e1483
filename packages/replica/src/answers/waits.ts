/**
 * Requests that wait: for a zxid to be applied on this member, for a barrier, or for room.
 *
 * Invariants: no wait outlives its deadline by more than a tick, and the reads of one turn share
 * one barrier, as do its pings.
 */
import type { Agenda } from "../agenda.ts";
import type { Order } from "../order/order.ts";

/** The connection that waits. */
export interface Waiter {
  readonly isClosed: boolean;
}

interface Wait {
  readonly waiter: Waiter;
  readonly isOver: (zxid: number) => boolean;
  readonly deadline: number;
  readonly go: () => void;
  readonly giveUp: () => void;
}

export interface ReadBarrier {
  isConfirmed: boolean;
  /** Sessions that the coordinator marks as active before it confirms. */
  readonly touched: Set<string>;
}

export class Waits {
  readonly #order: Order;
  readonly #waits: Set<Wait> = new Set();
  readonly #barriers: Map<number, ReadBarrier> = new Map();
  #gathering: ReadBarrier | null = null;
  #pings: ReadBarrier | null = null;
  #ticket = 0;
  readonly #list: () => void;

  constructor(order: Order, agenda: Agenda) {
    this.#list = agenda.register("barriers", { run: () => this.#flush() });
    this.#order = order;
  }

  barrier(): ReadBarrier {
    this.#gathering ??= { isConfirmed: false, touched: new Set() };
    this.#list();
    return this.#gathering;
  }

  ping(session: string): ReadBarrier {
    this.#pings ??= { isConfirmed: false, touched: new Set() };
    this.#pings.touched.add(session);
    this.#list();
    return this.#pings;
  }

  #flush(): void {
    for (const barrier of [this.#gathering, this.#pings]) {
      if (barrier === null) continue;
      this.#barriers.set(++this.#ticket, barrier);
      this.#order.barrier(this.#ticket, [...barrier.touched], barrier === this.#pings);
    }
    this.#gathering = null;
    this.#pings = null;
  }

  /** Calls neither function if the connection closes. */
  until(
    waiter: Waiter,
    isOver: (zxid: number) => boolean,
    zxid: number,
    deadline: number,
    go: () => void,
    giveUp: () => void,
  ): void {
    if (isOver(zxid)) go();
    else this.#waits.add({ waiter, isOver, deadline, go, giveUp });
  }

  confirmed(ticket: number, zxid: number): void {
    const barrier = this.#barriers.get(ticket);
    if (barrier === undefined) return;
    this.#barriers.delete(ticket);
    barrier.isConfirmed = true;
    this.look(zxid);
  }

  look(zxid: number): void {
    for (const wait of this.#waits) {
      if (!wait.isOver(zxid)) continue;
      this.#waits.delete(wait);
      wait.go();
    }
  }

  /** Also checks deadlines, and frees requests of closed connections, which no budget counts. */
  tick(now: number, zxid: number): void {
    for (const wait of this.#waits) if (wait.waiter.isClosed) this.#waits.delete(wait);
    this.look(zxid);
    for (const wait of this.#waits) {
      if (now < wait.deadline) continue;
      this.#waits.delete(wait);
      wait.giveUp();
    }
  }
}
