/**
 * Records how the attempts of a job have ended, so that workers need not guess (SPEC.md, L19).
 *
 * Invariants:
 * - Only the end of a session is a crash, unless it is an orderly `close`.
 * - A job has at most one note, which goes with the job. So no quota or budget refuses a note.
 */
import { parentOf, textValue, ttlMsMax, type Value } from "@copse/protocol";
import { folderName, type JobNote } from "@copse/protocol/layouts";
import { jobNotesKeyOf } from "../creators.ts";
import { holdOf, leasePathsOf, namesake, noteOf, noteZnodeOf } from "../job-znodes.ts";
import { besides } from "../queues.ts";
import type { Session } from "../session-table.ts";
import { kindOf, pathOf, persistent, type Znode } from "../znode.ts";
import type { Work } from "./work.ts";

/** Leaves another program's znodes alone if they are in the way. */
export function amendNote(work: Work, job: Znode, change: JobNote): void {
  if (job.kind !== persistent) return;
  const text = JSON.stringify({ ...noteOf(job), ...change });
  const value = textValue(text, Number.POSITIVE_INFINITY) as Value;
  const folderPath = besides(parentOf(pathOf(job)), folderName.jobNotes);
  const path = `${folderPath}/${job.name}`;
  const note = noteZnodeOf(job);
  if (note !== undefined && note.czxid >= job.czxid) return void work.setValue(path, note, value);
  if (note?.numChildren === 0) work.remove(path, note);
  // No client has such a key, so it shows quotas that the note is the hub's own.
  const creator = jobNotesKeyOf(job.creator?.key ?? "");
  const { parent: top, acl } = job.parent!;
  if (top!.child(folderName.jobNotes) === undefined)
    work.create(folderPath, top!, { value: null, acl, kind: kindOf(null, 0, true), creator });
  const folder = top!.child(folderName.jobNotes)!;
  if (folder.kind.owner !== null || folder.child(job.name) !== undefined) return;
  work.create(path, folder, { value, acl: job.acl, kind: kindOf(null, ttlMsMax, false), creator });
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
