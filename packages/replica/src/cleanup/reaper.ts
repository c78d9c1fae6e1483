/**
 * The coordinator finds containers and TTL znodes that are due, and proposes their removal, a
 * limited number at a time.
 *
 * Invariant: it only proposes. The tree checks the znode again, by the entry's time.
 */
import { isReapable, pathOf, type Tree } from "@copse/tree";
import type { Proposals } from "../order/proposals.ts";
import type { StateTime } from "../order/state-time.ts";
import type { Clock } from "../ports.ts";

const proposalsMax = 1_000;
/** Milliseconds before the next ones if there are more. */
const pauseMsMax = 1_000;

interface ReaperState {
  readonly tree: Tree;
  readonly proposals: Proposals;
  readonly clock: Clock;
  readonly time: StateTime;
  readonly reapMs: number;
}

export class Reaper {
  readonly #state: ReaperState;
  #nextAt: number;

  constructor(state: ReaperState) {
    this.#state = state;
    this.#nextAt = state.clock.now() + state.reapMs;
  }

  tick(): void {
    const { tree, proposals, clock, time, reapMs } = this.#state;
    if (clock.now() < this.#nextAt) return;
    this.#nextAt = clock.now() + reapMs;
    const now = time.now();
    let proposed = 0;
    for (const znode of tree.reapable) {
      if (!isReapable(znode, now)) continue;
      if (++proposed > proposalsMax) {
        this.#nextAt = clock.now() + Math.min(pauseMsMax, reapMs);
        return;
      }
      proposals.add({ kind: "reap", path: pathOf(znode), czxid: znode.czxid }, () => {});
    }
  }
}
