/**
 * Tells the user why something that runs in the background does not work.
 *
 * Invariants:
 * - A cause is reported once, and again only after it was gone.
 * - A cause that usually passes is reported after one session timeout, any other at once.
 * - A report never throws, and a healthy client has no timer.
 */
import type { Copse } from "./client.ts";
import { CopseError, isCopseError } from "./errors.ts";

/** A reader has no session timeout. */
const readerPatienceMs = 30_000;

/** The option of everything that runs in the background. */
export interface OutageOptions {
  /** Receives why it cannot work, once for each outage. Default: one line on the console. */
  readonly onError?: ((error: unknown) => void) | undefined;
}

/** Reports each outage of a recipe once. `reportOutages` returns it. */
export interface Outages {
  /** An attempt has failed. */
  failed(error: unknown): void;
  /** An attempt has succeeded, so the next failure is a new outage. */
  worked(): void;
  /** Stops the reports. */
  close(): void;
}

/**
 * Reports the outages of your own recipe. It notices a lost or refused connection itself.
 * @param what names the recipe on the console
 * @example
 * const outages = reportOutages(copse, "the importer");
 * await copse.sync().then(outages.worked, outages.failed);
 * outages.close();
 */
export function reportOutages(
  copse: Pick<Copse, "clock" | "status"> & Partial<Pick<Copse, "refusal" | "sessionTimeoutMs">>,
  what: string,
  onError?: OutageOptions["onError"],
): Outages {
  const { clock } = copse;
  const patienceMs = (): number => copse.sessionTimeoutMs ?? readerPatienceMs;
  const told = new Set<string>();
  let failingSince: number | undefined;
  /** Set while the hub is unreachable. */
  let cancel: (() => void) | undefined;
  let isOverdue = false;
  const log = (error: unknown): void =>
    console.error(`copse: ${what} cannot work: ${error}`.replace(/\p{Cc}/gu, " "));
  const tell = (error: unknown): void => {
    const cause = isCopseError(error) ? error.code : "";
    if (told.has(cause)) return;
    told.add(cause);
    // Later, because `onError` may use a handle that is still being made.
    Promise.resolve(error)
      .then(onError ?? log)
      .catch(() => log(error));
  };
  const worked = (): void => {
    failingSince = undefined;
    if (!cancel) told.clear();
  };
  const look = (): void => {
    const { state, reason, endpoint } = copse.status.get();
    const { refusal } = copse;
    if (refusal) tell(refusal);
    if (state === "closed") return cancel?.();
    // A reader in a hidden page is suspended without a reason.
    if ((state === "connected" || state === "suspended") && reason === null) {
      cancel?.();
      cancel = undefined;
      isOverdue = false;
      told.delete("UNAVAILABLE");
      told.delete("AUTH_FAILED");
      return;
    }
    if (isOverdue && !refusal)
      tell(new CopseError("UNAVAILABLE", `${endpoint}: ${reason ?? "no answer yet"}`));
    cancel ??= clock.after(patienceMs(), () => {
      isOverdue = true;
      // An attempt that is under way may still succeed. If it fails, the status changes.
      const { state, nextTryMs, attempt } = copse.status.get();
      if (state === "connected" || nextTryMs !== null || attempt < 2) look();
    });
  };
  const stop = copse.status.subscribe(look);
  return {
    failed: (error) => {
      if (isCopseError(error, "CLOSED")) return;
      if (!isCopseError(error) || !error.retryable) return tell(error);
      if (cancel || error.code === "SESSION_EXPIRED") return;
      failingSince ??= clock.now();
      if (clock.now() - failingSince >= patienceMs()) tell(error);
    },
    worked,
    close: () => {
      // The recipe may have heard of the client's end first.
      if (copse.status.get().state === "closed") look();
      stop();
      cancel?.();
    },
  };
}
