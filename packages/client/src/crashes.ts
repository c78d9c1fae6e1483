/** Tells a shutdown that an error has caused from a deploy. */
import { countUncaughtErrors } from "#web-socket";

/**
 * For recipes: returns a function that says whether this Node process has had an uncaught exception
 * or an unhandled rejection since this call. In a page, it always says no.
 * @example const hasCrashed = watchForCrash();
 */
export function watchForCrash(): () => boolean {
  const before = countUncaughtErrors();
  return () => countUncaughtErrors() > before;
}
