/**
 * The dialog to copy, move and import a subtree.
 *
 * Invariants: nothing is written but what a dry run has shown. A copy has the data that its source
 * has when the user confirms it.
 */

import "../dialogs/affected-view.ts";
import { lossesOf } from "@copse/analysis/left-behind";
import { formatExport } from "@copse/analysis/transfer";
import { isCopseError } from "@copse/client";
import { nameOf } from "@copse/client/path";
import type { Conflict } from "@copse/client/subtree";
import { css, html, nothing, type TemplateResult } from "lit";
import { live } from "lit/directives/live.js";
import { ModalDialog } from "../dialogs/modal.ts";
import { onlyFirstClick } from "../parts/clicks.ts";
import { dialogStyles } from "../parts/form-styles.ts";
import { spelledOut } from "../parts/names.ts";
import { notice } from "../parts/notice.ts";
import { type Markup, reactive } from "../parts/page-element.ts";
import { countOf, numberOf } from "../parts/wording.ts";
import { schemaFor } from "../values/schema-keys.ts";
import { fileNameOf } from "./file-names.ts";
import {
  causeOf,
  isSamePlan,
  obstacleOf,
  planCopy,
  planImport,
  readWhole,
  type Transfer,
  type TransferPlan,
} from "./transfer-plan.ts";
import { TransferRun } from "./transfer-run.ts";

const titles: Readonly<Record<Transfer, string>> = { copy: "Copy", move: "Move", import: "Import" };
const conflicts: Readonly<Record<Conflict, string>> = {
  fail: "Write nothing",
  skip: "Leave as they are",
  overwrite: "Overwrite their data and ACLs",
};
const listedMax = 1_000;

interface PlannedTransfer {
  readonly kind: "planned";
  readonly plan: TransferPlan;
  /** Why the hub would refuse to overwrite the znodes that exist. */
  readonly obstacle: string | null;
}

type TransferStep =
  | { readonly kind: "asking" | "planning" }
  | PlannedTransfer
  | {
      readonly kind: "running";
      readonly plan: TransferPlan;
      run?: TransferRun;
      readonly stop: AbortController;
    }
  | { readonly kind: "interrupted"; readonly plan: TransferPlan; readonly run: TransferRun }
  | { readonly kind: "ended"; readonly plan: TransferPlan };

export class TransferDialog extends ModalDialog {
  static override properties = reactive("what", "step", "conflict");
  static override styles = [
    dialogStyles,
    css`
      progress {
        width: 100%;
        accent-color: var(--accent);
      }
      pre {
        flex: none;
        max-height: 8rem;
      }
      .notice {
        overflow-wrap: anywhere;
      }
    `,
  ];

  what: Transfer | null = null;
  step: TransferStep = { kind: "asking" };
  conflict: Conflict = "fail";
  #path = "/";
  /** The target, unless an import is to name it after its file. */
  #typed = "";

  open(what: Transfer): void {
    this.what = what;
    this.#path = this.model.selectedPath;
    this.#ask(what === "import" ? "" : `${this.#path}-${what === "move" ? "moved" : "copy"}`);
    void this.show();
  }

  async export(): Promise<string> {
    const { copse, selectedPath: path } = this.model;
    const { znodes, ephemerals } = await readWhole(copse, path);
    const file = await formatExport(copse, path, znodes, schemaFor);
    const lines = Array.from(file.lines, (line) => `${line}\n`);
    const link = document.createElement("a");
    link.href = URL.createObjectURL(new Blob(lines, { type: "application/x-ndjson" }));
    link.download = fileNameOf(nameOf(path) || "copse");
    link.click();
    setTimeout(() => URL.revokeObjectURL(link.href), 10_000);
    const left =
      ephemerals.length === 0 ? "" : `; ${countOf(ephemerals.length, "ephemeral")} left out`;
    const lost = lossesOf(file.left, spelledOut);
    return `Exported ${countOf(znodes.length, "znode")}${left}.${lost && ` The file doesn't have ${lost}.`}`;
  }

