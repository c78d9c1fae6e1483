/** All work in one view: locks, elections, reservations, work queues, cron jobs and owners. */

import { clientOf, findWork, longWaitMs, type WorkRows } from "@copse/analysis/diagnosis";
import { encodeName, joinPath } from "@copse/client/path";
import { html, nothing, type PropertyValues, type TemplateResult } from "lit";
import { repeat } from "lit/directives/repeat.js";
import { Poll } from "../model/poll.ts";
import {
  describedHolders,
  findQueues,
  pageOfQueues,
  type QueueRow,
  type QueueRows,
} from "../model/queues.ts";
import { type FoundReservations, findReservations } from "../model/reservations.ts";
import { znodeLink } from "../parts/names.ts";
import { type Markup, PageElement, reactive } from "../parts/page-element.ts";
import { Pager } from "../parts/pager.ts";
import { table, tableStyles } from "../parts/table.ts";
import { hubTime, numberOf, spanOf } from "../parts/wording.ts";
import "./queue-view.ts";
import {
  cardList,
  cards,
  ownersCard,
  queueCard,
  reservationCard,
  scheduleCard,
} from "./work-cards.ts";
import { workStyles } from "./work-styles.ts";

const unfilteredMax = 10;
const reservationsMs = 3_000;

interface LockPage extends QueueRows {
  readonly described: ReadonlyMap<string, string>;
  readonly work: WorkRows;
  readonly next: string | undefined;
  /** The first page has the longest waits, and the following pages have all queues by path. */
  readonly isFirst: boolean;
}

export class LocksView extends PageElement {
  static override properties = reactive("wanted");
  static override styles = [tableStyles, workStyles];

