/**
 * Creates a member of a room, and a missing room as a znode that the hub deletes when it is empty
 * (SPEC.md of the protocol, O6).
 *
 * Invariant: no room loses data or an ACL. A container would, so on a hub that knows no rooms, the
 * folder is persistent.
 */
import { isCopseError } from "@copse/client";
import { parentOf } from "@copse/client/path";
import { createOwned } from "./owned.ts";
import { patiently } from "./retries.ts";

export const createInRoom: typeof createOwned = async (copse, path, data, options) => {
  if ((options.acl ?? copse.acl) !== undefined) return createOwned(copse, path, data, options);
  try {
    return await copse.create(path, data, { ...options, ...patiently });
  } catch (error) {
    if (!isCopseError(error, "NO_NODE")) throw error;
  }
  // If the room is refused, another visitor has created it, or the member is refused too.
  copse.calls
    .write({ op: "create", path: parentOf(path), room: true, parents: true }, {})
    .catch(() => {});
  return createOwned(copse, path, data, options);
};
