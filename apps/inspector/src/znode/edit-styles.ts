/**
 * The styles of a value and its review. The review is beside the value if there is room. Otherwise
 * that of a form stays at the bottom edge. It would hide too much of a text or of a low window, so
 * there only a button stays.
 */
import { type CSSResult, css } from "lit";

export const editStyles: CSSResult = css`
  .parts {
    display: flex;
    flex-direction: column;
    gap: var(--s4);
  }
  .editor {
    min-width: 0;
    min-height: 14rem;
  }
  .review {
    padding: var(--s4);
    border-color: var(--accent);
  }
  .findings {
    gap: var(--s2);
    overflow: auto;
  }
  .findings > * {
    flex: none;
  }
  .audience {
    display: flex;
    gap: var(--s2);
  }
  .buttons .primary {
    flex: 1;
  }
  .shortcut {
    position: sticky;
    inset-block-end: var(--s2);
    z-index: 2;
    align-self: flex-end;
    border-color: var(--accent);
    box-shadow: var(--float);
  }
  @container (min-width: 46rem) {
    .shortcut {
      display: none;
    }
    .parts {
      display: grid;
      grid-template-columns: minmax(0, 1fr) minmax(22rem, 36%);
      gap: var(--s5);
      align-items: start;
    }
    .review {
      position: sticky;
      inset-block-start: 0;
    }
    .findings {
      max-height: 45vh;
    }
    .invitation {
      padding: var(--s4);
      border: 1px dashed var(--edge);
      border-radius: var(--radius-large);
    }
  }
  @container (max-width: 45.99rem) {
    .parts {
      --covered: 4rem;
    }
    .locked {
      order: -1;
    }
    @media (min-height: 36rem) {
      .form .shortcut {
        display: none;
      }
      .form .review {
        position: sticky;
        inset-block-end: 0;
        z-index: 2;
        margin-inline: calc(-1 * var(--gutter));
        padding: var(--s3) var(--gutter);
        border-inline: 0;
        border-block-end-color: var(--line);
        border-radius: 0;
        box-shadow: var(--float);
      }
      .review form {
        gap: var(--s2);
      }
      .form .findings {
        max-height: 18dvh;
      }
      label.why {
        flex-direction: row;
        gap: var(--s3);
        align-items: center;
      }
      .why input {
        flex: 1;
      }
      /* A field with the focus is scrolled above the review. */
      .form:has(.review) {
        --covered: calc(18dvh + 13rem);
      }
    }
  }
`;
