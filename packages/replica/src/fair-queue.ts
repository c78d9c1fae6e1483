/**
 * A queue in which owners take turns, so that an owner with many items does not delay the others.
 * The items of one owner keep their order. An item is in the queue at most once.
 */
export class FairQueue<Owner, Item> {
  /** The owner whose turn is next comes first. */
  readonly #lines: Map<Owner, Set<Item>> = new Map();
  readonly #owners: Map<Item, Owner> = new Map();

  get size(): number {
    return this.#owners.size;
  }

  sizeOf(owner: Owner): number {
    return this.#lines.get(owner)?.size ?? 0;
  }

  /** An item that already waits keeps its place. */
  add(owner: Owner, item: Item): void {
    if (this.#owners.has(item)) return;
    this.#owners.set(item, owner);
    const line = this.#lines.get(owner);
    if (line === undefined) this.#lines.set(owner, new Set([item]));
    else line.add(item);
  }

  delete(item: Item): void {
    const owner = this.#owners.get(item) as Owner;
    if (!this.#owners.delete(item)) return;
    const line = this.#lines.get(owner)!;
    line.delete(item);
    if (line.size === 0) this.#lines.delete(owner);
  }

  /** Removes the item, and ends its owner's turn. */
  take(item: Item): void {
    const owner = this.#owners.get(item) as Owner;
    this.delete(item);
    const line = this.#lines.get(owner);
    if (line === undefined) return;
    this.#lines.delete(owner);
    this.#lines.set(owner, line);
  }

  /** Takes the first item that `fits`. */
  next(fits: (item: Item) => boolean = () => true): Item | null {
    for (const item of this) {
      if (!fits(item)) continue;
      this.take(item);
      return item;
    }
    return null;
  }

  /**
   * One item of each owner, then the second of each, and so on. Do not change the queue meanwhile.
   */
  *[Symbol.iterator](): Generator<Item> {
    let rests: Iterator<Item>[] = [];
    for (const line of this.#lines.values()) {
      const rest = line.values();
      yield rest.next().value as Item;
      if (line.size > 1) rests.push(rest);
    }
    while (rests.length > 0) {
      const round = rests;
      rests = [];
      for (const rest of round) {
        const { done, value } = rest.next();
        if (done === true) continue;
        yield value;
        rests.push(rest);
      }
    }
  }
}
