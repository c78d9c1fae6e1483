/**
 * One call of a function that should run for as long as its worker holds a key or leads.
 *
 * Invariant: the function's signal has aborted when the run ends, so the caller may then release.
 */
import { type Copse, CopseError } from "@copse/client";
import { awaitCallback, isAbortOf } from "./callback.ts";
import type { HeldPlace } from "./place.ts";
import { messageOf } from "./report.ts";
import { Tenure } from "./tenure.ts";

/** The first and the longest pause before a function starts again. */
export const restartMs = 100;
export const restartMsMax = 30_000;
/** A function that has run for this long starts again with the shortest pause. */
export const healthyMs = 60_000;

/** The option `stopMs`, or its default. @throws RangeError */
export function stopMsOf({ stopMs }: { readonly stopMs?: number | undefined }): number {
  const ms = Number(stopMs ?? 30_000);
  if (!(ms >= 0)) throw new RangeError("stopMs must not be negative");
  return ms;
}

/**
 * Each run has a signal of its own, so that what a failed run has left behind stops too.
 * Returns the message of its error, if it has one.
 * @param wanted aborts the function's signal, and starts `stopMs`
 */
export async function runLasting(
  { clock }: Copse,
  { token, guard }: HeldPlace,
  wanted: AbortSignal,
  stopMs: number,
  run: (held: Pick<HeldPlace, "signal" | "token" | "guard">) => unknown,
  report: (error: unknown) => void,
): Promise<string | null> {
  const running = new Tenure();
  running.endWith(wanted);
  const end = await awaitCallback(clock, wanted, stopMs, () =>
    run({ signal: running.signal, token, guard }),
  );
  const hasFailed = end.kind === "threw" && !isAbortOf(running, end.error);
  if (hasFailed) report(end.error);
  if (end.kind === "abandoned")
    report(new CopseError("TIMEOUT", `the callback has not returned after ${stopMs} ms`));
  running.fail("CLOSED", "the callback has ended", guard.path);
  return hasFailed ? messageOf(end.error) : null;
}
