/** Under `copse dev -- node --watch`, a worker that never cleans up runs soon after each save. */
// @module-tag full

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { command, freePort, killAll, Process, root } from "../../support/processes.ts";

afterEach(killAll);

const appOf = (version: number): string => `
  import { once } from "node:events";
  import { connect } from "${root}/packages/client/src/index.ts";
  import { schedule } from "${root}/packages/recipes/src/cron.ts";
  import { own } from "${root}/packages/recipes/src/own.ts";
  const copse = await connect(process.env.COPSE_URL);
  schedule(copse, "/cron", "* * * * * *", () => console.log("cron ${version}"));
  schedule(copse, "/slow", "* * * * * *", ({ signal }) => {
    console.log("slow ${version}");
    return once(signal, "abort");
  });
  own(copse, "/bots", { partitions: 1 }, (_key, { signal }) => {
    console.log("own ${version}");
    return once(signal, "abort");
  });`;

it("cron and own run within three seconds of each save, and of a new start", async () => {
  const cwd = temporaryFolder("watched");
  const args = [
    command,
    "dev",
    "--port",
    `${await freePort()}`,
    "--",
    "node",
    "--watch",
    "app.mjs",
  ];
  const save = (version: number): void => writeFileSync(join(cwd, "app.mjs"), appOf(version));
  save(0);
  let dev = new Process(process.execPath, args, { cwd });
  const times = { cron: [] as number[], slow: [] as number[], own: [] as number[] };
  const measure = async (version: number): Promise<void> => {
    await dev.printed(/serves/);
    const begunAt = performance.now();
    const waits = Object.entries(times).map(async ([recipe, list]) => {
      await dev.printed(new RegExp(`${recipe} ${version}`));
      list.push(Math.round(performance.now() - begunAt));
    });
    await Promise.all(waits);
  };
  await measure(0);
  for (const version of [1, 2, 3, 4, 5]) {
    save(version);
    await measure(version);
  }
  dev.child.kill();
  await dev.exited;
  dev = new Process(process.execPath, args, { cwd });
  await measure(5);
  console.log(`ms after the start, five saves and a new start: ${JSON.stringify(times)}`);
  expect(Math.max(...times.cron)).toBeLessThan(3_000);
  expect(Math.max(...times.slow)).toBeLessThan(3_000);
  expect(Math.max(...times.own)).toBeLessThan(3_000);
});
