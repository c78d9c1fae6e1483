/** A list with the links in its items. A Set with frequent changes is rehashed often. */

export class Link<T extends Link<T>> {
  list: LinkedList<T> | null = null;
  before: T | null = null;
  after: T | null = null;
}

export class LinkedList<T extends Link<T>> {
  first: T | null = null;
  #last: T | null = null;
  size = 0;

  /** The item leaves its former list. */
  add(item: T): void {
    item.list?.delete(item);
    item.list = this;
    item.before = this.#last;
    if (this.#last === null) this.first = item;
    else this.#last.after = item;
    this.#last = item;
    this.size++;
  }

  delete(item: T): void {
    const { list, before, after } = item;
    if (list !== this) return;
    if (before === null) this.first = after;
    else before.after = after;
    if (after === null) this.#last = before;
    else after.before = before;
    item.list = item.before = item.after = null;
    this.size--;
  }
}
