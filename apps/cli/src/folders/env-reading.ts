/**
 * A `.env` file as an object of strings. dotenv reads the values, but it silently skips each line
 * whose name has other characters than its own, such as `Logging:Level`. So each name is replaced
 * by a mark with the number of its line, which also shows the lines that dotenv skipped.
 */
import { randomBytes } from "node:crypto";
import { parse } from "dotenv";

export interface EnvContent {
  readonly variables: Readonly<Record<string, string>>;
  /** Lines that dotenv skips or cuts. They never quote a value, which may be a secret. */
  readonly faults: readonly (readonly [line: number, words: string])[];
}

/** `NAME=` or, as dotenv also accepts, `NAME: `. */
const assignment = /^(\s*(?:export\s+)?)([\w.-]+(?=:\s)|[^\s=#'"`][^=#'"`]*?(?=\s*=))(.*)$/s;
const mark = `m${randomBytes(8).toString("hex")}x`;
const marks = new RegExp(`${mark}(\\d+)x`, "g");

export function readEnv(text: string): EnvContent {
  /** By line: its name, or "" for a line without one. Comments and empty lines are absent. */
  const names = new Map<number, string>();
  const lines = text.split(/\r\n?|\n/);
  const marked = lines.map((line, at) => {
    if (/^\s*(#|$)/.test(line)) return line;
    const [, before = "", name = "", after = ""] = assignment.exec(line) ?? [];
    names.set(at + 1, name);
    return name === "" ? line : `${before}${mark}${at + 1}x${after}`;
  });
  const unread = new Set(names.keys());
  const faults: [number, string][] = [];
  const found = new Map<string, readonly [line: number, value: string]>();
  for (const [key, raw] of Object.entries(parse(marked.join("\n")))) {
    const line = key.startsWith(mark) ? Number(key.slice(mark.length, -1)) : 0;
    const name = names.get(line);
    if (name === undefined) continue;
    const value = raw.replace(marks, (_, inner) => names.get(Number(inner))!);
    for (let at = lastLineOf(marked, line, raw); at >= line; at--) unread.delete(at);
    const earlier = found.get(name)?.[0];
    if (earlier !== undefined)
      faults.push([earlier, `line ${line} sets ${name} again: remove one`]);
    const written = assignment.exec(lines[line - 1]!)![3]!;
    if (/^\s*[=:]\s*(['"])(?!.*\1)/.test(written) && /^['"]/.test(value) && !value.includes("\n"))
      faults.push([line, `the quote of ${name} is never closed: write ${name}='…'`]);
    else if (isCut(written, value))
      faults.push([
        line,
        `# begins a comment inside the value of ${name}: write ${name}='…' with quotes, or a space before the #`,
      ]);
    found.set(name, [line, value]);
  }
  for (const line of unread) faults.push([line, "write NAME=VALUE, or begin a comment with #"]);
  const variables = Object.fromEntries([...found].map(([name, [, value]]) => [name, value]));
  return { variables, faults: faults.sort(([one], [other]) => one - other) };
}

/** A quoted value may have several lines. Its line breaks may also be escapes. */
function lastLineOf(lines: readonly string[], first: number, value: string): number {
  let left = value.split("\n").length - 1;
  const isEscaping = /^[^=:]*[=:]\s*"/.test(lines[first - 1]!);
  for (let line = first; ; line++, left--) {
    if (isEscaping) left -= (lines[line - 1] ?? "").split("\\n").length - 1;
    if (left <= 0) return line;
  }
}

/** A comment after a space, or after a closing quote, is meant as one. */
function isCut(afterName: string, value: string): boolean {
  const written = afterName.replace(/^\s*[=:]/, "");
  return written.startsWith("#") || (value !== "" && written.trimStart().startsWith(`${value}#`));
}
