/**
 * Reads a message of DIGEST-MD5: `name=value,name="quoted value",…` (RFC 2831, section 7).
 *
 * Invariant: each character of a value is one byte of the message, because the hashes cover bytes.
 */

/** The RFC's limit. */
export const responseBytesMax = 4_095;

/** Returns the values by their names in lower case, or the fault. */
export function directivesOf(message: Buffer): ReadonlyMap<string, string> | string {
  if (message.length > responseBytesMax)
    return `the response has more than ${responseBytesMax} bytes`;
  const text = message.toString("latin1");
  const directives = new Map<string, string>();
  const pattern = /[\s,]+|([\w-]+)\s*=\s*(?:"((?:[^"\\]|\\.)*)"|([^\s",]+))\s*(?:,|$)/sy;
  while (pattern.lastIndex < text.length) {
    const [all, name, quoted, bare] = pattern.exec(text) ?? [];
    if (all === undefined) return "the response is not a list of NAME=VALUE";
    if (name === undefined) continue;
    if (directives.has(name.toLowerCase())) return "the response repeats a directive";
    directives.set(name.toLowerCase(), bare ?? quoted!.replace(/\\(.)/gs, "$1"));
  }
  return directives;
}
