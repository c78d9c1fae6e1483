/** The tests of the server pass on the newest LTS of Node, too. */
import { delimiter, join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { otherNode, otherNodes } from "../support/conda.ts";
import { killAll, Process, root } from "../support/processes.ts";

const newest = otherNodes.at(-1)!;
const parts = [
  ...["packages/server", "packages/buffers", "test/protocol", "test/exactly-once"],
  ...["ensemble.quick", "durability.quick", "certificates", "init"].map(
    (name) => `test/e2e/${name}.test.ts`,
  ),
];

afterAll(killAll);

it(`on Node ${newest}: ${parts.join(", ")}`, { timeout: 1_800_000 }, async () => {
  const folder = otherNode(newest);
  if (folder === null) return;
  const own = Object.entries(process.env).filter(
    ([name]) => !/^(VITEST|COPSE_FULL|COPSE_TEST_)/.test(name),
  );
  const PATH = [join(folder, "bin"), process.env["PATH"]].join(delimiter);
  const vitest = join(root, "node_modules/vitest/vitest.mjs");
  const tests = new Process(
    join(folder, "bin/node"),
    [vitest, "run", "--config", "test/vitest.config.ts", ...parts],
    { env: { ...Object.fromEntries(own), PATH, NO_COLOR: "1" } },
  );
  expect([await tests.exited, tests.out.slice(-4_000)], tests.err.slice(-4_000)).toEqual([
    0,
    expect.stringMatching(/Tests +\d{3,} passed/),
  ]);
});
