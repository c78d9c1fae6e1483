/**
 * Asks before a znode or a selection is deleted, and reports the outcome as a save does.
 *
 * Invariant: the outcome offers Undo only if a dry run of it restores every lasting znode.
 */
import "./affected-view.ts";
import { patiently } from "@copse/client/internal";
import { parentOf } from "@copse/client/path";
import { css, html, nothing, type TemplateResult } from "lit";
import { guard } from "lit/directives/guard.js";
import { refusalOf, tryUndoTxn, undoTxn } from "../changes/reversals.ts";
import type { ActionOutcome } from "../model/edit.ts";
import { onlyFirstClick } from "../parts/clicks.ts";
import { dialogStyles } from "../parts/form-styles.ts";
import { hubName } from "../parts/hub-name.ts";
import { spelledOut } from "../parts/names.ts";
import { compareNaturally } from "../parts/natural-order.ts";
import { notice, waiting } from "../parts/notice.ts";
import { type Markup, reactive } from "../parts/page-element.ts";
import { countOf, numberOf } from "../parts/wording.ts";
import { type DeletionPlan, deletePlanned, planDeletion } from "./deletion.ts";
import { ModalDialog } from "./modal.ts";
import { delaysIn } from "./undo-outlook.ts";

/** A deletion of more znodes needs the typed path, because its list can't be read at a glance. */
const untypedMax = 10;

export interface ChildSelection {
  readonly paths: readonly string[];
  onDeleted(): void;
}

interface AskedDeletion {
  /** The znode, or the folder of the selection. */
  readonly path: string;
  readonly selection: ChildSelection | undefined;
}

export class DeleteDialog extends ModalDialog {
  static override properties = reactive("asked", "plan", "why");
  static override styles = [dialogStyles, css`pre { max-height: 11rem; }`];

  asked: AskedDeletion | null = null;
  /** Undefined while it is being made, and null if the selection is too large. */
  plan: DeletionPlan | null | undefined;
  why = "";
  /** A plan takes seconds, in which the page's other requests are throttled. */
  #planning: AbortController | undefined;

  open(selection?: ChildSelection): void {
    this.asked = { path: this.model.selectedPath, selection };
    this.feedback = null;
    this.why = "";
    void this.#makePlan(this.asked);
    void this.show();
  }

  async #makePlan(asked: AskedDeletion): Promise<void> {
    this.plan = undefined;
    this.#planning?.abort();
    this.#planning = new AbortController();
    try {
      const chosen = asked.selection?.paths ?? asked.path;
      const plan = await planDeletion(this.model.copse, chosen, this.#planning.signal);
      if (asked === this.asked) this.plan = plan;
    } catch (error) {
      if (asked === this.asked) this.fail(error);
    }
  }

