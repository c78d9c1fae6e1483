/**
 * Moments as people type them, and as `history` prints them. A printed time selects the state of
 * its line: whole seconds mean the end of that second.
 */
import { endOfSecond, isFuture, secondMs } from "@copse/analysis/moments";
import type { Copse } from "@copse/client";
import { history, type When } from "@copse/client/history";
import { durationMs } from "@copse/server/duration";
import { UsageError } from "../exit-code.ts";
import { shellWord } from "../terminal/terminal.ts";
import { missingHistoryOf } from "../writing/history-policy.ts";

const wanted = "a zxid, a time such as 2026-12-31T18:00, how long ago (10m, 2h, 3d), or v3";

/** Returns null unless the text is a zxid, or an ETag of `/v1/znodes`, which begins with one. */
export function zxidIn(text: string): number | null {
  const [, zxid] = /^(?:W\/)?"?(\d+)(?:-[\da-z]{8,9})?"?$/.exec(text.trim()) ?? [];
  return zxid === undefined ? null : Number(zxid);
}

/**
 * Like `momentOf`, for a command that would find nothing after a moment in the future.
 * @throws UsageError
 */
export async function pastMomentOf(copse: Copse, path: string, text: string): Promise<When> {
  const when = await momentOf(copse, path, text);
  if (typeof when !== "number") {
    const { time } = await history(copse, path, { limit: 1, data: false });
    if (!isFuture(when, time)) return when;
    throw new UsageError(`${text} is in the future: expected ${wanted}`);
  }
  if (when > copse.zxid) await copse.sync();
  if (when <= copse.zxid) return when;
  throw new UsageError(`${text} is beyond the newest zxid, ${copse.zxid}: expected ${wanted}`);
}

/** "Ago" is by the state's time; `v3` is the newest state with version 3. */
export async function momentOf(copse: Copse, path: string, text: string): Promise<When> {
  const zxid = zxidIn(text);
  if (zxid !== null) return zxid;
  const agoMs = durationMs(text, null);
  if (agoMs !== null) {
    const { time } = await history(copse, path, { limit: 1, data: false });
    return new Date(time - agoMs);
  }
  const version = /^v(\d+)$/.exec(text)?.[1];
  if (version !== undefined) return zxidOfVersion(copse, path, Number(version));
  // JavaScript reads a date without a time as UTC, and every other time as local.
  const time = new Date(/^\d{4}-\d\d-\d\d$/.test(text) ? `${text}T00:00` : text);
  // JavaScript reads "1.5" as a day in 2001.
  if (Number.isNaN(time.getTime()) || Number.isFinite(Number(text)))
    throw new UsageError(`${text} is not a point in history: expected ${wanted}`);
  const hasWholeSeconds = /\d:\d\d:\d\d(?![.\d])/.test(text);
  return hasWholeSeconds ? endOfSecond(time) : time;
}

/** A time has milliseconds if a later one of `all` is in the same second. */
export function shownTimes(all: readonly number[]): (time: number) => string {
  const secondOf = (time: number): number => time - (time % secondMs);
  const latest = new Map(all.toSorted((a, b) => a - b).map((time) => [secondOf(time), time]));
  return (time) => {
    const local = new Date(time).toLocaleString("sv");
    // An hour occurs twice when summer time ends.
    if (new Date(local).getTime() !== secondOf(time)) return new Date(time).toISOString();
    const isLast = (latest.get(secondOf(time)) ?? time) <= time;
    return isLast ? local : `${local}.${String(time % secondMs).padStart(3, "0")}`;
  };
}

async function zxidOfVersion(copse: Copse, path: string, version: number): Promise<number> {
  const all = { data: false, limit: Number.MAX_SAFE_INTEGER };
  const { changes, policy } = await history(copse, path, all);
  const made = changes.find(({ is }) => is?.version === version);
  if (made !== undefined) return made.zxid;
  const replaced = changes.findLast(({ was }) => was?.version === version);
  if (replaced !== undefined) return replaced.zxid - 1;
  const missing = await missingHistoryOf(copse, path, policy);
  const why =
    missing === null
      ? `; copse history ${shellWord(path)} lists what is kept`
      : `, because ${missing}`;
  throw new UsageError(`${path} has no version ${version} in its history${why}`);
}
