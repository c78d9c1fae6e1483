/**
 * The rollout of a znode, whoever drives it: both groups side by side. If this page was the driver,
 * it also shows how the rollout ended.
 */

import type { LiveZnode } from "@copse/client";
import {
  canaryName,
  type GroupCounts,
  type ShownSubscribers,
  withdraw,
} from "@copse/client/subscribers";
import { css, html, nothing, type TemplateResult } from "lit";
import type { DrivenRollout } from "../model/driven-rollouts.ts";
import { Poll } from "../model/poll.ts";
import { coloured } from "../parts/colours.ts";
import { pretty } from "../parts/data-forms.ts";
import { parsed } from "../parts/kinds.ts";
import { notice } from "../parts/notice.ts";
import { type Markup, PageElement, reactive } from "../parts/page-element.ts";
import { reasonList, reasonStyles } from "../parts/reasons.ts";
import { countOf, numberOf } from "../parts/wording.ts";

const shownUnitsMax = 8_192;

export class RolloutView extends PageElement {
  static override properties = reactive("znode", "step");
  static override styles = [
    reasonStyles,
    css`
      :host {
        display: contents;
      }
      .rollout {
        display: flex;
        flex-direction: column;
        gap: var(--s3);
        padding: var(--s4);
        border-color: var(--accent);
      }
      .row {
        justify-content: space-between;
        align-items: center;
      }
      .groups {
        display: grid;
        grid-template-columns: repeat(auto-fit, minmax(min(16rem, 100%), 1fr));
        gap: var(--s3);
      }
      h4,
      p {
        margin: 0;
        font-size: var(--small);
      }
      .notice p + p,
      .notice ul + p {
        margin-block-start: var(--s2);
      }
      .trouble {
        color: var(--bad);
      }
      pre {
        margin-block-start: var(--s2);
        max-height: 12rem;
      }
    `,
  ];

  declare znode: LiveZnode;
  /** The child of `/copse/rollout`; null while no rollout runs. */
  step: LiveZnode | null = null;
  #canary: { readonly czxid: number; readonly data: string } | null = null;
  #stop = (): void => {};
  readonly #poll: Poll<ShownSubscribers | null> = new Poll(this, () => this.#count());

  /** This element is defined late, so it has no properties yet when it is connected. */
  override firstUpdated(): void {
    if (!this.isConnected) return;
    const path = `/copse/rollout/${canaryName(this.znode.path)}`;
    const show = (step: LiveZnode | null | undefined): void => {
      this.step = step?.data ? step : null;
    };
    this.#stop = this.model.copse.observe(
      path,
      {},
      {
        state: (znodes) => show(znodes.get(path)),
        changes: (changes) => show(changes.at(-1)?.znode),
        failed: () => show(null),
      },
    );
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#stop();
  }

  /** Uses what participants have reported, so it costs them nothing. */
  async #count(): Promise<ShownSubscribers | null> {
    const { copse } = this.model;
    const { path } = this.znode;
    if (this.step === null) return null;
    if (this.#canary?.czxid !== this.step.stat.czxid) {
      const { data, stat } = await copse.get(`/copse/canary/${canaryName(path)}`);
      this.#canary = { czxid: stat.czxid, data: data ?? "" };
    }
    return copse.calls.read({ op: "subscribers", path, ask: false, shownMs: 0 }, {});
  }

  override render(): Markup {
    const driven = this.model.rollouts.of(this.znode.path);
    if (this.step !== null) return this.#running(this.step, driven?.kind === "running");
    if (driven === undefined) return nothing;
    return driven.kind === "running"
      ? notice("note", "Counting the subscribers …")
      : this.#ended(driven);
  }

  #running(step: LiveZnode, isOwn: boolean): TemplateResult {
    const { share, holdMs } = JSON.parse(step.data!) as { share: number; holdMs?: number };
    const percent = Number(((100 * share) / 2 ** 32).toPrecision(2));
    const leftMs = holdMs === undefined ? null : step.stat.mtime + holdMs - Date.now();
    const left = leftMs === null ? "" : ` · ${Math.max(0, Math.ceil(leftMs / 1_000))} s left`;
    const title =
      step.stat.version === 0 ? "begins" : `step ${step.stat.version}, ${percent} %${left}`;
    const counts = this.#poll.value as
      | (ShownSubscribers & { trial?: { canary: GroupCounts } })
      | null;
    const canary = this.#canary?.czxid === step.stat.czxid ? this.#canary.data : "";
    const { isOff } = this;
    return html`<section class="rollout card" aria-label="Rollout">
      <div class="row">
        <h3>Rollout: ${title}</h3>
        <button class="danger" ?disabled=${isOff} @click=${() => void this.#withdraw()}>Withdraw</button>
      </div>
      ${this.feedbackNotice}
      <div class="groups">
        ${group("New value", counts?.trial?.canary, canary)}
        ${group("Present value", counts?.canary?.control, this.znode.data ?? "")}
      </div>
      ${reasonList(counts?.reasons ?? [])}
      ${isOwn ? html`<p class="empty">This page drives it. Closing the page withdraws it.</p>` : nothing}
    </section>`;
  }

  #ended(driven: Exclude<DrivenRollout, { kind: "running" }>): TemplateResult {
    const { rollouts, edits } = this.model;
    const { path } = this.znode;
    const dismiss = html`<button @click=${() => rollouts.dismiss(path)}>Dismiss</button>`;
    if (driven.kind === "ended" && driven.result.outcome === "promoted")
      return notice(
        "good",
        html`<p>Every step has passed, and all have the new value.</p><p>${dismiss}</p>`,
      );
    const again = (): void => {
      edits.set(path, driven.edit);
      rollouts.dismiss(path);
    };
    const why = driven.kind === "ended" ? `${driven.result.reason}.` : driven.problem;
    return notice(
      "bad",
      html`
      <p>Your value was not saved: ${why}</p>
      ${driven.kind === "ended" ? reasonList(driven.result.reasons) : nothing}
      <p><button ?disabled=${edits.has(path)} @click=${again}>Edit it again</button> ${dismiss}</p>`,
    );
  }

  async #withdraw(): Promise<void> {
    const { copse, rollouts } = this.model;
    const driven = rollouts.of(this.znode.path);
    if (driven?.kind === "running") return driven.stop();
    const why = "withdrawn in the inspector";
    await this.attempt(() => withdraw(copse, this.znode.path, { why }));
  }
}

function group(title: string, counts: GroupCounts | undefined, data: string): TemplateResult {
  const troubles = (["rejected", "failed", "lost"] as const)
    .filter((kind) => (counts?.[kind] ?? 0) > 0)
    .map((kind) => `${numberOf(counts![kind])} ${kind}`);
  const trouble =
    troubles.length === 0
      ? "no trouble"
      : html`<span class="trouble">${troubles.join(", ")}</span>`;
  const shown = data.length > shownUnitsMax ? `${data.slice(0, shownUnitsMax)} …` : pretty(data);
  return html`<div role="group" aria-label=${title}>
    <h4>${title}</h4>
    <p>${counts === undefined ? "…" : html`${countOf(counts.total, "subscriber")}, ${trouble}`}</p>
    <pre tabindex="0">${parsed(shown) === undefined ? shown : coloured(shown)}</pre>
  </div>`;
}

customElements.define("copse-rollout", RolloutView);
