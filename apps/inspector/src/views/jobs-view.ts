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
import { jobNameOf, sessionLink, spelledOut, znodeLink } from "../parts/names.ts";
import { notice } from "../parts/notice.ts";
import { type Markup, PageElement, reactive } from "../parts/page-element.ts";
import { Pager } from "../parts/pager.ts";
import { sentence } from "../parts/sentence.ts";
import { confirmStyles, stackedRows, table, tableStyles } from "../parts/table.ts";
import { ageOf, bytesOf, countOf, hubTime, numberOf, spanOf } from "../parts/wording.ts";
import { deleteJob, jobQuestion, type RunningJob } from "./job-question.ts";

export const jobStates = ["failed", "running", "waiting", "retrying", "delayed"] as const;

const rowsMax = 10;
const groupsMax = 5;
/** The failed jobs that are grouped, and the groups that are read from each page of them. */
const [groupedMax, pageGroupsMax] = [1_000, 50];
const dataBytesMax = 4_096;
const cellUnitsMax = 200;
const pauseMs = 2_000;

interface JobRow extends RunningJob {
  readonly time: number;
  readonly attempts: number;
  readonly bytes: number;
  readonly dueAt?: number;
  readonly error?: string;
  readonly client?: string;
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
    confirmStyles,
    css`
      :host {
        display: contents;
      }
      td .path {
        max-width: 16rem;
      }
      .group {
        white-space: normal;
        overflow-wrap: anywhere;
        min-width: 7rem;
      }
      .group small {
        display: block;
        color: var(--muted);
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
  /** The key of the button that waits for a confirmation, and the jobs that it would change. */
  asked: { readonly key: string; readonly jobs: readonly JobRow[] } | null = null;
  /** The action that is under way, in words. */
  doing: string | null = null;
  #data: ReadonlyMap<string, string | null> = new Map();
  #groups: readonly ErrorGroup[] = [];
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
    const { copse } = this.model;
    const page = await this.#pager.read(
      (start = 0) => this.#list(this.#pager.filter, start, rowsMax),
      ({ jobs }) => jobs.length === 0,
    );
    const short = page.jobs.filter(({ bytes }) => bytes <= dataBytesMax);
    const read =
      short.length === 0
        ? []
        : await copse.read(short.map((job) => ({ op: "get", path: this.#pathOf(job) }) as const));
    if (this.state === "failed") this.#groups = await this.#errorGroups();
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
    const hasGroups = jobs.some(({ group }) => group !== undefined);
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
                ...(state === "running" ? ["Worker", "Age"] : ["Time", "Error"]),
                ...(hasGroups ? ["Group"] : []),
                "",
              ],
              repeat(
                jobs,
                ({ name }) => name,
                (job) => this.#row(job, hasGroups),
              ),
            )
      }
      ${this.#pager.buttons(next)}`;
  }

  #row(job: JobRow, hasGroups: boolean): Markup {
    const { name, bytes, attempts, group = "", behind = 0 } = job;
    const isAsked = this.asked?.key === attemptKeyOf(job);
    const held = behind === 0 ? nothing : html` <small>${countOf(behind, "job")} behind</small>`;
    const isRunning = this.state === "running";
    return html`<tr><td>${znodeLink(this.#pathOf(job), jobNameOf(name))}${group === "" ? held : nothing}</td>
      <td class="words mono">${this.#data.get(name)?.slice(0, cellUnitsMax) ?? bytesOf(bytes)}</td>
      <td>${countOf(attempts, "attempt")}</td>
      ${isRunning ? this.#runningCells(job) : this.#idleCells(job)}
      ${hasGroups ? html`<td class="group">${group === "" ? nothing : html`<bdi>${spelledOut(group.slice(0, cellUnitsMax))}</bdi>${held}`}</td>` : nothing}
      <td class="action">${isRunning ? this.#freeButton(job, isAsked) : this.#buttons("", ` ${jobNameOf(name)}`, async () => [job], name)}</td></tr>
      ${isAsked ? html`<tr><td colspan=${hasGroups ? 7 : 6}>${this.#question(job)}</td></tr>` : nothing}`;
  }

  #runningCells({ session, time, since = time }: JobRow): Markup {
    return html`<td>${session === undefined ? nothing : sessionLink(this.model, session)}</td>
      <td>${ageOf(since)}</td>`;
  }

  #freeButton(job: JobRow, isAsked: boolean): Markup {
    if (job.session === undefined) return nothing;
    const ask = async (): Promise<void> => {
      this.asked = isAsked ? null : { key: attemptKeyOf(job), jobs: [job] };
      await this.updateComplete;
      this.find(".cancel")?.focus();
    };
    return html`<button class="danger" aria-expanded=${isAsked} ?disabled=${this.isOff} @click=${ask}>Free job …</button>`;
  }

  #question(job: JobRow): Markup {
    const { copse, clients } = this.model;
    const onAnswer = (action: (() => Promise<string>) | null): void => {
      this.find('[aria-expanded="true"]')?.focus();
      this.asked = null;
      // The row goes with its job, so the view around it takes the focus and the news.
      if (action !== null)
        this.emit(
          "breaking",
          action().finally(() => this.#poll.hurry()),
        );
    };
    const worker = job.client ?? clients.of(job.session!);
    return jobQuestion({ copse, queue: this.path, job, worker, isOff: this.isOff, onAnswer });
  }

  #idleCells({ time, dueAt = 0, error }: JobRow): Markup {
    return html`<td>${dueAt > hubTime() ? `in ${spanOf(dueAt - hubTime())}` : `${ageOf(time)} ago`}</td>
      <td class=${error === undefined ? "" : "words"}>${error?.slice(0, cellUnitsMax) ?? nothing}</td>`;
  }

  #buttons(
    words: string,
    unseen: string,
    list: () => Promise<readonly JobRow[]>,
    key: string = words + unseen,
  ): Markup {
    if (this.state === "running") return nothing;
    const what = words + unseen;
    const button = (verb: string, act: () => unknown, style = ""): Markup =>
      html`<button class=${style} aria-label=${verb + what} ?disabled=${this.isOff || this.doing !== null}
        @click=${({ detail }: MouseEvent) => detail < 2 && act()}>${verb + words}</button>`;
    const { asked } = this;
    const jobs = asked?.key === key ? asked.jobs : null;
    const ask = (): unknown => this.attempt(async () => (this.asked = { key, jobs: await list() }));
    return html`${jobs ? html`<span role="status">Discard ${countOf(jobs.length, "job")}${groupsOf(jobs)}?</span>` : this.state === "failed" ? button("Retry", () => this.#act(list, true)) : nothing}
      ${jobs ? button("Really discard", () => this.#act(async () => jobs, false), "danger") : button("Discard", ask)}
      ${jobs ? html`<button @click=${() => (this.asked = null)}>Cancel</button>` : nothing}`;
  }

  /** Returns false if the job has changed since it was listed. */
  async #delete(job: JobRow): Promise<boolean> {
    const { copse } = this.model;
    const path = this.#pathOf(job);
    const stat = await copse.exists(path);
    if (stat?.mtime !== job.time) return false;
    // The attempts of a delay's note leave out snoozes. Other jobs have their version as attempts.
    const version =
      job.dueAt === undefined && job.error === undefined ? job.attempts : stat.version;
    try {
      await deleteJob(copse, path, { ...stat, version });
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

/** A later attempt of the job must not inherit a confirmation. */
function attemptKeyOf({ name, session, since }: JobRow): string {
  return `${session} ${since} ${name}`;
}

/** The filter `tenant 7` also finds the jobs of tenant 70, so a question says whose jobs it has. */
function groupsOf(jobs: readonly JobRow[]): string {
  const [first, ...others] = new Set(jobs.map(({ group }) => group));
  if (others.length > 0) return ` of ${countOf(1 + others.length, "group")}`;
  return first === undefined ? "" : ` of “${spelledOut(first.slice(0, cellUnitsMax))}”`;
}

customElements.define("copse-jobs", JobsView);
