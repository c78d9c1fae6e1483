/**
 * Finds repositories, and runs git in them.
 *
 * Invariants:
 * - Only a folder without any repository is outside git. A git that fails inside a repository is an
 *   error, because ignored files would be applied.
 * - Git answers in a hook as it does in a shell.
 */
import { type SpawnSyncReturns, spawnSync } from "node:child_process";
import { existsSync, realpathSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { UsageError } from "../exit-code.ts";

const outputBytesMax = 1_073_741_824;
/** Git sets these variables for a hook's own repository. Settings and credentials are kept. */
const localVariable =
  /^GIT_(\w*(DIR|WORK_TREE|OBJECT_DIRECTOR(Y|IES)|PREFIX|PATHSPECS)|(INDEX|SHALLOW|GRAFT)_FILE|NAMESPACE|QUARANTINE_PATH)$/;

/** The top of the nearest work tree at or above this real path. */
export function repositoryOf(path: string): string | null {
  if (existsSync(join(path, ".git")) || path === namedWorkTree()) return path;
  return path === dirname(path) ? null : repositoryOf(dirname(path));
}

/** The checkout of a bare repository has no `.git`, so only these variables link the two. */
function namedWorkTree(): string | null {
  const { GIT_DIR: directory, GIT_WORK_TREE: tree } = process.env;
  return directory && tree && existsSync(tree) ? realpathSync.native(tree) : null;
}

/** @param top from `repositoryOf` */
export function git(top: string, words: readonly string[], input = ""): SpawnSyncReturns<Buffer> {
  const { GIT_DIR: directory = "" } = process.env;
  const env = {
    ...Object.fromEntries(
      Object.entries(process.env).filter(([name]) => !localVariable.test(name)),
    ),
    ...(!existsSync(join(top, ".git")) && { GIT_DIR: resolve(directory), GIT_WORK_TREE: top }),
    GIT_CEILING_DIRECTORIES: dirname(top),
    GIT_OPTIONAL_LOCKS: "0",
    LC_ALL: "C",
  };
  const options = { env, maxBuffer: outputBytesMax, ...(input === "" ? {} : { input }) };
  return spawnSync("git", ["-C", top, ...words], options);
}

/** @throws UsageError */
export function outputOf(top: string, words: readonly string[], input = ""): Buffer {
  const ran = git(top, words, input);
  if (ran.status !== 0) throw failure(top, ran);
  return ran.stdout;
}

/** For a command with `-z`. @throws UsageError */
export function linesOf(top: string, words: readonly string[]): string[] {
  return String(outputOf(top, words)).match(/[^\0]+/g) ?? [];
}

export function failure(top: string, { error, stderr }: SpawnSyncReturns<Buffer>): UsageError {
  const why = error?.message ?? String(stderr).trim().replace(/\s+/g, " ");
  return new UsageError(
    `${top} is a git repository, but git has failed, so its ignored files are unknown: ${why}. Install or repair git, or use a copy of the folder outside the repository`,
  );
}
