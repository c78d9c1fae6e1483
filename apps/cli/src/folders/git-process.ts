/**
 * Runs git.
 *
 * Invariant: a git that fails inside a repository is an error, because ignored files would be
 * applied.
 */
import { type SpawnSyncReturns, spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { UsageError } from "../exit-code.ts";

const outputBytesMax = 1_073_741_824;

/** The nearest folder at or above this absolute path that has `.git`. */
export function repositoryOf(path: string): string | null {
  if (existsSync(join(path, ".git"))) return path;
  return path === dirname(path) ? null : repositoryOf(dirname(path));
}

/** @param variables undefined removes a variable from git's environment */
export function git(
  folder: string,
  words: readonly string[],
  input = "",
  variables: NodeJS.ProcessEnv = {},
): SpawnSyncReturns<Buffer> {
  const env = { ...process.env, LC_ALL: "C", GIT_OPTIONAL_LOCKS: "0", ...variables };
  const options = { env, maxBuffer: outputBytesMax, ...(input === "" ? {} : { input }) };
  return spawnSync("git", ["-C", folder, ...words], options);
}

export function failure(folder: string, { error, stderr }: SpawnSyncReturns<Buffer>): UsageError {
  const why = error?.message ?? String(stderr).trim().replace(/\s+/g, " ");
  return new UsageError(
    `${folder} is in a git repository, but git has failed, so its ignored files are unknown: ${why}. Install or repair git, or use a copy of the folder outside the repository`,
  );
}
