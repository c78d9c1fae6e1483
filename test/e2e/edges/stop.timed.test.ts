/** A stop paces its clients for a few seconds only, so the scene needs the CPU for itself. */
// @module-tag full

import { afterEach, expect, it } from "vitest";
import { EnsembleProcesses } from "../../support/ensemble.ts";
import { playScene } from "../../support/failure-scene.ts";
import { copse, killAll, until } from "../../support/processes.ts";

afterEach(killAll);

it("a member counts the clients of its local edges, and sends them away in steps", async () => {
  const hub = await EnsembleProcesses.start(3, {
    flagsOf: (id) => ["--edges", id === "1" ? "2" : "0"],
  });
  const [member, other] = hub.members;
  const { awayMax } = await playScene([member!.url], 380, async () => {
    await until(async () =>
      /^1 .* 381 +381 /m.test((await copse(other!.url, "member", "status")).out),
    );
    member!.process.child.kill("SIGTERM");
    await member!.process.exited;
  });
  expect(awayMax).toBeLessThan(300);
}, 120_000);
