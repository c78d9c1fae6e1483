/** A leader runs for 8 ms in 400. Beside other tests it would get no time, and count as down. */
// @module-tag full

import { setTimeout as sleep } from "node:timers/promises";
import { connect } from "@copse/client";
import { expect, it, onTestFinished } from "vitest";
import { EnsembleProcesses } from "../../support/ensemble.ts";
import { killAll, until } from "../../support/processes.ts";
import { copseOffline } from "../../support/written-hub.ts";

it("status names a starved leader, which gives up the lead and its clients", async () => {
  const ensemble = await EnsembleProcesses.start(3);
  const [starved, other] = [await ensemble.leader(), await ensemble.follower()];
  const writer = await connect(other.url);
  onTestFinished(() => {
    killAll();
    void writer.close();
  });
  const { child } = starved.process;
  void (async () => {
    while (child.kill("SIGSTOP")) {
      await sleep(400);
      child.kill("SIGCONT");
      await sleep(8);
    }
  })();
  const writeMs = async (): Promise<number> => {
    const from = performance.now();
    for (let count = 0; count < 5; count++) await writer.set("/", "");
    return (performance.now() - from) / 5;
  };
  expect(await writeMs()).toBeGreaterThan(200);
  await expect.poll(writeMs, { timeout: 60_000 }).toBeLessThan(50);
  await expect
    .poll(() => copseOffline("status", "--url", other.url), { timeout: 40_000, interval: 300 })
    .toMatchObject({
      code: 1,
      out: expect.stringMatching(`Member ${starved.id} is slow: .*it is starved`),
    });
  await until(async () => (await fetch(`http://127.0.0.1:${starved.port}/readyz`)).status === 503);
});
