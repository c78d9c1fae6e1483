/** Shortens large files in steps, because freeing 64 MiB at once blocks all syncs for 30 ms. */
import * as fs from "node:fs/promises";
import { dirname } from "node:path";

const stepBytes = 4_194_304;
const pauseMs = 5;

/** @param path a new name of the file, which the next start removes */
export async function removeFile(path: string, isHurried: () => boolean): Promise<void> {
  try {
    const { size, nlink } = await fs.lstat(path);
    // Another name of the same file may be somebody's backup.
    if (size > stepBytes && nlink === 1) {
      // Otherwise a power cut could leave an incomplete file with its former name.
      await syncNames(dirname(path));
      await shorten(path, size, isHurried);
    }
  } catch {
    // For example, connections use all descriptors: it is removed at once.
  }
  await fs.rm(path, { force: true });
}

async function syncNames(directory: string): Promise<void> {
  const handle = await fs.open(directory, "r");
  await handle.sync().finally(() => handle.close());
}

async function shorten(path: string, size: number, isHurried: () => boolean): Promise<void> {
  for (let left = size - stepBytes; left > 0 && !isHurried(); left -= stepBytes) {
    await fs.truncate(path, left);
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
  }
}
