/**
 * Defers work to a microtask, so that the calls of one tick leave as one frame.
 *
 * Invariant: once a socket exists, `process.exit()` drops no deferred work.
 */
import process from "node:process";

const due = new Set<() => void>();
let isExiting = false;

function runDue(): void {
  isExiting = true;
  for (const run of due) run();
}

/** Call it for each new socket, because a program may have removed all listeners. */
export function runTicksAtExit(): void {
  if (!process.listeners("exit").includes(runDue)) process.prependListener("exit", runDue);
}

/** Runs in a microtask, or before `process.exit()`, after which there is no microtask. */
export function afterTick(run: () => void): void {
  if (isExiting) return run();
  due.add(run);
  queueMicrotask(() => {
    due.delete(run);
    run();
  });
}
