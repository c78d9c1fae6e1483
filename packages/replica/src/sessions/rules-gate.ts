/**
 * Without rules, a znode that was created without an ACL is open to every client. So a hub that is
 * exposed, or was set up with rules, then serves only admins and the ZooKeeper clients that its
 * settings name.
 *
 * The refusal is UNAVAILABLE, because clients then try the other members, and come back by
 * themselves once an admin has set the rules.
 */
import { type Refusal, refuse } from "@copse/protocol";
import { type Caller, isAdmin, type Tree } from "@copse/tree";
import { isSasl } from "@copse/tree/internal";
import type { AccessPolicy } from "./policy.ts";

export interface RulesGateState {
  readonly tree: Tree;
  readonly policy: AccessPolicy;
}

export const noRules: Refusal = refuse(
  "UNAVAILABLE",
  "this hub has no rules, so it serves only admins: set them with copse rules set FILE",
);

export function lacksRules({ tree, policy }: RulesGateState): boolean {
  return tree.rules === null && policy.needsRules;
}

/** For a client that is not from a trusted network. */
export function isShutOut(state: RulesGateState, caller: Caller): boolean {
  return (
    lacksRules(state) && !caller.identities.some(isSasl) && !isAdmin(state.tree, caller, false)
  );
}
