/** The runs of a cron job in words. Its workers are the children of its znode. */
import type { Stat } from "@copse/client";
import { Cron } from "croner";
import { type CronState, failureOf, lastRunOf } from "../parts/kinds.ts";
import { ageOf, hubTime, spanOf } from "../parts/wording.ts";

export function runsOf(
  state: CronState,
  stat: Stat,
): { last: string; next: string; error: string | null } {
  return { last: lastOf(state, stat), next: nextOf(state, stat), error: failureOf(state) };
}

function lastOf(state: CronState, { version, numChildren }: Stat): string {
  const { begun, ended, attempt } = state;
  const at = Date.parse(begun);
  // Before the first run, both times are the start of the first worker. Runs are at whole seconds.
  if (version <= 1 || at % 1_000 !== 0) return "not yet";
  if (begun === ended) {
    const run = lastRunOf(state);
    const how = run?.outcome === "failed" ? "failed after" : "took";
    return `${ageOf(at)} ago${run === undefined ? "" : `, ${how} ${spanOf(run.durationMs)}`}`;
  }
  const how = numChildren === 0 ? "interrupted" : "not finished";
  return `${ageOf(at)} ago, ${how}${attempt > 1 ? ` (attempt ${attempt})` : ""}`;
}

function nextOf({ expression, timeZone = "UTC" }: CronState, { numChildren }: Stat): string {
  if (numChildren === 0) return "none, no worker is connected";
  if (expression === undefined) return "unknown";
  try {
    const next = new Cron(expression, { timezone: timeZone }).nextRun(new Date(hubTime()));
    if (next === null) return "never";
    const leftMs = next.getTime() - hubTime();
    return `in ${leftMs < 10_000 ? `${Math.ceil(leftMs / 1_000)} s` : spanOf(leftMs)}`;
  } catch {
    return "unknown";
  }
}
