/** An ephemeral that each new session of its client creates again (`waiting/keeper.ts`). */
import type { Copse, Data } from "@copse/client";
import { checkCall } from "./waiting/arguments.ts";
import { type KeepOptions, keepEphemeral, type PersistentEphemeral } from "./waiting/keeper.ts";

export type { KeepOptions, PersistentEphemeral };

/**
 * Creates a znode, and again after each lost session.
 * @throws CopseError NO_AUTH or another permanent error
 * @example
 * const self = await persistentEphemeral(copse, "/jobs/hosts/10.0.0.7", "up");
 * await self.set("busy");
 * await self.close();
 */
export async function persistentEphemeral(
  copse: Copse,
  path: string,
  data: Data = null,
  { signal, ...options }: KeepOptions = {},
): Promise<PersistentEphemeral> {
  const known = ["signal", "acl", "onError", "otherPath", "takesOver"];
  checkCall("persistentEphemeral", copse, path, options, known);
  return keepEphemeral(copse, path, data, { ...options, signal });
}
