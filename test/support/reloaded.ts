/** The tree that a member has after a restart from a snapshot. */
import { SnapshotLoader, SnapshotWriter, type Tree } from "@copse/tree";

export function reloaded(tree: Tree): Tree {
  const [writer, loader] = [new SnapshotWriter(tree), new SnapshotLoader()];
  loader.add(writer.piece(1e9)!);
  writer.close();
  return loader.finish();
}
