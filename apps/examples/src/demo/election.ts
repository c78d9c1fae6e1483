/** Leader election: one worker leads, and the next takes over when it fails. */
import { once } from "node:events";
import type { Copse } from "copse/client";
import { type Candidate, lead } from "copse/recipes/election";

export function runForLeader(copse: Copse, name: string): Candidate {
  return lead(copse, "/election/scheduler", { data: name }, async ({ signal }) => {
    console.log(`${name} leads`);
    // The leader's work goes here. It must stop when the signal aborts.
    await once(signal, "abort");
  });
}
