/**
 * Schemas are part of the history's policies, which only admins write. The identity file may let
 * others store the schemas below a path, such as the CI of a team. This member then has their txn
 * judged as an admin's, so members of every build apply it alike.
 *
 * Invariant: such a txn changes nothing but those schemas. It names the version of each policy
 * that was compared here, so it can't undo an admin's later change of the limits.
 */
import { isWithin, type SingleWrite, type Write } from "@copse/protocol";
import { type Authenticate, isPolicyPath, policyOf, type Tree } from "@copse/tree";
import { coveredBy } from "@copse/tree/internal";

/** The last op of a dry run. It never exists, so it reveals nothing. */
const dryRunPath = "/copse/dry-run";

export function storesOnlySchemas(
  write: Write | Authenticate,
  tree: Tree,
  rootsOfCaller: () => readonly string[],
): boolean {
  const ops: readonly (Write | SingleWrite | Authenticate)[] =
    write.op === "multi" ? write.ops : [write];
  const sets = ops.filter((op) => op.op !== "check" || op.path !== dryRunPath);
  if (sets.length === 0 || !sets.every((op) => op.op === "set" && isPolicyPath(op.path)))
    return false;
  const roots = rootsOfCaller();
  return sets.every((op) => op.op === "set" && keepsAllElse(op, tree, roots));
}

/** True if some schemas in the policy at `path` belong to a caller with these roots. */
export function mayStoreSchemas(tree: Tree, path: string, roots: readonly string[]): boolean {
  const top = coveredBy(path);
  // Schemas in any other policy would hide those above it from paths that are not the caller's.
  const isShared = roots.some((root) => top === "/" || isWithin(top, root));
  return isShared && tree.history.policyAt(top)?.policy !== undefined;
}

function keepsAllElse(
  { path, value, version }: Extract<SingleWrite, { readonly op: "set" }>,
  tree: Tree,
  roots: readonly string[],
): boolean {
  const top = coveredBy(path);
  const isOwn = (at: string): boolean => roots.some((root) => isWithin(at, root));
  if (!mayStoreSchemas(tree, path, roots) || tree.find(path)?.version !== version) return false;
  const was = tree.history.policyAt(top)!.policy;
  const is = policyOf(value);
  if (is === null || typeof is === "string") return false;
  if (is.versions !== was.versions || is.bytes !== was.bytes) return false;
  const [before, after] = [was, is].map(({ schema }) => new Map(Object.entries(schema ?? {})));
  return (
    isOwn(top) ||
    [...before!.keys(), ...after!.keys()].every(
      (key) =>
        isOwn(`/${key}`) || JSON.stringify(before!.get(key)) === JSON.stringify(after!.get(key)),
    )
  );
}
