/**
 * The tokens that were created from a folder: one line of JSON for each, beside the settings. It
 * has their terms and never a token, so it may be committed.
 */
import { appendFileSync, existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { UsageError } from "../exit-code.ts";
import { jsonIn, textOf } from "../files/text-files.ts";
import { note } from "../terminal/terminal.ts";
import type { WrittenHub } from "./written-hub.ts";

const recordFile = "tokens.ndjson";

export interface RecordedToken {
  readonly name: string;
  readonly roles: readonly string[];
  /** ISO 8601, with whole seconds like the token's own times. */
  readonly issuedAt: string;
  readonly expiresAt: string;
  /** The fingerprint of the key that signed it. */
  readonly key: string;
}

/** A folder may be read-only, as in CI, and its token is valid all the same. */
export function recordToken(folder: string, token: RecordedToken): void {
  const file = join(folder, recordFile);
  try {
    const isLineOpen = existsSync(file) && /[^\n]$/.test(readFileSync(file, "latin1"));
    appendFileSync(file, `${isLineOpen ? "\n" : ""}${JSON.stringify(token)}\n`, { flush: true });
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    note(
      `warning: copse token list will not show this token, because ${file} can't be written: ${code}`,
    );
  }
}

/** Of all members' folders, the oldest first. @throws UsageError */
export function recordedTokens({ members }: WrittenHub): readonly RecordedToken[] {
  const lines = new Map<string, RecordedToken>();
  for (const file of members
    .map(({ folder }) => join(folder, recordFile))
    .filter((one) => existsSync(one)))
    for (const [at, line] of textOf(file).split("\n").entries()) {
      if (line.trim() === "") continue;
      const token = jsonIn(line, `${file}, line ${at + 1},`) as RecordedToken | null;
      const texts = [token?.name, token?.issuedAt, token?.expiresAt, token?.key];
      if (!texts.every((text) => typeof text === "string") || !Array.isArray(token!.roles))
        throw new UsageError(`${file}, line ${at + 1}, is not a line of copse token create`);
      lines.set(line.trim(), token!);
    }
  return [...lines.values()].sort((one, other) => one.issuedAt.localeCompare(other.issuedAt));
}
