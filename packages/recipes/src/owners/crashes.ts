/**
 * Finds and paces a key that crashes its owners.
 *
 * After a worker has crashed, the others mark each key in `PATH/crashes` before they start it, and
 * remove the mark if their process survives the start. A mark that is left holds the number of
 * crashes. Keys that started together share the blame, so random delays separate them.
 *
 * Invariant: a mark that can't be written never keeps a key from running.
 */
import { type Copse, CopseError } from "@copse/client";
import { hashOf } from "../layouts.ts";
import { backoffMs } from "../waiting/backoff.ts";
import { whileNone } from "../waiting/joined.ts";
import { ignoreFailure, vanished } from "../waiting/own-znode.ts";
import { createOwned, type OwnedOptions } from "../waiting/owned.ts";
import { sleep } from "../waiting/sleep.ts";
import type { FleetView } from "./fleet.ts";

/** A later crash is not blamed on the key. */
const trialMs = 5_000;
const waryMs = 300_000;
const [delayMs, delayMsMax] = [1_500, 600_000];
/** Removes the marks of deleted keys. */
const markTtlMs = 86_400_000;

export class CrashMarks {
  readonly #copse: Copse;
  readonly #folder: string;
  readonly #fleet: FleetView;
  readonly #acl: OwnedOptions["acl"];
  #waryUntil = Number.NEGATIVE_INFINITY;

  constructor(copse: Copse, path: string, fleet: FleetView, acl: OwnedOptions["acl"]) {
    this.#copse = copse;
    this.#folder = `${path}/crashes`;
    this.#fleet = fleet;
    this.#acl = acl;
  }

  noteCrash(): void {
    this.#waryUntil = this.#copse.clock.now() + waryMs;
  }

  /** Resolves when the key may start, or `owned` aborts. */
  async admit(
    key: string,
    token: number,
    owned: AbortSignal,
    blame: (error: CopseError) => void,
  ): Promise<void> {
    const copse = this.#copse;
    const path = `${this.#folder}/${key}`;
    const mark = this.#fleet.child("crashes", key);
    let crashes =
      mark === undefined ? 0 : /^[1-9]\d?$/.test(mark.data ?? "") ? Number(mark.data) : 1;
    let version = 0;
    if (crashes === 0 && copse.clock.now() >= this.#waryUntil) return;
    try {
      if (crashes > 0) {
        const chance = hashOf(`${key} ${token}`) / 2 ** 32;
        // Each crash also stops the worker's other keys, so the delay grows fourfold.
        const ms = Math.round(backoffMs(delayMs, 2 * crashes - 1, delayMsMax) * (0.5 + chance));
        const why = `${crashes} workers in a row crashed soon after starting the key ${key}; it starts again in ${ms} ms`;
        if (crashes > 1) blame(new CopseError("THROTTLED", why, { path }));
        if (await this.#isForgiven(path, ms, owned)) crashes = 0;
      }
      if (crashes > 0) ({ version } = await copse.set(path, String(Math.min(crashes + 1, 99))));
      else await createOwned(copse, path, "1", { ttl: markTtlMs, acl: this.#acl });
    } catch {
      return;
    }
    const clear = (): Promise<unknown> => copse.delete(path, { version });
    (async () => sleep(copse.clock, trialMs, owned))().then(clear, clear).catch(ignoreFailure);
  }

  /** Waits `ms`. Returns true as soon as an operator deletes the mark. */
  #isForgiven(path: string, ms: number, owned: AbortSignal): Promise<boolean> {
    const over = new AbortController();
    return whileNone([owned, over.signal], (signal) => {
      const waited = sleep(this.#copse.clock, ms, signal).then(() => false);
      const deleted = vanished(this.#copse, path, signal).then(
        () => true,
        () => waited,
      );
      return Promise.race([waited, deleted]).finally(() => over.abort());
    });
  }
}
