import { documentIn } from "@copse/protocol";
import type { Tree } from "@copse/tree";

/** No client can read them. */
export function notesIn(tree: Tree): unknown[] {
  const notes = tree.find("/copse/job-notes")?.children?.after(null) ?? [];
  return [...notes].map(({ value }) => documentIn(value!));
}
