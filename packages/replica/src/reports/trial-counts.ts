/**
 * Counts the participants of a rollout in its two groups, for the present hold. `copse subscribers`
 * shows these counts, and the driver of a rollout reads the canary group's.
 *
 * Invariant: a reporter counts once in each group, with the trouble of all its participants.
 */
import type { GroupCounts, ShownCanary, ShownTrial } from "@copse/protocol";
import { buckets } from "@copse/protocol/internal";
import type { Steps } from "../steps.ts";
import { causeOf, mark } from "./participant-record.ts";
import { Reasons } from "./reasons.ts";
import { linesPerStep, type Sighting } from "./sightings.ts";

export interface TrialCounts {
  readonly shown: ShownCanary;
  readonly trial: Pick<ShownTrial, "canary">;
  /** The reasons of the canary group, in the whole rollout. */
  readonly reasons: Reasons;
}

export function* countTrial(sightings: readonly Sighting[], share: number): Steps<TrialCounts> {
  /** The marks of each reporter. */
  const canary = new Map<string, number>();
  const control = new Map<string, number>();
  const reasons = new Reasons();
  const hasReason = new Set<string>();
  /** One message for all errors with the same cause. */
  const examples = new Map<string, string>();
  for (const [
    at,
    { id, bucket, marks, reporter: address, reason, client },
  ] of sightings.entries()) {
    if (at % linesPerStep === linesPerStep - 1) yield;
    const reporter = address === "" ? id : address;
    if (marks & mark.chosen && reason !== undefined && !hasReason.has(reporter)) {
      hasReason.add(reporter);
      const cause = marks & mark.rejected ? reason : causeOf(reason);
      if (!examples.has(cause)) examples.set(cause, reason);
      reasons.addOne(examples.get(cause)!, client, address);
    }
    if (marks & mark.earlier) continue;
    const group = bucket < share ? canary : control;
    group.set(reporter, (group.get(reporter) ?? 0) | marks);
  }
  yield;
  const { total, ...trouble } = countsOf(canary);
  return {
    shown: {
      share: Math.round((share / buckets) * 10_000) / 100,
      showing: count(canary, mark.showing),
      ...trouble,
      control: countsOf(control),
    },
    trial: { canary: { total, ...trouble } },
    reasons,
  };
}

function countsOf(group: ReadonlyMap<string, number>): GroupCounts {
  return {
    total: group.size,
    rejected: count(group, mark.rejected),
    failed: count(group, mark.failed),
    lost: count(group, mark.lost),
  };
}

function count(group: ReadonlyMap<string, number>, wanted: number): number {
  let found = 0;
  for (const marks of group.values()) if ((marks & wanted) !== 0) found++;
  return found;
}
