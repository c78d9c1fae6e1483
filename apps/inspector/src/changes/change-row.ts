/**
 * One change: what it changed, who made it and why. Its difference opens in place. Its data is
 * loaded when the row comes into view.
 */

import { aclOf, isOfAccess, textOf } from "@copse/analysis/change-lines";
import type { HistoryChange } from "@copse/client/history";
import { nameOf, parentOf } from "@copse/client/path";
import { markedAddress } from "@copse/protocol/layouts";
import { html, nothing, type TemplateResult } from "lit";
import { guard } from "lit/directives/guard.js";
import { changesHash, viewHash, znodeHash } from "../model/route.ts";
import { icon } from "../parts/icons.ts";
import { isCronState, parsed } from "../parts/kinds.ts";
import { spelledOut, withJobsDecoded, znodeLink } from "../parts/names.ts";
import { waiting } from "../parts/notice.ts";
import { type Markup, PageElement, reactive } from "../parts/page-element.ts";
import { avatar } from "../parts/people.ts";
import { ageOf, countOf, numberOf, timeOf } from "../parts/wording.ts";
import { summaryOf, wordStyles } from "../values/difference-view.ts";
import { burstPrefixOf } from "./bursts.ts";
import { changeStyles } from "./change-styles.ts";
import { type ChangeEntry, commonPathOf, mainPartsOf } from "./entries.ts";
import { withData } from "./past-data.ts";

/** The page may know only a part of a larger burst. */
const countedMax = 100;
/** Znodes of one txn: those that its details show, and those that its line names. */
const namedMax = 5;
const linkedMax = 2;
const kindWords: Partial<Record<ChangeEntry["parts"][number]["kind"], string>> = {
  created: "Created",
  deleted: "Deleted",
  acl: "Access changed",
};

export class ChangeRow extends PageElement {
  static override properties = reactive(
    "entry",
    "count",
    "similar",
    "versions",
    "isOpen",
    "loaded",
    "other",
  );
  static override styles = [wordStyles, changeStyles];

  declare entry: ChangeEntry;
  /** This change and the earlier ones of its path that are not listed. */
  count = 1;
  similar = 0;
  hasClock = false;
  /** All changes of the znode, newest first, if the list is that of one znode. */
  versions: readonly HistoryChange[] | null = null;
  isOpen = false;
  loaded: readonly { readonly change: HistoryChange; readonly summary: unknown }[] | null = null;
  /** The version that this one is compared with, if it is not the one before. */
  other: HistoryChange | null = null;
  readonly #seen = new IntersectionObserver((entries) => {
    if (entries.some(({ isIntersecting }) => isIntersecting)) void this.attempt(() => this.#load());
  });

  override connectedCallback(): void {
    super.connectedCallback();
    if (this.loaded === null) this.#seen.observe(this);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#seen.disconnect();
  }

  async #load(): Promise<void> {
    this.#seen.disconnect();
    const main = new Set(mainPartsOf(this.entry).map(({ path }) => path));
    const named = this.entry.kept.filter(({ path }) => main.has(path)).slice(0, namedMax);
    const changes = await Promise.all(named.map((one) => withData(this.model.copse, one)));
    this.loaded = changes.map((change) => ({ change, summary: summaryFor(change) }));
  }

  override render(): TemplateResult {
    const { entry, isOpen, count, versions } = this;
    const { time, by, why, kept } = entry;
    const parts = mainPartsOf(entry);
    const version = versions === null ? undefined : kept[0]!.is?.version;
    const facts = [version !== undefined && `Version ${version}`, by.person];
    const toggle = (): unknown => (this.isOpen = !isOpen);
    return html`<div class="change" @click=${(event: MouseEvent) => isBeside(event) && toggle()}>
        ${avatar(by.person)}
        <div class="what">
          <p>${
            parts.length > 1 || parts[0]!.isCut
              ? guard([entry], () => lineOf(entry))
              : this.#summary(parts[0]!)
          }${this.similar === 0 ? nothing : html` and <a href=${changesHash(burstPrefixOf(entry))}>${this.similar > countedMax ? `over ${countedMax}` : this.similar} similar changes</a>`}</p>
          ${why === "" ? nothing : html`<p class="why">“${why}”</p>`}
        </div>
        <div class="buttons">
          ${
            this.similar > 0 || kept.length === 0 || this.model.copse.isReadOnly
              ? nothing
              : html`<button class="undo" ?disabled=${this.isOff}
                @click=${() => this.emit("undo", kept)}>${icon("undo")}<span>Undo</span></button>`
          }
          <button class="quiet opener" aria-label="Show" title="Show the details"
            aria-expanded=${isOpen} @click=${toggle}>${icon("next")}</button>
        </div>
        <p class="facts empty"
          title=${timeOf(time)}>${facts.filter(Boolean).map((fact) => `${fact} · `)}<time
          datetime=${new Date(time).toISOString()}>${ageOf(time)} ago</time>${this.hasClock ? html` · <time>${timeOf(time)}</time>` : nothing}${
            count < 2
              ? nothing
              : html` · <a href=${kept.length === 0 ? `${viewHash("changes")}?show=all` : znodeHash(parts[0]!.path, "history")}>${countOf(count - 1, "earlier change")}</a>`
          }</p>
      </div>
      ${isOpen ? this.#details() : nothing}`;
  }

  #summary({ path, kind }: ChangeEntry["parts"][number]): TemplateResult {
    // The name of a drain's mark is an encoded address.
    const address = kind === "created" || kind === "deleted" ? markedAddress(nameOf(path)) : null;
    const [place, summary] =
      address === null
        ? [path, this.loaded?.[0]?.summary ?? kindWords[kind] ?? "Changed"]
        : [parentOf(path), `${kind === "created" ? "Drained" : "Undrained"} ${address}`];
    return html`${this.versions === null ? html`${znodeLink(place)} ` : nothing}<span class="summary">${summary}</span>`;
  }

  override updated(changed: Map<string, unknown>): void {
    if (this.isOpen && changed.has("isOpen"))
      requestAnimationFrame(() => this.scrollIntoView({ block: "nearest" }));
  }

  #details(): TemplateResult {
    const { loaded, other, entry } = this;
    const { zxid, time, by, kept } = entry;
    const shown = kept.length === 0 || loaded === null ? namedMax : loaded.length;
    const difference = (change: HistoryChange): TemplateResult => {
      const { path, was, is } = change;
      const show = other === null && isOfAccess(change) ? aclOf : textOf;
      return html`${kept.length > 1 ? html`<b>${spelledOut(withJobsDecoded(path))}</b>` : nothing}
        <copse-difference .byLines=${true} .was=${show(other === null ? was : other.is)} .is=${show(is)}></copse-difference>`;
    };
    return html`<div class="details stack">
      ${this.feedbackNotice}
      ${
        kept.length === 0
          ? html`<p class="empty">No history that you may see has this change, so it has no difference and no undo.</p>`
          : (loaded?.map(({ change }) => difference(change)) ?? waiting)
      }
      ${kept.length === 0 && entry.parts.length > 1 ? entry.parts.slice(0, namedMax).map(({ path }) => html`<p>${znodeLink(path)}</p>`) : nothing}
      ${entry.parts.length > shown ? html`<p>and ${numberOf(entry.parts.length - shown)} more</p>` : nothing}
      ${this.#versionTools()}
      <p class="empty">${[timeOf(time), `zxid ${zxid}`, by.details].filter(Boolean).join(" · ")}</p>
    </div>`;
  }

  #versionTools(): Markup {
    const { versions, entry } = this;
    if (versions === null) return nothing;
    const own = entry.kept[0]!;
    const others = versions.filter(({ zxid, is }) => zxid !== own.zxid && is !== null);
    const compare = async ({ target }: Event): Promise<void> => {
      const chosen = others.find(
        ({ zxid }) => String(zxid) === (target as HTMLSelectElement).value,
      );
      this.other = chosen === undefined ? null : await withData(this.model.copse, chosen);
    };
    const mayRestore =
      own.zxid !== versions[0]!.zxid && own.is !== null && !this.model.copse.isReadOnly;
    return html`<div class="row apart">
      <label class="row">Compared with<select @change=${(event: Event) => this.attempt(() => compare(event))}>
        <option value="">the state before</option>
        ${others.map(({ zxid, is }) => html`<option value=${zxid}>version ${is!.version}</option>`)}
      </select></label>
      ${
        mayRestore
          ? html`<button ?disabled=${this.isOff} @click=${() => this.emit("restore", own)}>Restore this version …</button>`
          : nothing
      }
    </div>`;
  }
}

