/**
 * Asks whether a running job is to be freed or cancelled, and carries out the answer.
 *
 * Invariant: it acts only on the attempt that it has shown, never on a later attempt of that job.
 */
import type { Copse, Stat } from "@copse/client";
import { html, type TemplateResult } from "lit";
import { onlyFirstClick } from "../parts/clicks.ts";
import { jobNameOf, spelledOut } from "../parts/names.ts";
import { notice } from "../parts/notice.ts";

export interface RunningJob {
  readonly name: string;
  readonly group?: string;
  readonly session?: string;
  readonly since?: number;
}

interface JobQuestion {
  readonly copse: Copse;
  readonly queue: string;
  readonly job: RunningJob;
  readonly worker: string;
  readonly isOff: boolean;
  /** Gets the action, which returns its outcome in words, or null if the user wants none. */
  readonly onAnswer: (action: (() => Promise<string>) | null) => void;
}

export function jobQuestion(question: JobQuestion): TemplateResult {
  const { job, worker, isOff, onAnswer } = question;
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    const isFreed = event.submitter?.matches(".free") === true;
    const typed = (event.target as HTMLElement).querySelector("input")!.value.trim();
    const why = typed || `${isFreed ? "freed" : "cancelled"} the job of ${worker}`;
    onAnswer(() => stop(question, isFreed, why.replace(/\p{Cc}/gu, " ")));
  };
  return html`<form class="confirm" data-draft @submit=${submit}>
    ${notice("warn", html`<bdi>${worker}</bdi> may still be working on <bdi>${titleOf(job)}</bdi>. If you take the job, it will run again, unless this was its last attempt, and it can start before that worker has stopped. If you cancel the job, it is deleted.`)}
    <label>Why<input name="why" maxlength="1000" autocomplete="off" placeholder="freed the job of ${worker}" /></label>
    <div class="row">
      <button class="danger free" ?disabled=${isOff} @click=${onlyFirstClick}>Take the job from ${worker}</button>
      <button class="danger" ?disabled=${isOff} @click=${onlyFirstClick}>Cancel the job instead</button>
      <button type="button" class="cancel" @click=${() => onAnswer(null)}>Keep it running</button>
    </div>
  </form>`;
}

function titleOf({ name, group }: RunningJob): string {
  return spelledOut(jobNameOf(name) + (group === undefined ? "" : ` of the group “${group}”`));
}

async function stop(
  { copse, queue, job, worker }: JobQuestion,
  isFreed: boolean,
  why: string,
): Promise<string> {
  const [path, lease] = [`${queue}/jobs/${job.name}`, `${queue}/leases/${job.name}`];
  // The job is read first, so its version is not that of a later attempt than the lease.
  const [stat, held] = await Promise.all([copse.exists(path), copse.exists(lease)]);
  if (!stat || !held || held.ephemeralOwner !== job.session || held.ctime !== job.since)
    throw `Nothing was changed, because that attempt of ${titleOf(job)} has ended.`;
  if (!isFreed) {
    await deleteJob(copse, path, stat, why);
    return `${titleOf(job)} is cancelled, and ${worker} is notified.`;
  }
  await copse.delete(lease, { guard: { path: lease, czxid: held.czxid }, why });
  return `${worker} has lost ${titleOf(job)}, and is notified.`;
}

/** Fails if a take has raised the job's version since, or a put has replaced the job. */
export async function deleteJob(
  copse: Copse,
  path: string,
  { czxid, version, numChildren }: Stat,
  why?: string,
): Promise<void> {
  // As in `cancelJob`, children go only with a znode that has a job's name.
  const recursive = numChildren > 0 && /\/job-\d{10}[^/]*$/.test(path);
  const options = { guard: { path, czxid }, ...(why && { why }) };
  await copse.multi([{ op: "delete", path, version, recursive }], options);
}
