/** The dialogs that create a znode and delete one. */
import "./affected-view.ts";
import { history } from "@copse/client/history";
import { joinPath, parentOf } from "@copse/client/path";
import { html, nothing, type TemplateResult } from "lit";
import { isHistoryOn, turnHistoryOn } from "../changes/history-policy.ts";
import { dialogStyles } from "../parts/form-styles.ts";
import { spelledOut } from "../parts/names.ts";
import { PageElement, reactive } from "../parts/page-element.ts";

/** `create` makes a child, `value` asks for a whole path, and `first` also suggests a flag. */
type ZnodeAction = "create" | "value" | "first" | "delete";
export type DialogKind = ZnodeAction | "export" | "import" | "copy" | "move" | "keys";

const suggested = { path: "/config/flags", data: JSON.stringify({ "new-checkout": false }) };

export class ActionDialog extends PageElement {
  static override properties = reactive("asked", "kind", "below");
  static override styles = dialogStyles;

  asked: ZnodeAction | null = null;
  kind: string = "persistent";
  /** Null while it is unknown. */
  below: number | null = null;
  #path = "/";
  #children = 0;
  #isBusy = false;

  open(dialogKind: ZnodeAction): void {
    this.asked = dialogKind;
    this.feedback = null;
    this.#path = this.model.selectedPath;
    this.kind = "persistent";
    this.below = null;
    this.#isBusy = false;
    // On failure, the number of children is shown.
    if (dialogKind === "delete")
      void this.model.copse.count(this.#path).then(
        (count) => (this.below = count),
        () => {},
      );
    void this.updateComplete.then(() => this.renderRoot.querySelector("dialog")?.showModal());
  }

  override render(): TemplateResult {
    return html`<dialog @close=${() => (this.asked = null)} aria-labelledby="title">
      ${
        this.asked === "create"
          ? this.#create()
          : this.asked === "delete"
            ? this.#delete()
            : this.asked === null
              ? nothing
              : this.#value()
      }
    </dialog>`;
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
      ${this.#buttons("Create", "primary")}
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
      ${this.#buttons("Create", "primary")}
    </form>`;
  }

  #delete(): TemplateResult {
    const { selected, selectedPath } = this.model;
    // The browser's Back selects another znode behind the dialog.
    if (selectedPath === this.#path)
      this.#children = selected.kind === "present" ? selected.znode.stat.numChildren : 0;
    const below = this.#children;
    return html`<form method="dialog" @submit=${(event: SubmitEvent) => this.#submit(event)}>
      <h2 id="title">Delete ${spelledOut(this.#path)}</h2>
      ${
        below === 0
          ? html`<p>The znode and its data are permanently deleted.</p>`
          : html`<p>The znode has ${below === 1 ? "one child" : `${below.toLocaleString("en")} children`}. All descendants are permanently deleted with it, in one transaction${
              this.below === null ? "" : `: ${(this.below + 1).toLocaleString("en")} znodes`
            }.</p>
            <label><span>Type <code>${this.#path}</code> to go on</span><input name="confirm" autocomplete="off" autofocus /></label>`
      }
      <copse-affected .path=${this.#path}></copse-affected>
      ${this.#buttons("Delete", "danger")}
    </form>`;
  }

  #buttons(label: string, kind: string): TemplateResult {
    return html`${this.feedbackNotice}
      <div class="row">
        <button type="button" @click=${() => this.#close()}>Cancel</button>
        <button class=${kind}>${label}</button>
      </div>`;
  }

  async #submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (this.#isBusy) return;
    this.#isBusy = true;
    const fields = new FormData(event.target as HTMLFormElement);
    const { asked } = this;
    const work = (): Promise<void> =>
      asked === "create"
        ? this.#doCreate(fields)
        : asked === "delete"
          ? this.#doDelete(fields)
          : this.#createValue(fields);
    if (await this.attempt(work)) this.#close();
    this.#isBusy = false;
  }

  async #createValue(fields: FormData): Promise<void> {
    const { copse } = this.model;
    const path = String(fields.get("path")).trim();
    await copse.create(path, String(fields.get("data")) || null, { parents: true });
    if (fields.has("history")) {
      const { policy } = await history(copse, path, { limit: 1, data: false });
      if (!(await isHistoryOn(copse, policy))) await turnHistoryOn(copse, path);
    }
    // The first screen goes on with the new value.
    if (this.asked === "value") this.emit("choose", path);
  }

  async #doCreate(fields: FormData): Promise<void> {
    const kind = String(fields.get("kind"));
    const data = String(fields.get("data"));
    const name = String(fields.get("name"));
    const isSequential = kind === "sequential" || kind === "ephemeral-sequential";
    if (name === "" && !isSequential) throw "Enter a name.";
    const path = joinPath(this.#path, name);
    const created = await this.model.copse.create(path, data === "" ? null : data, {
      sequential: isSequential,
      container: kind === "container",
      ephemeral: kind === "ephemeral" || kind === "ephemeral-sequential",
      ...(kind === "ttl" ? { ttl: Number(fields.get("ttl")) * 1_000 } : {}),
    });
    this.emit("choose", created.path);
  }

  async #doDelete(fields: FormData): Promise<void> {
    const path = this.#path;
    const confirm = fields.get("confirm");
    if (confirm !== null && confirm !== path) throw "This is not the path.";
    await this.model.copse.delete(path, { recursive: confirm !== null });
    this.emit("choose", parentOf(path));
  }

  #close(): void {
    this.renderRoot.querySelector("dialog")?.close();
  }
}

customElements.define("copse-dialog", ActionDialog);

declare global {
  interface HTMLElementTagNameMap {
    "copse-dialog": ActionDialog;
  }
}
