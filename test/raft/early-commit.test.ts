/** Spin visits every state of the model of early commit, and finds each planted bug. */
// @module-tag ci

import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { describe, expect, it } from "vitest";
import { temporaryFolder } from "../support/hub.ts";
import { mayUse } from "../support/machine.ts";
import { sampled } from "../support/sizes.ts";

const model = join(import.meta.dirname, "early-commit.pml");
const bounds = [
  { terms: 2, entries: 3 },
  { terms: 3, entries: 2 },
];
const run = promisify(execFile);

/** Returns Spin's report. */
async function search(terms: number, entries: number, ...bugs: string[]): Promise<string> {
  const inFolder = { cwd: temporaryFolder("spin") };
  const macros = [`TERMS=${terms}`, `ENTRIES=${entries}`, ...bugs].map((name) => `-D${name}`);
  await run("spin", [...macros, "-a", model], inFolder);
  await run("gcc", ["-O1", "-w", "-DSAFETY", "-DNOREDUCE", "-o", "pan", "pan.c"], inFolder);
  return (await run("./pan", ["-n"], inFolder)).stdout;
}

describe.runIf(mayUse("the model", ["spin", "spin"], ["gcc", "gcc"]))("early commit", () => {
  it.each(sampled(bounds))(
    "is safe in $terms terms with logs of $entries",
    async ({ terms, entries }) => {
      const report = await search(terms, entries);
      expect(report).toContain("errors: 0");
      expect(report).not.toMatch(/not completed|too small|out of memory/);
    },
  );

  it.each(
    sampled([
      { bug: "BEFORE_SYNC", broken: "keepsCommitted" },
      { bug: "LATER_TERM", broken: "isReadFresh" },
      { bug: "BLIND_BARRIER", broken: "isReadFresh" },
    ]),
  )("with the bug $bug violates $broken", async ({ bug, broken }) => {
    expect(await search(3, 2, bug)).toContain(`assertion violated ${broken}`);
  });
});
