/** Installs programs and changes the machine if the test is allowed to, and reports it if not. */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { afterFile } from "./after-file.ts";
import { temporaryFolder } from "./hub.ts";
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

/** Installs the Debian package if a file is missing and it may. Returns true if the files exist. */
export function mayInstall(what: string, files: readonly string[], debianPackage: string): boolean {
  const isHere = (): boolean => files.every((file) => existsSync(file));
  const isDebian = process.getuid?.() === 0 && has("apt-get");
  if (!isHere() && isDebian) install(debianPackage);
  if (!isHere() && isDebian) {
    spawnSync("apt-get", ["update", "-q"], { stdio: "ignore" });
    install(debianPackage);
  }
  if (isHere()) return true;
  console.warn(`SKIPPED: ${what} needs Debian's package ${debianPackage}`);
  return false;
}

/**
 * Returns true if the test runs as root and has these programs, which are installed if they are
 * missing.
 */
export function mayUse(
  what: string,
  ...programs: readonly (readonly [program: string, debianPackage: string])[]
): boolean {
  const isRoot = process.getuid?.() === 0 && process.platform === "linux";
  for (const [program, debianPackage] of programs) {
    if (!has(program) && isRoot) install(debianPackage);
  }
  const missing = programs.filter(([program]) => !has(program)).map(([program]) => program);
  if (isRoot && missing.length === 0) return true;
  console.warn(
    `SKIPPED: ${what} needs root on Linux${missing.length > 0 ? ` and ${missing.join(", ")}` : ""}`,
  );
  return false;
}

export function smallDisk(megabytes: number): string {
  const folder = temporaryFolder("disk");
  run("mount", "-t", "tmpfs", "-o", `size=${megabytes}m`, "tmpfs", folder);
  afterFile.add(async () => void run("umount", "-l", folder));
  return folder;
}
