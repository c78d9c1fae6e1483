/** One row for each work queue, reservation, cron job and group of owners. */

import type {
  OwnersRow,
  ReservationRow,
  ScheduleRow,
  WorkQueueRow,
} from "@copse/analysis/diagnosis";
import { html, nothing, type TemplateResult } from "lit";
import { repeat } from "lit/directives/repeat.js";
import { znodeLink } from "../parts/names.ts";
import type { Markup } from "../parts/page-element.ts";
import { ageOf, countOf, hubTime, numberOf, shortId, spanOf } from "../parts/wording.ts";
import { runsOf } from "../values/runs.ts";
import { jobStates } from "./jobs-view.ts";

const ownerUnitsMax = 120;

export function cards<Item extends { readonly path: string }>(
  title: string,
  items: readonly Item[],
  card: (item: Item) => TemplateResult,
): Markup {
  if (items.length === 0) return nothing;
  return html`<h3>${title}</h3>${cardList(title, items, card)}`;
}

export function cardList<Item extends { readonly path: string }>(
  title: string,
  items: readonly Item[],
  card: (item: Item) => TemplateResult,
): TemplateResult {
  return html`<ul class="card cards" aria-label=${title}>${repeat(items, ({ path }) => path, card)}</ul>`;
}

function figure(name: string, value: string, isBad = false): TemplateResult {
  return html`<div><dt>${name}</dt><dd class=${isBad ? "bad" : ""}>${value}</dd></div>`;
}

export function queueCard(
  queue: WorkQueueRow,
  isOpen: boolean,
  toggle: () => void,
): TemplateResult {
  const { path, waiting, running, retrying, failed, waitingSince } = queue;
  return html`<li>
    <div>${znodeLink(path)}</div>
    <button aria-expanded=${isOpen} @click=${toggle}>Jobs</button>
    <dl>
      ${figure("Waiting", numberOf(waiting))} ${figure("Running", numberOf(running))}
      ${queue.delayed ? figure("Delayed", numberOf(queue.delayed)) : nothing}
      ${figure("Retrying", numberOf(retrying))} ${figure("Failed", numberOf(failed), failed > 0)}
      ${figure("Oldest", waitingSince === undefined ? "–" : ageOf(waitingSince))}
    </dl>
    ${
      isOpen
        ? html`<div class="stack details">${jobStates.map((state) => html`<copse-jobs .path=${path} .state=${state}></copse-jobs>`)}</div>`
        : nothing
    }
  </li>`;
}

/** The hub can't tell a reservation from another value with a TTL, so the labels fit both. */
export function reservationCard({ path, owner, token, expiresAt }: ReservationRow): TemplateResult {
  return html`<li>
    <div>${znodeLink(path)}</div>
    <dl class="reserved">
      ${figure("Data", owner.slice(0, ownerUnitsMax))}
      ${figure("Time left", expiresAt === null ? "no limit" : spanOf(expiresAt - hubTime()))}
      ${figure("Created at zxid", String(token))}
    </dl>
  </li>`;
}

export function scheduleCard({ path, state, stat, isOverdue }: ScheduleRow): TemplateResult {
  const { last, next, error } = runsOf(state, stat);
  return html`<li>
    <div>${znodeLink(path)}<p class="empty">${state.expression} · ${countOf(stat.numChildren, "worker")}</p></div>
    <dl class="runs">${figure("Last run", last, error !== null)} ${figure("Next run", next)}</dl>
    ${isOverdue ? html`<p class="bad">A run is overdue.</p>` : nothing}
    ${error === null ? nothing : html`<p class="bad">${error}</p>`}
  </li>`;
}

export function ownersCard({
  path,
  keys,
  unowned,
  longest,
  failing,
  workers,
}: OwnersRow): TemplateResult {
  const shares = workers.map(
    (one) =>
      html`<span><bdi>${one.client ?? shortId(one.session)}</bdi> <b>${countOf(one.keys, "key")}</b> </span>`,
  );
  return html`<li>
    <div>${znodeLink(path)}</div>
    <dl class="owners">
      ${figure("Keys", numberOf(keys))} ${figure("Workers", numberOf(workers.length))}
      ${figure("Without an owner", numberOf(unowned), unowned > 0)}
    </dl>
    ${longest === undefined ? nothing : html`<p class="bad">${longest.key} has had no owner for ${ageOf(longest.since)}.</p>`}
    ${failing === undefined ? nothing : html`<p class="bad">${countOf(failing.count, "failing key")}. ${failing.key}: ${failing.error}</p>`}
    ${workers.length === 0 ? nothing : html`<p class="row empty">${shares}</p>`}
  </li>`;
}
