/**
 * Finds the hub's notes on jobs in a subtree (SPEC.md, L19). They describe a job's attempts, which
 * a copy of the job has not had, so they are neither copied nor restored.
 *
 * Invariant: a folder that contains anything else is ordinary data.
 */
import type { LiveZnode } from "./following/subscriptions.ts";
import { absolutePath, parentOf } from "./path.ts";

/** The longest that the hub accepts. */
const noteTtlMs = 1_099_511_627_775;

export function noteFoldersIn(znodes: readonly LiveZnode[]): Set<string> {
  const paths = new Set(znodes.map(({ path }) => path));
  const isFolder = ({ path, stat }: LiveZnode): boolean =>
    stat.container === true &&
    stat.dataLength === 0 &&
    path.endsWith("/job-notes") &&
    paths.has(absolutePath(parentOf(path), "jobs"));
  const folders = new Set(znodes.filter(isFolder).map(({ path }) => path));
  for (const { path, stat } of znodes)
    if (stat.ttl !== noteTtlMs || stat.numChildren > 0) folders.delete(parentOf(path));
  return folders;
}

export function isNoteOrFolder(path: string, folders: ReadonlySet<string>): boolean {
  return folders.has(path) || folders.has(parentOf(path));
}
