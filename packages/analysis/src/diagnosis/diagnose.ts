/**
 * Turns the facts of all members into a list of problems, for the inspector and `copse status`.
 *
 * Invariants: it is pure, and the list is empty only if everything could be checked.
 */

import type { RejectedValue } from "@copse/client/subscribers";
import { budgetProblems } from "./budgets.ts";
import type { HubFacts } from "./facts.ts";
import { spareOf } from "./links.ts";
import { lockProblems, silentHolders } from "./locks.ts";
import { alertProblems, edgeProblems, memberProblems, warningProblems } from "./members.ts";
import type { Problem } from "./problem.ts";
import { refusalProblems } from "./refusals.ts";
import { commandOf, countOf, quoted, told } from "./wording.ts";
import { workProblems } from "./work.ts";

/** If fewer subscribers reject a value, they are probably tabs with old code. */
const rejectingShareMin = 1 / 4;

const withoutRights: Problem = {
  kind: "unchecked",
  severity: "warning",
  text: "Not checked: disks, clients, locks and jobs, because only admins may see them",
  remedy: "Use an admin's token.",
};

/** Errors come first, and notes last. */
export function diagnose(facts: HubFacts): readonly Problem[] {
  const { members, isAdmin, time, queues = [], rejected = [], silent, work } = facts;
  if (!isAdmin) return [...memberProblems(members, false), withoutRights];
  const problems = [
    ...memberProblems(members, true, facts.secondHubs),
    ...edgeProblems(facts),
    ...refusalProblems(facts),
    ...budgetProblems(facts),
    ...alertProblems(facts),
    ...rejected.map(rejectedValue),
    ...lockProblems(queues, time),
    ...(work === undefined ? [] : workProblems(work, time)),
    ...warningProblems(members),
    // Without a majority no session ends.
    ...(silent === undefined || spareOf(members) < 0 ? [] : silentHolders(silent)),
    ...facts.unanswered.map((what) => ({
      ...withoutRights,
      text: `Not checked: ${what}`,
      remedy: "Try again.",
    })),
  ];
  const rankOf = ({ severity }: Problem): number => ["error", "warning", "note"].indexOf(severity);
  return problems.sort((one, other) => rankOf(one) - rankOf(other));
}

function rejectedValue({ path, mzxid, count, reason = "", share }: RejectedValue): Problem {
  // The share is counted by a second question, which a member may have missed.
  const isCounted = share !== undefined && share.rejecting >= count;
  const part = isCounted
    ? `${share.rejecting.toLocaleString("en")} of ${countOf(share.subscribers, "subscriber")}`
    : countOf(count, "subscriber");
  const about = {
    kind: "value",
    ...told(`${path}: ${part} can't use its value`, quoted(reason), ". "),
    path,
  } as const;
  if (!isCounted || share.programs > 0 || share.rejecting >= share.subscribers * rejectingShareMin)
    return { ...about, severity: "error", remedy: "Undo the change, or correct the value.", mzxid };
  const remedy = "The others don't reject it, so check whether these run old code.";
  return { ...about, severity: "note", remedy, commands: [commandOf("subscribers", path)] };
}
