/**
 * Clients from a trusted network expect a root in which everyone creates and deletes znodes, but an
 * exposed hub begins with a root that everyone only reads. Their txns that need no other permission
 * are judged as an admin's. Rules that restrict anything, or another ACL of the root, end that.
 */
import { parentOf, type Write } from "@copse/protocol";
import { type Authenticate, adminIdentity, type Proof, type Tree } from "@copse/tree";

export function needsOpenRoot(write: Write | Authenticate, { root, rules }: Tree): boolean {
  const created = new Set<string>();
  const ops = write.op === "multi" ? write.ops : [write];
  const isAllowed = ops.every((op) => {
    if (!("path" in op) || op.path === "/") return false;
    // The txn ends at a create that fails, so these znodes are its own.
    if (created.has(op.path.split("/", 2).join("/"))) return true;
    if (parentOf(op.path) !== "/") return false;
    if (op.op === "create" && !op.isSequential) created.add(op.path);
    return op.op === "create" || (op.op === "delete" && !op.isRecursive);
  });
  if (!isAllowed || rules?.allowsAll === false) return false;
  return root.acl.items.every(({ scheme, perms }) => scheme === "world" && perms.join() === "read");
}

export function asAdmin(certificate: Proof | null): Proof {
  return { ...certificate, identities: [...(certificate?.identities ?? []), adminIdentity] };
}
