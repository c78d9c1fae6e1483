/** A lock: workers take turns to raise a counter, and no number is used twice. */
import { setTimeout as work } from "node:timers/promises";
import type { Copse } from "copse/client";
import { withLock } from "copse/recipes/lock";

/** It ends when the client is closed. */
export async function takeTurns(copse: Copse, name: string): Promise<void> {
  for (let turn = 1; copse.state !== "closed"; turn++) {
    await withLock(copse, "/locks/counter", { data: name }, async ({ token, signal, guard }) => {
      const count = Number((await copse.get("/counter")).data) + 1;
      await work(1_500, null, { signal });
      // The guard makes the hub refuse this write if the lock was lost meanwhile.
      await copse.set("/counter", String(count), { guard });
      console.log(`${name}: turn ${turn}, token ${token}, count ${count}`);
    }).catch((error: unknown) => console.log(`${name} lost its turn: ${error}`));
  }
}
