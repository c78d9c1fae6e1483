/**
 * An AbortSignal that is correct at every read: timers may be late, so each read checks the clock
 * first.
 */

import { expectListeners } from "#web-socket";
import { completeAbortSignals } from "./abort-reasons.ts";

const { prototype } = AbortSignal;
const checkKey = Symbol("check");

type CheckedSignal = AbortSignal & { readonly [checkKey]: () => unknown };

/** All signals share these. With getters of its own, each would get a hidden class of its own. */
const aborted = checked("aborted");
const reason = checked("reason");

function checked(name: "aborted" | "reason"): PropertyDescriptor {
  return {
    get(this: CheckedSignal): unknown {
      this[checkKey]();
      return Reflect.get(prototype, name, this);
    },
  };
}

/**
 * Returns a signal that calls `check` before each read.
 * @example
 * const lease = new AbortController();
 * const until = copse.clock.now() + 60_000;
 * const held = lookingSignal(
 *   lease,
 *   () => copse.clock.now() >= until && lease.abort(new Error("the minute is over")),
 * );
 */
export function lookingSignal({ signal }: AbortController, check: () => unknown): AbortSignal {
  completeAbortSignals();
  expectListeners(signal);
  return Object.defineProperties(signal, {
    [checkKey]: { value: check },
    aborted,
    reason,
    throwIfAborted: {
      value: () => {
        check();
        prototype.throwIfAborted.call(signal);
      },
    },
  });
}

export class Lifetime {
  readonly #check: () => void;
  #controller!: AbortController;
  declare signal: AbortSignal;
  #isFinished = false;
  /** Unlike a read of the signal, a read of this has no effect. */
  #isEnded = true;

  constructor(check: () => void) {
    this.#check = check;
    this.renew();
  }

  end(reason: unknown): void {
    this.#isEnded = true;
    this.#controller.abort(reason);
  }

  /** Ends it for good, although a reconnect may still follow. */
  finish(reason: unknown): void {
    this.#isFinished = true;
    this.end(reason);
  }

  renew(): void {
    if (this.#isFinished || !this.#isEnded) return;
    this.#isEnded = false;
    this.#controller = new AbortController();
    this.signal = lookingSignal(this.#controller, this.#check);
  }
}
