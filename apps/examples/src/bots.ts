/** Bots that each need exactly one worker. A worker prints its bots whenever they change. */
import { once } from "node:events";
import type { Copse } from "copse/client";
import { type Owner, own } from "copse/recipes/own";

export function runBots(copse: Copse, name: string, count: number): Owner {
  const bots = own(
    copse,
    "/jobs/bots",
    { data: name, partitions: count },
    async (_bot, { signal }) => {
      // A real bot would keep its connection to a chat service open here.
      await once(signal, "abort");
    },
  );
  bots.keys.subscribe((keys) => {
    if (keys.length > 0) console.log(`${name} runs the bots ${keys.join(" ")}`);
  });
  return bots;
}
