/** Programs from conda-forge that Debian lacks or has only in older versions. */

import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { missing } from "./missing.ts";
import { root } from "./processes.ts";

export function otherNode(version: number): string | null {
  return condaPrograms(`node-${version}`, `nodejs=${version}`);
}

/**
 * Installs these packages once for each clone, and returns their folder.
 * @returns null if micromamba is missing, which skips like `missing`
 */
export function condaPrograms(name: string, ...packages: readonly string[]): string | null {
  const folder = join(root, "test/.artifacts", name);
  const isHere = (): boolean => existsSync(join(folder, "conda-meta/history"));
  const source = ["-c", "conda-forge", "--override-channels", ...packages];
  const { error, status, stderr } = isHere()
    ? { status: 0 }
    : spawnSync("micromamba", ["create", "-y", "-q", "-p", folder, ...source], {
        encoding: "utf8",
      });
  if (status === 0) return folder;
  if (error === undefined) throw new Error(`${name} is not installed: ${stderr}`);
  missing(name, "micromamba, which installs programs from conda-forge");
  return null;
}
