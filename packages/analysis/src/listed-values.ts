/**
 * A list of ids as people type or paste it. Lines, commas, semicolons and tabs separate the
 * entries, and an entry that contains a separator is in quotes.
 */
import { parsed } from "./kinds.ts";

export function entryText(value: string): string {
  return /^$|^[\s"]|\s$|[,;\t\r\n]/.test(value) ? JSON.stringify(value) : value;
}

export function entriesIn(text: string): readonly string[] {
  const entries = text.match(/"(?:[^"\\\n]|\\.)*"|[^\s,;][^,;\t\n]*/g) ?? [];
  const valueOfEntry = (entry: string): string =>
    entry.startsWith('"') ? String(parsed(entry) ?? entry) : entry.trim();
  return [...new Set(entries.map(valueOfEntry))];
}
