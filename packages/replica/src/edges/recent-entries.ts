/**
 * The newest entries, for edges that lack only these.
 *
 * Invariant: they have no gap, and end with the newest. Without the newest, their size is at most
 * `unitsMax`.
 */
import type { OrderedEntry } from "../order/order.ts";

export class RecentEntries {
  #unitsMax: number;
  /** Those before `#head` are dropped, and their places are empty. */
  #entries: (OrderedEntry | undefined)[] = [];
  #head = 0;
  #units = 0;

  /** @param unitsMax UTF-16 units of all payloads except the newest */
  constructor(unitsMax: number) {
    this.#unitsMax = unitsMax;
  }

  add(entry: OrderedEntry): void {
    this.#entries.push(entry);
    this.#units += entry.payload.length;
    this.limitTo(this.#unitsMax);
  }

  limitTo(unitsMax: number): void {
    this.#unitsMax = unitsMax;
    while (this.#units > this.#unitsMax && this.#head < this.#entries.length - 1)
      this.#dropOldest();
    if (this.#head > this.#entries.length / 2) this.#cut();
  }

  /** True if all entries after `index` are here. It may not exceed the newest. */
  follows(index: number): boolean {
    const first = this.#entries[this.#head];
    return first !== undefined && first.index <= index + 1;
  }

  /** About `unitsMax` of the entries after `index`, at least one. Needs `follows(index)`. */
  after(index: number, unitsMax: number): readonly OrderedEntry[] {
    const start = this.#head + (index + 1 - this.#entries[this.#head]!.index);
    let end = start;
    for (let units = 0; end < this.#entries.length && units < unitsMax; end++)
      units += this.#entries[end]!.payload.length;
    return this.#entries.slice(start, end) as OrderedEntry[];
  }

  clear(): void {
    if (this.#entries.length === 0) return;
    this.#entries = [];
    this.#head = 0;
    this.#units = 0;
  }

  #dropOldest(): void {
    this.#units -= this.#entries[this.#head]!.payload.length;
    this.#entries[this.#head++] = undefined;
  }

  #cut(): void {
    this.#entries = this.#entries.slice(this.#head);
    this.#head = 0;
  }
}
