/** Tells a program that its blocked event loop has cost it the session, and what would help. */
import { performance } from "node:perf_hooks";
import { pingThread } from "./ping-thread.ts";

/**
 * Call it when a session sets its timer. The result explains the session's loss, if a busy event
 * loop has delayed that timer. A process that was only paused has been idle.
 */
export function watchLoop(dueMs: number): ((timeoutMs: number) => void) | undefined {
  const dueAt = performance.now() + dueMs;
  const before = activeMs();
  return (timeoutMs) => {
    const busyMs = Math.round(activeMs() - before);
    if (Math.min(busyMs, performance.now() - dueAt) > timeoutMs / 6)
      console.warn(
        `copse: the event loop was blocked for about ${busyMs} ms, so the session and its locks are lost. ` +
          `No thread has pinged for it: ${pingThread().advice}`,
      );
  };
}

function activeMs(): number {
  try {
    return performance.eventLoopUtilization().active;
  } catch {
    // Other runtimes may lack it, and then nothing is explained.
    return 0;
  }
}
