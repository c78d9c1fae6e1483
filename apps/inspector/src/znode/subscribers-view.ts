/**
 * Who has the value of a znode. Each question reaches every subscriber, so it is asked at a change
 * and otherwise rarely. The view of a rollout is loaded with the first one.
 */
import type { LiveZnode } from "@copse/client";
import type { ShownSubscribers } from "@copse/client/subscribers";
import { canaryName } from "@copse/protocol/layouts";
import { css, html, nothing, type TemplateResult } from "lit";
import { Poll } from "../model/poll.ts";
import { icon } from "../parts/icons.ts";
import { type Markup, PageElement, reactive } from "../parts/page-element.ts";
import { reasonList, reasonStyles } from "../parts/reasons.ts";
import { countOf, numberOf } from "../parts/wording.ts";

const pauseMs = 5_000;
/** A znode that changes all the time must not cause a question for each change. */
const gapMsMin = 1_000;

export class SubscribersView extends PageElement {
  static override properties = reactive("znode", "isOnTrial");
  static override styles = [
    reasonStyles,
    css`
      :host {
        display: contents;
      }
      .empty {
        display: flex;
        gap: var(--s2);
      }
    `,
  ];

  declare znode: LiveZnode;
  /** It stays true, because the view of the rollout follows its end by itself. */
  isOnTrial = false;
  #stop = (): void => {};
  #asked = { mzxid: 0, at: Number.NEGATIVE_INFINITY };

  constructor() {
    super();
    new Poll(this, () => this.#ask(), gapMsMin);
  }

  override connectedCallback(): void {
    super.connectedCallback();
    const step = `/copse/rollout/${canaryName(this.znode.path)}`;
    const note = (isThere: boolean): void => {
      this.isOnTrial ||= isThere;
    };
    const look = (): unknown =>
      this.model.copse.exists(step).then(
        (stat) => note(stat !== null),
        () => {}, // The user may not see rollouts.
      );
    this.#stop = this.model.changes.listen(({ path, kind }) =>
      kind === "resync" ? look() : note(path === step),
    );
    look();
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#stop();
  }

  async #ask(): Promise<void> {
    const { mzxid } = this.znode.stat;
    const at = performance.now();
    if (mzxid === this.#asked.mzxid && at - this.#asked.at < pauseMs) return;
    this.#asked = { mzxid, at };
    // With `shownMs`, the hub also counts the subscribers that can't take part in a rollout.
    const question = { op: "subscribers", path: this.znode.path, shownMs: 0 } as const;
    const shown = await this.model.copse.calls.read(question, {}).catch(() => null);
    if (this.isConnected) this.model.subscribers = shown;
  }

  override render(): TemplateResult {
    const hasRollout = this.isOnTrial || this.model.rollouts.of(this.znode.path) !== undefined;
    if (hasRollout) this.need(import("./rollout-view.ts"));
    return html`${this.#counts()}${this.feedbackNotice}${
      hasRollout ? html`<copse-rollout .znode=${this.znode}></copse-rollout>` : nothing
    }`;
  }

  #counts(): Markup {
    const shown = this.model.subscribers;
    // The line of a value is there from the start. A late one would move a switch under a finger.
    if (!shown?.total && this.znode.stat.dataLength === 0) return nothing;
    const isRejected = shown !== null && shown.rejected > 0;
    return html`<div class=${isRejected ? "notice warn" : "empty"} role="group" aria-label="Subscribers">
      ${icon(isRejected ? "warn" : "subscribers")}
      <div><p>${shown === null ? "Subscribers are not counted yet" : summaryOf(shown)}</p>${isRejected ? reasonList(shown.reasons) : nothing}</div>
    </div>`;
  }
}

function summaryOf(shown: ShownSubscribers): string {
  const { total, current, behind, rejected, silent, unknown, missing } = shown;
  const part = (count: number, one: string, several: string): string[] =>
    count === 0 ? [] : [`${numberOf(count)} ${count === 1 ? one : several}`];
  const parts = [
    ...part(current, "has this version", "have this version"),
    ...part(behind, "has an older one", "have an older one"),
    ...part(rejected, "rejects it", "reject it"),
    ...part(silent, "is silent", "are silent"),
    ...part(unknown, "can't tell", "can't tell"),
  ];
  const counted = countOf(total, "subscriber") + (total === 0 ? "" : `: ${parts.join(", ")}`);
  const names = missing.map((id) => (/^\d/.test(id) ? `member ${id}` : id));
  return names.length === 0 ? counted : `${counted}. Not counted: those of ${names.join(", ")}`;
}

customElements.define("copse-subscribers", SubscribersView);
