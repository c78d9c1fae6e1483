/**
 * Explains whether a caller has a permission at a path.
 *
 * Invariant: it reveals no more than a read. A caller that is no admin sees an ACL only if `getAcl`
 * shows it, and gets the same answer for a hidden path as for a missing one.
 */
import {
  type Explain,
  type Explanation,
  type Fields,
  identityText,
  isReserved,
  parentOf,
  type Refusal,
  refuse,
} from "@copse/protocol";
import {
  type Caller,
  isPolicyPath,
  isQuotaPath,
  mayDo,
  passesAll,
  pathOf,
  shownAcl,
  type Tree,
} from "@copse/tree";
import { mayStoreSchemas } from "../requests/schema-writers.ts";
import { mayReadAcl, type Reader } from "./reader.ts";

/** Ops that need the permission in the parent's ACL. */
const checkedAtParent: ReadonlySet<string> = new Set(["create", "delete"]);

export function explain(tree: Tree, { path, perm, as }: Explain, reader: Reader): Fields | Refusal {
  if (as !== null && !reader.isAdmin)
    return refuse("NO_AUTH", "needs the permission to administer the root", "/");
  const caller = as === null ? reader.caller : reader.policy.callerWith(as);
  const found = explanation(tree, path, perm, caller, reader);
  // A newer token of the same identity works, so a revocation doesn't change the answer.
  const revoked = (as === null || !found.allowed ? [] : caller.identities)
    .map(identityText)
    .find((identity) => (tree.revocations.of(identity)?.until ?? 0) > tree.time);
  if (revoked !== undefined) {
    const because = `${found.because}; but a revocation names ${revoked}, so older tokens are refused`;
    return reader.replies.result("explain", { ...found, because });
  }
  const isPublic = found.allowed && perm === "read" && as === null && reader.isPublic(path);
  return reader.replies.result("explain", isPublic ? { ...found, public: true } : found);
}

function explanation(
  tree: Tree,
  path: string,
  perm: Explain["perm"],
  caller: Caller,
  reader: Reader,
): Explanation {
  if (passesAll(caller))
    return { allowed: true, because: "super and the configured admins may do everything" };
  const { rules } = tree;
  const matched = rules?.explain(path, perm, caller) ?? [];
  const ofRules = rules === null ? {} : { rules: matched };
  if (rules !== null && !rules.grants(path, perm, caller)) {
    const onCondition = matched.some(({ granted }) => granted);
    return {
      allowed: false,
      ...ofRules,
      because: onCondition
        ? "a rule grants it only for ephemerals"
        : whyNot(rules.otherwise, matched.length),
    };
  }
  if (reader.visibility.isAboutHidden(path, caller)) {
    const kind = isPolicyPath(path) ? "policy" : "canary";
    return { allowed: false, because: `a ${kind} is as readable as the path that it concerns` };
  }
  if (isReserved(path) && !isQuotaPath(path) && !reader.visibility.isShown(path, caller))
    return { allowed: false, because: "this reserved path is hidden from the caller" };
  if (isPolicyPath(path) && perm !== "read" && !reader.visibility.isAdmin(caller))
    return perm === "write" && mayStoreSchemas(tree, path, reader.policy.schemaRootsOf(caller))
      ? { allowed: true, because: "the identity file grants it, but only for schemas" }
      : { allowed: false, because: "only admins may change a policy" };
  const parentZnode =
    checkedAtParent.has(perm) && path !== "/" ? tree.findNearest(parentOf(path)).znode : null;
  const znode = tree.find(path);
  const judged = parentZnode ?? znode;
  const mayKnow =
    reader.isAdmin || (judged !== undefined && mayReadAcl(tree, judged, pathOf(judged), reader));
  if (!mayKnow) {
    const isAllowed = judged !== undefined && mayDo(judged.acl, perm, caller);
    const denial =
      parentZnode === null
        ? "there is no znode at this path, or its ACL does not grant it"
        : "the ACL of the parent, or of the nearest znode above it, does not grant it: an admin can do it, or create the parent";
    const because = isAllowed ? "the znode's ACL grants it" : denial;
    return { allowed: isAllowed, ...ofRules, because };
  }
  const acl = judged?.acl ?? tree.acls.inherited(tree.findNearest(path).znode.acl);
  const isAllowed = mayDo(acl, perm, caller);
  const whose =
    parentZnode !== null
      ? "the parent's ACL"
      : znode !== undefined
        ? "the znode's ACL"
        : "the ACL that a new znode here would get";
  const because = `${whose} ${isAllowed ? "grants" : "does not grant"} it${rules === null ? "" : isAllowed ? ", and so do the rules" : ", though the rules do"}`;
  const at = judged === undefined ? path : pathOf(judged);
  const { items } = shownAcl(acl, reader.caller, rules?.grants(at, "admin", reader.caller));
  return { allowed: isAllowed, ...ofRules, acl: items, because };
}

function whyNot(otherwise: "allow" | "deny", matching: number): string {
  return matching > 0
    ? "no rule of those that match grants it"
    : `no rule matches, and the default is ${otherwise}`;
}
