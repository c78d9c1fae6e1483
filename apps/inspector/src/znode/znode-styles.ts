/** The styles of a znode's view. */
import { type CSSResult, css } from "lit";

export const znodeStyles: CSSResult = css`
  :host {
    position: relative;
    gap: 0;
  }
  .view {
    padding: var(--s5) var(--gutter) 0;
    container-type: inline-size;
  }
  /* Room for the toast. Padding would also lift the review from the bottom edge. */
  .view::after {
    content: "";
    flex: 0 0 4rem;
  }
  .head {
    display: flex;
    gap: var(--s3);
    align-items: flex-start;
  }
  h2 {
    flex: 1;
    align-self: center;
  }
  h2 a,
  .slash {
    color: var(--muted);
    font-weight: 450;
    text-decoration: none;
  }
  h2 a:hover {
    text-decoration: underline;
  }
  .actions {
    display: flex;
    gap: var(--s2);
  }
  .back {
    display: none;
  }
  .facts {
    margin-block-start: calc(-1 * var(--s3));
  }
  .facts a {
    color: inherit;
  }
  .tabs {
    display: flex;
    gap: var(--s5);
    border-block-end: 1px solid var(--line);
  }
  .tabs a {
    margin-block-end: -1px;
    padding-block: var(--s2);
    color: var(--muted);
    font-size: var(--small);
    font-weight: 500;
    text-decoration: none;
  }
  .tabs a:hover {
    color: var(--text);
  }
  .tabs a[aria-current] {
    border-block-end: 2px solid var(--accent);
    color: var(--text);
  }
  .toast {
    position: absolute;
    inset: auto var(--s3) var(--s4);
    z-index: 4;
    display: flex;
    gap: var(--s2);
    align-items: center;
    max-width: 30rem;
    margin-inline: auto;
    padding: var(--s2) var(--s2) var(--s2) var(--s4);
    border-color: var(--accent);
    box-shadow: var(--float);
    font-size: var(--small);
    font-weight: 500;
  }
  .toast > span {
    flex: 1;
    overflow-wrap: anywhere;
  }
  .toast > .icon {
    color: var(--accent);
  }
  .toast.bad {
    --accent: var(--bad);
  }
  @media (max-width: 44rem) {
    .view {
      gap: var(--s3);
      padding-block-start: var(--s3);
    }
    /* The buttons go below a long path, and do not squeeze it. */
    .head {
      flex-wrap: wrap;
      justify-content: flex-end;
      gap: var(--s1);
    }
    h2 {
      flex-basis: auto;
      max-width: calc(100% - 2rem);
    }
    .back {
      display: flex;
      margin-inline-start: calc(-1 * var(--s3));
      padding-inline: var(--s2);
    }
    .facts {
      margin-block-start: calc(-1 * var(--s1));
    }
    .actions {
      gap: var(--s1);
    }
    .actions > button:has(.label) {
      padding-inline: var(--s3);
      gap: 0;
    }
    summary.button {
      gap: 0;
    }
    .label {
      width: 1px;
      overflow: hidden;
      opacity: 0;
    }
  }
`;
