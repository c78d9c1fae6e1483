/**
 * The styles of a form. A switch shows its state by its position and a word, not only by colour.
 */
import { type CSSResult, css } from "lit";

export const fieldStyles: CSSResult = css`
  fieldset {
    min-width: 0;
    margin: 0;
    padding: 0;
    container-type: inline-size;
  }
  fieldset.terms {
    display: contents;
    container-type: normal;
  }
  .kept {
    display: inline-flex;
    align-items: center;
    margin-inline-end: var(--s2);
  }
  .tools > input {
    flex: 1;
    min-width: 0;
  }
  .tools > [open] {
    flex-basis: 100%;
  }
  .field {
    display: grid;
    grid-template-columns: minmax(0, 1fr) minmax(0, 45%);
    gap: var(--s2) var(--s4);
    align-items: center;
    padding: var(--s3) var(--s4);
    overflow-wrap: anywhere;
  }
  .field.switched {
    grid-template-columns: minmax(0, 1fr) auto;
  }
  :is(.field, .group, .rest) + :is(.field, .group, .rest) {
    border-block-start: 1px solid var(--line);
  }
  :is(input, select, textarea, button, summary) {
    scroll-margin-block-end: var(--covered, 0);
  }
  label {
    font-weight: 550;
  }
  .badge {
    display: inline-block;
    background: var(--warn-ground);
    color: var(--warn);
  }
  .control,
  .more {
    position: relative;
    display: flex;
    gap: var(--s2);
    align-items: center;
  }
  .control > :is(input, select, textarea),
  .more > * {
    flex: 1;
    min-width: 0;
  }
  .more {
    grid-column: 1 / -1;
  }
  .more > :is(label, span, button) {
    flex: none;
    font-size: var(--small);
  }
  .more > label {
    color: var(--muted);
    font-weight: 400;
  }
  .more > [type="number"] {
    flex: 0 0 4.5rem;
  }
  [type="range"] {
    margin: 0 var(--s2) 0 0;
    padding: 0;
    border: 0;
  }
  :disabled:is(input, select, textarea) {
    background: var(--ground);
  }
  [aria-invalid="true"] {
    border-color: var(--bad);
    outline-color: var(--bad);
  }
  .problem {
    display: flex;
    gap: var(--s1);
    color: var(--bad);
    font-size: var(--small);
  }
  .members {
    margin: 0 0 var(--s3) var(--s4);
    border-inline-start: 2px solid var(--line);
  }
  .rest {
    padding: var(--s3) var(--s4);
    color: var(--muted);
    font-size: var(--small);
    overflow-wrap: anywhere;
  }
  .named {
    grid-column: 1 / -1;
    font-size: var(--small);
  }
  .named > summary {
    padding-block: var(--s1);
    color: var(--muted);
  }
  .named > :is(label, p, button) {
    margin-block-start: var(--s2);
  }
  .named > label {
    display: grid;
    gap: var(--s1);
    font-weight: 400;
  }
  form:not(:has(input:not(:placeholder-shown))) + .unadded {
    display: none;
  }
  :is(details, .adder) .more {
    margin-block-start: var(--s2);
  }
  .state {
    color: var(--muted);
    font-size: var(--small);
  }
  button[role="switch"] {
    position: relative;
    justify-content: flex-start;
    width: 3rem;
    min-height: 1.75rem;
    padding: 2px;
    border-color: var(--edge);
    border-radius: 1rem;
    background: var(--raised);
  }
  /* A larger target for fingers. */
  [role="switch"]::after {
    content: "";
    position: absolute;
    inset: -0.5rem;
  }
  [role="switch"]::before {
    content: "";
    border: 0.6875rem solid var(--edge);
    border-radius: 50%;
  }
  button[aria-checked="true"] {
    border-color: var(--accent);
    background: var(--accent);
  }
  [aria-checked="true"]::before {
    border-color: var(--on-accent);
    translate: 1.25rem;
  }
  button[data-state="Nobody"],
  button[data-state="Invalid"] {
    border-color: var(--muted);
    background: var(--muted);
  }
  .state:has(+ [data-state="Invalid"]) {
    color: var(--bad);
    font-weight: 600;
  }
  button.delete {
    position: relative;
    margin-inline-end: calc(-1 * var(--s2));
    padding-inline: var(--s2);
    color: var(--muted);
  }
  .more > button.plain {
    color: var(--muted);
    font-weight: 400;
  }
  @media (prefers-reduced-motion: no-preference) {
    [role="switch"]::before {
      transition: translate 0.12s;
    }
  }
  @container (max-width: 28rem) {
    .field {
      grid-template-columns: minmax(0, 1fr);
    }
  }
`;
