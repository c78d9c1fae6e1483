/** Leader election: one worker leads, and the next takes over when it fails. */
import { once } from "node:events";
import type { Copse } from "@copse/client";
import { election } from "@copse/recipes/election";

export async function runForLeader(copse: Copse, name: string): Promise<void> {
  for await (const { signal } of election(copse, "/election/scheduler", { data: name })) {
    console.log(`${name} leads`);
    // The leader's work goes here. It must stop when the signal aborts.
    if (!signal.aborted) await once(signal, "abort");
  }
}
