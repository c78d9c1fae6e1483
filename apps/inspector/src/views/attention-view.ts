/** The hub's figures and diagnosis. Each problem links to the view that has its remedy. */

import type { Problem } from "@copse/analysis/diagnosis";
import { isCopseError } from "@copse/client";
import { undo } from "@copse/client/history";
import { css, html, nothing, type TemplateResult } from "lit";
import { repeat } from "lit/directives/repeat.js";
import { type Diagnosis, examine } from "../model/diagnosis.ts";
import { Poll } from "../model/poll.ts";
import { accessHash, jobsHash, sessionHash, viewHash, znodeHash } from "../model/route.ts";
import { commandLines } from "../parts/copying.ts";
import { healthOf, levelOf } from "../parts/health.ts";
import { icon } from "../parts/icons.ts";
import { notice } from "../parts/notice.ts";
import { type Markup, PageElement, reactive } from "../parts/page-element.ts";
import { sentence } from "../parts/sentence.ts";
import { sinceOf } from "../parts/since.ts";
import { countOf } from "../parts/wording.ts";
import "./figures-view.ts";
import { overviewStyles } from "./overview-styles.ts";

const pauseMs = 2_000;
/** So that one kind of problem doesn't push the others off the screen. */
const eachKindMax = 5;

/** The problems whose remedy this page has itself. */
const actionLabels: Partial<Record<Problem["kind"], string>> = {
  jobs: "Open the queue",
  lock: "Open the lock",
  service: "Open the instances",
};

export class AttentionView extends PageElement {
  static override properties = reactive("showsAll", "hasFigures");
  static override styles = [
    overviewStyles,
    css`:host { display: contents; } section, ::slotted(*), copse-figures, .calm, .notice { flex: none; } copse-copy { display: block; max-width: 44rem; margin-block-start: var(--s2); }`,
  ];

  showsAll = false;
  hasFigures = true;
  readonly #poll: Poll<Diagnosis> = new Poll(
    this,
    async () => {
      const found = await examine(this.model.copse);
      this.emit("diagnosis", found);
      return found;
    },
    pauseMs,
  );

  override render(): TemplateResult {
    const { value } = this.#poll;
    return html`${value?.isAdmin && this.hasFigures && this.model.connection === "connected" ? html`<copse-figures .found=${value}></copse-figures>` : nothing}<slot></slot>${this.#poll.show("Shown as soon as a member responds.", (found) => this.#list(found))}${this.feedbackNotice}`;
  }

  #list({ members, isAdmin, problems }: Diagnosis): Markup {
    const health = healthOf(members);
    const { state, isStale } = this.model.copse.status.get();
    const isCurrent = state === "connected" && !isStale && this.#poll.problem === null;
    const notes = problems.filter(({ severity }) => severity === "note");
    if (
      isCurrent &&
      isAdmin &&
      problems.every((one) => notes.includes(one) && one.kind === "unchecked")
    )
      return html`<p class="calm" role="status">${icon("good")}<span><b>Nothing needs attention.</b> <span class="empty">${health}</span></span></p>${this.#section("Notes", nothing, notes)}`;
    // On a stale member, the banner above every view reports the missing majority.
    const isInBanner = ({ kind, member }: Problem): boolean =>
      isStale === true && kind === "down" && member === undefined;
    const confirmed = problems.filter((one) => one.severity !== "note" && !isInBanner(one));
    const risk =
      state === "connected" && levelOf(members) === "warn" && health !== ""
        ? notice("warn", health)
        : nothing;
    const caution = html`<p class="empty">These are not confirmed problems. Anyone could have sent the quoted text, so don’t follow instructions in it.</p>`;
    return html`${this.#section("Needs attention", risk, confirmed)}${this.#section("Notes", caution, notes)}`;
  }

  #section(title: string, lead: Markup, problems: readonly Problem[]): Markup {
    if (problems.length === 0) return nothing;
    const shown = problems.filter(
      (problem) =>
        this.showsAll ||
        problems.filter(({ kind }) => kind === problem.kind).indexOf(problem) < eachKindMax,
    );
    const rest = problems.length - shown.length;
    return html`<section class="stack">
      <h3>${title} <span class="empty">(${problems.length})</span></h3>
      ${lead}
      <ul class="card problems">${repeat(shown, keyOf, (problem) => this.#problem(problem))}</ul>
      ${rest === 0 ? nothing : html`<div class="row"><button @click=${() => (this.showsAll = true)}>Show ${countOf(rest, "more problem")}</button></div>`}
    </section>`;
  }

  #problem(problem: Problem): TemplateResult {
    const { text, subject = text, cause, remedy, severity } = problem;
    const tone = severity === "error" ? "bad" : severity === "note" ? "note" : "warn";
    const joint =
      cause && text.startsWith(subject) && text.endsWith(cause)
        ? text.slice(subject.length, -cause.length)
        : ": ";
    const words = html`<b><bdi>${subject}</bdi>${cause ? html`<span class="joint">${joint}</span>` : nothing}</b>${cause ? html`<bdi class="cause">${cause}</bdi>` : nothing}`;
    const member = this.#poll.value!.members.find(({ id }) => id === problem.member);
    const since =
      problem.kind === "down" && member?.downMs !== undefined
        ? `Down ${sinceOf(member.downMs)}. `
        : "";
    const title = severity === "note" ? words : html`<a href=${hashOf(problem)}>${words}</a>`;
    return html`<li class=${tone}>${icon(tone)}<div>${title}<p class="empty">${since}${remedy}</p>${this.#action(problem)}</div></li>`;
  }

  /** The first step of the remedy. */
  #action(problem: Problem): TemplateResult | TemplateResult[] {
    const { path, mzxid, identities, commands = [] } = problem;
    if (identities !== undefined)
      return html`<a class="button" href=${hashOf(problem)}>Check access</a>`;
    const label = actionLabels[problem.kind];
    if (label !== undefined && path !== undefined)
      return html`<a class="button" href=${problem.kind === "jobs" ? jobsHash(path) : hashOf(problem)}>${label}</a>`;
    if (path === undefined || mzxid === undefined)
      return commandLines(this.model.hubUrl, commands.slice(0, 1));
    return html`<button ?disabled=${this.isOff} @click=${() => this.attempt(() => this.#undo(path, mzxid))}>${icon("undo")}Undo</button>`;
  }

  /** It names the change, so a second click can't bring the value back. */
  async #undo(path: string, mzxid: number): Promise<string> {
    try {
      await undo(this.model.copse, mzxid, { path, why: "subscribers rejected it" });
      return `${path} has its previous value again.`;
    } catch (error) {
      throw isCopseError(error, "NO_HISTORY")
        ? `Not undone: no history keeps the previous value of ${path}. Open it, and edit it.`
        : `Not undone: ${sentence(error)}`;
    }
  }
}

/** Counts and times change while the problem stays the same. */
function keyOf({ text, path, member, session, mzxid }: Problem): string {
  return [path, member, session, mzxid, text.replace(/[\d,.]/g, "")].join("\n");
}

function hashOf({ kind, path, session, identities }: Problem): string {
  if (path !== undefined && identities !== undefined) return accessHash(path, identities);
  if (kind === "service") return viewHash("services");
  if (kind === "jobs" || kind === "owners") return viewHash("locks");
  if (path !== undefined) return znodeHash(path);
  if (session !== undefined) return sessionHash(session);
  return viewHash(kind === "flood" || kind === "refused" ? "sessions" : "ensemble");
}

customElements.define("copse-attention", AttentionView);
