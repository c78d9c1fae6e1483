/** Shows in a terminal how far a comparison is. Members hash slowly, to spare their clients. */
import { setTimeout as after } from "node:timers/promises";
import { progress, type SharedFlags, withClient } from "./terminal.ts";

const lookMs = 1_000;

export async function withHashProgress<T>(shared: SharedFlags, comparison: Promise<T>): Promise<T> {
  if (!process.stderr.isTTY) return comparison;
  const ended = new AbortController();
  // It ends with the abort, and any other failure costs only the display.
  showProgress(shared, ended.signal).catch(() => {});
  try {
    return await comparison;
  } finally {
    ended.abort();
    progress("");
  }
}

/** It needs its own connection, because replies come in order. */
async function showProgress(shared: SharedFlags, signal: AbortSignal): Promise<void> {
  await after(lookMs, null, { signal });
  await withClient(shared, { readOnly: true }, async (copse) => {
    for (;;) {
      const { hashedPercent } = await copse.stats({ signal });
      signal.throwIfAborted();
      progress(
        hashedPercent === undefined ? "waiting for the hashes" : `hashed ${hashedPercent} %`,
      );
      await after(lookMs, null, { signal });
    }
  });
}
