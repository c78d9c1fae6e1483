/**
 * Tells the signal that asks a process to stop from its repeats, and from a second signal.
 *
 * Invariants:
 * - Only a second signal cuts a stop short. The listeners stay installed for it, because a
 *   container's main process ignores a signal that has no listener.
 * - A framework's repeat ends the process too, but only after the stops of all clients.
 */
import { constants } from "node:os";
import process from "node:process";
import { acrossCopies } from "../across-copies.ts";

/** npm and concurrently pass on a Ctrl-C that the terminal has sent to their children too. */
const sameInterruptMs = 1_000;
/** The longest wait for the stops after a signal that may be the program's own deadline. */
const deadlineMsMax = 30_000;
/** One for each client that has got its first signal. */
const stops: Promise<void>[] = acrossCopies("stops", []);

/**
 * @param stop is called at the first SIGTERM or SIGINT
 * @param onForce is called before a second signal ends the process
 */
export function onStopSignal(stop: () => Promise<void>, onForce: () => void): void {
  let first: { readonly signal: NodeJS.Signals; readonly at: number } | undefined;
  for (const signal of ["SIGTERM", "SIGINT"] as const) {
    const takeRepeat = watchRepeats(signal);
    const exit = (): never => process.exit(128 + constants.signals[signal]);
    const force = (): void => {
      onForce();
      exit();
    };
    process.on(signal, () => {
      if (first === undefined) {
        first = { signal, at: performance.now() };
        return void stops.push(stop());
      }
      const repeat = takeRepeat();
      if (repeat === "maybe a deadline") setTimeout(force, deadlineMsMax).unref();
      if (repeat !== null) return void Promise.allSettled(stops).then(exit);
      const isCtrlC = signal === "SIGINT" && first.signal === "SIGINT";
      if (isCtrlC && performance.now() - first.at < sameInterruptMs) return;
      force();
    });
  }
}

/** A listener of `once` may send the signal again when it is done, or when its time is up. */
type Repeat = "of a framework" | "maybe a deadline";

/**
 * When their own hooks are done, NestJS and terminus remove their listener, and send the signal to
 * their own process. Node doesn't name a signal's sender, so this watches `process.kill` from the
 * first signal on. The result returns such a repeat once, and otherwise null.
 */
function watchRepeats(signal: NodeJS.Signals): () => Repeat | null {
  let repeat: Repeat | null = null;
  // It runs first, so that it counts the listeners before any of them leaves.
  process.prependOnceListener(signal, () => {
    const listeners = process.rawListeners(signal);
    const lasting = listeners.filter((listener) => !("listener" in listener));
    const { kill } = process;
    process.kill = (pid, sent) => {
      const isOwn = pid === process.pid && (sent ?? "SIGTERM") === signal;
      const left = process.listenerCount(signal);
      if (isOwn && left < listeners.length)
        repeat = left < lasting.length ? "of a framework" : "maybe a deadline";
      return kill.call(process, pid, sent);
    };
  });
  return () => {
    const result = repeat;
    repeat = null;
    return result;
  };
}
