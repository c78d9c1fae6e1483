/**
 * A snapshot of a large tree delays no client, and a restart loads it all. The bench reports the
 * times.
 */
// @module-tag full

import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { command, freePort, root } from "../../support/processes.ts";
import { sized } from "../../support/sizes.ts";

const znodes = sized(100_000, 250_000);
/** The goal is 20 ms per turn, but a test's machine may be busy. */
const turnMsMax = 100;

it(`stores ${znodes} znodes, saves snapshots in short turns, and restarts after kill -9`, async () => {
  const settings = {
    system: "copse",
    znodes,
    folder: temporaryFolder("size"),
    command,
    port: (await freePort()) - 1,
  };
  const out = execFileSync(
    process.execPath,
    [join(root, "test/bench/size.js"), JSON.stringify(settings)],
    {
      encoding: "utf8",
      maxBuffer: 1e8,
    },
  );
  const figures = JSON.parse(out) as { znodes: number; longestTurnWhileSnapshotMs: number };
  expect(figures.znodes).toBeGreaterThanOrEqual(znodes);
  expect(figures.longestTurnWhileSnapshotMs).toBeGreaterThan(0);
  expect(figures.longestTurnWhileSnapshotMs).toBeLessThan(turnMsMax);
});
