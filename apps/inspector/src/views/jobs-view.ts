/**
 * The jobs of a work queue that are in one state. Only the data of the visible jobs is read.
 *
 * Invariant: an action lists its jobs first. So a job that fails again is not retried twice, and a
 * confirmation discards only the jobs that it has counted.
 */

import { isCopseError } from "@copse/client";
import { errorPatternOf } from "@copse/protocol/layouts";
import { forEachJob } from "@copse/recipes/internal";
import { discardJob, retryJob } from "@copse/recipes/work-queue";
import { css, html, nothing } from "lit";
import { repeat } from "lit/directives/repeat.js";
import { includesText } from "../model/finding.ts";
import { Poll } from "../model/poll.ts";
import { type QueueRow, queueAt } from "../model/queues.ts";
import { sessionLink, withoutGroup, znodeLink } from "../parts/names.ts";
import { notice } from "../parts/notice.ts";
import { type Markup, PageElement, reactive } from "../parts/page-element.ts";
import { Pager } from "../parts/pager.ts";
import { sentence } from "../parts/sentence.ts";
import { stackedRows, table, tableStyles } from "../parts/table.ts";
import { ageOf, bytesOf, countOf, hubTime, numberOf, spanOf } from "../parts/wording.ts";
import "./queue-view.ts";

export const jobStates = ["failed", "running", "waiting", "retrying", "delayed"] as const;

const rowsMax = 10;
const groupsMax = 5;
/** The failed jobs that are grouped, and the groups that are read from each page of them. */
const [groupedMax, pageGroupsMax] = [1_000, 50];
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

interface ErrorGroup {
  readonly error: string;
  readonly count: number;
}

interface JobPage {
  readonly jobs: readonly JobRow[];
  readonly next: number | undefined;
  readonly total: number;
}

export class JobsView extends PageElement {
  static override properties = reactive("path", "state", "asked", "doing");
  static override styles = [
    tableStyles,
    stackedRows,
    css`
      :host {
        display: contents;
      }
      @media (max-width: 44rem) {
        .action [role="status"] {
          display: block;
        }
      }
    `,
  ];

  declare path: string;
  declare state: (typeof jobStates)[number];
  /** The label of the button that waits for a confirmation, and the jobs that it would discard. */
  asked: { readonly what: string; readonly jobs: readonly JobRow[] } | null = null;
  /** The action that is under way, in words. */
  doing: string | null = null;
  #data: ReadonlyMap<string, string | null> = new Map();
  #groups: readonly ErrorGroup[] = [];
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
    if (state === "failed") this.#groups = await this.#errorGroups();
    this.#data = new Map(
      read.map((znode, at) => [short[at]!.name, znode instanceof Error ? null : znode.data]),
    );
    return page;
  }

  /** The hub groups one page at a time, and long errors make a page short. */
  async #errorGroups(): Promise<readonly ErrorGroup[]> {
    const groups = new Map<string, ErrorGroup>();
    const terms = { path: this.path, state: "failed", errors: pageGroupsMax, similar: true };
    for (let offset = 0; offset < groupedMax;) {
      const request = { op: "jobs", ...terms, offset, limit: groupedMax - offset } as const;
      const { errors = [], next = groupedMax } = await this.model.copse.calls.read(request, {});
      for (const { error, count } of errors) {
        const pattern = errorPatternOf(error);
        const known = groups.get(pattern) ?? { error, count: 0 };
        const name = known.error === error ? error : pattern;
        groups.set(pattern, { error: name, count: known.count + count });
      }
      offset = next;
    }
    return [...groups.values()].sort((one, other) => other.count - one.count).slice(0, groupsMax);
  }

  #pathOf({ name }: JobRow): string {
    return `${this.path}/${this.state === "failed" ? "failed" : "jobs"}/${name}`;
  }

  override render(): Markup {
    const { doing, feedback } = this;
    const outage = this.isOff ? " Waiting for the hub." : "";
    const news = doing === null ? this.feedbackNotice : notice("note", `${doing} …${outage}`);
    // Without a majority, a read-only page would replace this one, and take the outcome with it.
    return html`${doing !== null || feedback?.tone === "bad" ? html`<div data-open>${news}</div>` : news}${this.#poll.show("Shown as soon as a member responds.", (page) => this.#section(page))}`;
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
      ${groups.length === 0 ? nothing : table(`Errors in ${this.path}`, ["Most frequent errors", total > groupedMax ? "Of the first 1,000" : "Count", ""], groupRows)}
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
      html`<button class=${style} aria-label=${verb + what} ?disabled=${this.isOff || this.doing !== null}
        @click=${({ detail }: MouseEvent) => detail < 2 && act()}>${verb + words}</button>`;
    const { asked } = this;
    const jobs = asked?.what === what ? asked.jobs : null;
    const ask = (): unknown =>
      this.attempt(async () => (this.asked = { what, jobs: await list() }));
    return html`${jobs ? html`<span role="status">Discard ${countOf(jobs.length, "job")}?</span>` : this.state === "failed" ? button("Retry", () => this.#act(list, true)) : nothing}
      ${jobs ? button("Really discard", () => this.#act(async () => jobs, false), "danger") : button("Discard", ask)}
      ${jobs ? html`<button @click=${() => (this.asked = null)}>Cancel</button>` : nothing}`;
  }

  /** A job stays if a worker takes it, which raises its version, or if a put replaces its znode. */
  async #delete(job: JobRow): Promise<boolean> {
    const { copse } = this.model;
    const [path, version] = [this.#pathOf(job), job.attempts];
    const stat = await copse.exists(path);
    if (stat?.mtime !== job.time) return false;
    // As in `cancelJob`, children go only with a znode that has a job's name.
    const recursive = stat.numChildren > 0 && /^job-\d{10}/.test(job.name);
    const guard = { path, czxid: stat.czxid };
    try {
      await copse.multi([{ op: "delete", path, version, recursive }], { guard });
      return true;
    } catch (error) {
      if (isCopseError(error, "GUARD_FAILED")) return false;
      throw error;
    }
  }

  async #act(list: () => Promise<readonly JobRow[]>, isRetry: boolean): Promise<void> {
    const {
      path,
      state,
      model: { copse },
    } = this;
    let count = 0;
    const handle = async (job: JobRow): Promise<void> => {
      if (state === "failed") await (isRetry ? retryJob : discardJob)(copse, path, job.name);
      else if (!(await this.#delete(job))) return;
      count++;
    };
    const outcome = (): string =>
      `${countOf(count, "job")} ${count === 1 ? "is" : "are"} ${isRetry ? "back in the queue" : "discarded"}.`;
    [this.asked, this.doing] = [null, isRetry ? "Retrying" : "Discarding"];
    await this.attempt(async () => {
      const { refusals } = await list()
        .then((jobs) => forEachJob(jobs, handle))
        .catch((error: unknown) => {
          throw `${sentence(error)} Until then: ${outcome()}`;
        });
      const [first] = refusals;
      if (first === undefined) return outcome();
      const cause =
        first.code === "NODE_EXISTS" ? "A job with its key is in the queue." : sentence(first);
      throw `${outcome()} The hub has refused ${countOf(refusals.length, "job")}. ${cause}`;
    });
    this.doing = null;
    this.#poll.hurry();
  }
}

customElements.define("copse-jobs", JobsView);
