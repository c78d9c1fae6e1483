/** Formats data for display and editing. */

import { looksLikeJson } from "@copse/analysis/kinds";
import { withoutByteOrderMark } from "@copse/client/internal";
import { formatJson } from "@copse/client/subtree-text";

const indentsMax = 2_000_000;

/** Views are drawn often, and formatting a mebibyte takes long. */
let last = { text: "", shown: "" };

export function pretty(text: string): string {
  if (text !== last.text) last = { text, shown: formatIfJson(text) };
  return last.shown;
}

function formatIfJson(text: string): string {
  if (!looksLikeJson(text)) return text;
  try {
    const json = withoutByteOrderMark(text);
    JSON.parse(json);
    return indentsOf(json) > indentsMax ? text : formatJson(json);
  } catch {
    return text;
  }
}

/** The sum of the depths of all lines. It grows with the square of the nesting. */
function indentsOf(json: string): number {
  let [depth, sum] = [0, 0];
  for (const mark of json.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|[^"[\]{},]+/g, "")) {
    if (mark !== ",") depth += "[{".includes(mark) ? 1 : -1;
    sum += depth;
  }
  return sum;
}

const laidOutUnitsMax = 262_144;

export function laidOut(text: string): string {
  return isOnOneLine(text) ? pretty(text) : text;
}

export function isOnOneLine(text: string): boolean {
  if (!looksLikeJson(text) || text.length > laidOutUnitsMax) return false;
  try {
    JSON.parse(text);
    return formatJson(text, 0) === text;
  } catch {
    return false;
  }
}

/** The bytes of data that isn't text for people. A small binary number is valid UTF-8. */
export function binaryOf({
  data,
  bytes,
}: {
  readonly data: string | null;
  readonly bytes: Uint8Array | null;
}): Uint8Array | null {
  return bytes ?? (data?.includes("\0") ? new TextEncoder().encode(data) : null);
}

/** The counters of ZooKeeper's clients have four or eight bytes, big-endian. */
export function integerOf(bytes: Uint8Array): string | null {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  return bytes.length === 8
    ? `${view.getBigInt64(0)}`
    : bytes.length === 4
      ? `${view.getInt32(0)}`
      : null;
}

export function hexText(bytes: Uint8Array): string {
  const pairs = [...bytes].map((byte) => byte.toString(16).padStart(2, "0"));
  return Array.from({ length: Math.ceil(pairs.length / 16) }, (_, line) =>
    pairs.slice(16 * line, 16 * line + 16).join(" "),
  ).join("\n");
}

export function hexOf(bytes: Uint8Array): string {
  const lines: string[] = [];
  for (let at = 0; at < bytes.length; at += 16) {
    const line = [...bytes.subarray(at, at + 16)];
    const shown = line
      .map((byte) => (byte >= 32 && byte < 127 ? String.fromCharCode(byte) : "·"))
      .join("");
    const numbers = line.map((byte) => byte.toString(16).padStart(2, "0")).join(" ");
    lines.push(`${at.toString(16).padStart(6, "0")}  ${numbers.padEnd(47)}  ${shown}`);
  }
  return lines.join("\n");
}
