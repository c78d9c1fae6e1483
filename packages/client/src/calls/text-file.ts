/**
 * Text files from users, in UTF-8 or UTF-16. Others are refused, because they can only be guessed.
 */

/**
 * Decodes a file and removes its byte-order mark.
 * @throws Error with a line and column
 * @example
 * const { decodeText } = await import("@copse/client/subtree-text");
 * const text = decodeText(new TextEncoder().encode('\ufeff{"path":"web"}'));
 */
export function decodeText(bytes: Uint8Array): string {
  const encoding = encodingOf(bytes);
  if (isUtf32(bytes)) throw new Error("is UTF-32, not UTF-8 text: save it as UTF-8");
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    const text = new TextDecoder(encoding).decode(bytes);
    const place = placeIn(text, text.indexOf("\ufffd"));
    throw new Error(`is not UTF-8 text (${place}): save it as UTF-8`);
  }
}

/** Read as UTF-16, it would have a zero after each character. */
function isUtf32(bytes: Uint8Array): boolean {
  return ["255,254,0,0", "0,0,254,255"].includes(bytes.subarray(0, 4).join());
}

/** UTF-16 begins with an ASCII character and its zero byte. */
function encodingOf([first, second]: Uint8Array): string {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return "utf-16le";
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0)) return "utf-16be";
  return "utf-8";
}

/**
 * Returns the line and column of an offset in a text. Both count from 1.
 * @example
 * const { placeIn } = await import("@copse/client/subtree-text");
 * const place = placeIn("one\ntwo", 5); // "line 2, column 2"
 */
export function placeIn(text: string, offset: number): string {
  const before = text.slice(0, offset).split(/\r\n?|\n/);
  return `line ${before.length}, column ${before.at(-1)!.length + 1}`;
}

const string = /"[^"\\\p{Cc}]*(?:\\(?:["\\/bfnrt]|u[\da-fA-F]{4})[^"\\\p{Cc}]*)*"/u;
const literal = /(?:-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null)(?![\w.])/;
const token = new RegExp(
  `[ \\t\\r\\n]*(?:(${string.source})|${literal.source}|([[\\]{},:]))`,
  "uy",
);

/**
 * Where text stops being JSON; -1 if it is JSON.
 * @example
 * const { jsonFaultAt } = await import("@copse/client/subtree-text");
 * const offset = jsonFaultAt('{"a":1,}'); // 7
 */
export function jsonFaultAt(text: string): number {
  try {
    JSON.parse(text);
    return -1;
  } catch {
    return scan(text);
  }
}

function scan(text: string): number {
  const ends: string[] = [];
  let expected = "value";
  for (let at = 0; ; ) {
    token.lastIndex = at;
    const found = token.exec(text);
    if (found === null) return at + /^[ \t\r\n]*/.exec(text.slice(at))![0].length;
    const [{ length }, string, mark = string === undefined ? "literal" : "string"] = found;
    const start = at + length - found[0].trimStart().length;
    at += length;
    if (mark === ends.at(-1) && (expected === "end" || expected.startsWith("first"))) {
      ends.pop();
      expected = "end";
    } else if (expected === "end") {
      if (mark !== "," || ends.length === 0) return start;
      expected = ends.at(-1) === "}" ? "name" : "value";
    } else if (expected.endsWith("name")) {
      if (mark !== "string") return start;
      expected = "colon";
    } else if (expected === "colon") {
      if (mark !== ":") return start;
      expected = "value";
    } else if (mark === "{" || mark === "[") {
      ends.push(mark === "{" ? "}" : "]");
      expected = mark === "{" ? "first name" : "first value";
    } else if (mark === "literal" || mark === "string") expected = "end";
    else return start;
  }
}
