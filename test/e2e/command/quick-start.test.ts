/** Scripts call the command many times, so its start loads only what a client needs. */
// @module-tag ci

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { root } from "../../support/processes.ts";

const bytesMax = 580_000;

it("the command starts without the code of a member", () => {
  const loaded = new Map<string, number>();
  const load = (file: string): void => {
    const code = readFileSync(join(root, "apps/cli/dist", file), "utf8");
    loaded.set(file, code.length);
    for (const [, next] of code.matchAll(/^import [^\n]*?"\.\/([^"]+)";$/gm))
      if (!loaded.has(next!)) load(next!);
  };
  load("main.js");
  expect(loaded.size).toBeGreaterThan(1);
  expect([...loaded.keys()]).not.toContain("core.js");
  expect([...loaded.values()].reduce((sum, bytes) => sum + bytes)).toBeLessThan(bytesMax);
});
