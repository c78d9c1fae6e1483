/**
 * Records how the attempts of a job have ended, so that workers need not guess (SPEC.md, L19).
 *
 * Invariants:
 * - The end of a session is a crash, unless it is an orderly `close`. So is a return that says so,
 *   or of a job that was returned too often.
 * - A job has at most one note, which goes with the job. So no quota or budget counts a note.
 */
import { reservedRoot, textValue, type Value } from "@copse/protocol";
import { folderName, type JobNote } from "@copse/protocol/layouts";
import { open } from "../access/acl.ts";
import { holdOf, leasePathsOf, namesake } from "../job-znodes.ts";
import { noteNameOf, noteOf, notesRoot, noteZnodeOf } from "../note-znodes.ts";
import type { Session } from "../session-table.ts";
import { persistent, type Znode } from "../znode.ts";
import type { Work } from "./work.ts";

export function amendNote(work: Work, job: Znode, change: JobNote): void {
  if (job.kind !== persistent) return;
  const { tree } = work;
  const text = JSON.stringify({ ...noteOf(job), ...change });
  const value = textValue(text, Number.POSITIVE_INFINITY) as Value;
  const path = `${notesRoot}/${noteNameOf(job)}`;
  const note = noteZnodeOf(job);
  if (note !== undefined) return void work.setValue(path, note, value);
  const born = { acl: open, kind: persistent, creator: null };
  if (tree.find(notesRoot) === undefined)
    work.create(notesRoot, tree.find(reservedRoot)!, { ...born, value: null });
  work.create(path, tree.find(notesRoot)!, { ...born, value });
}

/** Call it before the leases of a lost session are deleted. */
export function noteCrash(work: Work, session: Session): void {
  const running = leasePathsOf(session).flatMap((path) => {
    const lease = work.tree.find(path)!;
    const job = namesake(lease, folderName.jobs);
    // A lease with an error in it only held its job back until the next attempt.
    return job !== undefined && holdOf(job) === lease && lease.version === 0 ? [job] : [];
  });
  for (const job of running) amendNote(work, job, { crashes: (noteOf(job).crashes ?? 0) + 1 });
}
