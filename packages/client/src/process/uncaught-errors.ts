/**
 * Counts the uncaught exceptions and unhandled rejections that a Node process survives, because
 * the shutdown that follows one looks like any deploy.
 *
 * Invariant: it handles none of them. A listener of `unhandledRejection` would turn off Node's
 * default crash, so that event is seen by wrapping `process.emit`.
 */
import process from "node:process";

let count: number | undefined;

/** The errors since the first call. */
export function countUncaughtErrors(): number {
  if (count !== undefined) return count;
  const note = (): void => void count!++;
  const { emit } = process;
  process.on("uncaughtExceptionMonitor", note);
  process.emit = function (this: unknown, ...event: unknown[]): boolean {
    if (event[0] === "unhandledRejection") note();
    return Reflect.apply(emit, this, event);
  } as typeof emit;
  count = 0;
  return count;
}
