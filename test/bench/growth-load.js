/** Measures one case of `growth-cases.js` at one size, in a heap of its own, and prints JSON. */
import { setTimeout as sleep } from "node:timers/promises";
import { connect } from "copse/client";
import { growthCases } from "./growth-cases.js";

const { url, token, name, count } = JSON.parse(process.argv[2]);
const [, setUp] = growthCases[name];
const copse = await connect(url, { token });
const path = `/jobs/growth-${process.pid}`;
await copse.create(path, null, { parents: true });

async function look() {
  // Recipes set their watches after they have resolved.
  await sleep(500);
  const { znodes, watches, subscriptions } = await copse.stats();
  const uses = [znodes, (await copse.ephemerals()).length, watches, subscriptions];
  globalThis.gc();
  return { uses, heap: process.memoryUsage().heapUsed };
}

const before = await look();
const begunAt = performance.now();
const change = await setUp({ copse, path, count, url, token });
const setUpMs = (performance.now() - begunAt) / count;
const after = await look();
const times = [];
for (let round = 0; round < 7; round++) {
  const from = performance.now();
  await change(round);
  times.push((performance.now() - from) / (change.count ?? 1));
}
console.log(
  JSON.stringify({
    setUpMs,
    changeMs: times.sort((a, b) => a - b)[3],
    heapKb: (after.heap - before.heap) / count / 1_000,
    uses: after.uses.map((used, at) => Math.max(0, used - before.uses[at]) / count),
  }),
);
await copse.close();
// Otherwise its expiring znodes would disturb the counts of later cases.
const cleaner = await connect(url, { token });
await cleaner.delete(path, { recursive: true });
await cleaner.close();
process.exit();