  /** The work queue whose jobs a link has asked for. */
  wanted = "";
  readonly #keys: Pager<never> = new Pager(() => this.#reserved.hurry());
  readonly #reserved: Poll<FoundReservations> = new Poll(
    this,
    () => {
      const { filter } = this.#keys;
      return findReservations(this.model.copse, filter && encodeName(filter));
    },
    reservationsMs,
  );
  readonly #opened: Set<string> = new Set();
  readonly #pager: Pager<string> = new Pager(() => this.#poll.hurry());
  readonly #poll: Poll<LockPage> = new Poll(this, async () => {
    const { copse } = this.model;
    const { filter } = this.#pager;
    const load = async (start?: string): Promise<QueueRows & { readonly isFirst: boolean }> => {
      const isFirst = filter === "" && start === undefined;
      const rows = isFirst
        ? findQueues(copse)
        : pageOfQueues(copse, filter.replace(/^\/?/, "/"), start);
      return { ...(await rows), isFirst };
    };
    const [found, work] = await Promise.all([
      this.#pager.read(load, ({ queues }) => queues.length === 0),
      findWork(copse),
    ]);
    const next = !found.more ? undefined : found.isFirst ? "" : found.queues.at(-1)?.path;
    return { ...found, next, work, described: await describedHolders(copse, found.queues) };
  });

  constructor() {
    super();
    this.addEventListener("breaking", (event) => void this.#onBreak(event as CustomEvent));
  }

  async #onBreak({ detail }: CustomEvent<Promise<string>>): Promise<void> {
    this.find(".view")!.focus({ preventScroll: true });
    await this.attempt(() => detail);
    await this.updateComplete;
    this.find(".notice")?.scrollIntoView({ block: "nearest" });
  }

  override willUpdate(changed: PropertyValues): void {
    if (changed.has("wanted") && this.wanted !== "") this.#opened.add(`${this.wanted}/`);
  }

  override render(): TemplateResult {
    return this.#poll.frame("Jobs and locks", "You need admin on / to see them.", (shown) =>
      this.#sections(shown),
    );
  }

  #sections(shown: LockPage): TemplateResult {
    const { queues, total, next, work, isFirst } = shown;
    const { workQueues, schedules, owners } = work;
    const locks = queues.filter(({ isElection }) => !isElection);
    // The workers of a cron job are the candidates of an election.
    const elections = queues.filter(
      ({ isElection, path }) => isElection && !schedules.some((one) => one.path === path),
    );
    const isEmpty =
      total === 0 &&
      [workQueues, schedules, owners, this.#reserved.value?.rows].every(
        (rows) => rows?.length === 0,
      );
    const hasFilter = total > unfilteredMax || this.#pager.filter !== "";
    const workCard = (queue: (typeof workQueues)[number]): TemplateResult => {
      const key = `${queue.path}/`;
      return queueCard(queue, this.#opened.has(key), () => this.#open(key));
    };
    return html`${this.feedbackNotice}${
      isEmpty
        ? html`<p class="empty">There are no locks, waiters or candidates. Try <code>copse --url ${this.model.hubUrl} lock /locks/demo -- sleep 60</code></p>`
        : nothing
    }
      ${cards("Work queues", workQueues, workCard)}
      ${hasFilter || locks.length > 0 ? html`<div class="row apart"><h3>Locks</h3>${hasFilter ? this.#pager.field("Lock path begins with") : nothing}</div>` : nothing}
      ${isFirst && locks.length > 0 && locks.every(({ waitMs }) => waitMs === 0) ? html`<p class="empty">Nobody waits for a lock.</p>` : nothing}
      ${!isFirst && queues.length === 0 ? html`<p class="empty">No lock or election has such a path.</p>` : nothing}
      ${locks.length === 0 ? nothing : this.#table("Locks", ["Lock", "Held by", "Waiting", "Longest wait"], locks, shown)}
      ${elections.length === 0 ? nothing : html`<h3>Elections</h3>${this.#table("Elections", ["Election", "Leader", "Candidates"], elections, shown)}`}
      ${this.#pager.buttons(next)}
      ${this.#reservations()}
      ${cards("Cron jobs", schedules, scheduleCard)}
      ${cards("Owners", owners, ownersCard)}
      ${work.more ? html`<p class="empty">Only 100 of each kind are shown.</p>` : nothing}`;
  }

  #reservations(): Markup {
    const { rows = [], isWhole = true } = this.#reserved.value ?? {};
    const hasFilter = !isWhole || this.#keys.filter !== "";
    if (rows.length === 0 && this.#keys.filter === "") return nothing;
    return html`<div class="row apart"><h3>Reservations and TTL values</h3>${hasFilter ? this.#keys.field("Key contains") : nothing}</div>
      ${rows.length === 0 ? html`<p class="empty">No key was found.</p>` : cardList("Reservations and TTL values", rows, reservationCard)}
      ${isWhole ? nothing : html`<p class="empty">There may be more: <code>copse locks --reservations --url ${this.model.hubUrl}</code></p>`}`;
  }

  #table(
    title: string,
    heads: readonly string[],
    queues: readonly QueueRow[],
    { described }: LockPage,
  ): TemplateResult {
    return html`<div class="queues">${table(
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
    return html`<tr class="lock">
        <td>${znodeLink(path)}</td>
        <td class="holder" data-label=${isElection ? "Leader" : "Held by"}>${holderOf(queue, data)}</td>
        <td class="waiting" data-label=${isElection ? "Candidates" : "Waiting"}>${numberOf(isElection ? size : size - holders)}</td>
        ${isElection ? nothing : html`<td class=${isLong ? "long" : ""} data-label="Longest wait">${waitMs === 0 ? "–" : spanOf(waitMs)}</td>`}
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
  if (data !== "" && data !== clientOf(places[0]!)) parts.push(data);
  if (heldSince !== undefined) parts.push(`for ${spanOf(hubTime() - heldSince)}`);
  if (gaveUp !== undefined) parts.push(`${numberOf(gaveUp.count)} gave up`);
  return parts.join(" · ");
}

customElements.define("copse-locks", LocksView);
