/** An object of strings as the text of a `.env` file. The caller checks the results. */
import { readEnv } from "./env-reading.ts";

const parse = (text: string): Readonly<Record<string, string>> => readEnv(text).variables;

/** The former text with changed lines, then a new text. */
export function* envTextsOf(
  object: object,
  former: string,
  mayRewrite: boolean,
): Generator<string> {
  const wanted = new Map(Object.entries(object).map(([name, value]) => [name, String(value)]));
  const known = parse(former);
  const isWritable = ([, value]: [string, string]): boolean => quoted(value) !== null;
  if (![...wanted].every((entry) => known[entry[0]] === entry[1] || isWritable(entry))) return;
  const kept = former
    .trimEnd()
    .split(/\r\n?|\n/)
    .flatMap((line) => {
      const [name] = Object.keys(parse(line));
      if (name === undefined || wanted.get(name) === known[name]) return [line];
      const start = /^\s*(export\s+)?/.exec(line)![0];
      return wanted.has(name) ? [start + lineOf(name, wanted.get(name)!) + commentIn(line)] : [];
    });
  const linesOf = (entries: [string, string][]): string[] =>
    entries.map(([name, value]) => lineOf(name, value));
  const added = [...wanted].filter(([name]) => !Object.hasOwn(known, name));
  const patched = `${[...kept, ...linesOf(added)].join("\n")}\n`;
  // A changed value of several lines leaves its later lines behind.
  const hasLeftovers = readEnv(patched).faults.length > readEnv(former).faults.length;
  if (former.trim() !== "" && !hasLeftovers) yield patched;
  if (mayRewrite && [...wanted].every(isWritable)) yield `${linesOf([...wanted]).join("\n")}\n`;
}

/** With the spaces before it. A `#` between quotes belongs to the value. */
function commentIn(line: string): string {
  return /^(?:[^#'"`]|(['"`])(?:(?!\1).)*\1)*?(\s+#.*)$/.exec(line)?.[2] ?? "";
}

function lineOf(name: string, value: string): string {
  return `${name}=${quoted(value)}`;
}

/**
 * dotenv has no escape for a quote, so the value decides which one encloses it. Null if a shell
 * that reads the file would expand or run a part of every form that dotenv reads.
 */
function quoted(value: string): string | null {
  if (/^[\w./:@,+-]*$/.test(value)) return value;
  const escaped = value.replaceAll("\n", "\\n").replaceAll("\r", "\\r");
  const single = value.includes("'") ? [] : [`'${value}'`];
  const double = /["$`\\]/.test(value) ? [] : [`"${escaped}"`];
  const forms = escaped === value ? [...single, ...double] : [...double, ...single];
  return forms.find((form) => parse(`A=${form}`)["A"] === value) ?? null;
}
