/** Commands in the project of a user, who installs the last commit from git. */
import { execFileSync } from "node:child_process";
import { delimiter } from "node:path";
import { expect } from "vitest";
import { Process, root } from "./processes.ts";

const commit = execFileSync("git", ["rev-parse", "HEAD"], { cwd: root, encoding: "utf8" }).trim();
export const gitUrl = `git+file://${root}#${commit}`;

/** The environment of a user, without the clone's commands and the settings of `npm test`. */
export const userEnv = {
  ...Object.fromEntries(
    Object.entries(process.env).filter(
      ([name]) => !/^(npm_|NODE_(?!EXTRA)|VITEST|COPSE_)/.test(name),
    ),
  ),
  NEXT_TELEMETRY_DISABLED: "1",
  PATH: process.env["PATH"]!.split(delimiter)
    .filter((folder) => !folder.startsWith(root))
    .join(delimiter),
};

export async function runIn(
  cwd: string,
  program: string,
  ...args: readonly string[]
): Promise<string> {
  const ran = new Process(program, args, { cwd, env: userEnv });
  ran.child.stdin!.end();
  expect(await ran.exited, ran.out + ran.err).toBe(0);
  return ran.out.trim();
}

/** The text that the `help` of an error leads to. */
export function helpPageIn(project: string): Promise<string> {
  const code = `import { readFileSync } from "node:fs"; import { CopseError } from "copse/client";
    console.log(readFileSync(new URL(new CopseError("NO_NODE", "").help, import.meta.url), "utf8"));`;
  return runIn(project, process.execPath, "--input-type=module", "--eval", code);
}
