/**
 * A member's pace is what it has measured of its disk and its links. From the paces of all voters,
 * each member can tell how long a commit would take with any of them as the leader.
 */
import type { MemberPace } from "@copse/protocol";
import { record } from "../peers/peer-fields.ts";

/** The newest round trips of a link, which span about five seconds. */
export const samplesKept = 20;
/** Milliseconds without an answer, after which a disk counts for no majority, and as hanging. */
export const diskLateMs = 2_000;
export const diskHangsMs = 10_000;
/** A member is remote if the round trip to a majority takes this long. */
export const remoteMs = 250;
/** Milliseconds for which a difference in speed must last before anything moves. */
export const lastingMs = 20_000;

/** The time until a majority has answered, given the time of each voter. */
export function majorityMs(timesMs: readonly number[]): number {
  const sorted = [...timesMs].sort((a, b) => a - b);
  return sorted[Math.floor(sorted.length / 2)] ?? Number.POSITIVE_INFINITY;
}

export function roundedMs(ms: number): number {
  return Math.round(ms * 100) / 100;
}

/** @throws Error if a field is not valid */
export function decodePace(given: unknown): MemberPace {
  const { diskMs, diskStalledMs, linksMs, isBusy, pauseMs } = record(given);
  const links = Object.entries(record(linksMs)).map(([id, ms]) => [id, duration(ms)]);
  return {
    diskMs: diskMs === null ? null : duration(diskMs),
    diskStalledMs: duration(diskStalledMs),
    linksMs: Object.fromEntries(links),
    isBusy: isBusy === true,
    ...(pauseMs !== undefined && { pauseMs: duration(pauseMs) }),
  };
}

function duration(value: unknown): number {
  if (typeof value !== "number" || !Number.isFinite(value) || value < 0)
    throw new Error("a peer's message holds a number that is not a valid duration");
  return value;
}
