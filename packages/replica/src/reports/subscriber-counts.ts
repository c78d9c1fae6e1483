/** Adds the answers of all members and edges up to the result of `subscribers`. */
import type { Results, SubscribersRead } from "@copse/protocol";
import type { SurveyResult } from "../ensemble/surveys.ts";
import type { Steps } from "../steps.ts";
import { Reasons, shownReasonsMax } from "./reasons.ts";
import type { SubscribersAnswer } from "./reports.ts";
import { countTrial } from "./trial-counts.ts";

export interface AskedZnode {
  readonly version: number;
  /** In buckets; null without a rollout. */
  readonly share: number | null;
}

/** @param isAdmin only admins see who the clients are */
export function* countSubscribers(
  { path, trial: wish }: SubscribersRead,
  { version, share }: AskedZnode,
  { answers, runs, missing }: SurveyResult<SubscribersAnswer>,
  isAdmin: boolean,
): Steps<Results["subscribers"]> {
  const counts = { total: 0, current: 0, behind: 0, rejected: 0, silent: 0, unknown: 0 };
  const reasons = new Reasons();
  for (const { round } of answers.values()) {
    if (round === null) continue;
    for (const name of ["current", "behind", "rejected", "silent", "unknown"] as const) {
      counts[name] += round.counts[name];
      counts.total += round.counts[name];
    }
    for (const reason of round.reasons) reasons.add(reason);
  }
  const lists = [...answers.values()].map(({ participants }) => participants);
  const tried = share === null ? null : yield* countTrial(lists, share, wish?.lowest ?? 0);
  for (const reason of tried?.reasons.top(shownReasonsMax) ?? []) reasons.add(reason);
  const shown = {
    path,
    version,
    ...counts,
    reasons: reasons.top(shownReasonsMax, isAdmin),
    missing,
    canary: tried?.shown ?? null,
  };
  if (tried === null || wish === null) return shown;
  const ofCanary = tried.reasons.top(shownReasonsMax, isAdmin);
  return { ...shown, trial: { ...tried.trial, reasons: ofCanary, answered: runs } };
}
