/** Messages in a box. Each tone has its own icon, so colour is never the only difference. */
import { html, type TemplateResult } from "lit";
import { icon } from "./icons.ts";

export type Tone = "note" | "good" | "warn" | "bad";

export function notice(tone: Tone, content: unknown): TemplateResult {
  const role = tone === "warn" || tone === "bad" ? "alert" : "status";
  return html`<div class="notice ${tone}" role=${role}>${icon(tone)}<div>${content}</div></div>`;
}

export const waiting: TemplateResult = html`<p class="empty">Waiting for the server …</p>`;
