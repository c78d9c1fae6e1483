/**
 * Continues a sequence in a znode that already exists, as an import needs to.
 *
 * Invariant: a counter never falls, and nothing else changes, so no watcher notices.
 */
import { type RaiseCounter, type Refusal, refuse, type WriteResult } from "@copse/protocol";
import type { Caller } from "../access/acl.ts";
import { isAdmin, permits } from "../access/permission.ts";
import type { Work } from "./work.ts";

export function raiseCounter(
  { tree, isWorldAdmin }: Work,
  { path, counter }: RaiseCounter,
  caller: Caller,
): WriteResult | Refusal {
  if (!isAdmin(tree, caller, isWorldAdmin))
    return refuse("NO_AUTH", "counter is for those who may administer the root", path);
  const znode = tree.find(path);
  // The rules give the same answer whether or not the znode exists.
  const isPermitted =
    znode === undefined
      ? tree.rules?.grants(path, "admin", caller) !== false
      : permits(tree, "admin", path, znode.acl, caller);
  if (!isPermitted) return refuse("NO_AUTH", "needs the permission to admin", path);
  if (znode === undefined) return refuse("NO_NODE", "the znode does not exist", path);
  if (znode.kind.owner !== null)
    return refuse("NO_CHILDREN_FOR_EPHEMERALS", "an ephemeral has no children", path);
  if (counter > znode.creations) tree.raiseCounter(znode, counter);
  return {};
}
