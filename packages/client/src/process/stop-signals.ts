/**
 * Tells the signal that asks a process to stop from its repeats, and from a second Ctrl-C.
 *
 * Invariants:
 * - Only a SIGINT cuts a stop short. Frameworks, npm and supervisors all repeat a SIGTERM, and Node
 *   doesn't name a signal's sender, so a repeat ends the process after the stops of all clients.
 * - The listeners stay installed, because a container's main process ignores a signal that has no
 *   listener.
 */
import { constants } from "node:os";
import process from "node:process";
import { acrossCopies } from "../across-copies.ts";

/** npm and concurrently pass on a Ctrl-C that the terminal has sent to their children too. */
const sameInterruptMs = 1_000;
/** One for each client that has got its first signal. */
const stops: Promise<void>[] = acrossCopies("stops", []);

/**
 * @param stop is called at the first SIGTERM or SIGINT
 * @param onForce is called before a second Ctrl-C ends the process
 */
export function onStopSignal(stop: () => Promise<void>, onForce: () => void): void {
  let first: { readonly signal: NodeJS.Signals; readonly at: number } | undefined;
  for (const signal of ["SIGTERM", "SIGINT"] as const) {
    const exit = (): never => process.exit(128 + constants.signals[signal]);
    process.on(signal, () => {
      if (first === undefined) {
        first = { signal, at: performance.now() };
        return void stops.push(stop());
      }
      if (signal === "SIGTERM") return void allStopped().then(exit);
      if (first.signal === "SIGINT" && performance.now() - first.at < sameInterruptMs) return;
      onForce();
      exit();
    });
  }
}

async function allStopped(): Promise<void> {
  // The loop also visits the stop of a later client, for which the repeat is the first signal.
  for (const stop of stops) await Promise.allSettled([stop]);
}
