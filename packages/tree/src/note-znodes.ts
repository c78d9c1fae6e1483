/**
 * Finds the hub's note on a job, and the job of a note (SPEC.md, L19).
 *
 * Notes are znodes, so that snapshots contain them. They are below `/copse` and hidden, because
 * programs list, copy, limit and delete their queues, and expect only their own znodes there.
 *
 * Invariants:
 * - A note's name has its job's czxid and path, so no other job can have that note.
 * - No request can name a note, because its path is not a valid one.
 */
import { documentIn, nameOf, reservedRoot } from "@copse/protocol";
import type { JobNote } from "@copse/protocol/layouts";
import { pathOf, type Znode } from "./znode.ts";

export const notesRoot = "/copse/job-notes";

const [reservedName, notesName] = [nameOf(reservedRoot), nameOf(notesRoot)];
const noNote: JobNote = {};
/** Stands for `/`. No path contains it, so nothing needs escaping. */
const separator = "\x7f";

export function noteNameOf(job: Znode): string {
  return job.czxid + pathOf(job).replaceAll("/", separator);
}

/** Also for a job that has just left the tree. */
export function noteZnodeOf(job: Znode): Znode | undefined {
  const notes = notesBeside(job);
  if (!notes?.children?.size) return undefined;
  // Most jobs have no note, and their paths need not be built.
  const prefix = job.czxid + separator;
  const [next] = notes.children.copyAfter(prefix, 1);
  return next?.name.startsWith(prefix) ? notes.child(noteNameOf(job)) : undefined;
}

export function noteOf(job: Znode): JobNote {
  const value = noteZnodeOf(job)?.value;
  return value ? (documentIn(value) as JobNote) : noNote;
}

/** Undefined unless the znode is a note, and its job is in the tree. */
export function jobNotedBy(znode: Znode): Znode | undefined {
  if (znode.parent?.name !== notesName || znode.parent !== notesBeside(znode)) return undefined;
  let found: Znode | undefined = rootOf(znode);
  for (const name of znode.name.split(separator).slice(1)) found = found?.child(name);
  return found;
}

function notesBeside(znode: Znode): Znode | undefined {
  return rootOf(znode).child(reservedName)?.child(notesName);
}

function rootOf(znode: Znode): Znode {
  return znode.parent === null ? znode : rootOf(znode.parent);
}
