/** The subscribers that will get a new value, in words. */
import type { ShownSubscribers } from "@copse/client/subscribers";
import { html, type TemplateResult } from "lit";
import { icon } from "../parts/icons.ts";
import { countOf } from "../parts/wording.ts";

/** @param shown null while they are not counted */
export function audienceOf(
  shown: Pick<ShownSubscribers, "total" | "missing"> | null,
): TemplateResult {
  return html`<p class="audience empty">${icon("subscribers")}<span>${wordsOf(shown)}</span></p>`;
}

function wordsOf(shown: Pick<ShownSubscribers, "total" | "missing"> | null): string {
  if (shown === null) return "All subscribers will get it at once.";
  const count = countOf(shown.total, "subscriber");
  if (shown.missing.length > 0) return `At least ${count} will get it. Not all could be counted.`;
  return shown.total === 0
    ? "It has no subscriber now. Later readers will get it."
    : `${count} will get it at once.`;
}
