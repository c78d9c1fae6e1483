/** Counts events by the second. */
export class EventRate {
  #second = 0;
  #count = 0;
  #before = 0;

  get perSecond(): number {
    return Math.max(this.add(0), this.#before);
  }

  /** Returns the count of this second. */
  add(count: number): number {
    const second = Math.floor(performance.now() / 1_000);
    if (second !== this.#second) {
      this.#before = second === this.#second + 1 ? this.#count : 0;
      this.#second = second;
      this.#count = 0;
    }
    this.#count += count;
    return this.#count;
  }
}
