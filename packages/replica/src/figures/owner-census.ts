/**
 * Counts the keys of the recipe `own`, and remembers since when a key has had no owner. The tree
 * can't know that, because a released lock leaves nothing behind.
 *
 * Invariant: the keys of a path are visited only if its znodes have changed.
 */
import { documentIn } from "@copse/protocol";
import { folderName } from "@copse/protocol/internal";
import { pathOf, type Tree, type Znode } from "@copse/tree";

export interface OwnedKeys {
  readonly path: string;
  readonly top: Znode;
  readonly keys: number;
  /** The time since which each of these keys has had no owner, the longest first. */
  readonly unowned: ReadonlyMap<string, number>;
}

/** Of one path. More keys can't have an owner in one session either. */
const keysMax = 100_000;
const pathsMax = 1_000;
const descriptionBytesMax = 100;
const lookEveryMs = 5_000;

export class OwnerCensus {
  readonly #tree: Tree;
  #known: ReadonlyMap<string, OwnedKeys & { readonly stamp: string }> = new Map();
  #lookedAt = Number.NEGATIVE_INFINITY;

  constructor(tree: Tree) {
    this.#tree = tree;
  }

  /** @param now the state's time */
  tick(now: number): void {
    if (now - this.#lookedAt >= lookEveryMs) this.look(now);
  }

  /** The result of the last look. */
  get known(): Iterable<OwnedKeys> {
    return this.#known.values();
  }

  look(now: number): void {
    this.#lookedAt = now;
    const found = new Map<string, OwnedKeys & { readonly stamp: string }>();
    for (const workers of this.#tree.queues.workerFolders) {
      const description = descriptionOf(workers);
      if (description === null) continue;
      if (found.size === pathsMax) break;
      const top = workers.parent!;
      const path = pathOf(top);
      const folders = [top, top.child(folderName.keys), top.child(folderName.owners)];
      const stamp = [workers.mzxid, ...folders.map((folder) => folder?.pzxid)].join();
      const before = this.#known.get(path);
      const isSame = before?.stamp === stamp && before.top === top;
      found.set(
        path,
        isSame ? before : { path, top, stamp, ...counted(top, description, before, now) },
      );
    }
    this.#known = found;
  }
}

interface OwnersDescription {
  readonly recipe: "own";
  readonly partitions?: number;
}

function descriptionOf({ value, dataLength }: Znode): OwnersDescription | null {
  const given = value === null || dataLength > descriptionBytesMax ? null : documentIn(value);
  return (given as OwnersDescription | null)?.recipe === "own"
    ? (given as OwnersDescription)
    : null;
}

function counted(
  top: Znode,
  { partitions }: OwnersDescription,
  before: OwnedKeys | undefined,
  now: number,
): Pick<OwnedKeys, "keys" | "unowned"> {
  const keys = Number.isInteger(partitions)
    ? Array.from({ length: Math.min(partitions!, keysMax) }, (_, key) => String(key))
    : (top.child(folderName.keys)?.children?.copyAfter(null, keysMax) ?? []).map(
        ({ name }) => name,
      );
  const locks = top.child(folderName.owners);
  const unowned = keys
    .filter((key) => !locks?.child(key)?.numChildren)
    .map((key) => [key, before?.unowned.get(key) ?? now] as const);
  return { keys: keys.length, unowned: new Map(unowned.sort((one, other) => one[1] - other[1])) };
}
