/**
 * The effect of a txn on one znode, with all that watches and subscriptions need.
 *
 * Invariant: a change is immutable. It has the ACLs of its own time, because they, and not later
 * ones, decide who may see it.
 */
import type { ChangeKind, Stat, Value } from "@copse/protocol";
import type { Acl } from "../access/acl.ts";

export interface Change {
  readonly kind: ChangeKind;
  readonly path: string;
  readonly value: Value | null;
  /** Null for deleted. */
  readonly stat: Stat | null;
  readonly acl: Acl;
  /** The previous ACL, for the kind acl. */
  readonly before: Acl | null;
  readonly parentAcl: Acl | null;
  /** Also for a transient folder, which comes and goes with its ephemerals. */
  readonly isEphemeral: boolean;
}
