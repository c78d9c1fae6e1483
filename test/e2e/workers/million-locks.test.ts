/** A hub from `copse init` after many keys and sessions. `COPSE_SCALE=5` is a million keys. */
// @module-tag full

import { join } from "node:path";
import { connect } from "@copse/client";
import { withLock } from "@copse/recipes/lock";
import { afterEach, expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { initHub } from "../../support/init-hub.js";
import { command, freePort, killAll, Process } from "../../support/processes.ts";
import { sized } from "../../support/sizes.ts";

afterEach(killAll);

const heapOnSignal = `let count = 0; process.on("SIGUSR2", () => { gc(); gc(); console.log("heap", ++count, process.memoryUsage().heapUsed); });`;

async function startHub() {
  const port = await freePort();
  const { flags, tokenOf } = initHub(join(temporaryFolder("million"), "hub"), port);
  const node = ["--expose-gc", "--import", `data:text/javascript,${heapOnSignal}`];
  const hub = new Process(process.execPath, [...node, command, "serve", ...flags]);
  await hub.printed(/copse serves/);
  let looks = 0;
  const heapBytes = async (): Promise<number> => {
    hub.child.kill("SIGUSR2");
    return Number((await hub.printed(new RegExp(`heap ${++looks} (\\d+)\n`)))[1]);
  };
  return { url: `ws://127.0.0.1:${port}`, token: tokenOf("worker"), heapBytes };
}

async function repeat(times: number, loops: number, work: () => Promise<unknown>): Promise<void> {
  let left = times;
  const loop = async (): Promise<void> => {
    while (left-- > 0) await work();
  };
  await Promise.all(Array.from({ length: loops }, loop));
}

const megabytes = (heaps: readonly number[]): string =>
  heaps.map((bytes) => (bytes / 1e6).toFixed(1)).join(", ");

it("many keys leave the tree and the heap as they were", { timeout: 1_800_000 }, async () => {
  const { url, token, heapBytes } = await startHub();
  const copse = await connect(url, { token });
  const keysEach = sized(0, 20_000);
  let key = 0;
  const heaps: number[] = [];
  // The first ones fill the member's bounded buffers of recent changes and entries.
  for (let part = 0; part < 10; part++) {
    await repeat(keysEach, 64, () =>
      withLock(copse, `/locks/user/${key++}/cart`, {}, async () => {}),
    );
    heaps.push(await heapBytes());
  }
  console.log(`MB of heap after each ${keysEach} locks: ${megabytes(heaps)}`);
  expect([key, await copse.count("/locks")]).toEqual([10 * keysEach, 0]);
  // The log in memory grows until each snapshot, so the lowest of several looks counts.
  expect(Math.min(...heaps.slice(-4)) - Math.min(...heaps.slice(0, 4))).toBeLessThan(3_000_000);
  await copse.close();
});

it("short sessions, as serverless functions open them, let the heap level off", {
  timeout: 1_800_000,
}, async () => {
  const { url, token, heapBytes } = await startHub();
  let key = 0;
  const sessionsEach = sized(0, 1_800);
  const invoke = async (): Promise<void> => {
    const copse = await connect(url, { token, connectTimeoutMs: 120_000 });
    await withLock(copse, `/locks/order/${key++}`, {}, async () => {});
    await copse.close();
  };
  const heaps: number[] = [];
  for (let part = 0; part < 8; part++) {
    await repeat(sessionsEach, 16, invoke);
    heaps.push(await heapBytes());
  }
  console.log(`MB of heap after each ${sessionsEach} sessions: ${megabytes(heaps)}`);
  expect(Math.min(...heaps.slice(-3)) - Math.min(...heaps.slice(2, 5))).toBeLessThan(2_000_000);
});
