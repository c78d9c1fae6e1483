/** A button that opens a list of actions. Escape, a choice and a click elsewhere close the list. */
import { html, type TemplateResult } from "lit";

let open: HTMLDetailsElement | null = null;

function close(): void {
  if (open === null) return;
  const hadFocus = open.matches(":focus-within");
  open.open = false;
  if (hadFocus) open.querySelector("summary")!.focus();
}

function closeFromOutside(event: Event): void {
  if (open !== null && !event.composedPath().includes(open)) open.open = false;
}

addEventListener("pointerdown", closeFromOutside);
addEventListener("keyup", closeFromOutside);

function note({ currentTarget }: Event): void {
  open = currentTarget as HTMLDetailsElement;
}

export function menu(summary: TemplateResult, content: TemplateResult): TemplateResult {
  const onKey = ({ key }: KeyboardEvent): unknown => key === "Escape" && close();
  const onClick = ({ target }: Event): unknown => (target as Element).closest("button") && close();
  return html`<details class="menu" @click=${note} @keydown=${onKey}>
    ${summary}<div class="card" @click=${onClick}>${content}</div>
  </details>`;
}
