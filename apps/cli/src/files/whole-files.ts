/**
 * Writes a file beside its place, and renames it.
 *
 * Invariant: the file has its former content, or all of the new content.
 */
import { realpathSync, renameSync, rmSync, statSync } from "node:fs";
import { chmod, chown, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";

type FileContent = Parameters<typeof writeFile>[1];

/** The mode of a file with a value. It may be secret, so only the owner may read it. */
export const privateMode = 0o600;

export async function writePrivateFile(file: string, content: FileContent): Promise<void> {
  const written = await replaceFile(file, content, privateMode);
  // Lazy: it loads the code of a server.
  if (written !== null) (await import("@copse/server")).syncFolder(dirname(written));
}

/**
 * Returns the file behind any links, or null for a pipe or device, which is written directly.
 * @param mode by default that of the former file, or the usual mode
 */
export async function replaceFile(
  given: string,
  content: FileContent,
  mode?: number,
): Promise<string | null> {
  const former = statSync(given, { throwIfNoEntry: false });
  // /dev/stdout may lead to a file that the shell has opened.
  if (former?.isFile() === false || /^\/dev\/(std|fd\/)/.test(given)) {
    await writeFile(given, content);
    return null;
  }
  const file = former === undefined ? given : realpathSync(given);
  const staged = join(dirname(file), `.copse-${process.pid}.part`);
  try {
    await writeFile(staged, content, { flag: "wx", mode: mode ?? 0o666, flush: true });
    if (former !== undefined && process.getuid?.() === 0)
      await chown(staged, former.uid, former.gid);
    if (former !== undefined) await chmod(staged, mode ?? former.mode);
    renameSync(staged, file);
    return file;
  } catch (error) {
    (error as Error).message = (error as Error).message.replaceAll(staged, given);
    throw error;
  } finally {
    rmSync(staged, { force: true });
  }
}
