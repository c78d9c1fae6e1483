/**
 * Counts the keys of the recipe `own`, and remembers since when a key has had no owner. The tree
 * can't know that, because a released lock leaves nothing behind.
 *
 * Invariants:
 * - The keys of a path are visited only if its znodes have changed.
 * - Only znodes are visited, never a range that a znode names. One look has a budget for all paths,
 *   and the memory for a path has a fixed limit.
 */
import { folderName } from "@copse/protocol/internal";
import { fleetIn, workerDescriptionIn } from "@copse/protocol/layouts";
import { pathOf, type Tree, type Znode } from "@copse/tree";
import { fieldsIn, firstOf } from "./recipe-znodes.ts";

export interface OwnedKeys {
  readonly path: string;
  readonly top: Znode;
  readonly keys: number;
  readonly unowned: number;
  /** The time since which each of the first such keys has had no owner, the longest first. */
  readonly named: ReadonlyMap<string, number>;
  /** The time since which more keys than those have had no owner. */
  readonly othersSince: number | undefined;
  /** Keys whose workers say that they keep failing. */
  readonly failing: number;
  readonly failure: { readonly key: string; readonly error: string } | undefined;
}

interface CountedKeys extends OwnedKeys {
  readonly stamp: string;
  /** The number of the look that has counted them. */
  readonly look: number;
}

/** Of one path. More keys can't have an owner in one session either. */
const keysMax = 100_000;
const pathsMax = 1_000;
const descriptionBytesMax = 100;
const namedMax = 100;
const workersMax = 1_000;
const workerBytesMax = 4_096;
/** After this many znodes, the other paths wait for the next look. */
const visitsPerLookMax = 50_000;
/** Parsing this much costs about as much as a visit. */
const bytesPerVisit = 64;
const lookEveryMs = 5_000;

export class OwnerCensus {
  readonly #tree: Tree;
  #known: ReadonlyMap<string, CountedKeys> = new Map();
  #looks = 0;
  #visits = 0;
  lookedAt: number = Number.NEGATIVE_INFINITY;

  constructor(tree: Tree) {
    this.#tree = tree;
  }

  /** @param now the state's time */
  tick(now: number): void {
    if (now - this.lookedAt >= lookEveryMs) this.look(now);
  }

  /** The result of the last look. */
  get known(): Iterable<OwnedKeys> {
    return this.#known.values();
  }

  look(now: number): void {
    this.lookedAt = now;
    this.#visits = 0;
    const look = ++this.#looks;
    const found = new Map<string, CountedKeys>();
    const paths = firstOf(this.#described(), pathsMax);
    paths.sort((one, other) => (one.before?.look ?? 0) - (other.before?.look ?? 0));
    for (const { path, workers, partitions, before } of paths) {
      if (this.#visits >= visitsPerLookMax) {
        if (before !== undefined) found.set(path, before);
        continue;
      }
      const top = workers.parent!;
      const folders = [top, top.child(folderName.keys), top.child(folderName.owners)];
      const zxids = [workers.mzxid, workers.pzxid, ...folders.map((one) => one?.pzxid)];
      // The folder of a lock may outlive its holder, and then none of these zxids changes.
      const stamp = [...zxids, top.descendants].join();
      const keys = before?.stamp === stamp ? before : this.#counted(top, partitions, before, now);
      found.set(path, { ...keys, ...this.#failures(workers, keys.keys), path, top, stamp, look });
    }
    this.#known = found;
  }

  *#described() {
    for (const workers of firstOf(this.#tree.queues.workerFolders)) {
      const fleet = fleetIn(fieldsIn(workers, descriptionBytesMax));
      if (fleet === null) continue;
      const path = pathOf(workers.parent!);
      yield { path, workers, ...fleet, before: this.#known.get(path) };
    }
  }

  #counted(
    top: Znode,
    partitions: number | undefined,
    before: OwnedKeys | undefined,
    now: number,
  ): Pick<OwnedKeys, "keys" | "unowned" | "named" | "othersSince"> {
    const [listed, locks] = [top.child(folderName.keys), top.child(folderName.owners)];
    const keys = partitions ?? Math.min(listed?.numChildren ?? 0, keysMax);
    const isKey = (name: string): boolean =>
      partitions === undefined
        ? listed?.child(name) !== undefined
        : /^(0|[1-9]\d*)$/.test(name) && Number(name) < partitions;
    const held = locks?.children?.copyAfter(null, keysMax) ?? [];
    const unowned = keys - held.filter((lock) => lock.numChildren > 0 && isKey(lock.name)).length;
    const isFree = (key: string): boolean => !locks?.child(key)?.numChildren;
    const named = new Map([...(before?.named ?? [])].filter(([key]) => isKey(key) && isFree(key)));
    const names = listed?.children?.after(null);
    // Each step names a key, or passes a lock.
    for (let at = 0; at < keys && named.size < Math.min(unowned, namedMax); at++) {
      const key = partitions === undefined ? names!.next().value!.name : String(at);
      if (isFree(key) && !named.has(key)) named.set(key, before?.othersSince ?? now);
    }
    this.#visits += held.length + named.size;
    const othersSince = unowned > named.size ? (before?.othersSince ?? now) : undefined;
    return { keys, unowned, named, othersSince };
  }

  #failures(workers: Znode, keys: number): Pick<OwnedKeys, "failing" | "failure"> {
    let failing = 0;
    let failure: OwnedKeys["failure"];
    for (const worker of workers.children?.copyAfter(null, workersMax) ?? []) {
      this.#visits += 1 + Math.min(worker.dataLength, workerBytesMax) / bytesPerVisit;
      const own = workerDescriptionIn(fieldsIn(worker, workerBytesMax))?.failing;
      if (worker.kind.owner === null || own === undefined) continue;
      failing += own.count;
      failure ??= { key: own.key, error: own.error };
    }
    return { failing: Math.min(failing, keys), failure };
  }
}