  override render(): TemplateResult {
    return this.frame(this.what && this.#form(this.what), () => {
      this.what = null;
      this.step = { kind: "asking" };
    });
  }

  #ask(typed: string): void {
    this.#typed = typed;
    this.step = { kind: "asking" };
    this.conflict = "fail";
    this.feedback = null;
  }

  #form(what: Transfer): TemplateResult {
    const { step } = this;
    const plan = "plan" in step ? step.plan : null;
    const isFixed = plan !== null && step.kind !== "planned";
    const file = html`<label>File, as exported here or by the command line<input name="file" type="file"
      accept=".ndjson,.json,.txt" required ?disabled=${isFixed} @change=${() => this.#ask(this.#typed)} /></label>`;
    return html`<form @submit=${this.#submit}>
      <h2 id="title" tabindex="-1">${titles[what]}${what === "import" ? " below" : ""} ${spelledOut(this.#path)}</h2>
      ${what === "import" ? file : nothing}
      <label>To path<input name="to" autocomplete="off" autocapitalize="off" spellcheck="false"
        ?required=${what !== "import"} ?readonly=${isFixed} .value=${live(plan?.top ?? this.#typed)}
        placeholder=${what === "import" ? "A child with the name of the file" : nothing}
        @input=${({ target }: Event) => this.#ask((target as HTMLInputElement).value)} /></label>
      ${what === "move" && !isFixed ? html`<copse-affected .paths=${[this.#path]}></copse-affected>` : nothing}
      ${step.kind === "planned" ? this.#plan(step) : nothing}
      ${step.kind === "running" ? this.#progress(step.run?.done ?? 0, step.plan.znodes.length) : nothing}
      ${this.feedbackNotice}
      <div class="row">${this.#buttons(what)}</div>
    </form>`;
  }

  #plan({ plan, obstacle }: PlannedTransfer): TemplateResult {
    const { what, znodes, ephemerals, created, present, top, exposure, notes } = plan;
    const gains = exposure[this.conflict === "overwrite" ? "overwrite" : "skip"];
    const choose = ({ target }: Event): unknown =>
      (this.conflict = (target as HTMLSelectElement).value as Conflict);
    const choice = html`<label>Those that exist<select name="conflict" @change=${choose}>${Object.entries(
      conflicts,
    ).map(
      ([value, title]) =>
        html`<option value=${value} ?selected=${value === this.conflict}>${title}</option>`,
    )}</select></label>`;
    return html`<p>
        ${countOf(znodes.length, "znode")} to <code>${spelledOut(top)}</code>: ${numberOf(znodes.length - present.length)} to create, ${numberOf(present.length)} exist already.
        ${what === "move" ? "Then the old ones are deleted, unless they have changed in the meantime." : ""}
      </p>
      ${listOf("To create", created)}${listOf("Existing", present)}
      ${present.length === 0 ? nothing : what === "move" ? html`<p>Those are exact copies, as an interrupted move leaves them. This move finishes it.</p>` : choice}
      ${obstacle !== null && this.conflict === "overwrite" ? notice("bad", obstacle) : nothing}
      ${listOf("Left out, because ephemerals belong to sessions", ephemerals)}
      ${
        gains.length === 0
          ? nothing
          : notice(
              "warn",
              gains.map((text) => html`<p>${text}</p>`),
            )
      }
      ${notes.length === 0 ? nothing : notice("note", notes.join(" "))}`;
  }

  #progress(done: number, all: number): TemplateResult {
    const isWaiting = this.model.connection !== "connected";
    return html`<progress aria-label="Progress" max=${all} value=${done}></progress>
      <p>${numberOf(done)} of ${countOf(all, "znode")}${isWaiting ? ". Waiting for the hub …" : ""}</p>`;
  }

  #buttons(what: Transfer): TemplateResult {
    const { step } = this;
    if (step.kind === "running")
      return html`<button type="button" @click=${() => step.stop.abort("Stopped.")}>Stop</button>`;
    if (step.kind === "ended") return this.cancelButton("Close");
    const title = {
      asking: "Dry run",
      planning: "Dry run",
      planned: titles[what],
      interrupted: "Continue",
    }[step.kind];
    const isRefused = step.kind === "planned" && step.obstacle && this.conflict === "overwrite";
    return html`${this.cancelButton(step.kind === "interrupted" ? "Close" : "Cancel")}
      <button class="primary" ?disabled=${this.isOff || Boolean(isRefused)} @click=${onlyFirstClick}>${title}</button>`;
  }

  async #submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    const { step } = this;
    if (step.kind === "asking") return this.#dryRun();
    if (step.kind === "interrupted") return this.#run(step.plan, step.run);
    if (step.kind !== "planned") return;
    const isDecided = step.plan.what === "move" || this.conflict !== "fail";
    if (step.plan.present.length === 0 || isDecided) return this.#run(step.plan);
    this.fail(
      "Nothing was written. Choose what happens to the znodes that exist, or another path.",
    );
  }

  async #dryRun(): Promise<void> {
    const planning = { kind: "planning" } as const;
    [this.step, this.feedback] = [planning, null];
    try {
      const planned = await this.#tried(await this.#makePlan());
      // The user may have changed a field meanwhile, or closed the dialog.
      if (this.step === planning) this.step = planned;
    } catch (error) {
      if (this.step !== planning) return;
      this.step = { kind: "asking" };
      this.fail(error);
    }
  }

  #makePlan(): Promise<TransferPlan> {
    const [{ copse }, what, typed] = [this.model, this.what!, this.#typed.trim()];
    return what === "import"
      ? planImport(copse, this.#path, typed, this.find<HTMLInputElement>("[type=file]")!.files![0]!)
      : planCopy(copse, what, this.#path, typed);
  }

  /** Throws if the hub would refuse the plan, whatever happens to the znodes that exist. */
  async #tried(plan: TransferPlan): Promise<PlannedTransfer> {
    const { copse } = this.model;
    const refusal = await obstacleOf(copse, plan, "skip");
    if (refusal !== null) throw refusal;
    const mayOverwrite = plan.what !== "move" && plan.present.length > 0;
    const obstacle = mayOverwrite ? await obstacleOf(copse, plan, "overwrite") : null;
    return { kind: "planned", plan, obstacle };
  }

  /** @param begun a run that was interrupted */
  async #run(shown: TransferPlan, begun?: TransferRun): Promise<void> {
    const stop = new AbortController();
    const step: TransferStep = { kind: "running", plan: shown, ...(begun && { run: begun }), stop };
    [this.step, this.isBusy, this.feedback] = [step, true, null];
    addEventListener("beforeunload", askToStay);
    try {
      const plan = begun?.plan ?? (await this.#makePlan());
      if (!isSamePlan(shown, plan)) {
        this.step = await this.#tried(plan);
        const text =
          "Nothing was written, because the tree has changed since the dry run. Check this new dry run.";
        this.feedback = { text, tone: "warn" };
        return;
      }
      step.run ??= new TransferRun(plan, this.conflict);
      const text = await step.run.run(this.model.copse, stop.signal, () => this.requestUpdate());
      [this.step, this.feedback] = [
        { kind: "ended", plan },
        { text, tone: "good" },
      ];
      this.emit("choose", plan.top);
    } catch (error) {
      const run = step.run ?? new TransferRun(shown, this.conflict);
      this.fail(`${causeOf(error)} ${run.progress}`);
      // After any other error, the same run would fail again.
      const isPassing =
        stop.signal.aborted ||
        (isCopseError(error) && (error.retryable || error.outcome === "unknown"));
      this.step =
        run.phase !== "idle" && isPassing
          ? { kind: "interrupted", plan: run.plan, run }
          : { kind: "asking" };
    } finally {
      this.isBusy = false;
      removeEventListener("beforeunload", askToStay);
    }
  }
}

function askToStay(event: Event): void {
  event.preventDefault();
}

function listOf(label: string, paths: readonly string[]): Markup {
  if (paths.length === 0) return nothing;
  const rest = paths.length > listedMax ? [`and ${numberOf(paths.length - listedMax)} more`] : [];
  const lines = [...paths.slice(0, listedMax).map(spelledOut), ...rest];
  return html`<div class="field">${label}<pre tabindex="0" role="group" aria-label=${label}>${lines.join("\n")}</pre></div>`;
}

customElements.define("copse-transfer", TransferDialog);

declare global {
  interface HTMLElementTagNameMap {
    "copse-transfer": TransferDialog;
  }
}
