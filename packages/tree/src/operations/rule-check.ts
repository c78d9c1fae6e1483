/**
 * Checks an operation against the rules. It precedes all other checks, so the error is NO_AUTH
 * whether or not the znode exists.
 *
 * The rules must allow each path that the operation creates or removes: a sequential znode with its
 * suffix, the ancestors of `parents`, and all znodes of a recursive delete. They are not asked when
 * a session ends or the reaper removes a znode.
 */

import {
  type Create,
  type Delete,
  isReserved,
  joinPath,
  type Permission,
  parentOf,
  type Refusal,
  refuse,
  type SingleWrite,
  sequenceSuffix,
  type Value,
} from "@copse/protocol";
import { type Caller, mayDo } from "../access/acl.ts";
import type { Rules } from "../access/rules.ts";
import { needs } from "../access/single-write.ts";
import { isQuotaPath } from "../quota-paths.ts";
import type { Tree } from "../tree.ts";
import { pathOf, type Znode } from "../znode.ts";

export function ruleRefusal(tree: Tree, write: SingleWrite, caller: Caller): Refusal | null {
  const { rules } = tree;
  if (rules === null) return null;
  if (write.op === "create") return createRefusal(tree, rules, write, caller);
  const { permission } = needs[write.op];
  if (!rules.grants(write.path, permission, caller)) return noAuth(permission, write.path);
  return write.op === "delete" && write.isRecursive
    ? recursiveRefusal(tree, rules, write, caller)
    : null;
}

function createRefusal(tree: Tree, rules: Rules, write: Create, caller: Caller): Refusal | null {
  const path = madePath(tree, write);
  if (!rules.grants(path, "create", caller, { isEphemeral: write.isEphemeral }))
    return noAuth("create", write.path);
  if (!write.parents || isReserved(path)) return null;
  const { znode, missing } = tree.findNearest(parentOf(path));
  let above = missing.length === 0 ? "" : pathOf(znode);
  for (const name of missing) {
    above = joinPath(above, name);
    if (!rules.grants(above, "create", caller)) return noAuth("create", write.path);
  }
  return null;
}

function madePath(tree: Tree, { path, isSequential }: Create): string {
  if (!isSequential) return path;
  const parent = tree.find(parentOf(`${path}0`));
  return path + sequenceSuffix(parent?.creations ?? 0);
}

/** A delete that exceeds its limit is refused later. */
function recursiveRefusal(
  tree: Tree,
  rules: Rules,
  { path }: Delete,
  caller: Caller,
): Refusal | null {
  const top = tree.find(path);
  if (top === undefined || top.descendants >= tree.limits.recursiveDeletes || isReserved(path))
    return null;
  // The ACL gives the same refusal as the walk would, without a visit to each descendant.
  if (top.parent !== null && !mayDo(top.parent.acl, "delete", caller))
    return noAuth("delete", path);
  const stack: { readonly path: string; readonly znode: Znode }[] = [{ path, znode: top }];
  for (let next = stack.pop(); next !== undefined; next = stack.pop()) {
    for (const child of next.znode.children?.after(null) ?? []) {
      const below = joinPath(next.path, child.name);
      // The path of the delete does not reveal hidden names.
      if (!rules.grants(below, "delete", caller)) return noAuth("delete", path);
      if (child.numChildren > 0) stack.push({ path: below, znode: child });
    }
  }
  return null;
}

export function dataRefusal(
  { rules }: Tree,
  path: string,
  permission: "create" | "write",
  caller: Caller,
  brought: {
    readonly isEphemeral: boolean;
    readonly value: Value | null;
    readonly bytesBefore: number;
  },
): Refusal | null {
  const bytes = brought.value?.bytes ?? 0;
  if (rules === null || bytes <= brought.bytesBefore || isQuotaPath(path)) return null;
  return rules.isTooMuchData(path, permission, caller, brought, bytes)
    ? refuse("QUOTA_EXCEEDED", "the rules allow less data here", path)
    : null;
}

function noAuth(permission: Permission, path: string): Refusal {
  return refuse("NO_AUTH", `needs the permission to ${permission}`, path);
}
