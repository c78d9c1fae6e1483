/** The sessions of the whole ensemble. */

import { css, html, nothing, type PropertyValues, type TemplateResult } from "lit";
import { repeat } from "lit/directives/repeat.js";
import { includesText } from "../model/finding.ts";
import { Poll } from "../model/poll.ts";
import { findSessions, type SessionRow, type SessionRows } from "../model/sessions.ts";
import { znodeLink } from "../parts/names.ts";
import { type Markup, PageElement, reactive } from "../parts/page-element.ts";
import { Pager } from "../parts/pager.ts";
import { identityText, personOf } from "../parts/people.ts";
import { figureList, table, tableStyles } from "../parts/table.ts";
import { bytesOf, numberOf, spanOf } from "../parts/wording.ts";

const pauseMs = 2_000;
const namedMax = 3;

/** The order that the user has chosen, so that Back finds it again. */
let lastOrder: "" | "requests" | "refusals" = "";

export class SessionsView extends PageElement {
  static override properties = reactive("wanted", "opened", "ending", "order");
  static override styles = [
    tableStyles,
    css`
      .silent {
        color: var(--warn);
        font-weight: 600;
      }
      td:first-child > :is(button, .badge) {
        display: inline-block;
        max-width: min(28rem, 30vw);
        overflow: hidden;
        text-overflow: ellipsis;
        vertical-align: middle;
      }
      td.details {
        white-space: normal;
        padding: var(--s3);
        background: var(--ground);
      }
      td.details .row {
        margin-block-start: var(--s3);
      }
    `,
  ];

