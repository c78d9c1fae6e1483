/**
 * The names that rules may treat differently from their siblings: those in a pattern, and those
 * that a variable makes an identity of the caller. One answer holds for all other names.
 */
import { reservedRoot, rulesPath } from "@copse/protocol";
import type { Tree } from "../tree.ts";
import type { Caller } from "./acl.ts";
import type { Rules } from "./rules.ts";
import { documentOf, type Rule, type RulesDocument } from "./rules-document.ts";

const parsed: WeakMap<Rules, readonly Rule[]> = new WeakMap();

/** @param path of the parent, outside `/copse` */
export function specialNamesAt(tree: Tree, path: string, caller: Caller): ReadonlySet<string> {
  const above = path === "/" ? [] : path.slice(1).split("/");
  const names = new Set(path === "/" ? [reservedRoot.slice(1)] : []);
  for (const { segments } of rulesOf(tree)) {
    const own = segments[above.length];
    if (own?.kind !== "literal") continue;
    const isHere = above.every((name, at) => {
      const segment = segments[at]!;
      return segment.kind === "any" || segment.name === name;
    });
    if (isHere) names.add(own.name);
  }
  // A variable is a whole subject or a whole value (`variableOf`).
  for (const { scheme, id } of caller.identities) {
    if (scheme === "token") names.add(id.slice(id.indexOf(":") + 1));
    if (scheme === "claim") names.add(id.slice(id.indexOf("=") + 1));
  }
  return names;
}

function rulesOf(tree: Tree): readonly Rule[] {
  if (tree.rules === null) return [];
  if (!parsed.has(tree.rules))
    parsed.set(tree.rules, (documentOf(tree.find(rulesPath)!.value) as RulesDocument).rules);
  return parsed.get(tree.rules)!;
}
