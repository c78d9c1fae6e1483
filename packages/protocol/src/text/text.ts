/** Limits the depth, containers and commas of JSON text, without validating it. */
export function nestsWithin(
  text: string,
  depthMax: number,
  countMax: number = Number.POSITIVE_INFINITY,
  commasMax: number = Number.POSITIVE_INFINITY,
): boolean {
  if (text.length < 2 * depthMax || hasFew(text, Math.min(depthMax, countMax), commasMax))
    return true;
  let depth = 0;
  let count = 0;
  let commas = 0;
  for (let at = 0; at < text.length; at++) {
    const unit = text.charCodeAt(at);
    if (unit === 0x22) {
      at = endOfString(text, at);
      if (at < 0) return true;
    } else if (unit === 0x5b || unit === 0x7b) {
      if (++depth > depthMax || ++count > countMax) return false;
    } else if (unit === 0x5d || unit === 0x7d) depth--;
    else if (unit === 0x2c && ++commas > commasMax) return false;
  }
  return true;
}

/** With so few brackets, their order does not matter. */
function hasFew(text: string, bracketsMax: number, commasMax: number): boolean {
  if (text.length > commasMax) return false;
  return countUpTo(text, "{", bracketsMax) + countUpTo(text, "[", bracketsMax) <= bracketsMax;
}

function countUpTo(text: string, part: string, most: number): number {
  let count = 0;
  for (let at = text.indexOf(part); at >= 0 && count <= most; at = text.indexOf(part, at + 1))
    count++;
  return count;
}

/** Shorter JSON text can't have too many names. */
const fewNamesUnits = 32_768;

/** Limits distinct and numeric names, which are ten times as slow to parse as values. */
export function namesWithin(text: string, countMax: number): boolean {
  if (text.length < fewNamesUnits) return true;
  const names = new Set<string>();
  let numbers = 0;
  for (let start = text.indexOf('"'); start >= 0;) {
    const end = endOfString(text, start);
    if (end < 0) return true;
    let after = end + 1;
    while (text.charCodeAt(after) <= 0x20) after++;
    if (text.charCodeAt(after) === 0x3a) {
      const first = text.charCodeAt(start + 1);
      // A digit may be escaped.
      if ((first === 0x5c || (first >= 0x30 && first <= 0x39)) && ++numbers > countMax)
        return false;
      if (names.add(text.slice(start, end)).size > countMax) return false;
    }
    start = text.indexOf('"', after);
  }
  return true;
}

function endOfString(text: string, start: number): number {
  for (let quote = text.indexOf('"', start + 1); quote >= 0; quote = text.indexOf('"', quote + 1)) {
    let backslashes = 0;
    while (text.charCodeAt(quote - 1 - backslashes) === 0x5c) backslashes++;
    if (backslashes % 2 === 0) return quote;
  }
  return -1;
}

/** The copy keeps no other string in memory. */
export function copied(text: string): string {
  return [text.slice(0, 1), text.slice(1)].join("");
}

/** A joined string keeps all its parts in memory. Reading a character flattens it. */
export function flat(text: string): string {
  return text.charCodeAt(0) === 0 ? text.slice() : text;
}