  wanted: string = "";
  opened: string | null = null;
  ending: string | null = null;
  order: typeof lastOrder = lastOrder;
  #scrolledTo = "";
  readonly #pager: Pager<string> = new Pager(() => this.#poll.hurry());
  readonly #poll: Poll<SessionRows> = new Poll(
    this,
    () =>
      this.#pager.read(
        (start) => findSessions(this.model.copse, start ?? null),
        ({ sessions }) => sessions.length === 0,
      ),
    pauseMs,
  );

  override willUpdate(changed: PropertyValues): void {
    if (changed.has("wanted") && this.wanted !== "") this.opened = this.wanted;
  }

  override updated(): void {
    if (this.wanted === "" || this.wanted === this.#scrolledTo) return;
    const details = this.renderRoot.querySelector(".details");
    if (details === null) return;
    this.#scrolledTo = this.wanted;
    details.scrollIntoView({ block: "center" });
  }

  override render(): TemplateResult {
    return this.#poll.frame("Sessions", "You need admin on / to see them.", (found) => {
      const { total, more } = found;
      const sessions = found.sessions.filter(({ client, identities, holds }) =>
        includesText([client, personOf(identities), ...holds].join("\n"), this.#pager.filter),
      );
      return html`${this.feedbackNotice}
        <div class="row apart"><p class="empty">${numberOf(total)} in the ensemble.</p>
          <div class="row">${this.#pager.field("Filter this page")}
            <select aria-label="Sort by" @change=${(event: Event) => (this.order = lastOrder = (event.target as HTMLSelectElement).value as this["order"])}>
              <option value="">By state</option><option value="requests" ?selected=${this.order === "requests"}>Most requests</option><option value="refusals" ?selected=${this.order === "refusals"}>Most refusals</option>
            </select></div></div>
        ${this.#groups(sessions)}
        ${this.#pager.buttons(more ? found.sessions.at(-1)!.id : undefined)}`;
    });
  }

  #groups(sessions: readonly SessionRow[]): readonly Markup[] {
    const { order } = this;
    if (order !== "") {
      const count = ({ connection }: SessionRow): number => connection?.[order] ?? 0;
      return [
        this.#group(
          `Most ${order} on this page`,
          sessions.toSorted((one, other) => count(other) - count(one)),
        ),
      ];
    }
    const gone = sessions.filter(({ isGone }) => isGone);
    const here = sessions.filter(({ isGone }) => !isGone);
    return [
      this.#group("Not connected anywhere", gone, endOf(gone)),
      this.#group(
        "Hold a lock or lead",
        here.filter(({ holds }) => holds.length > 0),
      ),
      this.#group(
        "Others",
        here.filter(({ holds }) => holds.length === 0),
      ),
    ];
  }

  #group(title: string, sessions: readonly SessionRow[], note = ""): Markup {
    if (sessions.length === 0) return nothing;
    const isHolding = sessions.some(({ holds }) => holds.length > 0);
    return html`<h3>${title}${note}</h3>
      ${table(
        title,
        [
          "Client",
          ...(isHolding ? ["Holds"] : []),
          "Ephemerals #",
          "Requests #",
          "Refusals #",
          "Silent for #",
          "Member",
        ],
        repeat(
          sessions,
          ({ id }) => id,
          (session) => this.#row(session, isHolding),
        ),
      )}`;
  }

  #row(session: SessionRow, isHolding: boolean): TemplateResult {
    const { id, client, holds, ephemerals, silentMs, isSilent, member = "" } = session;
    const isOpen = this.opened === id;
    const person = personOf(session.identities);
    const isOwn = id === this.model.copse.sessionId;
    return html`<tr>
        <td>
          <button class="plain" aria-expanded=${isOpen} title=${id}
            @click=${() => (this.opened = isOpen ? null : id)}>${client}</button>${isOwn ? " (this page)" : nothing}
          ${person === null ? nothing : html`<span class="badge">${person}</span>`}
        </td>
        ${
          isHolding
            ? html`<td>${holds.slice(0, namedMax).map((path) => html`<div>${znodeLink(path)}</div>`)} ${
                holds.length > namedMax
                  ? html`and ${numberOf(holds.length - namedMax)} more`
                  : nothing
              }</td>`
            : nothing
        }
        <td class="number">${numberOf(ephemerals)}</td>
        ${[session.connection?.requests, session.connection?.refusals].map((count) => html`<td class="number">${count === undefined ? "" : numberOf(count)}</td>`)}
        <td class="number ${isSilent ? "silent" : ""}">${silentMs === null ? "" : spanOf(silentMs)}</td>
        <td>${member}</td>
      </tr>
      ${isOpen ? html`<tr><td class="details" colspan="7">${this.#details(session)}</td></tr>` : nothing}`;
  }

  #details({ id, identities, timeout, connection, client }: SessionRow): TemplateResult {
    const who = identities.map(identityText).join(", ");
    const entries: [string, string][] = [
      ["client", client],
      ["session", id],
      ["identities", who === "" ? "none" : who],
      ["timeout", spanOf(timeout)],
    ];
    if (connection !== null)
      entries.push(
        ["address", connection.address],
        ["connected for", spanOf(connection.ageMs)],
        ["watches", numberOf(connection.watches)],
        ["subscriptions", numberOf(connection.subscriptions)],
        ["unsent", bytesOf(connection.queueBytes)],
      );
    const { isOff } = this;
    return html`${figureList(entries)}
      <div class="row">
        ${
          this.ending === id
            ? html`<button class="danger" ?disabled=${isOff}
              @click=${({ detail }: MouseEvent) => detail < 2 && this.#end(id, client)}>End it and delete its ephemerals</button>
                <button @click=${() => (this.ending = null)}>Cancel</button>`
            : html`<button class="danger" ?disabled=${isOff} @click=${() => (this.ending = id)}>End session …</button>`
        }
      </div>`;
  }

  async #end(id: string, client: string): Promise<void> {
    this.ending = null;
    await this.attempt(async () => {
      await this.model.copse.endSession(id);
      return `The session of ${client} has ended.`;
    });
  }
}

function endOf(sessions: readonly SessionRow[]): string {
  const ends = sessions.flatMap(({ endsInMs }) => (endsInMs === undefined ? [] : [endsInMs]));
  if (ends.length === 0) return "";
  return `, ${sessions.length === 1 ? "ends" : "the first ends"} in ${spanOf(Math.min(...ends))}`;
}

customElements.define("copse-sessions", SessionsView);
