/**
 * The dialog to copy, move and import a subtree. Nothing is written before the result of a dry run
 * was shown. A move deletes the source only if it has not changed since it was copied.
 */

import { spelledOut } from "../parts/names.ts";
import "./affected-view.ts";
import { type Copse, isCopseError } from "@copse/client";
import { patiently } from "@copse/client/internal";
import { absolutePath, nameOf } from "@copse/client/path";
import {
  type CarriedZnode,
  type Conflict,
  carrySubtree,
  isSameSubtree,
  planSubtree,
  type SubtreePlan,
  type Written,
  withAcls,
  writeSubtree,
} from "@copse/client/subtree";
import {
  decodeText,
  formatSubtree,
  isSalted,
  parseSubtree,
  type SubtreeText,
} from "@copse/client/subtree-text";
import { css, html, nothing, type TemplateResult } from "lit";
import { onlyFirstClick } from "../parts/clicks.ts";
import { dialogStyles } from "../parts/form-styles.ts";
import { notice } from "../parts/notice.ts";
import { PageElement, reactive } from "../parts/page-element.ts";
import { countOf, numberOf } from "../parts/wording.ts";

export type Transfer = "copy" | "move" | "import";

const titles: Readonly<Record<Transfer, string>> = {
  copy: "Copy",
  move: "Move",
  import: "Import below",
};

const deletedAtOnce = 5_000;
const raceCodes = ["BAD_VERSION", "NOT_EMPTY", "NO_NODE"] as const;

interface TransferPlan {
  readonly what: Transfer;
  /** The source or, for an import, the target. */
  readonly path: string;
  readonly top: string;
  readonly znodes: readonly CarriedZnode[];
  readonly ephemerals: readonly string[];
  readonly plan: SubtreePlan;
  /** The choice that is offered first. */
  readonly conflict: Conflict;
}

export class TransferDialog extends PageElement {
  static override properties = reactive("what", "prepared", "done", "conflict", "result");
  static override styles = [
    dialogStyles,
    css`
      progress {
        width: 100%;
        accent-color: var(--accent);
      }
      ul {
        font: var(--code) / 1.5 var(--mono);
        overflow-wrap: anywhere;
      }
    `,
  ];

  what: Transfer | null = null;
  prepared: TransferPlan | null = null;
  done: number | null = null;
  conflict: Conflict = "fail";
  result: string | null = null;
  #path = "/";
  #stopping: AbortController = new AbortController();
  #isBusy = false;

  open(what: Transfer): void {
    this.what = what;
    this.prepared = null;
    this.done = null;
    this.feedback = null;
    this.result = null;
    this.conflict = "fail";
    this.#path = this.model.selectedPath;
    void this.updateComplete.then(() => this.renderRoot.querySelector("dialog")?.showModal());
  }

  async export(): Promise<string> {
    const path = this.model.selectedPath;
    const { copse } = this.model;
    const { znodes, ephemerals } = await carrySubtree(copse, path);
    const { salt = "" } = await copse.ensemble();
    const lines = formatSubtree(await withAcls(copse, path, znodes), salt);
    const link = document.createElement("a");
    link.href = URL.createObjectURL(
      new Blob(
        Array.from(lines, (line) => `${line}\n`),
        { type: "application/x-ndjson" },
      ),
    );
    link.download = `${nameOf(path) || "copse"}.ndjson`;
    link.click();
    setTimeout(() => URL.revokeObjectURL(link.href), 10_000);
    const left =
      ephemerals.length === 0 ? "" : `; ${countOf(ephemerals.length, "ephemeral")} left out`;
    return `Exported ${countOf(znodes.length, "znode")}${left}.`;
  }