  override render(): TemplateResult {
    return this.frame(this.asked && this.#form(this.asked), () => {
      this.asked = null;
      this.#planning?.abort();
    });
  }

  #form({ path, selection }: AskedDeletion): TemplateResult {
    const { plan, isBusy } = this;
    const tooLarge =
      "This selection is too large for one transaction, so one Undo could not restore it. Select fewer children, or delete a large child from its own page.";
    const onInput = ({ target }: Event): unknown =>
      (this.why = (target as HTMLInputElement).value.replace(/\p{Cc}/gu, " ").trim());
    return html`<form @submit=${this.#submit}>
      <h2 id="title" tabindex="-1" autofocus>Delete ${selection && "the selection in "}${spelledOut(path)} on ${hubName ?? location.host}</h2>
      ${plan === undefined ? waiting : plan === null ? notice("warn", tooLarge) : this.#planned(plan, path)}
      <label>Why<input name="why" maxlength="1000" autocomplete="off"
        placeholder="A note for your team" ?readonly=${isBusy} @input=${onInput} /></label>
      ${
        plan?.obstacle === null && (plan.count === null || plan.count > untypedMax)
          ? html`<label><span>Type <code>${path}</code> to go on</span><input name="confirm"
            autocomplete="off" autocapitalize="off" spellcheck="false" /></label>`
          : nothing
      }
      ${isBusy ? notice("note", "Deleting … This can't be cancelled.") : this.feedbackNotice}
      <div class="row">${this.cancelButton()}
        <button class="danger" ?disabled=${isBusy || this.isOff || plan?.obstacle !== null || plan.count === 0}
          @click=${onlyFirstClick}>Delete</button>
      </div>
    </form>`;
  }

  #planned(plan: DeletionPlan, path: string): TemplateResult {
    const { own, znodes, count, refused, outlook, obstacle } = plan;
    if (obstacle !== null) return notice("warn", obstacle);
    const list = (label: string, paths: readonly string[]): Markup =>
      paths.length === 0
        ? nothing
        : html`<pre tabindex="0" role="group" aria-label=${label}>${guard([plan], () => paths.toSorted(compareNaturally).map(spelledOut).join("\n"))}</pre>`;
    const staying =
      refused.length === 0
        ? nothing
        : html`${notice("warn", `${own === null ? countOf(refused.length, "selected znode") : "It"} will stay, because you lack the permission:`)}${list("Not deleted", refused)}`;
    if (count === 0) return html`${staying}<p>There is nothing to delete.</p>`;
    const tops = znodes.filter((znode) => znode.path === znode.top);
    const locks = tops.filter(({ stat }) => stat.numChildren > 0 || stat.ephemeralOwner !== null);
    const children = own === null ? 0 : tops[0]?.stat.numChildren;
    const pathsOf = (some: typeof znodes): string[] => some.map((znode) => znode.path);
    return html`${staying}
      <p>${children ? `The znode has ${children === 1 ? "one child" : `${numberOf(children)} children`}. ` : ""}This deletes ${
        count === null ? "the znode and all its descendants" : countOf(count, "znode")
      }${count === 1 ? "" : " in one transaction"}. ${outlook(this.why)}</p>
      ${own !== null && count === 1 ? nothing : list("To delete", pathsOf(znodes))}
      <copse-affected .paths=${own === null ? pathsOf(tops) : [path]} .lockPaths=${own === null ? pathsOf(locks) : [path]}></copse-affected>`;
  }

  async #submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    const [{ copse }, { plan, why }, asked] = [this.model, this, this.asked!];
    const { path, selection } = asked;
    const typed = new FormData(event.target as HTMLFormElement).get("confirm");
    if (plan?.obstacle !== null || plan.count === 0) return;
    if (typed !== null && typed !== path) return this.fail("This is not the path.");
    let outcome: ActionOutcome | undefined;
    await this.perform(async () => {
      const { zxid, count } = await deletePlanned(copse, plan, why === "" ? {} : { why }).catch(
        (error: unknown) => {
          void this.#makePlan(asked);
          throw error;
        },
      );
      const undo = (): Promise<string> =>
        undoTxn(copse, zxid, `undid change ${zxid}`).catch((error: unknown) => {
          throw refusalOf(error);
        });
      // Below a history of the root, the hub would also undo the part that it has.
      const ephemerals = plan.znodes.filter(({ stat }) => stat.ephemeralOwner !== null);
      const isUndoable = await patiently(() => tryUndoTxn(copse, zxid)).then(
        (restored) => restored >= count - ephemerals.length - delaysIn(plan.znodes),
        () => false,
      );
      const below = count === 1 ? "" : ` and ${countOf(count - 1, "znode")} below it`;
      const what = selection
        ? `${countOf(count, "znode")} in ${spelledOut(path)}`
        : spelledOut(path) + below;
      outcome = { text: `Deleted ${what}.`, undo: isUndoable ? undo : null };
    });
    if (outcome === undefined) return;
    selection?.onDeleted();
    this.emit("choose", selection ? path : parentOf(path));
    this.emit("deleted", outcome);
  }
}

customElements.define("copse-delete", DeleteDialog);

declare global {
  interface HTMLElementTagNameMap {
    "copse-delete": DeleteDialog;
  }
}
