/**
 * The parts that have work for the end of a turn. They list themselves, so an idle part costs a
 * turn nothing.
 *
 * Invariant: tasks run in the order of `steps`, each at most once in a pass. A task that lists
 * itself or an earlier one waits for the next pass, so a pass always ends.
 */

/** Before the ordering engine runs, and after it. */
const finishing = [
  "lapses",
  "proposals",
  "barriers",
  "subscriptions",
  "watches",
  "closes",
] as const;
const sending = ["feeds", "peers", "deliveries"] as const;
const steps = [...finishing, ...sending];

export type Step = (typeof finishing | typeof sending)[number];

export interface TurnTask {
  /** Must list the task again if work is left. */
  readonly run: () => void;
  /** False if it waits for an input, and so causes no turn. */
  readonly isReady?: () => boolean;
}

const finishingBits = (1 << finishing.length) - 1;

export class Agenda {
  readonly #tasks: TurnTask[] = [];
  /** One bit for each step. */
  #listed = 0;

  /** Returns the function that lists the task. */
  register(step: Step, task: TurnTask): () => void {
    const at = steps.indexOf(step);
    this.#tasks[at] = task;
    return () => {
      this.#listed |= 1 << at;
    };
  }

  finish(): void {
    this.#run(finishingBits);
  }

  send(): void {
    this.#run(~finishingBits);
  }

  get needsTurn(): boolean {
    // `left & (left - 1)` clears the lowest bit.
    for (let left = this.#listed; left !== 0; left &= left - 1)
      if (this.#tasks[lowestBit(left)]!.isReady?.() ?? true) return true;
    return false;
  }

  #run(bits: number): void {
    for (let ahead = bits; (this.#listed & ahead) !== 0;) {
      const at = lowestBit(this.#listed & ahead);
      this.#listed &= ~(1 << at);
      // Keeps the bits above `at`: -2 has all bits but the lowest.
      ahead &= -2 << at;
      this.#tasks[at]!.run();
    }
  }
}

function lowestBit(bits: number): number {
  return 31 - Math.clz32(bits & -bits);
}
