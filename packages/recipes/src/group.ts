/**
 * Group membership that survives a lost session. A member that crashes is listed until its session
 * expires.
 */
import type { Copse, Store } from "@copse/client";
import {
  type KeepOptions,
  type PersistentEphemeral,
  persistentEphemeral,
} from "./persistent-ephemeral.ts";
import { checkCall } from "./waiting/arguments.ts";
import { newId } from "./waiting/ids.ts";
import { liveChildren } from "./waiting/live-children.ts";
import { nameOf } from "./waiting/paths.ts";

export interface GroupMember {
  readonly id: string;
  readonly data: string | null;
  /** The oldest membership has the smallest. */
  readonly token: number;
}

export interface Membership extends PersistentEphemeral {
  readonly id: string;
}

export interface Group {
  /** Sorted by id. */
  readonly members: Store<readonly GroupMember[]>;
  /** If another session uses the id, the call waits. */
  join(data?: string | null, options?: KeepOptions & { readonly id?: string }): Promise<Membership>;
}

/**
 * Returns the group at `path`.
 * @example
 * const workers = group(copse, "/groups/workers");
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
    join: async (data = null, { id = newId(copse), ...options } = {}) =>
      Object.assign(await persistentEphemeral(copse, `${path}/${id}`, data, options), { id }),
  };
}
