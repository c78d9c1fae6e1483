/** The styles of the tree. */
import { type CSSResult, css } from "lit";

export const treeStyles: CSSResult = css`
  :host {
    gap: 0;
    overflow: hidden;
    container-type: inline-size;
  }
  .bar {
    display: flex;
    gap: var(--s2);
    padding: var(--s3);
  }
  .bar input {
    flex: 1;
  }
  p.empty {
    padding: var(--s2) var(--s4);
  }
  p.rate {
    min-height: 2rem;
    font-size: var(--tiny);
  }
  .scroller {
    flex: 1;
    overflow: auto;
    contain: strict;
    overflow-anchor: none;
    outline: none;
  }
  .scroller:focus-visible .active {
    outline: 2px solid var(--accent);
    outline-offset: -2px;
  }
  .rows {
    position: relative;
    margin-inline: var(--s2);
  }
  .row {
    position: absolute;
    inset-inline: 0;
    flex-wrap: nowrap;
    gap: 0.375rem;
    padding-inline-end: var(--s2);
    border-radius: 0.375rem;
    font-size: var(--small);
    white-space: nowrap;
    cursor: pointer;
  }
  .row:hover {
    background: var(--raised);
  }
  .row.selected {
    background: var(--selected);
    font-weight: 600;
  }
  .row .icon {
    width: 1rem;
    color: var(--muted);
  }
  .twist {
    display: grid;
    flex: none;
    place-items: center;
    width: 1.5rem;
    height: 100%;
    margin-inline-end: -0.375rem;
  }
  [aria-expanded="true"] .twist .icon {
    rotate: 90deg;
  }
  .value {
    flex: 1 1 0;
    min-width: 0;
    overflow: hidden;
    color: var(--muted);
    font-weight: 400;
    text-overflow: ellipsis;
  }
  .note {
    flex: none;
    color: var(--muted);
    font-size: var(--tiny);
    font-weight: 400;
  }
  @container (max-width: 17rem) {
    .age {
      display: none;
    }
  }
  .mark {
    flex: none;
    font-weight: 700;
  }
  .created {
    --flash: var(--flash-created);
  }
  .changed {
    --flash: var(--flash-changed);
  }
  .deleted {
    --flash: var(--flash-deleted);
  }
  @media (prefers-reduced-motion: no-preference) {
    .created,
    .changed,
    .deleted {
      animation: flash 1.6s ease-out;
    }
  }
  @keyframes flash {
    from {
      background: var(--flash);
    }
  }
  @media (max-width: 44rem) {
    .row {
      font-size: var(--base);
    }
    .twist {
      width: 2.25rem;
    }
  }
`;
