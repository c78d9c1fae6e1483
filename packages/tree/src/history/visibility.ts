/**
 * Decides who may see a change (SPEC.md, V9).
 *
 * A path outlives its znodes, and whoever creates the next one chooses its ACL. So the present ACL
 * is not enough: the ACL that a znode had when it was deleted guards all changes up to then.
 */
import type { Permission } from "@copse/protocol";
import type { Acl, Caller } from "../access/acl.ts";
import { type PermissionSources, permits } from "../access/permission.ts";
import type { Znode } from "../znode.ts";
import type { ZnodeChange, ZnodeHistory } from "./change.ts";
import type { HistoryStore } from "./history-store.ts";

export interface VisibilitySources extends PermissionSources {
  readonly history: Pick<HistoryStore, "newestOf" | "mayHaveDeleted">;
  find(path: string): Znode | undefined;
}

const following: readonly Permission[] = ["read", "write"];

/** One caller's view of one state. It must not outlive the request. */
export class HistoryVisibility {
  readonly #tree: VisibilitySources;
  readonly #caller: Caller;
  /** For each znode, the zxid after which the caller may see changes. */
  readonly #openAfter: Map<ZnodeHistory, number> = new Map();

  constructor(tree: VisibilitySources, caller: Caller) {
    this.#tree = tree;
    this.#caller = caller;
  }

  shows(change: ZnodeChange): boolean {
    const { znode, zxid } = change;
    let openAfter = this.#openAfter.get(znode);
    if (openAfter === undefined) {
      openAfter = mayFollow(this.#tree, znode.path, this.#caller)
        ? closedUntil(this.#tree, znode, following, this.#caller)
        : Number.POSITIVE_INFINITY;
      this.#openAfter.set(znode, openAfter);
    }
    return zxid > openAfter && couldRead(this.#tree, change, this.#caller);
  }
}

/** Returns the zxid of the newest deletion whose ACL lacks one of these permissions, or 0. */
export function closedUntil(
  tree: VisibilitySources,
  { path, changes }: ZnodeHistory,
  permissions: readonly Permission[],
  caller: Caller,
): number {
  const closing = changes.findLast(
    (change) =>
      tree.history.mayHaveDeleted(change) &&
      !permitsAll(tree, permissions, path, change.was!.acl, caller),
  );
  return closing?.zxid ?? 0;
}

/** True if the caller could read the znode before and after the change. */
export function couldRead(
  tree: VisibilitySources,
  { path, was, is }: ZnodeChange,
  caller: Caller,
): boolean {
  return (
    (was === null || permits(tree, "read", path, was.acl, caller)) &&
    (is === null || permits(tree, "read", path, is.acl, caller))
  );
}

/** True if the caller can read and write the znode. A deleted znode has its last ACL. */
export function mayFollow(tree: VisibilitySources, path: string, caller: Caller): boolean {
  const acl = tree.find(path)?.acl ?? tree.history.newestOf(path)?.was?.acl;
  return acl !== undefined && permitsAll(tree, following, path, acl, caller);
}

function permitsAll(
  tree: VisibilitySources,
  permissions: readonly Permission[],
  path: string,
  acl: Acl,
  caller: Caller,
): boolean {
  return permissions.every((permission) => permits(tree, permission, path, acl, caller));
}
