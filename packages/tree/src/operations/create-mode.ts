/** How the hub's own ops create a znode, beyond what a client's request can ask for. */
import type { Acl } from "../access/acl.ts";

/** What a znode takes from the job or the deleted znode that it stands for. */
export interface ZnodeOrigin {
  readonly acl: Acl;
  /** The key of the budget for which the znode counts. Default: the writer's. */
  readonly creator?: string | null;
}

export interface CreateMode {
  /** Quotas and the budgets of znodes and bytes don't apply, because the job was admitted. */
  readonly needsNoRoom?: boolean;
  /** For leases, delays and failed jobs, which hold no new data. */
  readonly skipsSchemas?: boolean;
  /** It is refused beside another kind of lock. */
  readonly isOfLock?: boolean;
  /** A sequential create passes over a number whose name exists. */
  readonly skipsTakenNames?: boolean;
  /** Follows the number of a sequential create. */
  readonly suffix?: string;
  /** `parents` creates transient folders, but `topFolder` is persistent. */
  readonly hasTransientAncestors?: boolean;
  readonly topFolder?: string | null;
  readonly origin?: Partial<ZnodeOrigin> | null;
  /** For a deleted znode that an undo restores. */
  readonly revived?: { readonly acl: Acl; readonly creations: number };
}

export const asRequested: CreateMode = {};

/** For the lease, the delay or the failed copy of a job. */
export const exempt: CreateMode = { needsNoRoom: true, skipsSchemas: true };
