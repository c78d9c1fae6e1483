/**
 * Counts the uncaught exceptions and unhandled rejections that a Node process survives, because
 * the shutdown that follows one looks like any deploy.
 *
 * Invariant: it handles none of them. A listener of `unhandledRejection` would turn off Node's
 * default crash, so that event is seen by wrapping `process.emit`.
 */
import process from "node:process";
import { hookEmit } from "./emit-hooks.ts";

let count: number | undefined;

/** A number that rises with each error after the first call. */
export function countUncaughtErrors(): number {
  if (count !== undefined) return count;
  const note = (): void => void count!++;
  process.on("uncaughtExceptionMonitor", note);
  hookEmit("unhandledRejection", (emit) => {
    note();
    return emit();
  });
  count = 0;
  return count;
}
