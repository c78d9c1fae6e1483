/** The reasons of clients. They are strangers' texts, and are shown as text. */
import type { ShownReason } from "@copse/client/subscribers";
import { type CSSResult, css, html, nothing, type TemplateResult } from "lit";
import { numberOf } from "./wording.ts";

const reasonsMax = 5;

export const reasonStyles: CSSResult = css`
  .reasons {
    margin-block-start: var(--s1);
    font-size: var(--small);
    overflow-wrap: anywhere;
  }
`;

export function reasonList(reasons: readonly ShownReason[]): TemplateResult | typeof nothing {
  if (reasons.length === 0) return nothing;
  const item = ({ reason, count, clients, anonymous }: ShownReason): TemplateResult =>
    html`<li title=${clients.join("\n")}>${numberOf(count)} × <code>${reason}</code>${
      anonymous ? ` (${numberOf(anonymous)} from anonymous visitors)` : nothing
    }</li>`;
  return html`<ul class="reasons" aria-label="Reasons">
    ${reasons.slice(0, reasonsMax).map(item)}
  </ul>`;
}
