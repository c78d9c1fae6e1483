/** All work in one view: locks, elections, work queues, cron jobs and owners. */

import { joinPath } from "@copse/client/path";
import { clientOf, findWork, longWaitMs, type WorkRows } from "@copse/recipes/internal";
import { css, html, nothing, type TemplateResult } from "lit";
import { repeat } from "lit/directives/repeat.js";
import { Poll } from "../model/poll.ts";
import {
  describedHolders,
  findQueues,
  pageOfQueues,
  type QueueRow,
  type QueueRows,
} from "../model/queues.ts";
import { znodeLink } from "../parts/names.ts";
import { PageElement } from "../parts/page-element.ts";
import { Pager } from "../parts/pager.ts";
import { table, tableStyles } from "../parts/table.ts";
import { hubTime, numberOf, spanOf } from "../parts/wording.ts";
import "./queue-view.ts";
import { cards, ownersCard, queueCard, scheduleCard } from "./work-cards.ts";
import { workStyles } from "./work-styles.ts";

const unfilteredMax = 10;

interface LockPage extends QueueRows {
  readonly described: ReadonlyMap<string, string>;
  readonly work: WorkRows;
  readonly next: string | undefined;
}

export class LocksView extends PageElement {
  static override styles = [
    tableStyles,
    workStyles,
    css`
      .long {
        color: var(--warn);
        font-weight: 600;
      }
      td.queue {
        padding: var(--s3);
        background: var(--ground);
      }
      @media (max-width: 44rem) {
        .queues thead {
          display: none;
        }
        .queues :is(table, tbody, tr:not(.lock)),
        td.queue {
          display: block;
        }
        .lock {
          display: grid;
          grid-template-columns: 4.5rem minmax(0, 1fr) auto;
          border-block-end: 1px solid var(--line);
        }
        .election {
          grid-template-columns: minmax(0, 1fr) 2rem auto;
        }
        .lock td {
          border: 0;
          align-content: center;
          padding-block: var(--s1);
          white-space: normal;
          overflow-wrap: anywhere;
        }
        .lock td:first-child:empty {
          display: none;
          & + td {
            grid-column: 1 / 3;
          }
        }
        .lock td .path {
          max-width: 100%;
        }
        .lock .holder {
          grid-area: 2 / 1 / 3 / 3;
        }
        .lock .action {
          width: auto;
          grid-column: 3;
        }
        .waiting::after {
          content: " waiting";
        }
      }
    `,
  ];

  readonly #opened: Set<string> = new Set();
  readonly #pager: Pager<string> = new Pager(() => this.#poll.hurry());
  readonly #poll: Poll<LockPage> = new Poll(this, async () => {
    const { copse } = this.model;
    const { filter, start } = this.#pager;
    // The first page has the longest waits, and the following pages have all queues by path.
    const isFirst = filter === "" && start === undefined;
    const [found, work] = await Promise.all([
      isFirst ? findQueues(copse) : pageOfQueues(copse, filter.replace(/^\/?/, "/"), start),
      findWork(copse),
    ]);
    const next = !found.more ? undefined : isFirst ? "" : found.queues.at(-1)?.path;
    return { ...found, next, work, described: await describedHolders(copse, found.queues) };
  });

  override render(): TemplateResult {
    return this.#poll.frame("Jobs and locks", "You need admin on / to see them.", (shown) =>
      this.#sections(shown),
    );
  }

  #sections(shown: LockPage): TemplateResult {
    const { queues, total, next, work } = shown;
    const { workQueues, schedules, owners } = work;
    const locks = queues.filter(({ isElection }) => !isElection);
    // The workers of a cron job are the candidates of an election.
    const elections = queues.filter(
      ({ isElection, path }) => isElection && !schedules.some((one) => one.path === path),
    );
    const isEmpty =
      total === 0 && [workQueues, schedules, owners].every(({ length }) => length === 0);
    const workCard = (queue: (typeof workQueues)[number]): TemplateResult => {
      const key = `${queue.path}/`;
      return queueCard(queue, this.#opened.has(key), () => this.#open(key));
    };
    return html`${
      isEmpty
        ? html`<p class="empty">There are no locks, waiters or candidates. Try <code>copse lock /locks/demo -- sleep 60</code></p>`
        : nothing
    }
      ${cards("Work queues", workQueues, workCard)}
      ${total > unfilteredMax || this.#pager.filter !== "" ? html`<div class="row">${this.#pager.field("Lock path begins with")}</div>` : nothing}
      ${locks.length > 0 && locks.every(({ waitMs }) => waitMs === 0) ? html`<p class="empty">Nobody waits for a lock.</p>` : nothing}
      ${locks.length === 0 ? nothing : this.#table("Locks", ["Longest wait", "Lock", "Held by", "Waiting"], locks, shown)}
      ${elections.length === 0 ? nothing : this.#table("Elections", ["Election", "Leader", "Candidates"], elections, shown)}
      ${this.#pager.buttons(next)}
      ${cards("Cron jobs", schedules, scheduleCard)}
      ${cards("Owners", owners, ownersCard)}
      ${work.more ? html`<p class="empty">Only 100 of each kind are shown.</p>` : nothing}`;
  }

  #table(
    title: string,
    heads: readonly string[],
    queues: readonly QueueRow[],
    { described }: LockPage,
  ): TemplateResult {
    return html`<h3>${title}</h3>
      <div class="queues">${table(
        title,
        [...heads, ""],
        repeat(
          queues,
          ({ path }) => path,
          (queue) =>
            this.#row(
              queue,
              described.get(joinPath(queue.path, queue.places[0]!.name)) ?? "",
              heads.length + 1,
            ),
        ),
      )}</div>`;
  }

  #row(queue: QueueRow, data: string, columns: number): TemplateResult {
    const { path, size, holders, waitMs, isElection } = queue;
    const isOpen = this.#opened.has(path);
    const isLong = waitMs >= longWaitMs;
    return html`<tr class="lock ${isElection ? "election" : ""}">
        ${isElection ? nothing : html`<td class=${isLong ? "long" : ""}>${waitMs === 0 ? "" : spanOf(waitMs)}</td>`}
        <td>${znodeLink(path)}</td>
        <td class="holder">${holderOf(queue, data)}</td>
        <td class=${isElection ? "" : "waiting"}>${numberOf(isElection ? size : size - holders)}</td>
        <td class="action"><button aria-expanded=${isOpen} @click=${() => this.#open(path)}>Queue</button></td>
      </tr>
      ${isOpen ? html`<tr><td class="queue" colspan=${columns}><copse-queue .queue=${queue}></copse-queue></td></tr>` : nothing}`;
  }

  #open(path: string): void {
    if (!this.#opened.delete(path)) this.#opened.add(path);
    this.requestUpdate();
  }
}

function holderOf({ places, holders, heldSince, gaveUp }: QueueRow, data: string): string {
  if (holders === 0) return "Waiting for a permit";
  const others = holders > 1 ? ` and ${numberOf(holders - 1)} more` : "";
  const parts = [clientOf(places[0]!) + others];
  if (data !== "") parts.push(data);
  if (heldSince !== undefined) parts.push(`for ${spanOf(hubTime() - heldSince)}`);
  if (gaveUp !== undefined) parts.push(`${numberOf(gaveUp.count)} gave up`);
  return parts.join(" · ");
}

customElements.define("copse-locks", LocksView);
