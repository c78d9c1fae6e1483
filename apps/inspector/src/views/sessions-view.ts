/** The sessions of the whole ensemble. */
import { css, html, LitElement, nothing, type PropertyValues, type TemplateResult } from "lit";
import type { Model } from "../model/model.ts";
import { Poll } from "../model/poll.ts";
import { znodeHash } from "../model/route.ts";
import { findSessions, type SessionRow, type SessionRows } from "../model/sessions.ts";
import { sentence } from "../parts/sentence.ts";
import { controls, wholeView } from "../parts/shared-styles.ts";
import { bytesOf, numberOf, spanOf } from "../parts/wording.ts";

const pauseMs = 2_000;
const namedMax = 3;

export class SessionsView extends LitElement {
  static override properties = {
    model: { attribute: false },
    wanted: { attribute: false },
    behind: { state: true },
    opened: { state: true },
    ending: { state: true },
    feedback: { state: true },
  };
  static override styles = [
    controls,
    wholeView,
    css`
      h3 {
        font-size: var(--base);
        font-weight: 600;
      }
      @media (min-width: 60rem) {
        table {
          table-layout: fixed;
        }
        th:nth-child(2) {
          width: 45%;
        }
      }
      td {
        overflow: hidden;
        text-overflow: ellipsis;
      }
      .silent {
        color: var(--warn);
        font-weight: 600;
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

  declare model: Model;
  declare wanted: string;
  declare behind: string | null;
  declare opened: string | null;
  declare ending: string | null;
  declare feedback: string | null;
  #scrolledTo = "";
  readonly #poll: Poll<SessionRows> = new Poll(
    this,
    () => findSessions(this.model.copse, this.behind),
    pauseMs,
  );

  constructor() {
    super();
    this.wanted = "";
    this.behind = null;
    this.opened = null;
    this.ending = null;
    this.feedback = null;
  }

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
      const { sessions, total, more } = found;
      const gone = sessions.filter(({ isGone }) => isGone);
      const here = sessions.filter(({ isGone }) => !isGone);
      return html`${this.feedback === null ? nothing : html`<p class="notice" role="status">${this.feedback}</p>`}
        <p class="empty">${numberOf(total)} in the ensemble.</p>
        ${this.#group("Not connected anywhere", gone, endOf(gone))}
        ${this.#group(
          "Hold a lock or lead",
          here.filter(({ holds }) => holds.length > 0),
        )}
        ${this.#group(
          "Others",
          here.filter(({ holds }) => holds.length === 0),
        )}
        <div class="row">
          ${this.behind === null ? nothing : html`<button @click=${() => (this.behind = null)}>First page</button>`}
          ${more ? html`<button @click=${() => (this.behind = sessions[sessions.length - 1]!.id)}>Next page</button>` : nothing}
        </div>`;
    });
  }

  #group(
    title: string,
    sessions: readonly SessionRow[],
    note = "",
  ): TemplateResult | typeof nothing {
    if (sessions.length === 0) return nothing;
    const isHolding = sessions.some(({ holds }) => holds.length > 0);
    return html`<h3>${title}${note}</h3>
      <div class="scrolls" tabindex="0" role="region" aria-label=${title}>
        <table>
          <thead>
            <tr>
              <th>Client</th>
              ${isHolding ? html`<th>Holds</th>` : nothing}
              <th class="number">Ephemerals</th>
              <th class="number">Silent for</th>
              <th>Member</th>
            </tr>
          </thead>
          <tbody>
            ${sessions.map((session) => this.#row(session, isHolding))}
          </tbody>
        </table>
      </div>`;
  }

  #row(session: SessionRow, isHolding: boolean): TemplateResult {
    const { id, client, holds, ephemerals, silentMs, isSilent, member = "" } = session;
    const isOpen = this.opened === id;
    const isOwn = id === this.model.copse.sessionId;
    return html`<tr>
        <td>
          <button class="plain" aria-expanded=${isOpen} title=${id} @click=${() => (this.opened = isOpen ? null : id)}>${client}</button>${isOwn ? " (this page)" : nothing}
        </td>
        ${isHolding ? html`<td class="mono">${holds.slice(0, namedMax).map((path) => html`<a href=${znodeHash(path)}>${path}</a> `)} ${holds.length > namedMax ? html`and ${numberOf(holds.length - namedMax)} more` : nothing}</td>` : nothing}
        <td class="number">${numberOf(ephemerals)}</td>
        <td class="number ${isSilent ? "silent" : ""}">${silentMs === null ? "" : spanOf(silentMs)}</td>
        <td>${member}</td>
      </tr>
      ${isOpen ? html`<tr><td class="details" colspan="5">${this.#details(session)}</td></tr>` : nothing}`;
  }

  #details({ id, identities, timeout, connection, client }: SessionRow): TemplateResult {
    const who = identities.map(({ scheme, id: name }) => `${scheme}:${name}`).join(", ");
    const entries: [string, string][] = [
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
    const isOff = this.model.connection !== "connected" || this.model.copse.isReadOnly;
    return html`<dl>${entries.map(([name, value]) => html`<div><dt>${name}</dt><dd>${value}</dd></div>`)}</dl>
      <div class="row">
        ${
          this.ending === id
            ? html`<button class="danger" ?disabled=${isOff} @click=${() => void this.#end(id, client)}>End it and delete its ephemerals</button>
                <button @click=${() => (this.ending = null)}>Cancel</button>`
            : html`<button class="danger" ?disabled=${isOff} @click=${() => (this.ending = id)}>End session …</button>`
        }
      </div>`;
  }

  async #end(id: string, client: string): Promise<void> {
    this.ending = null;
    try {
      await this.model.copse.endSession(id);
      this.feedback = `The session of ${client} has ended.`;
    } catch (error) {
      this.feedback = sentence(error);
    }
  }
}

function endOf(sessions: readonly SessionRow[]): string {
  const ends = sessions.flatMap(({ endsInMs }) => (endsInMs === undefined ? [] : [endsInMs]));
  if (ends.length === 0) return "";
  return `, ${sessions.length === 1 ? "ends" : "the first ends"} in ${spanOf(Math.min(...ends))}`;
}

customElements.define("copse-sessions", SessionsView);
