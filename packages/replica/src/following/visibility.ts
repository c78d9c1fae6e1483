/**
 * The one check of visibility for reads, watches and subscriptions.
 *
 * Invariant: a caller learns of a znode only if the present rules show it. ACLs hide data; rules
 * also hide names.
 */

import { parentOf } from "@copse/protocol";
import { canaryRoot, rolloutRoot } from "@copse/protocol/internal";
import {
  type Acl,
  type Caller,
  type Change,
  isAdmin,
  isPolicyPath,
  isShown,
  mayDo,
  nobody,
  permits,
  type Tree,
} from "@copse/tree";
import { reservedKindAt, triedAt } from "@copse/tree/internal";

/** Of a znode. "name" includes its stat, but not its data. */
export type Visibility = "nothing" | "name" | "all";

export class VisibilityCheck {
  readonly #tree: Tree;
  readonly #policy: { readonly isWorldAdmin: boolean };

  /** @param policy whether the root's grants to everyone can make an admin */
  constructor(tree: Tree, policy: { readonly isWorldAdmin: boolean }) {
    this.#tree = tree;
    this.#policy = policy;
  }

  isAdmin(caller: Caller): boolean {
    return isAdmin(this.#tree, caller, this.#policy.isWorldAdmin);
  }

  /** False hides even whether the znode exists. */
  isShown(path: string, caller: Caller): boolean {
    const kind = reservedKindAt(path);
    if (this.#tree.rules === null && kind === undefined) return true;
    return (kind?.isShown ?? isShown)(this.#tree, path, caller, this.#policy.isWorldAdmin);
  }

  /**
   * True for the policy or canary of a hidden znode. The rules don't judge those paths, so an op
   * that asks only the rules would reveal that znode.
   */
  isAboutHidden(path: string, caller: Caller): boolean {
    if (isPolicyPath(path)) return !this.isShown(path, caller);
    const root = reservedKindAt(path)?.root;
    const tried = root === canaryRoot || root === rolloutRoot ? triedAt(path, root) : null;
    // Not the ACL: a new one ends a rollout, and its driver learns that from a failed guard.
    return tried !== null && this.#tree.rules?.grants(tried, "read", caller) === false;
  }

  /** True if every caller sees all of this change. */
  isOpen({ path, acl, before }: Change): boolean {
    return (
      this.#tree.rules === null &&
      reservedKindAt(path) === undefined &&
      before === null &&
      mayDo(acl, "read", nobody)
    );
  }

  mayRead(path: string, acl: Acl, caller: Caller): boolean {
    return mayDo(acl, "read", caller) && this.isShown(path, caller);
  }

  of(path: string, acl: Acl, parentAcl: Acl | null, caller: Caller): Visibility {
    if (!this.isShown(path, caller)) return "nothing";
    if (mayDo(acl, "read", caller)) return "all";
    return parentAcl !== null && permits(this.#tree, "read", parentOf(path), parentAcl, caller)
      ? "name"
      : "nothing";
  }
}
