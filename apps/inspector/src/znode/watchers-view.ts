/** The watchers of a znode. */

import type { ShownWatcher } from "@copse/client";
import { html, type TemplateResult } from "lit";
import { Poll } from "../model/poll.ts";
import { notice, waiting } from "../parts/notice.ts";
import { PageElement, reactive } from "../parts/page-element.ts";
import { table, tableStyles } from "../parts/table.ts";
import { shortId } from "../parts/wording.ts";

export class WatchersView extends PageElement {
  static override properties = reactive("path");
  static override styles = [tableStyles];

  declare path: string;
  readonly #poll: Poll<readonly ShownWatcher[]> = new Poll(this, () =>
    this.model.copse.watchers(this.path),
  );

  override render(): TemplateResult {
    const { value, problem } = this.#poll;
    if (problem !== null) return notice("bad", problem);
    if (value === null) return waiting;
    if (value.length === 0)
      return html`<p class="empty">There are no watches on exactly this path. Subscriptions and recursive watches further up are not counted.</p>`;
    return table(
      "Watches",
      ["Session", "Address", "Watches"],
      value.map(
        ({ session, address, kinds }) =>
          html`<tr>
                <td class="mono" title=${session ?? ""}>${session === null ? "read-only" : shortId(session)}</td>
                <td class="mono">${address}</td>
                <td>${kinds.join(", ")}</td>
              </tr>`,
      ),
    );
  }
}

customElements.define("copse-watchers", WatchersView);
