/** ASCII without characters to escape, which most texts are. */
const printable = /^[ !#-[\]-~]*$/;

export function isPlain(text: string): boolean {
  return printable.test(text);
}

export function literal(text: string): string {
  return isPlain(text) ? `"${text}"` : JSON.stringify(text);
}

/** The literal of a literal. Most of these need escapes for quotes only. */
export function nestedLiteral(json: string): string {
  return json.includes("\\") ? JSON.stringify(json) : `"\\"${json.slice(1, -1)}\\""`;
}

/**
 * The characters that escapes add to a literal.
 * @param text well-formed
 */
export function escapesIn(text: string): number {
  let escapes = 0;
  for (let at = 0; at < text.length; at++) {
    const unit = text.charCodeAt(at);
    if (unit < 0x20) escapes += unit > 0x07 && unit < 0x0e && unit !== 0x0b ? 1 : 5;
    else if (unit === 0x22 || unit === 0x5c) escapes++;
  }
  return escapes;
}

export function literalUnits(text: string): number {
  return isPlain(text) ? text.length + 2 : JSON.stringify(text).length;
}

export function integerUnits(integer: number): number {
  const size = Math.abs(integer);
  const sign = integer < 0 ? 1 : 0;
  if (size < 1e4) return sign + (size < 10 ? 1 : size < 100 ? 2 : size < 1e3 ? 3 : 4);
  const isLong = size >= 1e12;
  let count = sign + (isLong ? 13 : 5);
  for (let power = isLong ? 1e13 : 1e5; power <= size; power *= 10) count++;
  return count;
}
