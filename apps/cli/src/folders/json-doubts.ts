/** What `JSON.parse` accepts in a file, although programs would lose a value or fail on it. */
import { repeatedKeysIn } from "@copse/analysis/repeated-keys";
import { jsonIn } from "../files/text-files.ts";

/** @throws UsageError if the text is not JSON */
export function jsonDoubtsIn(text: string, file: string): readonly string[] {
  jsonIn(text, file);
  return repeatedKeysIn(text).map(({ words }) => `${file}: ${words}`);
}

/** Parses JSON so that two numbers are equal only if they are spelled alike. */
export function withSpellings(json: string): unknown {
  const keep = (_key: string, value: unknown, context?: { readonly source?: string }): unknown =>
    typeof value === "number" && `${value}` !== context!.source ? `\0${context!.source}` : value;
  return JSON.parse(json, keep);
}
