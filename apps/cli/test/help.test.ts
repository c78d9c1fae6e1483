/** The help fits a terminal of the usual width. */
// @module-tag ci

import type { Command } from "commander";
import { expect, it } from "vitest";
import { defineProgram } from "../src/main.ts";

function helpLinesOf(command: Command): string[] {
  let text = "";
  command.configureOutput({ getOutHelpWidth: () => 80, writeOut: (more) => (text += more) });
  command.outputHelp();
  return [...text.split("\n"), ...command.commands.flatMap(helpLinesOf)];
}

it("the help of every command fits in 80 columns", async () => {
  const { program, loadSettings } = defineProgram();
  await loadSettings();
  const lines = helpLinesOf(program);
  expect(lines).toContainEqual(expect.stringContaining("--peer-listen"));
  expect(lines.filter((line) => line.length > 80)).toEqual([]);
});
