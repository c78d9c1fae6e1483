/** The last and the next run of a cron job. */
import type { Stat } from "@copse/client";
import { css, html, nothing, type TemplateResult } from "lit";
import { Ticker } from "../model/ticker.ts";
import type { CronState } from "../parts/kinds.ts";
import { notice } from "../parts/notice.ts";
import { PageElement, reactive } from "../parts/page-element.ts";
import { figureList } from "../parts/table.ts";
import { countOf } from "../parts/wording.ts";
import { runsOf } from "../values/runs.ts";

export class CronView extends PageElement {
  static override properties = reactive("state", "stat");
  static override styles = css`
    section {
      padding: var(--s4);
    }
    dl {
      grid-template-columns: repeat(auto-fit, minmax(9rem, 1fr));
      gap: var(--s3);
    }
    dl div {
      display: block;
      padding: 0;
      border: 0;
    }
    dd {
      font-size: var(--base);
      font-weight: 550;
      text-align: start;
    }
  `;

  declare state: CronState;
  declare stat: Stat;

  constructor() {
    super();
    this.addController(new Ticker(this));
  }

  override render(): TemplateResult {
    const { expression = "unknown", timeZone = "UTC" } = this.state;
    const { last, next, error } = runsOf(this.state, this.stat);
    return html`<section class="card stack" aria-labelledby="title">
      <h3 id="title">Cron job</h3>
      ${figureList([
        ["Last run", last],
        ["Next run", next],
        ["Schedule", `${expression} (${timeZone})`],
        ["Connected", countOf(this.stat.numChildren, "worker")],
      ])}
      ${error === null ? nothing : notice("bad", `The last run has failed: ${error}`)}
    </section>`;
  }
}

customElements.define("copse-cron", CronView);
