/**
 * A sorted list with two levels: an array of chunks. A look-up is two binary searches, and an
 * insertion moves the items of one chunk, so it takes a few microseconds among a million siblings.
 *
 * Invariants: no chunk is empty, and the items are in strictly ascending order.
 */
export class SortedList<T, Key = string> {
  readonly #chunks: T[][] = [];
  readonly #compare: (key: Key, item: T) => number;
  #size = 0;
  /**
   * The place of the last item found, which a long list tries first. A deletion follows its
   * look-up, and the end of a session deletes neighbours.
   */
  #where = 0;
  #at = 0;

  /** @param compare negative if `key` is before `item`, zero if it is its key */
  constructor(compare: (key: Key, item: T) => number) {
    this.#compare = compare;
  }

  get size(): number {
    return this.#size;
  }

  get first(): T | undefined {
    return this.#chunks[0]?.[0];
  }

  get last(): T | undefined {
    return this.#chunks.at(-1)?.at(-1);
  }

  get(key: Key): T | undefined {
    return this.#seek(key) ? this.#chunks[this.#where]![this.#at] : undefined;
  }

  /** Moves `#where` and `#at` to the key's item. Returns false if there is none. */
  #seek(key: Key): boolean {
    if (this.#chunks.length > 1) {
      const last = this.#chunks[this.#where]?.[this.#at];
      if (last !== undefined && this.#compare(key, last) === 0) return true;
      if (this.#isAfterAll(key)) return false;
    }
    const where = this.#chunkFor(key);
    const chunk = this.#chunks[where];
    if (chunk === undefined) return false;
    for (let low = 0, high = chunk.length; low < high;) {
      const middle = (low + high) >> 1;
      const order = this.#compare(key, chunk[middle]!);
      if (order === 0) {
        this.#where = where;
        this.#at = middle;
        return true;
      }
      if (order > 0) low = middle + 1;
      else high = middle;
    }
    return false;
  }

  /** Its key must not be in the list. */
  insert(key: Key, item: T): void {
    this.#size++;
    if (this.#chunks.length === 0) return void this.#chunks.push([item]);
    const last = this.#chunks[this.#chunks.length - 1]!;
    if (last.length < chunkItemsMax && this.#isAfterAll(key)) return void last.push(item);
    const where = this.#chunkFor(key);
    const chunk = this.#chunks[where]!;
    const at = this.#lowerBound(chunk, key);
    if (chunk.length < chunkItemsMax) chunk.splice(at, 0, item);
    else if (at === chunk.length) this.#chunks.splice(where + 1, 0, [item]);
    else {
      const upper = chunk.splice(chunkItemsMax / 2);
      this.#chunks.splice(where + 1, 0, upper);
      if (at <= chunk.length) chunk.splice(at, 0, item);
      else upper.splice(at - chunk.length, 0, item);
    }
  }

  delete(key: Key): boolean {
    if (!this.#seek(key)) return false;
    const chunk = this.#chunks[this.#where]!;
    this.#size--;
    // `shift` moves no items.
    if (this.#at === 0) chunk.shift();
    else chunk.splice(this.#at, 1);
    if (chunk.length === 0) this.#chunks.splice(this.#where, 1);
    return true;
  }

  clear(): void {
    this.#chunks.length = 0;
    this.#size = 0;
  }

  /** The list must not change meanwhile. */
  *after(key: Key | null): Generator<T, undefined> {
    let [where, at] = this.#placeAfter(key);
    for (; where < this.#chunks.length; where++) {
      const chunk = this.#chunks[where]!;
      for (; at < chunk.length; at++) yield chunk[at]!;
      at = 0;
    }
  }

  copyAfter(key: Key | null, most: number): T[] {
    const parts: T[][] = [];
    const [first, at] = this.#placeAfter(key);
    let count = 0;
    for (let where = first; where < this.#chunks.length && count < most; where++) {
      const from = where === first ? at : 0;
      const part = this.#chunks[where]!.slice(from, from + most - count);
      parts.push(part);
      count += part.length;
    }
    return ([] as T[]).concat(...parts);
  }

  /** The items from position `from` up to, but without, position `to`. */
  slice(from: number, to: number): T[] {
    const items: T[] = [];
    let passed = 0;
    for (const chunk of this.#chunks) {
      if (passed >= to) break;
      if (passed + chunk.length > from)
        items.push(...chunk.slice(Math.max(0, from - passed), to - passed));
      passed += chunk.length;
    }
    return items;
  }

  /** @param isEarly true for the first items of the list, and false for all others */
  countWhile(isEarly: (item: T) => boolean): number {
    let count = 0;
    for (const chunk of this.#chunks) {
      if (!isEarly(chunk.at(-1)!)) return count + chunk.findIndex((item) => !isEarly(item));
      count += chunk.length;
    }
    return count;
  }

  #placeAfter(key: Key | null): readonly [where: number, at: number] {
    const where = key === null ? 0 : this.#chunkFor(key);
    const chunk = this.#chunks[where];
    if (key === null || chunk === undefined) return [where, 0];
    const at = this.#lowerBound(chunk, key);
    const item = chunk[at];
    return [where, item !== undefined && this.#compare(key, item) === 0 ? at + 1 : at];
  }

  /** True for each new sequential name. */
  #isAfterAll(key: Key): boolean {
    const last = this.#chunks[this.#chunks.length - 1]!;
    return this.#compare(key, last[last.length - 1]!) > 0;
  }

  #chunkFor(key: Key): number {
    let low = 0;
    let high = this.#chunks.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if (this.#compare(key, this.#chunks[middle]![0]!) < 0) high = middle - 1;
      else low = middle;
    }
    return low;
  }

  #lowerBound(chunk: readonly T[], key: Key): number {
    let low = 0;
    let high = chunk.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.#compare(key, chunk[middle]!) > 0) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

const chunkItemsMax = 512;

export function sortedStrings(): SortedList<string> {
  return new SortedList((key, item) => (key < item ? -1 : key === item ? 0 : 1));
}