/** Such as "500 created in /config/tenants". */
function lineOf(entry: ChangeEntry): TemplateResult {
  // An undo creates no parent on the way, and has the count of the change that it reverts.
  const main = entry.kept[0]?.op === "undo" ? entry.parts : mainPartsOf(entry);
  const folder = commonPathOf(main.map(({ path }) => parentOf(path)));
  // A shorter path is a parent that was created on the way.
  const parts = entry.parts.filter(
    ({ path, kind }) => kind !== "created" || path.length > folder.length,
  );
  const counts = new Map<string, number>();
  for (const { kind } of parts) {
    const word = kind === "created" || kind === "deleted" ? kind : "changed";
    counts.set(word, (counts.get(word) ?? 0) + 1);
  }
  const words = [...counts].map(([word, count]) => `${numberOf(count)} ${word}`).join(", ");
  const paths = new Set(parts.map(({ path }) => path));
  const tops = [...paths].filter((path) => path === "/" || !paths.has(parentOf(path))).sort();
  const isCut = parts.some((part) => part.isCut);
  const links = isCut || tops.length > linkedMax ? [] : tops;
  return html`${isCut ? "At least " : ""}${words} in ${znodeLink(folder)}${links.map(
    (path, at) => html`${at === 0 ? ":" : ","} ${znodeLink(path)}`,
  )}`;
}

function summaryFor(change: HistoryChange): unknown {
  const { was, is } = change;
  if (was === null || is === null || isOfAccess(change)) return undefined;
  if (was.forgotten || is.forgotten) return "Changed, and the data was forgotten";
  if (was.data64 !== undefined || is.data64 !== undefined) return "Binary data changed";
  const state = parsed(textOf(is));
  if (isCronState(state))
    return state.begun === state.ended ? "A run has ended" : "A run has begun";
  return textOf(was) === textOf(is) ? "Saved without a change" : summaryOf(textOf(was), textOf(is));
}

/** True for a click on the row itself, which selects no text. */
function isBeside({ target }: MouseEvent): boolean {
  return (target as Element).closest("a, button") === null && String(getSelection()) === "";
}

customElements.define("copse-change", ChangeRow);
