/** The dialogs that create a znode. */
import { invalidFlagsIn } from "@copse/analysis/flag-faults";
import { history } from "@copse/client/history";
import { joinPath } from "@copse/client/path";
import { html, nothing, type TemplateResult } from "lit";
import { isHistoryOn, turnHistoryOn } from "../changes/history-policy.ts";
import { onlyFirstClick } from "../parts/clicks.ts";
import { dialogStyles } from "../parts/form-styles.ts";
import { reactive } from "../parts/page-element.ts";
import { asSentence } from "../parts/sentence.ts";
import { ModalDialog } from "./modal.ts";

/** `create` makes a child, `value` asks for a whole path, and `first` also suggests a flag. */
type ZnodeAction = "create" | "value" | "first";
export type DialogKind =
  ZnodeAction | "delete" | "export" | "import" | "copy" | "move" | "keys" | "invite";

const suggested = { path: "/config/flags", data: JSON.stringify({ "new-checkout": false }) };

export class ActionDialog extends ModalDialog {
  static override properties = reactive("asked", "kind");
  static override styles = dialogStyles;

  asked: ZnodeAction | null = null;
  kind: string = "persistent";
  #path = "/";

  open(dialogKind: ZnodeAction): void {
    this.asked = dialogKind;
    this.feedback = null;
    this.#path = this.model.selectedPath;
    this.kind = "persistent";
    void this.show();
  }

  override render(): TemplateResult {
    const form = this.asked && (this.asked === "create" ? this.#create() : this.#value());
    return this.frame(form, () => (this.asked = null));
  }

  #create(): TemplateResult {
    return html`<form method="dialog" @submit=${(event: SubmitEvent) => this.#submit(event)}>
      <h2 id="title">New child of ${this.#path}</h2>
      <label>Name<input name="name" autocomplete="off" autofocus pattern="[^\\/]*"
        title="A name must not contain /: create one level at a time" /></label>
      <label>
        Kind
        <select name="kind" @change=${(event: Event) => (this.kind = (event.target as HTMLSelectElement).value)}>
          <option value="persistent">Persistent: stays until it is deleted</option>
          <option value="sequential">Sequential: a number is appended to the name</option>
          <option value="ttl">TTL: deleted once it has no children and has not changed for the given time</option>
          <option value="container">Container: removed once its last child is gone</option>
          <option value="ephemeral">Ephemeral: lives as long as this page's session</option>
          <option value="ephemeral-sequential">Ephemeral and sequential</option>
        </select>
      </label>
      ${
        this.kind === "ttl"
          ? html`<label>Time to live, in seconds<input name="ttl" type="number" min="1" value="60" required /></label>`
          : nothing
      }
      <label>Data<textarea name="data" spellcheck="false"></textarea></label>
      ${this.#buttons()}
    </form>`;
  }

  #value(): TemplateResult {
    const { path, data } = this.asked === "first" ? suggested : { path: "/config/", data: "" };
    return html`<form method="dialog" @submit=${(event: SubmitEvent) => this.#submit(event)}>
      <h2 id="title">Create a value</h2>
      <label>Path<input name="path" value=${path} required autocomplete="off" autocapitalize="off"
        spellcheck="false" pattern="/.*[^\\/]"
        title="A path begins with /, and ends with a name" /></label>
      <label>Data<textarea name="data" spellcheck="false" .defaultValue=${data}></textarea></label>
      <p class="empty">Any text. JSON with <code>true</code> and <code>false</code> is shown as switches.</p>
      ${
        this.model.standing?.isAdmin
          ? html`<label class="check"><input type="checkbox" name="history"
            checked />Keep its history: who changed it, when and why</label>`
          : nothing
      }
      ${this.#buttons()}
    </form>`;
  }

  #buttons(): TemplateResult {
    return html`${this.feedbackNotice}
      <div class="row">${this.cancelButton()}<button class="primary" @click=${onlyFirstClick}>Create</button></div>`;
  }

  #submit(event: SubmitEvent): void {
    event.preventDefault();
    const fields = new FormData(event.target as HTMLFormElement);
    void this.perform(() =>
      this.asked === "create" ? this.#doCreate(fields) : this.#createValue(fields),
    );
  }

  async #createValue(fields: FormData): Promise<void> {
    const { copse } = this.model;
    const path = String(fields.get("path")).trim();
    await copse.create(path, checkedData(path, fields), { parents: true });
    if (fields.has("history")) {
      const { policy } = await history(copse, path, { limit: 1, data: false });
      if (!(await isHistoryOn(copse, policy))) await turnHistoryOn(copse, path);
    }
    // The first screen goes on with the new value.
    if (this.asked === "value") this.emit("choose", path);
  }

  async #doCreate(fields: FormData): Promise<void> {
    const kind = String(fields.get("kind"));
    const name = String(fields.get("name"));
    const isSequential = kind === "sequential" || kind === "ephemeral-sequential";
    if (name === "" && !isSequential) throw "Enter a name.";
    if (/^\.\.?$/.test(name) && !isSequential) throw `“${name}” can't be a name: choose another.`;
    const path = joinPath(this.#path, name);
    const created = await this.model.copse.create(path, checkedData(path, fields), {
      sequential: isSequential,
      container: kind === "container",
      ephemeral: kind === "ephemeral" || kind === "ephemeral-sequential",
      ...(kind === "ttl" ? { ttl: Number(fields.get("ttl")) * 1_000 } : {}),
    });
    this.emit("choose", created.path);
  }
}

function checkedData(path: string, fields: FormData): string | null {
  const data = String(fields.get("data"));
  const [fault] = invalidFlagsIn(path, data);
  if (fault !== undefined) throw asSentence(fault);
  return data || null;
}

customElements.define("copse-dialog", ActionDialog);

declare global {
  interface HTMLElementTagNameMap {
    "copse-dialog": ActionDialog;
  }
}
