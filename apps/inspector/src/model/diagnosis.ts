/** The hub's diagnosis, which the header and the overview share so that they always agree. */

import {
  diagnose,
  gatherFacts,
  type HubFacts,
  type Problem,
  type WorkRows,
} from "@copse/analysis/diagnosis";
import type { Copse } from "@copse/client";
import { noteHubTime } from "../parts/wording.ts";

export interface Diagnosis extends Pick<HubFacts, "members" | "isAdmin"> {
  readonly problems: readonly Problem[];
  readonly totals: WorkRows["totals"];
  /** Their clients are in no member's count of connections. */
  readonly hasEdges: boolean;
}

export async function examine(copse: Copse): Promise<Diagnosis> {
  const facts = await gatherFacts(copse);
  const { members, isAdmin, time } = facts;
  noteHubTime(time);
  // An editor gets no all-clear, but needs no warning about being an editor.
  const problems = diagnose(facts).filter(({ kind }) => isAdmin || kind !== "unchecked");
  return {
    members,
    isAdmin,
    problems,
    totals: facts.work?.totals,
    hasEdges: facts.edges !== undefined,
  };
}
