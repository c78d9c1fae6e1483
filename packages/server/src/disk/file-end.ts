/**
 * Moves the end of a file to other blocks. After a failed write, Linux keeps the bytes readable and
 * reports no error to the next process, and ext4 may return zeros for blocks written in place. A
 * durable copy exists until the end is complete.
 */
import * as fs from "node:fs";
import { join } from "node:path";

/** `FILE.OFFSET.end` */
const copyName = /^(.+\.wal)\.(\d+)\.end$/;

/** @param end the file's bytes from `offset` on */
export function rewriteEnd(directory: string, name: string, offset: number, end: Uint8Array): void {
  const path = join(directory, name);
  const copy = `${path}.${offset}.end`;
  fs.rmSync(`${copy}.tmp`, { force: true });
  writeFrom(`${copy}.tmp`, 0, end);
  fs.renameSync(`${copy}.tmp`, copy);
  syncDirectory(directory);
  replaceEnd(directory, name, offset, end);
}

export function finishRewrites(directory: string): void {
  for (const found of fs.readdirSync(directory)) {
    const [, name, offset] = copyName.exec(found) ?? [];
    if (name === undefined) continue;
    replaceEnd(directory, name, Number(offset), fs.readFileSync(join(directory, found)));
  }
}

function replaceEnd(directory: string, name: string, offset: number, end: Uint8Array): void {
  writeFrom(join(directory, name), offset, end);
  fs.unlinkSync(join(directory, `${name}.${offset}.end`));
  // A copy that reappeared after later writes would replace them.
  syncDirectory(directory);
}

function writeFrom(path: string, offset: number, bytes: Uint8Array): void {
  const fd = fs.openSync(path, fs.constants.O_RDWR | fs.constants.O_CREAT, 0o600);
  try {
    fs.ftruncateSync(fd, offset);
    for (let at = 0; at < bytes.length;)
      at += fs.writeSync(fd, bytes, at, bytes.length - at, offset + at);
    fs.fsyncSync(fd);
  } finally {
    fs.closeSync(fd);
  }
}

/** Windows refuses that. NTFS journals names in order, and syncing a file writes the journal. */
export const canSyncDirectories: boolean = process.platform !== "win32";

export function syncDirectory(directory: string): void {
  if (!canSyncDirectories) return;
  const fd = fs.openSync(directory, "r");
  try {
    fs.fsyncSync(fd);
  } finally {
    fs.closeSync(fd);
  }
}
