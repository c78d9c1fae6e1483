/**
 * The jobs of a work queue that are in one state. Only the data of the visible jobs is read.
 *
 * Invariant: an action lists its jobs first, so a job that fails again is not retried twice.
 */

import { isCopseError } from "@copse/client";
import { inBatches } from "@copse/client/internal";
import { errorPatternOf } from "@copse/protocol/layouts";
import { discardJob, retryJob } from "@copse/recipes/work-queue";
import { css, html, nothing } from "lit";
import { repeat } from "lit/directives/repeat.js";
import { includesText } from "../model/finding.ts";
import { Poll } from "../model/poll.ts";
import { type QueueRow, queueAt } from "../model/queues.ts";
import { sessionLink, withoutGroup, znodeLink } from "../parts/names.ts";
import { type Markup, PageElement, reactive } from "../parts/page-element.ts";
import { Pager } from "../parts/pager.ts";
import { stackedRows, table, tableStyles } from "../parts/table.ts";
import { ageOf, bytesOf, countOf, hubTime, numberOf, spanOf } from "../parts/wording.ts";
import "./queue-view.ts";

export const jobStates = ["failed", "running", "waiting", "retrying", "delayed"] as const;

const rowsMax = 10;
const groupsMax = 5;
const dataBytesMax = 4_096;
const cellUnitsMax = 200;
const pauseMs = 2_000;
const runningColumns = ["Worker", "Age", "Group", "Waiting behind it"];

interface JobRow {
  readonly name: string;
  readonly time: number;
  readonly attempts: number;
  readonly bytes: number;
  readonly dueAt?: number;
  readonly error?: string;
  readonly group?: string;
  readonly session?: string;
  readonly since?: number;
  readonly behind?: number;
}

interface JobPage {
  readonly jobs: readonly JobRow[];
  readonly next: number | undefined;
  readonly total: number;
}

export class JobsView extends PageElement {
  static override properties = reactive("path", "state", "asked", "isBusy");
  static override styles = [tableStyles, stackedRows, css`:host { display: contents; }`];

