/** Reads a subtree for commands that leave alone what the rules hide from their caller. */
import type { Copse } from "@copse/client";
import { contentsOf } from "@copse/client/internal";
import { readSubtree, type SubtreeContents } from "@copse/client/subtree";

/** @throws CopseError NO_NODE, NO_AUTH */
export async function visibleSubtree(copse: Copse, path: string): Promise<SubtreeContents> {
  return contentsOf(path, await readSubtree(copse, path));
}
