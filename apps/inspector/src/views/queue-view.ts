/** The places of one queue. */
import { joinPath, standingOf } from "@copse/client/path";
import { css, html, LitElement, nothing, type TemplateResult } from "lit";
import type { Model } from "../model/model.ts";
import { clientOf, type QueuePlace, type QueueRow } from "../model/queues.ts";
import { znodeHash } from "../model/route.ts";
import { sentence } from "../parts/sentence.ts";
import { controls } from "../parts/shared-styles.ts";
import { numberOf, spanOf } from "../parts/wording.ts";

const placesShown = 20;

export class QueueView extends LitElement {
  static override properties = {
    model: { attribute: false },
    queue: { attribute: false },
    breaking: { state: true },
    feedback: { state: true },
  };
  static override styles = [
    controls,
    css`
      :host {
        display: flex;
        flex-direction: column;
        gap: var(--s2);
      }
      .holds td {
        font-weight: 600;
      }
    `,
  ];

  declare model: Model;
  declare queue: QueueRow;
  declare breaking: string | null;
  declare feedback: { readonly path: string; readonly text: string } | null;

  constructor() {
    super();
    this.breaking = null;
    this.feedback = null;
  }

  override render(): TemplateResult {
    const { path, size, places, isElection } = this.queue;
    const names = places.map(({ name }) => name);
    return html`${this.feedback?.path === path ? html`<p class="notice" role="status">${this.feedback.text}</p>` : nothing}
      <div class="scrolls" tabindex="0" role="region" aria-label=${`Queue at ${path}`}>
        <table>
          <thead>
            <tr>
              <th>Place</th>
              <th>State</th>
              <th>Client</th>
              <th class="number">Token</th>
              <th class="number">In queue for</th>
              <td class="action"></td>
            </tr>
          </thead>
          <tbody>
            ${places.slice(0, placesShown).map((place, at) => {
              const standing = standingOf(names, at);
              return html`<tr class=${standing === "waits" ? "" : "holds"}>
                <td class="mono"><a href=${znodeHash(joinPath(path, place.name))}>${place.name}</a></td>
                <td>${standing}</td>
                <td title=${place.session}>${clientOf(place)}</td>
                <td class="number">${place.czxid}</td>
                <td class="number">${spanOf(Date.now() - place.ctime)}</td>
                <td class="action">${standing === "waits" || isElection ? nothing : this.#breaker(place)}</td>
              </tr>`;
            })}
          </tbody>
        </table>
      </div>
      ${size > placesShown ? html`<p class="empty">and ${numberOf(size - placesShown)} more, in this order</p>` : nothing}`;
  }

  #breaker(place: QueuePlace): TemplateResult {
    const at = joinPath(this.queue.path, place.name);
    const isOff = this.model.connection !== "connected" || this.model.copse.isReadOnly;
    if (this.breaking !== at)
      return html`<button class="danger" ?disabled=${isOff} @click=${() => (this.breaking = at)}>Break lock …</button>`;
    return html`<div class="row">
      <button class="danger" ?disabled=${isOff} @click=${() => this.#break(at, place)}>Take the lock from ${clientOf(place)}</button>
      <button @click=${() => (this.breaking = null)}>Cancel</button>
    </div>`;
  }

  /** The guard fails if another client holds the lock. */
  async #break(at: string, place: QueuePlace): Promise<void> {
    const { path } = this.queue;
    this.breaking = null;
    try {
      await this.model.copse.delete(at, { guard: { path: at, czxid: place.czxid } });
      this.feedback = { path, text: `${clientOf(place)} has lost ${at}, and is notified.` };
    } catch (error) {
      this.feedback = { path, text: sentence(error) };
    }
  }
}

customElements.define("copse-queue", QueueView);
