/**
 * Runs evaluations in slices, and lets addresses take turns at them.
 *
 * Invariants:
 * - All evaluations together take one slice in each turn of the event loop, plus the step that has
 *   begun, so other clients never wait for a large or a frequent bulk evaluation.
 * - Only one evaluation is half done at a time, which limits the memory of unfinished answers.
 */
import { accountKey } from "@copse/replica";
import type { RequestClock } from "../over-http/ports.ts";

/** Half of a member's turn. */
const sliceMsMax = 4;
/** Each has a parsed context. */
const waitingMax = { perAddress: 1_024, all: 4_096 } as const;

interface QueuedEvaluation {
  readonly steps: Iterator<void>;
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
}

export class EvaluationQueue {
  readonly #clock: Pick<RequestClock, "now" | "afterTurn">;
  /** By address, in the order of their turns. None is empty. */
  readonly #lanes: Map<string, QueuedEvaluation[]> = new Map();
  #waiting = 0;
  /** Of this turn's slice. Null until the next turn is scheduled. */
  #spentMs: number | null = null;

  constructor(clock: Pick<RequestClock, "now" | "afterTurn">) {
    this.#clock = clock;
  }

  /** Returns null if too many evaluations wait. An address without any is never refused. */
  run(address: string, steps: Iterator<void>): Promise<void> | null {
    const key = accountKey(address);
    const lane = this.#lanes.get(key) ?? [];
    if (lane.length >= (this.#waiting < waitingMax.all ? waitingMax.perAddress : 1)) return null;
    return new Promise((resolve, reject) => {
      lane.push({ steps, resolve, reject });
      this.#lanes.set(key, lane);
      this.#waiting++;
      this.#work();
    });
  }

  #work(): void {
    if (this.#spentMs === null)
      this.#clock.afterTurn(() => {
        this.#spentMs = null;
        if (this.#waiting > 0) this.#work();
      });
    const began = this.#clock.now() - (this.#spentMs ?? 0);
    for (this.#spentMs ??= 0; this.#waiting > 0 && this.#spentMs < sliceMsMax;) {
      this.#step();
      this.#spentMs = this.#clock.now() - began;
    }
  }

  #step(): void {
    const [key, lane] = this.#lanes.entries().next().value!;
    const { steps, resolve, reject } = lane[0]!;
    try {
      if (steps.next().done !== true) return;
      resolve();
    } catch (error) {
      reject(error);
    }
    lane.shift();
    this.#waiting--;
    this.#lanes.delete(key);
    if (lane.length > 0) this.#lanes.set(key, lane);
  }
}
