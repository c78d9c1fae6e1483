/** Downloads a snapshot. */
import { open } from "node:fs/promises";
import { setTimeout } from "node:timers/promises";
import { type Copse, CopseError, isCopseError } from "@copse/client";
import { note, progress } from "../terminal/terminal.ts";

const retryMs = 250;
const attemptsMax = 5;

export async function downloadSnapshot(copse: Copse, file: string, waitMs: number): Promise<void> {
  for (let attempt = 1; attempt <= attemptsMax; attempt++) {
    if (attempt > 1) note("the download was interrupted; starting again");
    await catchUp(copse, waitMs);
    if (await tryDownload(copse, file)) return;
  }
  throw new CopseError("UNAVAILABLE", `the download was interrupted ${attemptsMax} times`);
}

async function catchUp(copse: Copse, waitMs: number): Promise<void> {
  let deadline: number | null = null;
  for (;;) {
    try {
      return await copse.sync();
    } catch (error) {
      if (!isCopseError(error, "UNAVAILABLE")) throw error;
      if (performance.now() > (deadline ?? Infinity)) {
        // Without its data directory, a member can't vote, and can't be recovered later either.
        if ((await copse.stats().catch(() => null))?.dataLoss === undefined) throw error;
        return note("no majority answers, so this snapshot may lack the newest writes");
      }
      if (deadline === null) note(`${error.message}; trying again`);
      deadline ??= performance.now() + waitMs;
      await setTimeout(retryMs);
    }
  }
}

async function tryDownload(copse: Copse, file: string): Promise<boolean> {
  const out = await open(file, "w", 0o600);
  let offset = 0;
  try {
    progress("the member is writing a snapshot");
    for (let hasMore = true; hasMore;) {
      const { data, more } = await copse.snapshot(offset);
      await out.writeFile(data);
      offset += data.length;
      hasMore = more;
      progress(`saved ${offset} bytes`);
    }
    await out.sync();
    return true;
  } catch (error) {
    // A download ends with its connection.
    const isLost = offset > 0 && isCopseError(error, "BAD_ARGUMENTS");
    if (isLost || isCopseError(error, "UNAVAILABLE")) return false;
    throw error;
  } finally {
    progress("");
    await out.close();
  }
}
