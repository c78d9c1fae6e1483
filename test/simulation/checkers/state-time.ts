/**
 * The state's time runs at most a tenth faster than monotonic clocks, whatever wall clocks do
 * (S22).
 *
 * It may restart at a wall clock only if no remaining member knows it. Then the check restarts,
 * too.
 */
import type { SimulatedEnsemble } from "@copse/testing/simulation";

/** Clocks run at most ten percent fast, and the time ten percent faster. */
const rateMax = 1.1 * 1.1;
/** Allowed gain by delayed messages between members, in milliseconds. */
const gainMsMax = 1_000;

export class StateTimeCheck {
  /**
   * The latest allowed time at a moment of the simulation; null while it may restart. An entry of
   * an older term may have an earlier stamp and still be committed.
   */
  #bound: { readonly time: number; readonly at: number; readonly term: number } | null = null;
  /** Of the newest committed entry. A member that has learnt an earlier time jumps to it. */
  #committed = 0;

  /** The time may restart unless each quorum has a member that knows it. */
  look({ nodes }: SimulatedEnsemble, now: number): void {
    const up = nodes
      .filter(({ isUp }) => isUp)
      .map(({ id, member }) => ({ id: Number(id), member: member! }));
    const knowing = up.filter(({ member }) => member.time.isKnown);
    const isLost = (group: readonly number[]): boolean => {
      const quorum = Math.floor(group.length / 2) + 1;
      return (
        group.length > 0 &&
        group.filter((id) => knowing.some((one) => one.id === id)).length + quorum <= group.length
      );
    };
    const views = up.map(({ member }) => member.order.members);
    if (views.some(({ voters, outgoing }) => isLost(voters) || isLost(outgoing)))
      this.#bound = null;
    else if (knowing.length > 0)
      this.#bound ??= {
        time:
          Math.max(this.#committed, ...knowing.map(({ member }) => member.time.peek())) + gainMsMax,
        at: now,
        term: Math.max(...knowing.map(({ member }) => member.term)),
      };
  }

  /** @returns milliseconds, or 0 */
  excess({ time, term }: { readonly time: number; readonly term: number }, now: number): number {
    this.#committed = Math.max(this.#committed, time);
    if (this.#bound === null) return 0;
    const excess = Math.max(0, time - this.#bound.time - (now - this.#bound.at) * rateMax);
    if (excess === 0 || term >= this.#bound.term) return excess;
    this.#bound = { ...this.#bound, time: time + gainMsMax, at: now };
    return 0;
  }
}
