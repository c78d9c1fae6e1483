/** Finds the programs that tests need. Root installs what is missing; other users skip the test. */

import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { afterFile } from "./after-file.ts";
import { temporaryFolder } from "./hub.ts";
import { missing } from "./missing.ts";
import { isFull } from "./sizes.ts";

/** @throws Error with the output if the program fails */
export function run(program: string, ...args: string[]): string {
  const { status, stdout, stderr, error } = spawnSync(program, args, { encoding: "utf8" });
  if (status !== 0) throw new Error(`${program} ${args.join(" ")}: ${error?.message ?? stderr}`);
  return stdout;
}

function has(program: string): boolean {
  return spawnSync("sh", ["-c", `command -v ${program}`]).status === 0;
}

function install(debianPackage: string): void {
  const flags = ["-o", "DPkg::Lock::Timeout=300", "-y", "-q"];
  if (!isFull) flags.push("--no-install-recommends");
  spawnSync("apt-get", ["install", ...flags, debianPackage], { stdio: "ignore" });
}

const isRoot = process.getuid?.() === 0 && process.platform === "linux";

function provide(what: string, isHere: () => boolean, debianPackage: string): boolean {
  if (isHere()) return true;
  if (isRoot && has("apt-get")) {
    install(debianPackage);
    if (isHere()) return true;
    spawnSync("apt-get", ["update", "-q"], { stdio: "ignore" });
    install(debianPackage);
  }
  return isHere() || missing(what, `a Debian package: apt-get install ${debianPackage}`);
}

/** Returns true if the files of a Debian package exist. If not, it skips like `missing`. */
export function mayInstall(what: string, files: readonly string[], debianPackage: string): boolean {
  return provide(what, () => files.every((file) => existsSync(file)), debianPackage);
}

type Program = readonly [program: string, debianPackage: string];

/** Returns true if these programs are in PATH. If not, it skips like `missing`. */
export function mayUse(what: string, ...programs: readonly Program[]): boolean {
  return programs.every(([program, name]) => provide(what, () => has(program), name));
}

/** `mayUse` for tests that mount disks, create namespaces or change the user. */
export function mayUseAsRoot(what: string, ...programs: readonly Program[]): boolean {
  return isRoot ? mayUse(what, ...programs) : missing(what, "root on Linux");
}

export function smallDisk(megabytes: number): string {
  const folder = temporaryFolder("disk");
  run("mount", "-t", "tmpfs", "-o", `size=${megabytes}m`, "tmpfs", folder);
  afterFile.add(async () => void run("umount", "-l", folder));
  return folder;
}
