/**
 * The appends to one follower that it has not acknowledged. The window keeps a slow follower from
 * filling the leader's memory.
 *
 * Invariant: the indexes ascend, and nothing is added to a window with `countMax` messages or
 * `bytesMax` bytes.
 *
 * Adapted from etcd-io/raft (Copyright The etcd Authors, Apache-2.0): see THIRD-PARTY-NOTICES.md.
 */
export class Inflights {
  readonly #countMax: number;
  readonly #bytesMax: number;
  #items: { readonly index: number; readonly bytes: number }[] = [];
  #bytes = 0;

  /** @param bytesMax 0 for no limit */
  constructor(countMax: number, bytesMax: number) {
    this.#countMax = countMax;
    this.#bytesMax = bytesMax;
  }

  get count(): number {
    return this.#items.length;
  }

  get isFull(): boolean {
    return (
      this.#items.length >= this.#countMax || (this.#bytesMax > 0 && this.#bytes >= this.#bytesMax)
    );
  }

  add(index: number, bytes: number): void {
    if (this.isFull) throw new Error("the window is full");
    this.#items.push({ index, bytes });
    this.#bytes += bytes;
  }

  free(index: number): void {
    let freed = 0;
    while (freed < this.#items.length && this.#items[freed]!.index <= index)
      this.#bytes -= this.#items[freed++]!.bytes;
    if (freed > 0) this.#items = this.#items.slice(freed);
  }

  reset(): void {
    this.#items = [];
    this.#bytes = 0;
  }
}
