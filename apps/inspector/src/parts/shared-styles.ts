/** The styles that every element has, and those that several share. */
import { type CSSResult, css } from "lit";

export const controls: CSSResult = css`
  * {
    box-sizing: border-box;
  }
  :host,
  .stack {
    display: flex;
    flex-direction: column;
    gap: var(--s3);
    min-width: 0;
    min-height: 0;
  }
  h1,
  h2,
  h3,
  p,
  ul,
  ol {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  h2 {
    font-size: var(--title);
    font-weight: 650;
    line-height: 1.25;
    letter-spacing: -0.015em;
    overflow-wrap: anywhere;
  }
  h3 {
    font-size: var(--base);
    font-weight: 600;
  }
  a {
    color: var(--accent);
    text-underline-offset: 0.2em;
  }
  .icon {
    flex: none;
    width: 1.125rem;
    height: 1.125rem;
    fill: none;
    stroke: currentColor;
    stroke-width: 1.8;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  button,
  .button {
    display: inline-flex;
    gap: 0.375rem;
    align-items: center;
    justify-content: center;
    min-height: var(--control);
    padding: 0 var(--s3);
    border: 1px solid color-mix(in srgb, var(--edge) 55%, var(--line));
    border-radius: var(--radius);
    background: var(--surface);
    color: var(--text);
    font: 500 var(--small) / 1.2 var(--sans);
    text-decoration: none;
    white-space: nowrap;
    cursor: pointer;
  }
  :is(button, .button):where(:hover:not(:disabled)) {
    background: var(--raised);
  }
  :is(button, .button).quiet {
    border-color: transparent;
  }
  :is(button, .button).quiet:not(:hover) {
    background: none;
  }
  button:disabled {
    opacity: 0.5;
    cursor: default;
  }
  button.primary {
    padding-inline: var(--s4);
    border-color: var(--accent);
    background: var(--accent);
    color: var(--on-accent);
    font-weight: 600;
  }
  button.primary:hover:not(:disabled) {
    filter: brightness(1.12);
  }
  button.danger {
    color: var(--bad);
  }
  button.plain {
    min-height: 1.5rem;
    padding: 0;
    border: 0;
    background: none;
    color: inherit;
    text-decoration: underline;
    text-underline-offset: 0.2em;
  }
  input,
  textarea,
  select {
    min-width: 0;
    min-height: var(--control);
    padding: var(--s1) 0.625rem;
    border: 1px solid var(--edge);
    border-radius: var(--radius);
    background: var(--surface);
    color: var(--text);
    font: var(--small) / 1.5 var(--sans);
    accent-color: var(--accent);
  }
  ::placeholder {
    color: var(--muted);
  }
  :focus-visible {
    outline: 2px solid var(--accent);
    outline-offset: 1px;
  }
  [tabindex="-1"] {
    outline: none;
  }
  code,
  textarea,
  .mono {
    font-family: var(--mono);
    font-size: var(--code);
  }
  pre {
    margin: 0;
    max-height: 60vh;
    padding: var(--s3) var(--s4);
    overflow: auto;
    border: 1px solid var(--line);
    border-radius: var(--radius-large);
    background: var(--surface);
    font: var(--code) / 1.65 var(--mono);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
    tab-size: 2;
  }
  .key {
    color: var(--json-key);
  }
  .text {
    color: var(--json-text);
  }
  .digits {
    color: var(--json-number);
  }
  .word {
    color: var(--json-word);
  }
  summary {
    cursor: pointer;
    font-size: var(--small);
  }
  .card {
    border: 1px solid var(--line);
    border-radius: var(--radius-large);
    background: var(--surface);
    box-shadow: var(--lift);
  }
  .notice {
    display: flex;
    gap: var(--s2);
    padding: 0.625rem var(--s3);
    border: 1px solid transparent;
    border-radius: var(--radius);
    background: var(--raised);
    font-size: var(--small);
    overflow-wrap: anywhere;
  }
  .notice > .icon {
    margin-block-start: 1px;
  }
  .notice.good {
    background: var(--selected);
  }
  .notice.warn {
    background: var(--warn-ground);
    color: var(--warn);
  }
  .notice.bad {
    background: var(--bad-ground);
    color: var(--bad);
  }
  .row {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s2);
    align-items: center;
  }
  .apart {
    justify-content: space-between;
  }
  .empty {
    color: var(--muted);
    font-size: var(--small);
  }
  .view {
    position: relative;
    display: flex;
    flex-direction: column;
    gap: var(--s4);
    height: 100%;
    padding: var(--gutter) max(var(--gutter), 50% - 36rem);
    overflow: auto;
  }
  .view > * {
    flex: none;
  }
  .segments {
    display: flex;
    align-self: flex-start;
    padding: 2px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--raised);
  }
  .segments > * {
    display: flex;
    align-items: center;
    min-height: calc(var(--control) - 6px);
    padding: 0 var(--s3);
    border: 0;
    border-radius: 0.375rem;
    background: none;
    color: var(--muted);
    font: 500 var(--small) / 1.2 var(--sans);
    text-decoration: none;
  }
  .segments > :is([aria-current], [aria-pressed="true"]) {
    outline: 1px solid transparent;
    background: var(--surface);
    box-shadow: 0 0 0 1px var(--edge);
    color: var(--text);
  }
  .segments > :focus-visible:is([aria-current], [aria-pressed]) {
    outline: 2px solid var(--accent);
  }
  .menu {
    position: relative;
  }
  .menu > summary {
    list-style: none;
  }
  .menu > summary::-webkit-details-marker {
    display: none;
  }
  .menu > div {
    position: absolute;
    inset-inline-end: 0;
    z-index: 5;
    display: flex;
    flex-direction: column;
    width: max-content;
    min-width: 11rem;
    max-width: min(20rem, 100vw - 2rem);
    margin-block-start: var(--s1);
    padding: var(--s1);
    box-shadow: var(--float);
  }
  .menu > div > button {
    justify-content: flex-start;
  }
  hr {
    width: 100%;
    margin: var(--s1) 0;
    border: 0;
    border-block-start: 1px solid var(--line);
  }
  .avatar {
    display: grid;
    flex: none;
    place-items: center;
    width: 1.75rem;
    height: 1.75rem;
    border-radius: 50%;
    background: var(--selected);
    color: var(--accent);
    font: 650 var(--tiny) / 1 var(--sans);
    text-transform: uppercase;
  }
  .avatar::before {
    content: attr(data-initial);
  }
  .badge {
    flex: none;
    padding: 1px var(--s2);
    border-radius: 1rem;
    background: var(--raised);
    color: var(--muted);
    font: 500 var(--tiny) / 1.5 var(--sans);
  }
  .path {
    display: inline-flex;
    align-items: center;
    min-width: 0;
    max-width: 100%;
    min-height: 1.5rem;
    color: inherit;
    font-weight: 550;
    text-decoration: none;
    vertical-align: bottom;
  }
  .path:hover {
    color: var(--accent);
    text-decoration: underline;
  }
  .cut {
    display: flex;
    min-width: 0;
    white-space: pre;
  }
  .cut > :first-child:not(:only-child) {
    min-width: 2em;
  }
  .cut > :first-child {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .unseen {
    position: absolute;
    width: 1px;
    height: 1px;
    overflow: hidden;
    clip-path: inset(50%);
    white-space: nowrap;
  }
  dl {
    margin: 0;
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(15rem, 100%), 1fr));
    gap: 0 var(--s6);
    font-size: var(--small);
  }
  dl div {
    display: flex;
    justify-content: space-between;
    gap: var(--s3);
    padding-block: 0.375rem;
    border-bottom: 1px solid var(--line);
  }
  dt {
    color: var(--muted);
  }
  dd {
    margin: 0;
    font-variant-numeric: tabular-nums;
    overflow-wrap: anywhere;
    text-align: end;
  }
  /* Safari zooms in on a field with smaller letters. */
  @media (max-width: 44rem) {
    input,
    textarea,
    select {
      font-size: 1rem;
    }
  }
`;
