/** The list of keys. */

import { css, html, type TemplateResult } from "lit";
import { areSingleKeysOn, turnSingleKeys } from "../model/shortcuts.ts";
import { dialogStyles } from "../parts/form-styles.ts";
import { PageElement } from "../parts/page-element.ts";
import { tableStyles } from "../parts/table.ts";

const keys: readonly (readonly [string, string])[] = [
  ["/ or g", "Find a name, or go to a path"],
  ["Ctrl+K", "The same, also while you type"],
  ["?", "Show these keys"],
  ["Ctrl+S", "In a form or the editor: go to the review"],
  ["↑ ↓", "In the tree: the next row"],
  ["→ ←", "Expand and collapse"],
  ["*", "Expand all siblings"],
  ["Home End", "The first and the last row"],
  ["a … z", "The next name that begins with what you type"],
  ["Space", "In the table of children: select a row"],
  ["Shift+↑ ↓", "Extend the selection"],
  ["Delete", "Delete the selection, after a question"],
];

export class KeysDialog extends PageElement {
  static override styles = [
    tableStyles,
    dialogStyles,
    css`
      table {
        margin-block-start: var(--s3);
      }
      td {
        padding-inline: 0 var(--s4);
      }
      label.check {
        margin-block-start: var(--s4);
      }
    `,
  ];

  open(): void {
    this.requestUpdate();
    void this.updateComplete.then(() => {
      const dialog = this.renderRoot.querySelector("dialog");
      if (dialog?.open === false) dialog.showModal();
    });
  }

  override render(): TemplateResult {
    return html`<dialog aria-labelledby="title">
      <h2 id="title">Keys</h2>
      <table>
        <tbody>
          ${keys.map(([key, action]) => html`<tr><td class="mono">${key}</td><td class="words">${action}</td></tr>`)}
        </tbody>
      </table>
      <label class="check">
        <input
          type="checkbox"
          .checked=${areSingleKeysOn()}
          @change=${(event: Event) => turnSingleKeys((event.target as HTMLInputElement).checked)}
        />
        Use /, g and ? on their own
      </label>
      <form method="dialog"><div class="row"><button class="primary">Close</button></div></form>
    </dialog>`;
  }
}

customElements.define("copse-keys", KeysDialog);

declare global {
  interface HTMLElementTagNameMap {
    "copse-keys": KeysDialog;
  }
}