  declare path: string;
  declare state: (typeof jobStates)[number];
  /** The label of the button that waits for a confirmation. */
  asked: string | null = null;
  isBusy = false;
  #data: ReadonlyMap<string, string | null> = new Map();
  #groups: readonly { readonly error: string; readonly count: number }[] = [];
  #leases: QueueRow | null = null;
  readonly #pager: Pager<number> = new Pager(() => {
    // The confirmation was for other jobs.
    this.asked = null;
    this.#poll.hurry();
  });
  readonly #poll: Poll<JobPage> = new Poll(this, () => this.#load(), pauseMs);

  async #list(contains: string, offset: number, most: number): Promise<JobPage> {
    const { path, state } = this;
    const jobs: JobRow[] = [];
    for (let next: number | undefined = offset; ;) {
      const from: number = next;
      const request = {
        op: "jobs",
        path,
        state,
        contains,
        offset: from,
        limit: most - jobs.length,
      } as const;
      const reply = await this.model.copse.calls.read(request, {});
      jobs.push(...reply.jobs);
      next = reply.next;
      if (next === undefined || jobs.length >= most)
        return { jobs, next, total: reply[state] ?? 0 };
    }
  }

  async #load(): Promise<JobPage> {
    const {
      path,
      state,
      model: { copse },
    } = this;
    const page = await this.#pager.read(
      (start = 0) => this.#list(this.#pager.filter, start, rowsMax),
      ({ jobs }) => jobs.length === 0,
    );
    const short = page.jobs.filter(({ bytes }) => bytes <= dataBytesMax);
    const read =
      short.length === 0
        ? []
        : await copse.read(short.map((job) => ({ op: "get", path: this.#pathOf(job) }) as const));
    if (state === "running") this.#leases = await queueAt(copse, `${path}/leases`);
    const grouped = { op: "jobs", path, state, errors: groupsMax, similar: true } as const;
    if (state === "failed") this.#groups = (await copse.calls.read(grouped, {})).errors ?? [];
    this.#data = new Map(
      read.map((znode, at) => [short[at]!.name, znode instanceof Error ? null : znode.data]),
    );
    return page;
  }

  #pathOf({ name }: JobRow): string {
    return `${this.path}/${this.state === "failed" ? "failed" : "jobs"}/${name}`;
  }

  override render(): Markup {
    return html`${this.feedbackNotice}${this.#poll.show("Shown as soon as a member responds.", (page) => this.#section(page))}`;
  }

  #section({ jobs, next, total }: JobPage): Markup {
    const { state } = this;
    const { filter } = this.#pager;
    if (total === 0 && filter === "") return nothing;
    const title = `${state[0]!.toUpperCase()}${state.slice(1)} jobs`;
    const all = async (text: string): Promise<readonly JobRow[]> =>
      (await this.#list(text, 0, Math.max(1, total))).jobs;
    const groups = this.#groups.filter(({ error }) => includesText(error, filter));
    const groupRows = repeat(
      groups,
      ({ error }) => error,
      ({ error, count }) => {
        const isOwn = ({ error: text = "" }: JobRow): boolean =>
          text === error || errorPatternOf(text) === error;
        const own = async () => (await all(error.split("N")[0]!)).filter(isOwn);
        return html`<tr><td class="words bad">${error.slice(0, cellUnitsMax)}</td><td>${countOf(count, "job")}</td>
        <td class="action">${this.#buttons("", ` jobs with ${error}`, own)}</td></tr>`;
      },
    );
    return html`<div class="row apart"><h3>${title} · ${numberOf(total)}</h3>
        <div class="row">${this.#pager.field(`Filter ${state} jobs`)}${this.#buttons(filter ? " matching" : " all", ` ${state} jobs`, () => all(filter))}</div></div>
      ${groups.length === 0 ? nothing : table(`Errors in ${this.path}`, ["Most frequent errors", total > 1_000 ? "Of the first 1,000" : "Count", ""], groupRows)}
      ${
        jobs.length === 0
          ? html`<p class="empty">No jobs to show.</p>`
          : table(
              `${title} in ${this.path}`,
              [
                "Job",
                "Data",
                "Attempts",
                ...(state === "running" ? runningColumns : ["Time", "Error", ""]),
              ],
              repeat(
                jobs,
                ({ name }) => name,
                (job) => this.#row(job),
              ),
            )
      }
      ${this.#pager.buttons(next)}
      ${this.#leases === null ? nothing : html`<copse-queue .queue=${this.#leases}></copse-queue>`}`;
  }

  #row(job: JobRow): Markup {
    const { name, bytes, attempts } = job;
    const isRunning = this.state === "running";
    return html`<tr><td>${znodeLink(this.#pathOf(job), isRunning ? withoutGroup(name) : name)}</td>
      <td class="words mono">${this.#data.get(name)?.slice(0, cellUnitsMax) ?? bytesOf(bytes)}</td>
      <td>${countOf(attempts, "attempt")}</td>
      ${isRunning ? this.#runningCells(job) : this.#idleCells(job)}</tr>`;
  }

  #runningCells({ session, time, since = time, group, behind = 0 }: JobRow): Markup {
    return html`<td>${session === undefined ? nothing : sessionLink(this.model, session)}</td>
      <td>${ageOf(since)}</td>
      <td class="words">${group?.slice(0, cellUnitsMax) ?? nothing}</td>
      <td>${behind === 0 ? nothing : `${countOf(behind, "job")} behind`}</td>`;
  }

  #idleCells(job: JobRow): Markup {
    const { name, time, dueAt = 0, error } = job;
    return html`<td>${dueAt > hubTime() ? `in ${spanOf(dueAt - hubTime())}` : `${ageOf(time)} ago`}</td>
      <td class="words">${error?.slice(0, cellUnitsMax) ?? nothing}</td>
      <td class="action">${this.#buttons("", ` ${name}`, async () => [job])}</td>`;
  }

  #buttons(words: string, unseen: string, list: () => Promise<readonly JobRow[]>): Markup {
    if (this.state === "running") return nothing;
    const what = words + unseen;
    const button = (verb: string, act: () => unknown, style = ""): Markup =>
      html`<button class=${style} aria-label=${verb + what} ?disabled=${this.isOff || this.isBusy}
        @click=${({ detail }: MouseEvent) => detail < 2 && act()}>${verb + words}</button>`;
    const isAsked = this.asked === what;
    return html`${this.state === "failed" && !isAsked ? button("Retry", () => this.#act(list, true)) : nothing}
      ${isAsked ? button("Really discard", () => this.#act(list, false), "danger") : button("Discard", () => (this.asked = what))}
      ${isAsked ? html`<button @click=${() => (this.asked = null)}>Cancel</button>` : nothing}`;
  }

  /** A worker that takes the job raises its version, and keeps it. */
  async #delete(job: JobRow): Promise<void> {
    const { copse } = this.model;
    const [path, version] = [this.#pathOf(job), job.attempts];
    await copse.delete(path, { version }).catch((error: unknown) => {
      // As in `cancelJob`, children go only with a znode that has a job's name.
      if (!isCopseError(error, "NOT_EMPTY") || !/^job-\d{10}/.test(job.name)) throw error;
      return copse.multi([{ op: "delete", path, version, recursive: true }]);
    });
  }

  async #act(list: () => Promise<readonly JobRow[]>, isRetry: boolean): Promise<void> {
    const {
      path,
      state,
      model: { copse },
    } = this;
    let done = 0;
    const handle = async (job: JobRow): Promise<void> => {
      try {
        if (state === "failed") await (isRetry ? retryJob : discardJob)(copse, path, job.name);
        else await this.#delete(job);
        done++;
      } catch (error) {
        if (!isCopseError(error, "NO_NODE") && !isCopseError(error, "BAD_VERSION")) throw error;
      }
    };
    [this.asked, this.isBusy] = [null, true];
    await this.attempt(async () => {
      const jobs = await list();
      await inBatches(jobs, handle);
      return `${countOf(done, "job")} ${done === 1 ? "is" : "are"} ${isRetry ? "back in the queue" : "discarded"}.`;
    });
    this.isBusy = false;
    this.#poll.hurry();
  }
}

customElements.define("copse-jobs", JobsView);
