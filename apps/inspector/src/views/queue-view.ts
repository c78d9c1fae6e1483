/** The places of one queue. */

import { joinPath, standingOf } from "@copse/client/path";
import { css, html, nothing, type TemplateResult } from "lit";
import { clientOf, type QueuePlace, type QueueRow } from "../model/queues.ts";
import { znodeLink } from "../parts/names.ts";
import { PageElement, reactive } from "../parts/page-element.ts";
import { table, tableStyles } from "../parts/table.ts";
import { numberOf, spanOf } from "../parts/wording.ts";

const placesShown = 20;

export class QueueView extends PageElement {
  static override properties = reactive("queue", "breaking");
  static override styles = [
    tableStyles,
    css`
      .holds td {
        font-weight: 600;
      }
    `,
  ];

  declare queue: QueueRow;
  breaking: string | null = null;

  override render(): TemplateResult {
    const { path, size, places, isElection } = this.queue;
    const names = places.map(({ name }) => name);
    return html`${this.feedbackNotice}
      ${table(
        `Queue at ${path}`,
        ["Place", "State", "Client", "Token #", "In queue for #", ""],
        places.slice(0, placesShown).map((place, at) => {
          const standing = standingOf(names, at);
          return html`<tr class=${standing === "waits" ? "" : "holds"}>
                <td>${znodeLink(joinPath(path, place.name), place.name)}</td>
                <td>${standing}</td>
                <td title=${place.session}>${clientOf(place)}</td>
                <td class="number">${place.czxid}</td>
                <td class="number">${spanOf(Date.now() - place.ctime)}</td>
                <td class="action">${standing === "waits" || isElection ? nothing : this.#breaker(place)}</td>
              </tr>`;
        }),
      )}
      ${size > placesShown ? html`<p class="empty">and ${numberOf(size - placesShown)} more, in this order</p>` : nothing}`;
  }

  #breaker(place: QueuePlace): TemplateResult {
    const at = joinPath(this.queue.path, place.name);
    const { isOff } = this;
    if (this.breaking !== at)
      return html`<button class="danger" ?disabled=${isOff} @click=${() => (this.breaking = at)}>Break lock …</button>`;
    return html`<div class="row">
      <button class="danger" ?disabled=${isOff} @click=${() => this.#break(at, place)}>Take the lock from ${clientOf(place)}</button>
      <button @click=${() => (this.breaking = null)}>Cancel</button>
    </div>`;
  }

  /** The guard fails if another client holds the lock. */
  async #break(at: string, place: QueuePlace): Promise<void> {
    this.breaking = null;
    await this.attempt(async () => {
      await this.model.copse.delete(at, { guard: { path: at, czxid: place.czxid } });
      return `${clientOf(place)} has lost ${at}, and is notified.`;
    });
  }
}

customElements.define("copse-queue", QueueView);
