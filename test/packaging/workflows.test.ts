/** GitHub's workflows and their scripts run only on GitHub, so here their linters read them. */
// @module-tag full

import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { condaPrograms } from "../support/conda.ts";
import { Process, root } from "../support/processes.ts";

it.each([
  ["actionlint", ".github/workflows", ".yml"],
  ["shellcheck", ".github", ".sh"],
])("%s accepts the files in %s", async (program, folder, ending) => {
  const tools = condaPrograms("workflows", "actionlint", "shellcheck");
  if (tools === null) return;
  const cwd = join(root, folder);
  const files = readdirSync(cwd).filter((file) => file.endsWith(ending));
  expect(files).not.toEqual([]);
  // actionlint passes each `run` to the shellcheck in PATH.
  const linter = new Process(program, files, { cwd, env: { PATH: `${tools}/bin` } });
  expect([await linter.exited, linter.out + linter.err]).toEqual([0, ""]);
});
