/** Functions for paths. They do not validate: the server does. */
import type { QueueKind } from "@copse/protocol";

/**
 * Returns the last name of a path.
 * @example nameOf("/config/title"); // "title"
 */
export function nameOf(path: string): string {
  return path.slice(path.lastIndexOf("/") + 1);
}

/**
 * Returns the parent's path; the root is its own parent.
 * @example parentOf("/config/title"); // "/config"
 */
export function parentOf(path: string): string {
  return path.slice(0, path.lastIndexOf("/")) || "/";
}

/**
 * Returns the path of a child.
 * @example joinPath("/", "config"); // "/config"
 */
export function joinPath(parent: string, name: string): string {
  return parent === "/" ? `/${name}` : `${parent}/${name}`;
}

/**
 * Returns a valid name for any string, such as a URL or an e-mail address. Different strings get
 * different names, and the result never changes between releases. Letters, digits and `._@:+=-`
 * stay. All else is written as in a URL, so `decodeURIComponent` reverses it, except for the empty
 * string (`%`) and lone surrogates (`%uD800`). A whole path has at most 4 096 bytes.
 * @example encodeName("https://example.com/a"); // "https:%2F%2Fexample.com%2Fa"
 */
export function encodeName(text: string): string {
  if (typeof text?.replace !== "function")
    throw new TypeError(`a key must be a string, not ${typeof text}: encodeName(String(key))`);
  if (/^\.{0,2}$/.test(text)) return "%2E".repeat(text.length) || "%";
  return (
    text
      .replace(/[^\w.@:+=-]/gu, (character) => {
        const code = character.codePointAt(0)!;
        const hex = code.toString(16).toUpperCase();
        if (code < 0x80) return `%${hex.padStart(2, "0")}`;
        return code >= 0xd800 && code <= 0xdfff ? `%u${hex}` : encodeURIComponent(character);
      })
      // Such a name would look like a waiter of the lock above it.
      .replace(/((?:^|-)(?:lock|candidate|latch|lease))-(?=\d+$)/, "$1%2D")
      .replace(/^(read|write)-/, "$1%2D")
  );
}

/**
 * Returns a path relative to `top`; "." for `top` itself.
 * @example relativePath("/config", "/config/web/title"); // "web/title"
 */
export function relativePath(top: string, path: string): string {
  return path === top ? "." : path.slice(top === "/" ? 1 : top.length + 1);
}

/**
 * Reverses `relativePath`.
 * @example absolutePath("/config", "web/title"); // "/config/web/title"
 */
export function absolutePath(top: string, path: string): string {
  return path === "." || path === "" ? top : joinPath(top, path);
}

/**
 * Returns the state of a place in the queue of a recipe.
 * @param names of all places, in order
 * @example standingOf(["lock-0000000007", "lock-0000000009"], 1); // "waits"
 */
export function standingOf(
  names: readonly string[],
  at: number,
): "holds" | "leads" | "reads" | "waits" {
  const kind = kindOf(names[at]!);
  if (kind === "lease" || kind === "job") return "holds";
  for (let before = 0; before < at; before++)
    if (blocks(names[before]!, names[at]!)) return "waits";
  if (kind === "read") return "reads";
  return kind === "candidate" ? "leads" : "holds";
}

function blocks(earlier: string, later: string): boolean {
  const kinds = [kindOf(earlier), kindOf(later)];
  if (kinds.every((kind) => kind === "read")) return false;
  // In kazoo, the plain lock is the writer of the read-write lock.
  if (kinds[0] === kinds[1] || /__\d+$/.test(earlier) || /__\d+$/.test(later)) return true;
  return kinds.every((kind) => kind === "read" || kind === "write");
}

const foreignKinds: Readonly<Record<string, QueueKind>> = { latch: "candidate", rlock: "read" };

function kindOf(name: string): QueueKind | "job" {
  const [, kind = ""] = /([a-z]+)(?:-|__)\d+(?:@.*)?$/.exec(name) ?? [];
  return foreignKinds[kind] ?? (kind as QueueKind);
}
