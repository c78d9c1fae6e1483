/** The cards of work queues, cron jobs and owners. */
import { type CSSResult, css } from "lit";

export const workStyles: CSSResult = css`
  .cards {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(22rem, 100%), 1fr));
    align-items: start;
    gap: var(--s3);
  }
  .cards > li {
    min-width: 0;
    padding: var(--s4);
    overflow-wrap: anywhere;
  }
  .cards > li.wide {
    grid-column: 1 / -1;
  }
  .cards dl {
    grid-template-columns: repeat(auto-fit, minmax(3.6rem, auto));
    gap: var(--s2) var(--s3);
  }
  .cards dl.runs {
    grid-template-columns: repeat(auto-fit, minmax(8rem, 1fr));
  }
  .cards dl div {
    display: block;
    padding: 0;
    border: 0;
  }
  .cards dd {
    font-size: var(--base);
    font-weight: 550;
    text-align: start;
  }
  .cards .bad {
    color: var(--bad);
  }
  .cards .row.apart {
    flex-wrap: nowrap;
  }
  .cards .row.apart > :last-child {
    flex: none;
  }
  .cards .row.apart > :first-child {
    flex: 1;
    min-width: 0;
  }
`;
