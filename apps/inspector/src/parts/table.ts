/** Tables. A table scrolls sideways in a region of its own, which the keyboard can reach. */
import "./moved-actions.ts";
import { type CSSResult, css, html, type TemplateResult } from "lit";

/** @param heads whole cells, or titles: with ` #` at the end for numbers, and empty for buttons */
export function table(
  label: string,
  heads: readonly (string | TemplateResult)[],
  rows: unknown,
): TemplateResult {
  const cell = (head: string | TemplateResult): TemplateResult =>
    typeof head !== "string"
      ? head
      : head === ""
        ? html`<td class="action"></td>`
        : html`<th class=${head.endsWith(" #") ? "number" : ""}>${head.replace(/ #$/, "")}</th>`;
  return html`<div class="scrolls" tabindex="0" role="region" aria-label=${label}>
    <table><thead><tr>${heads.map(cell)}</tr></thead><tbody>${rows}</tbody></table>
  </div>`;
}

export function figureList(entries: readonly (readonly [string, string])[]): TemplateResult {
  return html`<dl>${entries.map(([name, value]) => html`<div><dt>${name}</dt><dd>${value}</dd></div>`)}</dl>`;
}

export const tableStyles: CSSResult = css`
  /* A shade at the side to which it can be scrolled: at the end its cover, which scrolls with the
     rows, lies over it. */
  .scrolls {
    --cover: var(--surface) 40%, transparent;
    --hint: var(--shade), transparent;
    flex: none;
    overflow: auto;
    border: 1px solid var(--line);
    border-radius: var(--radius-large);
    background:
      linear-gradient(to right, var(--cover)) left / 2rem 100% no-repeat local,
      linear-gradient(to left, var(--cover)) right / 2rem 100% no-repeat local,
      linear-gradient(to right, var(--hint)) left / 0.6rem 100% no-repeat,
      linear-gradient(to left, var(--hint)) right / 0.6rem 100% no-repeat,
      var(--surface);
    box-shadow: var(--lift);
  }
  table {
    width: 100%;
    border-collapse: collapse;
    font-size: var(--small);
  }
  th,
  td {
    padding: var(--s2) var(--s4);
    border-block-end: 1px solid var(--line);
    text-align: start;
    white-space: nowrap;
  }
  tbody tr:last-child td {
    border-block-end: 0;
  }
  th {
    color: var(--muted);
    font-size: var(--tiny);
    font-weight: 600;
  }
  .action {
    width: 0;
    text-align: end;
  }
  .number {
    font-variant-numeric: tabular-nums;
    text-align: end;
  }
  td.words {
    min-width: 12rem;
    white-space: normal;
  }
  td a {
    color: inherit;
  }
  td a[title] {
    display: inline-block;
    max-width: min(28rem, 40vw);
    overflow: hidden;
    text-overflow: ellipsis;
    vertical-align: bottom;
  }
  td .path {
    max-width: min(28rem, 55vw);
  }
  @media (max-width: 44rem) {
    th,
    td {
      padding-inline: var(--s3);
    }
  }
`;

/** On a phone each row is a block, so that its buttons are on the screen. */
export const stackedRows: CSSResult = css`
  td.words {
    overflow-wrap: anywhere;
  }
  td.bad {
    color: var(--bad);
  }
  @media (max-width: 44rem) {
    thead,
    td:empty {
      display: none;
    }
    tr {
      display: flex;
      flex-wrap: wrap;
      align-items: center;
      padding-block: var(--s2);
    }
    tr + tr {
      border-block-start: 1px solid var(--line);
    }
    td,
    td.action {
      width: auto;
      padding-block: 2px;
      border: 0;
      white-space: normal;
    }
    td.words {
      flex-basis: 100%;
    }
  }
`;

/** A question in a row of its own, below the row that it concerns. */
export const confirmStyles: CSSResult = css`
  .confirm {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s2);
    max-width: 36rem;
    white-space: normal;
    overflow-wrap: anywhere;
  }
  .confirm .row {
    flex-wrap: wrap;
  }
  .confirm button {
    max-width: 100%;
    white-space: normal;
  }
  .confirm label {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s1);
  }
`;
