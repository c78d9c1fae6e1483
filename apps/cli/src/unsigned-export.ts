/**
 * An export by a command that has withheld the hub's secret. Its user expects an admin's backup,
 * so the part that anonymous clients may read must not replace an earlier file.
 */
import { type Copse, CopseError } from "@copse/client";
import { parentOf } from "@copse/client/path";
import { readSubtree } from "@copse/client/subtree";
import type { SharedFlags } from "./terminal.ts";

/** @throws CopseError NO_AUTH if the secret was withheld, and a part of the subtree is hidden */
export async function refusePartialExport(
  copse: Copse,
  path: string,
  { isSecretUnused }: SharedFlags,
): Promise<void> {
  if (!isSecretUnused) return;
  const all = await readSubtree(copse, path, { data: false });
  const shown = all.filter((znode) => znode.path === path || !znode.path.startsWith("/copse/"));
  const children = shown
    .filter((znode) => !`${znode.path}/`.startsWith("/copse/"))
    .reduce((sum, { stat }) => sum + stat.numChildren, 0);
  const paths = new Set(shown.map((znode) => znode.path));
  const isConnected = [...paths].every((at) => at === path || paths.has(parentOf(at)));
  if (!paths.has(path) || !isConnected || children !== shown.length - 1)
    throw new CopseError("NO_AUTH", "needs the permission to read the whole subtree", { path });
}
