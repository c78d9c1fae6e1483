/** The dialogs that create a znode and delete one, or a selection. */
import "./affected-view.ts";
import { history } from "@copse/client/history";
import { joinPath, parentOf } from "@copse/client/path";
import { css, html, nothing, type TemplateResult } from "lit";
import { guard } from "lit/directives/guard.js";
import { isHistoryOn, turnHistoryOn } from "../changes/history-policy.ts";
import { onlyFirstClick } from "../parts/clicks.ts";
import { dialogStyles } from "../parts/form-styles.ts";
import { spelledOut } from "../parts/names.ts";
import { compareNaturally } from "../parts/natural-order.ts";
import { notice, waiting } from "../parts/notice.ts";
import { PageElement, reactive } from "../parts/page-element.ts";
import { countOf } from "../parts/wording.ts";
import { type DeletionPlan, deletePlanned, planDeletion, subtreeOutlook } from "./deletion.ts";

/** `create` makes a child, `value` asks for a whole path, and `first` also suggests a flag. */
type ZnodeAction = "create" | "value" | "first" | "delete";
export type DialogKind = ZnodeAction | "export" | "import" | "copy" | "move" | "keys";

export interface ChildSelection {
  readonly paths: readonly string[];
  onDeleted(): void;
}

const suggested = { path: "/config/flags", data: JSON.stringify({ "new-checkout": false }) };

export class ActionDialog extends PageElement {
  static override properties = reactive("asked", "kind", "below", "outlook", "plan");
  static override styles = [
    dialogStyles,
    css`
      pre {
        max-height: 11rem;
      }
    `,
  ];

  asked: ZnodeAction | null = null;
  kind: string = "persistent";
  /** Null while it is unknown. */
  below: number | null = null;
  outlook = "";
  /** Undefined while it is being made, and null if the selection is too large. */
  plan: DeletionPlan | null | undefined;
  #selection: ChildSelection | undefined;
  /** Counts the openings, so that a late answer never describes another znode. */
  #openings = 0;
  #path = "/";
  #children = 0;
  #isBusy = false;

  open(dialogKind: ZnodeAction, selection?: ChildSelection): void {
    this.#openings++;
    this.#selection = selection;
    this.outlook = "";
    this.asked = dialogKind;
    this.feedback = null;
    this.#path = this.model.selectedPath;
    this.kind = "persistent";
    this.below = null;
    this.#isBusy = false;
    if (selection !== undefined) void this.#planSelection(selection);
    else if (dialogKind === "delete") void this.#describe();
    void this.updateComplete.then(() => this.renderRoot.querySelector("dialog")?.showModal());
  }

  async #describe(): Promise<void> {
    const [{ copse }, opening] = [this.model, this.#openings];
    // On failure, the number of children is shown, and nothing is promised.
    const found = await Promise.all([
      copse.count(this.#path).catch(() => null),
      subtreeOutlook(copse, this.#path).catch(() => ""),
    ]);
    if (opening === this.#openings) [this.below, this.outlook] = found;
  }

  async #planSelection(selection: ChildSelection): Promise<void> {
    if (selection !== this.#selection) return;
    this.plan = undefined;
    try {
      const plan = await planDeletion(this.model.copse, selection.paths);
      if (selection === this.#selection) this.plan = plan;
    } catch (error) {
      if (selection === this.#selection) this.fail(error);
    }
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

  #planned({ znodes, refused, outlook }: DeletionPlan): TemplateResult {
    const list = (label: string, paths: readonly string[]): TemplateResult =>
      html`<pre tabindex="0" role="group" aria-label=${label}>${guard([this.plan], () => paths.toSorted(compareNaturally).map(spelledOut).join("\n"))}</pre>`;
    const staying =
      refused.length === 0
        ? nothing
        : html`${notice("warn", `${countOf(refused.length, "selected znode")} will stay, because you lack the permission:`)}${list("Not deleted", refused)}`;
    if (znodes.length === 0) return html`${staying}<p>There is nothing to delete.</p>`;
    const tops = znodes.filter(({ path, top }) => path === top);
    const locks = tops.filter(({ stat }) => stat.numChildren > 0 || stat.ephemeralOwner !== null);
    return html`${staying}<p>This deletes ${countOf(znodes.length, "znode")} in one transaction. ${outlook}</p>
      ${list(
        "To delete",
        znodes.map(({ path }) => path),
      )}
      ${tops.length < znodes.length ? this.#confirmation() : nothing}
      <copse-affected .paths=${tops.map(({ path }) => path)} .lockPaths=${locks.map(({ path }) => path)}></copse-affected>`;
  }

  #confirmation(): TemplateResult {
    return html`<label><span>Type <code>${this.#path}</code> to go on</span><input name="confirm" autocomplete="off" autofocus /></label>`;
  }

  #deleteSelection(): TemplateResult {
    const { plan } = this;
    const tooLarge =
      "This selection is too large for one transaction, so one Undo could not restore it. Select fewer children, or delete a large child from its own page.";
    return html`<form method="dialog" @submit=${this.#submit}>
      <h2 id="title">Delete the selection in ${spelledOut(this.#path)}</h2>
      ${plan === undefined ? waiting : plan === null ? notice("warn", tooLarge) : this.#planned(plan)}
      ${this.#buttons("Delete", "danger", !plan?.znodes.length)}
    </form>`;
  }

  #delete(): TemplateResult {
    if (this.#selection !== undefined) return this.#deleteSelection();
    const { selected, selectedPath } = this.model;
    // The browser's Back selects another znode behind the dialog.
    if (selectedPath === this.#path)
      this.#children = selected.kind === "present" ? selected.znode.stat.numChildren : 0;
    const below = this.#children;
    return html`<form method="dialog" @submit=${(event: SubmitEvent) => this.#submit(event)}>
      <h2 id="title">Delete ${spelledOut(this.#path)}</h2>
      ${
        below === 0
          ? html`<p>The znode and its data are deleted. ${this.outlook}</p>`
          : html`<p>The znode has ${below === 1 ? "one child" : `${below.toLocaleString("en")} children`}. All descendants are deleted with it, in one transaction${
              this.below === null ? "" : `: ${(this.below + 1).toLocaleString("en")} znodes`
            }. ${this.outlook}</p>
            ${this.#confirmation()}`
      }
      <copse-affected .paths=${[this.#path]}></copse-affected>
      ${this.#buttons("Delete", "danger")}
    </form>`;
  }

  #buttons(label: string, kind: string, isDisabled = false): TemplateResult {
    return html`${this.feedbackNotice}
      <div class="row">
        <button type="button" @click=${() => this.#close()}>Cancel</button>
        <button class=${kind} ?disabled=${isDisabled} @click=${onlyFirstClick}>${label}</button>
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
    const selection = this.#selection;
    if (selection !== undefined)
      return deletePlanned(this.model.copse, this.plan!).then(
        selection.onDeleted,
        (error: unknown) => {
          void this.#planSelection(selection);
          throw error;
        },
      );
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
