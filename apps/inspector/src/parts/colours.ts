/** JSON with syntax colours, for reading. */
import { html } from "lit";

/** Each token is an element, so longer texts stay plain. */
const colouredUnitsMax = 32_768;
const tokens = /("[^"\\]*(?:\\.[^"\\]*)*"(?:\s*:)?|-?\d[\d.eE+-]*|true|false|null)/;

/** @param json valid JSON */
export function coloured(json: string): unknown {
  if (json.length > colouredUnitsMax) return json;
  return json
    .split(tokens)
    .map((token, at) =>
      at % 2 === 0 ? token : html`<span class=${kindOf(token)}>${token}</span>`,
    );
}

function kindOf(token: string): string {
  if (token.startsWith('"')) return token.endsWith(":") ? "key" : "text";
  return /^[a-z]/.test(token) ? "word" : "digits";
}
