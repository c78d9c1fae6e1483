/** The places of one queue. */

import { clientOf } from "@copse/analysis/diagnosis";
import { joinPath, parentOf, standingOf } from "@copse/client/path";
import { css, html, nothing, type TemplateResult } from "lit";
import { repeat } from "lit/directives/repeat.js";
import { Poll } from "../model/poll.ts";
import { describedPlaces, type QueuePlace, type QueueRow } from "../model/queues.ts";
import { jobsHash } from "../model/route.ts";
import { onlyFirstClick } from "../parts/clicks.ts";
import { jobNameOf, znodeLink } from "../parts/names.ts";
import { notice } from "../parts/notice.ts";
import { PageElement, reactive } from "../parts/page-element.ts";
import { confirmStyles, table, tableStyles } from "../parts/table.ts";
import { hubTime, numberOf, spanOf } from "../parts/wording.ts";

const placesShown = 20;

export class QueueView extends PageElement {
  static override properties = reactive("queue", "breaking");
  static override styles = [
    tableStyles,
    confirmStyles,
    css`
      .holds td {
        font-weight: 600;
      }
      .client {
        white-space: normal;
        overflow-wrap: anywhere;
      }
      .client small {
        display: block;
        color: var(--muted);
        font-weight: 400;
      }
      /* One block for each place, so that its button is on the screen. */
      @media (max-width: 44rem) {
        thead,
        td:empty {
          display: none;
        }
        table,
        tbody {
          display: block;
        }
        tr {
          display: grid;
          grid-template-columns: minmax(0, 1fr) auto;
          padding-block: var(--s2);
        }
        tr + tr {
          border-block-start: 1px solid var(--line);
        }
        td {
          padding-block: var(--s1);
          border: 0;
        }
        .client,
        .action,
        td[colspan] {
          grid-column: 1 / -1;
          width: auto;
          text-align: start;
          white-space: normal;
        }
        .action button {
          max-width: 100%;
          white-space: normal;
        }
        .token {
          text-align: start;
          &::before {
            content: "token ";
          }
        }
        .queued::before {
          content: "in queue for ";
        }
      }
    `,
  ];

  declare queue: QueueRow;
  breaking: string | null = null;
  readonly #described: Poll<ReadonlyMap<string, string>> = new Poll(this, () => {
    const { path, places } = this.queue;
    const paths = places.slice(0, placesShown).map(({ name }) => joinPath(path, name));
    return describedPlaces(this.model.copse, paths);
  });

  override render(): TemplateResult {
    const { path, size, places, isElection } = this.queue;
    const names = places.map(({ name }) => name);
    return html`${table(
      `Queue at ${path}`,
      ["Place", "State", "Client", "Token #", "In queue for #", ""],
      repeat(places.slice(0, placesShown), keyOf, (place, at) => {
        const standing = this.queue.holders === 0 ? "waits" : standingOf(names, at);
        const data = this.#described.value?.get(joinPath(path, place.name)) ?? "";
        return html`<tr class=${standing === "waits" ? "" : "holds"}>
                <td>${znodeLink(joinPath(path, place.name), jobNameOf(place.name))}</td>
                <td>${standing}</td>
                <td class="client" title=${place.session}>${clientOf(place)}${data === "" || data === clientOf(place) ? nothing : html`<small>${data}</small>`}</td>
                <td class="number token">${place.czxid}</td>
                <td class="number queued">${spanOf(hubTime() - place.ctime)}</td>
                <td class="action">${standing === "waits" || isElection ? nothing : this.#breaker(place)}</td>
              </tr>
              ${this.breaking === keyOf(place) ? html`<tr><td colspan="6">${this.#confirmation(place)}</td></tr>` : nothing}`;
      }),
    )}
      ${size > placesShown ? html`<p class="empty">and ${numberOf(size - placesShown)} more, in this order</p>` : nothing}`;
  }

  #breaker(place: QueuePlace): TemplateResult | typeof nothing {
    if (place.name.startsWith("job-"))
      return html`<a class="button" href=${jobsHash(parentOf(this.queue.path))}>Open the queue</a>`;
    if (this.breaking === keyOf(place)) return nothing;
    return html`<button class="danger" ?disabled=${this.isOff} @click=${() => this.#ask(keyOf(place))}>Break lock …</button>`;
  }

  #confirmation(place: QueuePlace): TemplateResult {
    const submit = (event: SubmitEvent): void => {
      event.preventDefault();
      this.#break(place);
    };
    return html`<form class="confirm" data-draft @submit=${submit}>
      ${notice("warn", `${clientOf(place)} may still be working. It is notified, but the next holder can start before it has stopped.`)}
      <label>Why<input name="why" maxlength="1000" autocomplete="off" placeholder=${defaultWhyOf(place)} /></label>
      <div class="row">
        <button class="danger" ?disabled=${this.isOff} @click=${onlyFirstClick}>Take the lock from ${clientOf(place)}</button>
        <button type="button" class="cancel" @click=${() => this.#ask(null)}>Cancel</button>
      </div>
    </form>`;
  }

  /** The pressed button is replaced, so the harmless one of the new buttons takes its focus. */
  async #ask(key: string | null): Promise<void> {
    this.breaking = key;
    await this.updateComplete;
    this.find(key === null ? ".danger" : ".cancel")?.focus();
  }

  /** The guard fails if another client holds the lock. */
  #break(place: QueuePlace): void {
    const at = joinPath(this.queue.path, place.name);
    const typed = this.renderRoot.querySelector("input")!.value.trim();
    const why = (typed || defaultWhyOf(place)).replace(/\p{Cc}/gu, " ");
    this.breaking = null;
    const broken = this.model.copse
      .delete(at, { guard: { path: at, czxid: place.czxid }, why })
      .then(() => `${clientOf(place)} has lost ${at}, and is notified.`);
    // This element goes with the last place, so the view around it takes the focus and the news.
    this.emit("breaking", broken);
  }
}

function defaultWhyOf(place: QueuePlace): string {
  return `broke the lock of ${clientOf(place)}`;
}

/** A lock's next holder may have the same name, and must not inherit a confirmation. */
function keyOf({ name, czxid }: QueuePlace): string {
  return `${czxid} ${name}`;
}

customElements.define("copse-queue", QueueView);
