/**
 * The holders that lose their lock, and the subscribers that lose their value, if subtrees are
 * moved or deleted.
 *
 * Invariant: it says that there are none only if every znode and every member was asked.
 */

import { holdersWithin } from "@copse/analysis/diagnosis";
import { joinPath } from "@copse/client/path";
import { subscribers } from "@copse/client/subscribers";
import { html, nothing, type TemplateResult } from "lit";
import { Poll } from "../model/poll.ts";
import { spelledOut } from "../parts/names.ts";
import { notice } from "../parts/notice.ts";
import { type Markup, PageElement, reactive } from "../parts/page-element.ts";
import { countOf } from "../parts/wording.ts";

/** Each znode costs a question to all members. */
const askedMax = 50;
const shownMax = 5;
/** A lock may be taken while the dialog is open. */
const holdersMs = 3_000;

export class AffectedView extends PageElement {
  static override properties = reactive("counted");

  declare paths: readonly string[];
  /** The paths that may contain a lock, if the others are known not to. */
  declare lockPaths: readonly string[] | undefined;
  counted: {
    readonly totals: readonly (readonly [string, number])[];
    readonly isWhole: boolean;
  } | null = null;
  readonly #holders: Poll<{ readonly lines: readonly string[]; readonly isWhole: boolean }> =
    new Poll(
      this,
      async () => {
        const paths = this.lockPaths ?? this.paths;
        const found = await Promise.all(
          paths.slice(0, askedMax).map((path) => holdersWithin(this.model.copse, path)),
        );
        return {
          lines: found.flatMap((lines) => lines ?? []),
          isWhole: paths.length <= askedMax && !found.includes(null),
        };
      },
      holdersMs,
    );

  override firstUpdated(): void {
    void this.#count();
  }

  override render(): TemplateResult {
    const isPartial = this.#holders.value?.isWhole === false;
    return html`${this.#locks()}${isPartial ? notice("note", "Held locks could not be listed in full.") : nothing}${this.#subscribers()}`;
  }

  #locks(): Markup {
    const lines = this.#holders.value?.lines;
    if (lines === undefined) return html`<p class="empty">Looking for held locks …</p>`;
    if (lines.length === 0) return nothing;
    return notice(
      "warn",
      html`<p><b>This breaks held locks.</b> A holder that still works would overlap with the next one.</p>
        ${lines.map((line) => html`<p>${line}</p>`)}`,
    );
  }

  #subscribers(): Markup {
    if (this.counted === null) return html`<p class="empty">Counting subscribers …</p>`;
    const { totals, isWhole } = this.counted;
    if (totals.length === 0 && isWhole)
      return this.#holders.value?.isWhole && this.#holders.value.lines.length === 0
        ? html`<p class="empty">It has no subscriber now.</p>`
        : nothing;
    const lines = totals
      .slice(0, shownMax)
      .map(
        ([path, total]) => `${countOf(total, "subscriber")} will lose ${spelledOut(path)} at once.`,
      );
    if (totals.length > shownMax)
      lines.push(`So will those of ${countOf(totals.length - shownMax, "more znode")}.`);
    if (!isWhole) lines.push("Not all subscribers could be counted.");
    return notice(
      "note",
      lines.map((line) => html`<p>${line}</p>`),
    );
  }

  async #count(): Promise<void> {
    const { copse } = this.model;
    const totals: [string, number][] = [];
    const paths = [...this.paths];
    let isWhole = true;
    const failed = (): void => {
      isWhole = false;
    };
    const list = async (path: string): Promise<void> => {
      const { children } = await copse.children(path, { limit: askedMax });
      paths.push(...children.map((name) => joinPath(path, name)));
    };
    for (let listed = 0; listed < paths.length && paths.length <= askedMax;) {
      const level = paths.slice(listed);
      listed = paths.length;
      await Promise.all(level.map((path) => list(path).catch(failed)));
    }
    const ask = async (path: string): Promise<void> => {
      const { total, missing } = await subscribers(copse, path);
      if (total > 0) totals.push([path, total]);
      if (missing.length > 0) failed();
    };
    await Promise.all(paths.slice(0, askedMax).map((path) => ask(path).catch(failed)));
    this.counted = {
      totals: totals.sort((one, other) => other[1] - one[1]),
      isWhole: isWhole && paths.length <= askedMax,
    };
  }
}

customElements.define("copse-affected", AffectedView);
