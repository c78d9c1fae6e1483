/**
 * Finds the hub's note on a job or a group, and the subject of a note (SPEC.md, L19 and L28).
 *
 * Notes are znodes, so that snapshots contain them. They are below `/copse` and hidden, because
 * programs list, copy, limit and delete their queues, and expect only their own znodes there.
 *
 * Invariants:
 * - The name of a job's note has the job's czxid and path, so no other job can have that note.
 * - The name of a group's note begins with `+`, so it is sorted before the notes of all jobs.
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

const groupMark = "+";
/** Ends the folder's path in the name of a group's note. No path has an empty name. */
const pathEnd = separator + separator;

export function noteNameOf(job: Znode): string {
  return job.czxid + pathOf(job).replaceAll("/", separator);
}

/** @param group as `+GROUP` */
export function groupNoteNameOf(folder: Znode, group: string): string {
  return groupMark + pathOf(folder).replaceAll("/", separator) + pathEnd + group;
}

/** The notes of the groups in this folder of jobs. */
export function* groupNotesOf(folder: Znode): Generator<Znode> {
  const prefix = groupNoteNameOf(folder, "");
  for (const note of notesBeside(folder)?.children?.after(prefix) ?? []) {
    if (!note.name.startsWith(prefix)) return;
    yield note;
  }
}

/** Empty for the note of a job. */
export function groupNotedBy({ name }: Znode): string {
  return name.startsWith(groupMark) ? name.slice(name.indexOf(pathEnd) + pathEnd.length) : "";
}

/** Also for a job that has just left the tree. */
export function noteZnodeOf(job: Znode): Znode | undefined {
  const notes = notesBeside(job);
  if (!notes?.children?.size || notes.children.last!.name.startsWith(groupMark)) return undefined;
  // Most jobs have no note, and their paths need not be built.
  const prefix = job.czxid + separator;
  const [next] = notes.children.copyAfter(prefix, 1);
  return next?.name.startsWith(prefix) ? notes.child(noteNameOf(job)) : undefined;
}

export function noteOf(job: Znode): JobNote {
  const value = noteZnodeOf(job)?.value;
  return value ? (documentIn(value) as JobNote) : noNote;
}

/** The job of a note, or the folder of a group's note. Undefined if that is not in the tree. */
export function notedBy(znode: Znode): Znode | undefined {
  if (znode.parent?.name !== notesName || znode.parent !== notesBeside(znode)) return undefined;
  let found: Znode | undefined = rootOf(znode);
  for (const name of znode.name.split(separator).slice(1)) {
    if (name === "") break;
    found = found?.child(name);
  }
  return found;
}

export function notesBeside(znode: Znode): Znode | undefined {
  return rootOf(znode).child(reservedName)?.child(notesName);
}

function rootOf(znode: Znode): Znode {
  return znode.parent === null ? znode : rootOf(znode.parent);
}
