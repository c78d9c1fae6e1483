/**
 * The name of an export carries the name of its top znode. A browser changes some characters of a
 * download's name, and numbers a repeated download, so those characters are written as in a URL.
 */

export function fileNameOf(name: string): string {
  const escaped = (character: string): string =>
    Array.from(new TextEncoder().encode(character), (byte) => `%${hexOf(byte)}`).join("");
  return `${name.replace(/^[. ]|[. ]$|[^\p{L}\p{N} _.,@+=-]/gu, escaped)}.ndjson`;
}

export function nameInFile(file: string): string {
  const name = file.replace(/( ?\(\d+\))?\.(ndjson|json|txt)$/i, "");
  try {
    const decoded = decodeURIComponent(name);
    // A file of the command may be named after a key from `encodeName`, which keeps its %2F.
    return fileNameOf(decoded) === `${name}.ndjson` && !decoded.includes("/") ? decoded : name;
  } catch {
    return name;
  }
}

function hexOf(byte: number): string {
  return byte.toString(16).toUpperCase().padStart(2, "0");
}
