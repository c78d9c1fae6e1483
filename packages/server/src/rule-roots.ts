/**
 * The znodes below which rules let clients create others. Such a root must exist, because no rule
 * grants its ancestors, and the root of an exposed hub is closed. This file is an entry point and
 * imports nothing, so that the command can use it without loading the server.
 */

interface RuleRoot {
  readonly path: string;
  /** True if a rule grants the creation of the root itself, as `/config/**` does. */
  readonly isGranted: boolean;
}

interface WrittenRules {
  readonly rules: readonly {
    readonly path: string;
    readonly allow: readonly { readonly perms: readonly string[] }[];
  }[];
}

/**
 * Returns them with parents before their children.
 * @param text a valid document of rules
 */
export function ruleRoots(text: string): readonly RuleRoot[] {
  const granted = new Map<string, boolean>();
  for (const { path: pattern, allow } of (JSON.parse(text) as WrittenRules).rules) {
    if (!allow.some(({ perms }) => perms.includes("create"))) continue;
    const segments = pattern.split("/");
    const open = segments.findIndex((segment) => /^[*{]/.test(segment));
    // Without a wildcard, the znode itself is the client's to create.
    const path = segments.slice(0, open).join("/");
    if (path === "" || `${path}/`.startsWith("/copse/")) continue;
    granted.set(path, granted.get(path) === true || segments[open] === "**");
  }
  return [...granted.keys()].sort().map((path) => ({ path, isGranted: granted.get(path)! }));
}
