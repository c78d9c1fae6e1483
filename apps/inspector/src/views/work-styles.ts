/** The one layout of all work: a row has its path, its labelled figures, and its button. */
import { type CSSResult, css } from "lit";

export const workStyles: CSSResult = css`
  .cards > li,
  .lock {
    display: grid;
    grid-template-columns: 28% repeat(6, minmax(0, 1fr)) 4.75rem;
    align-items: center;
    gap: var(--s2) var(--s3);
    padding: var(--s3) var(--s4);
    font-size: var(--small);
    overflow-wrap: anywhere;
  }
  .cards > li + li,
  tr + .lock {
    border-block-start: 1px solid var(--line);
  }
  .cards > li > button,
  .lock .action {
    grid-area: 1 / -2;
    width: auto;
  }
  .lock button {
    width: 100%;
  }
  .cards dl,
  .cards > li > p {
    grid-column: 2 / -2;
  }
  .cards dl {
    grid-row: 1;
    grid-template-columns: subgrid;
    gap: inherit;
  }
  .cards dl div,
  .lock td {
    display: block;
    padding: 0;
    border: 0;
    white-space: normal;
  }
  .lock td .path {
    max-width: 100%;
  }
  .holder,
  .reserved > :first-child,
  .runs > :first-child {
    grid-column: span 4;
  }
  .runs > :last-child,
  .owners > :last-child {
    grid-column: span 2;
  }
  .details {
    grid-column: 1 / -1;
    min-width: 0;
  }
  dt,
  td[data-label]::before {
    display: block;
    color: var(--muted);
    font-size: var(--tiny);
    font-weight: 400;
  }
  /* Screen readers have the table's head instead. */
  td[data-label]::before {
    content: attr(data-label);
    content: attr(data-label) / "";
  }
  .queues {
    position: relative;
  }
  .queues thead {
    position: absolute;
    width: 1px;
    height: 1px;
    overflow: hidden;
    clip-path: inset(50%);
  }
  .queues :is(table, tbody, tr:not(.lock)),
  td.queue {
    display: block;
  }
  td.queue {
    padding: var(--s3);
    background: var(--ground);
  }
  .cards dd {
    text-align: start;
  }
  .cards .bad {
    color: var(--bad);
  }
  .long {
    color: var(--warn);
    font-weight: 600;
  }
  @media (max-width: 56rem) {
    .cards > li,
    .lock {
      grid-template-columns: repeat(2, minmax(0, 1fr)) 4.75rem;
    }
    :is(.cards > li, .lock) > :first-child {
      grid-column: 1 / -2;
    }
    .cards dl,
    .cards > li > p,
    .holder,
    .reserved > :first-child,
    .runs > :first-child {
      grid-area: auto / 1 / auto / -1;
    }
  }
`;
