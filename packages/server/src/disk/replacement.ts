/**
 * Replaces the state in a data directory. The new files wait in the folder `before-….next`, which
 * is complete once it has an identity. It becomes `before-….ready` when the old files are in
 * `before-…`. After a crash, the next start finishes this.
 */
import * as fs from "node:fs";
import { join } from "node:path";
import { markFile } from "@copse/log";
import { syncDirectory } from "./file-end.ts";
import { identityFile, isElsewhere } from "./identity.ts";

const waiting = /^(before-.+)\.(next|ready)$/;
const own = /^\d+\.(wal|snap)$|^identity\.json$/;

/**
 * @param reason names the folder with the old files: `before-REASON-TIME`
 * @param write writes the new files, and their identity last
 * @returns the folder with the old files
 */
export async function replaceFiles(
  path: string,
  reason: string,
  write: (folder: string) => void | Promise<void>,
): Promise<string> {
  const time = new Date().toISOString().replace(/[:.]/g, "-");
  const before = join(path, `before-${reason}-${time}`);
  fs.mkdirSync(`${before}.next`, { mode: 0o700 });
  await write(`${before}.next`);
  finishReplacement(path);
  return before;
}

/** Only with the lock of the directory. */
export function finishReplacement(path: string): void {
  for (const name of fs.readdirSync(path)) {
    const [, before, step] = waiting.exec(name) ?? [];
    if (before === undefined) continue;
    const folder = join(path, name);
    if (step === "ready") moveIn(folder, path);
    else if (fs.existsSync(join(folder, identityFile))) {
      moveAside(path, join(path, before));
      const ready = join(path, `${before}.ready`);
      fs.renameSync(folder, ready);
      moveIn(ready, path);
    } else fs.rmSync(folder, { recursive: true });
  }
}

/** The directory, or the folder of an unfinished replacement. */
export function identityFolder(path: string): string {
  const names = fs.existsSync(path) ? fs.readdirSync(path) : [];
  const next = names.find((name) => waiting.test(name));
  const folder = next === undefined ? path : join(path, next);
  return fs.existsSync(join(folder, identityFile)) ? folder : path;
}

export function engineOf(path: string): "raft" | "etcd" | null {
  const folder = identityFolder(path);
  if (!fs.existsSync(join(folder, identityFile))) return null;
  return isElsewhere(folder) ? "etcd" : "raft";
}

function moveAside(path: string, before: string): void {
  // It only refers to etcd.
  if (isElsewhere(path)) fs.rmSync(join(path, identityFile));
  const names = fs.readdirSync(path).filter((name) => own.test(name) || name === markFile);
  if (names.length > 0) fs.mkdirSync(before, { recursive: true, mode: 0o700 });
  for (const name of names) fs.renameSync(join(path, name), join(before, name));
}

function moveIn(ready: string, path: string): void {
  // The identity is last, because without it the folder counts as incomplete.
  for (const name of fs.readdirSync(ready).sort())
    fs.renameSync(join(ready, name), join(path, name));
  fs.rmdirSync(ready);
  syncDirectory(path);
}
