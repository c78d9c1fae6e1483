/** Times in the history, as people give them to the command and the inspector. */
import type { Copse } from "@copse/client";
import { history } from "@copse/client/history";

export const secondMs = 1_000;

/** Clocks differ, and a time with whole seconds means the end of that second. */
const aheadMsMax = 60_000;
const suspectsMax = 20;

/** The time that is shown for a change has whole seconds, and selects the state after it. */
export function endOfSecond(time: Date): Date {
  return new Date(time.getTime() + secondMs - 1);
}

/** @param hubTime the time of the hub's last txn */
export function isFuture(time: Date, hubTime: number): boolean {
  return time.getTime() > Math.max(hubTime, Date.now()) + aheadMsMax;
}

/**
 * The first second whose state the history has. The hub says only whether it has a given time.
 * @param from a time that it lacks
 * @param to a time that it has
 */
export async function reachOf(copse: Copse, path: string, from: Date, to: number): Promise<Date> {
  let [lacked, had] = [Math.max(0, Math.floor(+from / secondMs)), Math.floor(to / secondMs)];
  while (had - lacked > 1) {
    const second = Math.floor((lacked + had) / 2);
    const sinceTime = +endOfSecond(new Date(second * secondMs));
    const { since } = await history(copse, path, {
      scope: "tree",
      sinceTime,
      limit: 1,
      data: false,
    });
    if (since == null) lacked = second;
    else had = second;
  }
  return new Date(had * secondMs);
}

/**
 * The descendant whose history is shorter than that of the rest of the subtree, or null. It is
 * usually the znode that has changed most often, so only those are asked.
 */
export async function shortestBelow(copse: Copse, path: string): Promise<string | null> {
  const { changes, complete } = await history(copse, path, { scope: "tree", data: false });
  const counts = new Map<string, number>();
  for (const change of changes) counts.set(change.path, (counts.get(change.path) ?? 0) + 1);
  const busiest = [...counts].sort(([, one], [, other]) => other - one).slice(0, suspectsMax);
  for (const at of [path, ...busiest.map(([own]) => own)]) {
    const own = await history(copse, at, { limit: 1, data: false }).catch(() => null);
    if (own?.complete === complete) return at === path ? null : at;
  }
  return null;
}