  override render(): TemplateResult {
    const { what } = this;
    return html`<dialog @close=${() => this.#onClose()} aria-labelledby="title">
      ${what === null ? nothing : html`<form @submit=${(event: SubmitEvent) => void this.#submit(event)}>${this.#body(what)}</form>`}
    </dialog>`;
  }

  #body(what: Transfer): TemplateResult {
    return html`<h2 id="title">${titles[what]} ${spelledOut(this.#path)}</h2>
      ${
        what === "import"
          ? html`<label>File, as exported here or by the command line<input name="file" type="file"
            accept=".ndjson,.json,.txt" required ?disabled=${this.prepared !== null} /></label>`
          : html`<label>To path<input name="to" autocomplete="off" spellcheck="false" required
            ?readonly=${this.prepared !== null}
            .value=${`${this.#path}-${what === "move" ? "moved" : "copy"}`} /></label>`
      }
      ${what === "move" && this.result === null ? html`<copse-affected .paths=${[this.#path]}></copse-affected>` : nothing}
      ${this.prepared === null ? nothing : this.#plan(what, this.prepared)}
      ${
        this.done === null || this.prepared === null
          ? nothing
          : html`<progress aria-label="Progress" max=${this.prepared.znodes.length} value=${this.done}></progress>`
      }
      ${this.feedbackNotice}
      ${this.result === null ? nothing : notice("good", this.result)}
      <div class="row">${this.#buttons(what)}</div>`;
  }

  #plan(what: Transfer, { znodes, ephemerals, plan, top }: TransferPlan): TemplateResult {
    return html`<p>
        ${countOf(znodes.length, "znode")} to <code>${top}</code>: ${numberOf(plan.created)} to create, ${numberOf(plan.presentCount)} exist already.
        ${what === "move" ? "Then the old ones are deleted, unless they have changed in the meantime." : ""}
      </p>
      ${
        ephemerals.length === 0
          ? nothing
          : html`<p>${countOf(ephemerals.length, "ephemeral")} left out, because ephemerals belong to sessions:</p><ul>${ephemerals.slice(0, 5).map((path) => html`<li>${path}</li>`)}</ul>`
      }
      ${
        plan.presentCount === 0
          ? nothing
          : html`<ul>${plan.present.map((path) => html`<li>${path}</li>`)}</ul>
              <label>
                Those that exist
                <select name="conflict"
                  @change=${(event: Event) => (this.conflict = (event.target as HTMLSelectElement).value as Conflict)}>
                  <option value="fail">Stop at the first</option>
                  <option value="skip" ?selected=${this.conflict === "skip"}>Leave as they are</option>
                  <option value="overwrite" ?selected=${this.conflict === "overwrite"}>Overwrite their data</option>
                </select>
              </label>`
      }`;
  }

  #buttons(what: Transfer): TemplateResult {
    if (this.done !== null && this.result === null) {
      return html`<button type="button" @click=${() => this.#stopping.abort(stopError())}>Stop</button>`;
    }
    const close = (): void => this.renderRoot.querySelector("dialog")?.close();
    if (this.result !== null) return html`<button type="button" @click=${close}>Close</button>`;
    return html`<button type="button" @click=${close}>Cancel</button>
      <button class="primary" @click=${onlyFirstClick}>${this.prepared === null ? "Dry run" : what === "import" ? "Import" : titles[what]}</button>`;
  }

  async #submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    const { what } = this;
    if (this.#isBusy || what === null || this.result !== null) return;
    this.#isBusy = true;
    this.feedback = null;
    const fields = new FormData(event.target as HTMLFormElement);
    const { signal } = this.#stopping;
    const path = this.#path;
    try {
      if (this.prepared === null) {
        const prepared = await this.#prepare(what, path, fields);
        // The dialog was closed meanwhile.
        if (!signal.aborted) [this.prepared, this.conflict] = [prepared, prepared.conflict];
      } else {
        const result = await this.#run(this.prepared, signal);
        if (!signal.aborted) this.result = result;
      }
    } catch (error) {
      if (signal === this.#stopping.signal) this.fail(error);
    } finally {
      if (signal === this.#stopping.signal) {
        this.#isBusy = false;
        if (this.result === null) this.done = null;
        if (signal.aborted) this.#stopping = new AbortController();
      }
      this.requestUpdate();
    }
  }

  async #prepare(what: Transfer, path: string, fields: FormData): Promise<TransferPlan> {
    const { copse } = this.model;
    if (what === "import") {
      const bytes = await (fields.get("file") as File).arrayBuffer();
      const { znodes, salt } = subtreeIn(decodeText(new Uint8Array(bytes)));
      const salted = znodes.find(({ kind, defaultAcl = [] }) =>
        [...(kind?.acl ?? []), ...defaultAcl].some(isSalted),
      );
      if (salted !== undefined && salt !== null && salt !== ((await copse.ensemble()).salt ?? salt))
        throw new Error(
          `The ACL of ${absolutePath(path, salted.path)} names a password of another cluster, which no client could prove here. Use copse import --no-acls, and set the ACLs again.`,
        );
      if (znodes.length === 0) throw new Error("There is no znode in this file.");
      const plan = await planSubtree(copse, path, znodes);
      // The target always exists. It takes the data of the file's top only if nothing is lost.
      const isEmpty = plan.presentCount === 1 && (await copse.exists(path))?.dataLength === 0;
      const fills = isEmpty && znodes.some((one) => one.path === "." && one.data !== null);
      return {
        what,
        path,
        top: path,
        znodes,
        ephemerals: [],
        plan,
        conflict: fills ? "overwrite" : "skip",
      };
    }
    const top = String(fields.get("to")).trim();
    if (top === path || top.startsWith(`${path}/`))
      throw new Error("A znode can't be copied or moved into itself.");
    if (what === "move" && (top === "/" || path.startsWith(`${top}/`)))
      throw new Error("The target contains the source: moving there would delete it.");
    const { znodes, ephemerals } = await carrySubtree(copse, path);
    if (what === "move" && ephemerals.length > 0) {
      throw new Error(
        `Sessions own ${countOf(ephemerals.length, "ephemeral")} here, such as ${ephemerals[0]}: the subtree can be copied, but not moved.`,
      );
    }
    const whole = await withAcls(copse, path, znodes);
    const plan = await planSubtree(copse, top, whole);
    if (what === "move" && plan.presentCount > 0)
      throw new Error(`${plan.present[0]} exists already: move to another path.`);
    return { what, path, top, znodes: whole, ephemerals, plan, conflict: "fail" };
  }

  async #run({ what, path, top, znodes }: TransferPlan, signal: AbortSignal): Promise<string> {
    const { copse } = this.model;
    this.done = 0;
    const onProgress = ({ written, skipped }: Written): void => {
      if (!signal.aborted) this.done = written + skipped;
    };
    const { written, skipped } = await writeSubtree(copse, top, znodes, {
      conflict: this.conflict,
      signal,
      onProgress,
    });
    signal.throwIfAborted();
    if (what === "move") {
      const { znodes: now, ephemerals } = await carrySubtree(copse, path);
      if (ephemerals.length > 0 || !isSameSubtree(znodes, now)) throw changedMeanwhile();
      signal.throwIfAborted();
      await deleteUnchanged(copse, path, znodes);
    }
    const first = znodes[0] === undefined ? top : absolutePath(top, znodes[0].path);
    this.emit("choose", what === "import" ? path : first);
    return `${countOf(written, "znode")} written${skipped > 0 ? `, ${numberOf(skipped)} left as they were` : ""}.`;
  }

  #onClose(): void {
    this.#stopping.abort(stopError());
    this.#stopping = new AbortController();
    this.#isBusy = false;
    this.what = null;
  }
}

/** Children first. A version that has changed, or a new child, ends it. */
async function deleteUnchanged(
  copse: Copse,
  top: string,
  znodes: readonly CarriedZnode[],
): Promise<void> {
  const ops = znodes.toReversed().map(({ path, read }) => {
    const version = Number(read!.split(" ")[1]);
    return { op: "delete", path: absolutePath(top, path), version } as const;
  });
  for (let at = 0; at < ops.length; at += deletedAtOnce)
    await patiently(() => copse.multi(ops.slice(at, at + deletedAtOnce))).catch(
      (error: unknown) => {
        const isChanged = raceCodes.some((code) => isCopseError(error, code));
        throw isChanged ? changedMeanwhile() : error;
      },
    );
}

function changedMeanwhile(): Error {
  return new Error(
    "The source was changed after it was copied, so its remaining znodes were not deleted.",
  );
}

function subtreeIn(text: string): SubtreeText {
  try {
    return parseSubtree(text.split(/\r\n?|\n/), {
      isUnchecked: !text.slice(0, 200).includes('{"copse":"subtree"'),
    });
  } catch (error) {
    const { message } = error as Error;
    throw new Error(`${message.charAt(0).toUpperCase()}${message.slice(1)}.`);
  }
}

function stopError(): Error {
  return new Error("Stopped. What was written so far stays.");
}

customElements.define("copse-transfer", TransferDialog);

declare global {
  interface HTMLElementTagNameMap {
    "copse-transfer": TransferDialog;
  }
}
