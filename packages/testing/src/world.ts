/**
 * Simulated time and random numbers. Events run in the order of their times. The callbacks of all
 * promises that an event settled run before the next event.
 */
import { Prng } from "./prng.ts";

interface Task {
  readonly at: number;
  readonly order: number;
  readonly run: () => void;
  isCancelled: boolean;
}

/** More than any chain of promises in the members and clients has. */
const promiseTurns = 24;

async function promisesSettled(): Promise<void> {
  for (let turn = 0; turn < promiseTurns; turn++) await undefined;
}

export class World {
  /** Simulated milliseconds. */
  now = 0;
  readonly random: Prng;
  events = 0;
  readonly #heap: Task[] = [];
  readonly #settle: () => Promise<void>;
  #order = 0;
  onSchedule: () => void = () => {};

  /** @param settle resolves after all immediate effects of an event */
  constructor(seed: number, settle: () => Promise<void> = promisesSettled) {
    this.random = new Prng(seed);
    this.#settle = settle;
  }

  get isDue(): boolean {
    return this.#heap[0] !== undefined && this.#heap[0].at <= this.now;
  }

  /** Returns a function that cancels it. */
  after(ms: number, run: () => void): () => void {
    const scheduled: Task = {
      at: this.now + Math.max(0, ms || 0),
      order: ++this.#order,
      run,
      isCancelled: false,
    };
    this.#push(scheduled);
    this.onSchedule();
    return () => {
      scheduled.isCancelled = true;
    };
  }

  async run(until: number, isOver: () => boolean = () => false): Promise<void> {
    for (
      let first = this.#heap[0];
      first !== undefined && first.at <= until;
      first = this.#heap[0]
    ) {
      this.#pop();
      if (first.isCancelled) continue;
      this.now = Math.max(this.now, first.at);
      this.events++;
      first.run();
      await this.#settle();
      if (isOver()) return;
    }
    this.now = Math.max(this.now, until);
  }

  #isBefore(a: Task, b: Task): boolean {
    return a.at < b.at || (a.at === b.at && a.order < b.order);
  }

  #push(item: Task): void {
    const heap = this.#heap;
    let at = heap.push(item) - 1;
    while (at > 0) {
      const above = (at - 1) >> 1;
      if (!this.#isBefore(heap[at]!, heap[above]!)) return;
      [heap[at], heap[above]] = [heap[above]!, heap[at]!];
      at = above;
    }
  }

  #pop(): void {
    const heap = this.#heap;
    const last = heap.pop()!;
    if (heap.length === 0) return;
    heap[0] = last;
    for (let at = 0; ;) {
      let least = at;
      for (const child of [2 * at + 1, 2 * at + 2])
        if (child < heap.length && this.#isBefore(heap[child]!, heap[least]!)) least = child;
      if (least === at) return;
      [heap[at], heap[least]] = [heap[least]!, heap[at]!];
      at = least;
    }
  }
}
