/**
 * Turns the facts of all members into a list of problems, for the inspector and `copse status`.
 *
 * Invariants: it is pure, and the list is empty only if everything could be checked.
 */

import type { RejectedValue } from "@copse/client/subscribers";
import type { HubFacts } from "./facts.ts";
import { spareOf } from "./links.ts";
import { lockProblems, silentHolders } from "./locks.ts";
import { alertProblems, edgeProblems, memberProblems, warningProblems } from "./members.ts";
import type { Problem } from "./problem.ts";
import { refusalProblems } from "./refusals.ts";
import { countOf } from "./wording.ts";
import { workProblems } from "./work.ts";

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
    ...memberProblems(members, true),
    ...edgeProblems(facts),
    ...refusalProblems(facts),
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

function rejectedValue({ path, mzxid, count, reason }: RejectedValue): Problem {
  const text = `${path}: ${countOf(count, "subscriber")} can't use its value. ${reason}`;
  return {
    kind: "value",
    severity: "error",
    text,
    remedy: "Undo the change, or correct the value.",
    path,
    mzxid,
  };
}
