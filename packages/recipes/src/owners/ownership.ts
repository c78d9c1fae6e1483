/**
 * One key that a worker should own: it takes the key's lock, and runs the callback until it is told
 * to stop.
 *
 * Invariant: first the callback's signal aborts, then the callback returns or `stopMs` passes, and
 * only then is the lock released.
 */
import type { Copse } from "@copse/client";
import { type Lock, type LockOptions, lock } from "../lock.ts";
import { Backoff } from "../waiting/backoff.ts";
import { onAbort } from "../waiting/joined.ts";
import { healthyMs, restartMs, restartMsMax, runLasting } from "../waiting/lasting-run.ts";
import { Tenure } from "../waiting/tenure.ts";
import type { CrashMarks } from "./crashes.ts";

/** The signal, fencing token and guard of a key that this worker owns. */
export type OwnedKey = Pick<Lock, "signal" | "token" | "guard">;

export interface OwnershipTerms {
  readonly copse: Copse;
  /** The parent of the keys' locks. */
  readonly locks: string;
  readonly options: Pick<LockOptions, "acl" | "data" | "policy">;
  readonly stopMs: number;
  readonly run: (key: string, owned: OwnedKey) => unknown;
  readonly report: (error: unknown, key: string) => void;
  readonly marks: CrashMarks;
  /** The hub's answer to the key's lock; undefined if it is no refusal. */
  readonly refused: (key: string, error: unknown) => void;
  /** Why the key keeps failing; null if it does not. */
  readonly fails: (key: string, why: string | null) => void;
  readonly owns: (key: string, isOwned: boolean) => void;
}

/** A key is failing after this many pauses, until a run lasts clearly longer than the last one. */
const [failingPauses, recoveredMs] = [2, 5_000];

export class Ownership {
  /** Resolves when the lock is released after `stop`. */
  readonly ended: Promise<void>;
  /** Of the lock; null while it is not held. */
  token: number | null = null;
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
    const { copse, locks, options, refused } = this.#terms;
    const { signal } = this.#wanted;
    const backoff = new Backoff(copse);
    await before;
    while (!signal.aborted && copse.state !== "closed") {
      try {
        const held = await lock(copse, `${locks}/${this.#key}`, { ...options, signal });
        refused(this.#key, undefined);
        backoff.reset();
        this.token = held.token;
        await this.#own(held);
        this.token = null;
        await held.close();
      } catch (error) {
        if (!signal.aborted) refused(this.#key, error);
        await backoff.wait(signal);
      }
    }
    refused(this.#key, undefined);
  }

  async #own(held: Lock): Promise<void> {
    const { copse, owns, fails, marks, stopMs, run, report } = this.#terms;
    const key = this.#key;
    const owned = new Tenure();
    owned.endWith(held.signal);
    owned.endWith(this.#wanted.signal);
    // The first listener, so the key has left `keys` when the callback hears of the abort.
    onAbort(owned.signal, () => owns(key, false));
    await marks.admit(key, held.token, owned.signal, (error) => {
      fails(key, error.message);
      report(error, key);
    });
    owns(key, !owned.isOver);
    const backoff = new Backoff(copse, restartMs, restartMsMax);
    for (let lastedMs = 0; !owned.isOver;) {
      const startedAt = copse.clock.now();
      const cancel = copse.clock.after(recoveredMs + 2 * lastedMs, () => fails(key, null));
      const failure = await runLasting(
        copse,
        held,
        owned.signal,
        stopMs,
        (given) => run(key, given),
        (error) => report(error, key),
      );
      cancel();
      if (owned.isOver) break;
      lastedMs = copse.clock.now() - startedAt;
      if (lastedMs >= healthyMs) backoff.reset();
      fails(key, backoff.failures < failingPauses ? null : failure);
      await backoff.wait(owned.signal);
    }
    fails(key, null);
  }
}
