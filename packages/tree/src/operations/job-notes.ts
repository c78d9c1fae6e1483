/**
 * Records how the attempts of a job have ended, so that workers need not guess (SPEC.md, L19), and
 * when a group has had its last turn (L28).
 *
 * Invariants:
 * - The end of a session is a crash, unless it is an orderly `close`. So is a return that says so,
 *   or of a job that was returned too often.
 * - A job has at most one note, which goes with the job. A group's note goes with its last job. So
 *   no quota or budget counts a note.
 */
import { reservedRoot, textValue, type Value } from "@copse/protocol";
import { folderName, type JobNote, jobSuffixIn, suffixParts } from "@copse/protocol/layouts";
import { open } from "../access/acl.ts";
import { txnFormat } from "../formats.ts";
import { holdOf, leasePathsOf, namesake } from "../job-znodes.ts";
import { groupNoteNameOf, noteNameOf, noteOf, notesBeside, notesRoot } from "../note-znodes.ts";
import type { Session } from "../session-table.ts";
import { persistent, type Znode } from "../znode.ts";
import type { Work } from "./work.ts";

export function amendNote(work: Work, job: Znode, change: JobNote): void {
  if (job.kind === persistent) writeNote(work, noteNameOf(job), { ...noteOf(job), ...change });
}

/**
 * Sends the job's group to the end of the line. That needs no note while the line is empty, because
 * a job that joins the line later waits for one more turn of this group at most.
 * @param jobsMin a group with fewer jobs is left alone
 */
export function endTurn(work: Work, { name, parent }: Znode, jobsMin: number): void {
  const { tree, format } = work;
  const [, group] = suffixParts(jobSuffixIn(name));
  if (group === "" || format < txnFormat.fairGroups) return;
  const queue = tree.jobs.sorted(parent!.parent!, format)!;
  queue.admitDue(tree.time);
  if (queue.amounts.jobsOf(group) < jobsMin || queue.next(tree.time) === undefined) return;
  tree.jobs.beginTurns();
  writeNote(work, groupNoteNameOf(parent!, group), { turn: parent!.creations - 1 });
}

function writeNote(work: Work, name: string, content: JobNote): void {
  const { tree } = work;
  const value = textValue(JSON.stringify(content), Number.POSITIVE_INFINITY) as Value;
  const path = `${notesRoot}/${name}`;
  const note = notesBeside(tree.root)?.child(name);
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
