/**
 * One key that a worker should own: it takes the key's lock, and runs the callback until it is told
 * to stop.
 *
 * Invariant: first the callback's signal aborts, then the callback returns or `stopMs` passes, and
 * only then is the lock released.
 */
import { type Copse, CopseError, isCopseError } from "@copse/client";
import { type Lock, type LockOptions, lock } from "../lock.ts";
import { onAbort } from "../waiting/joined.ts";
import { ignoreFailure } from "../waiting/own-znode.ts";
import { backoffMs } from "../waiting/report.ts";
import { sleep } from "../waiting/sleep.ts";
import { Tenure } from "../waiting/tenure.ts";

export type OwnedKey = Pick<Lock, "signal" | "token" | "guard">;

export interface OwnershipTerms {
  readonly copse: Copse;
  /** The parent of the keys' locks. */
  readonly locks: string;
  readonly options: Pick<LockOptions, "acl" | "data" | "policy">;
  readonly stopMs: number;
  readonly run: (key: string, owned: OwnedKey) => unknown;
  readonly report: (error: unknown, key: string) => void;
  readonly owns: (key: string, isOwned: boolean) => void;
}

const [pauseMs, pauseMsMax] = [100, 30_000];
/** A callback that has run for this long starts again with the shortest pause. */
const healthyMs = 60_000;

export class Ownership {
  /** Resolves when the lock is released after `stop`. */
  readonly ended: Promise<void>;
  readonly #terms: OwnershipTerms;
  readonly #key: string;
  readonly #wanted: Tenure = new Tenure();

  /** @param before the end of this worker's earlier ownership of the key */
  constructor(terms: OwnershipTerms, key: string, before: Promise<void> | undefined) {
    this.#terms = terms;
    this.#key = key;
    this.ended = this.#keep(before);
  }

  get isStopped(): boolean {
    return this.#wanted.isOver;
  }

  stop(why: unknown): void {
    this.#wanted.end(() => why);
  }

  async #keep(before: Promise<void> | undefined): Promise<void> {
    const { copse, locks, options, report, owns } = this.#terms;
    const { signal } = this.#wanted;
    await before;
    for (let failures = 0; !signal.aborted; ) {
      try {
        const held = await lock(copse, `${locks}/${this.#key}`, { ...options, signal });
        failures = 0;
        await this.#own(held).finally(() => owns(this.#key, false));
        await held.close();
      } catch (error) {
        if (signal.aborted || copse.state === "closed") return;
        if (!isCopseError(error) || !error.retryable) report(error, this.#key);
        await sleep(copse.clock, backoffMs(pauseMs, ++failures, pauseMsMax), signal).catch(
          ignoreFailure,
        );
      }
    }
  }

  async #own(held: Lock): Promise<void> {
    const { copse, owns } = this.#terms;
    const owned = new Tenure();
    owned.endWith(held.signal);
    owned.endWith(this.#wanted.signal);
    owns(this.#key, !owned.isOver);
    for (let failures = 0; !owned.isOver; ) {
      const startedAt = copse.clock.now();
      await this.#runOnce(held, owned.signal);
      failures = copse.clock.now() - startedAt < healthyMs ? failures + 1 : 1;
      if (!owned.isOver)
        await sleep(copse.clock, backoffMs(pauseMs, failures, pauseMsMax), owned.signal).catch(
          ignoreFailure,
        );
    }
  }

  /** Each run has a signal of its own, so that what a failed run has left behind stops too. */
  async #runOnce({ token, guard }: Lock, owned: AbortSignal): Promise<void> {
    const { copse, stopMs, run, report } = this.#terms;
    const key = this.#key;
    const running = new Tenure();
    running.endWith(owned);
    let cancel = (): void => {};
    let stopListening = (): void => {};
    const overdue = new Promise<void>((resolve) => {
      const late = (): void => {
        report(new CopseError("TIMEOUT", `the callback has not returned after ${stopMs} ms`), key);
        resolve();
      };
      stopListening = onAbort(owned, () => (cancel = copse.clock.after(stopMs, late)));
    });
    const returned = (async () => run(key, { signal: running.signal, token, guard }))().catch(
      (error: unknown) => {
        if (!isAbortOf(running, error)) report(error, key);
      },
    );
    await Promise.race([returned, overdue]);
    stopListening();
    cancel();
    running.fail("CLOSED", "the callback has ended", guard.path);
  }
}

/** Throwing is a usual way to obey a signal, and no failure. */
function isAbortOf(running: Tenure, error: unknown): boolean {
  if (!running.isOver) return false;
  return error === running.signal.reason || (error as Error | null)?.name === "AbortError";
}
