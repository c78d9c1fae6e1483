/**
 * Group membership that survives a lost session. A member that crashes is listed until its session
 * expires.
 */
import type { Copse, Store } from "@copse/client";
import { nameOf } from "@copse/client/path";
import {
  type KeepOptions,
  type PersistentEphemeral,
  persistentEphemeral,
} from "./persistent-ephemeral.ts";
import { checkCall, childPath } from "./waiting/arguments.ts";
import { newId } from "./waiting/ids.ts";
import { liveChildren } from "./waiting/live-children.ts";

/** A member of a group. */
export interface GroupMember {
  /** The member's id, which is the name of its znode. */
  readonly id: string;
  /** The data with which it has joined. */
  readonly data: string | null;
  /** A number that orders the members: the oldest membership has the smallest. */
  readonly token: number;
}

/** This client's membership in a group. Close it to leave. */
export interface Membership extends PersistentEphemeral {
  /** The member's id. */
  readonly id: string;
}

/** A set of clients that are alive. */
export interface Group {
  /** A store of the current members, sorted by id. */
  readonly members: Store<readonly GroupMember[]>;
  /** Joins the group, also in later sessions. If another session uses the id, the call waits. */
  join(data?: string | null, options?: KeepOptions & { readonly id?: string }): Promise<Membership>;
}

/**
 * Returns the group at `path`.
 * @example
 * const workers = group(copse, "/jobs/workers");
 * const self = await workers.join("10.0.0.7");
 * console.log(workers.members.get());
 * await self.close();
 */
export function group(copse: Copse, path: string): Group {
  checkCall("group", copse, path);
  return {
    members: liveChildren(copse, path, (znode) => ({
      id: nameOf(znode.path),
      data: znode.data,
      token: znode.stat.czxid,
    })),
    join: async (data = null, { id = newId(copse), ...options } = {}) => {
      const wanted = childPath(path, id);
      const kept = await persistentEphemeral(copse, wanted, data, options);
      // It may move to `otherPath`, also in a later session.
      const get = (): string => (kept.path === wanted ? id : nameOf(kept.path));
      return Object.defineProperty(Object.assign(kept, { id }), "id", { get });
    },
  };
}
