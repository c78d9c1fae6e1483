/**
 * `import --follow`. The watch begins before the first copy, and each change is read again, so the
 * last state wins. ZooKeeper sends no event for a new ACL, so the trees are compared at the end.
 */

import { type Copse, isCopseError } from "@copse/client";
import { absolutePath, parentOf, relativePath } from "@copse/client/path";
import { type CarriedZnode, raiseCounter, readSubtree, writeSubtree } from "@copse/client/subtree";
import type { SourceZnode, ZookeeperSource } from "@copse/zookeeper";
import { exitCode, UsageError } from "../exit-code.ts";
import { refuseMaskedDigests } from "../imported/masked-digests.ts";
import {
  isSystemPath,
  noteUnimported,
  openZookeeper,
  toCarriedZnode,
  topOf,
  treeOnServer,
} from "../imported/zookeeper-tree.ts";
import {
  interruptSignal,
  note,
  print,
  progress,
  type SharedFlags,
  withClient,
} from "../terminal/terminal.ts";
import { withoutAcls } from "./acls.ts";

export interface Following {
  /** zookeeper://HOST:PORT/PATH */
  readonly from: string;
  readonly path: string;
  readonly acls: boolean;
  readonly counters: boolean;
  readonly overwrites: boolean;
}

export async function followZookeeper(
  following: Following,
  shared: SharedFlags,
  copyAll: (znodes: readonly CarriedZnode[]) => Promise<void>,
): Promise<void> {
  const top = topOf(following.from);
  let wake = (): void => {};
  let failure: Error | null = null;
  const source = await openZookeeper(following.from).catch(unreadable);
  const copy = new FollowedCopy(source, following, top);
  try {
    const noteChange = (path: string): void => {
      copy.changed.add(path);
      wake();
    };
    await source.follow(top, noteChange, (error) => {
      failure = error;
      wake();
    });
    const tree = await treeOnServer(source, top);
    const { znodes } = tree;
    noteUnimported(tree, following.path);
    copy.begin(znodes);
    let [skipped, unmatched] = [0, 0];
    await withClient(shared, {}, async (copse) => {
      const present = await copy.present(copse);
      if (following.overwrites) unmatched = await copy.deleteLeftovers(copse, present, znodes);
      else skipped = await copy.skip(copse, present);
    });
    await copyAll(znodes.map((znode) => toCarriedZnode(znode, top)));
    if (process.exitCode === exitCode.interrupted) return;
    const signal = interruptSignal();
    signal.addEventListener("abort", () => wake());
    note("following the changes; press Ctrl-C once no client writes to ZooKeeper");
    await withClient(shared, {}, async (copse) => {
      while (!signal.aborted) {
        if (copy.changed.size === 0 && failure === null)
          await new Promise<void>((resolve) => {
            wake = resolve;
          });
        if (failure !== null) throw failure;
        await copy.copyChanges(copse);
      }
      await copy.compare();
      do {
        await copy.copyChanges(copse);
        await source.sync();
      } while (copy.changed.size > 0);
      const { zxid } = source;
      if (following.counters) await copy.continueSequences(copse);
      progress("");
      const what = skipped === 0 ? "everything" : `all but ${skipped} znodes that existed`;
      if (unmatched > 0)
        note(`${following.path} also has ${unmatched} znodes of its own, named above`);
      print(`copied ${what} up to zxid 0x${zxid.toString(16)}`);
    });
  } catch (error) {
    return unreadable(error as Error);
  } finally {
    source.close();
  }
}

function unreadable(error: Error): never {
  if (isCopseError(error) || error instanceof UsageError) throw error;
  throw new UsageError(`ZooKeeper can't be followed: ${error.message}`);
}

interface PresentZnode {
  /** Its path in ZooKeeper. */
  readonly at: string;
  readonly czxid: number;
  /** ZooKeeper has it, too. */
  readonly isCopy: boolean;
}

/** All paths are those in ZooKeeper. */
class FollowedCopy {
  readonly changed: Set<string> = new Set();
  readonly #source: ZookeeperSource;
  readonly #following: Following;
  readonly #top: string;
  /** The `revisionOf` each copied znode. */
  readonly #copied: Map<string, string> = new Map();
  readonly #touched: Set<string> = new Set();
  readonly #skipped: Set<string> = new Set();
  /** The ancestors of the hub's own znodes, which their deletion would take along. */
  readonly #aboveKept: Set<string> = new Set();
  #count = 0;

  constructor(source: ZookeeperSource, following: Following, top: string) {
    this.#source = source;
    this.#following = following;
    this.#top = top;
  }

  begin(znodes: readonly SourceZnode[]): void {
    for (const znode of znodes.filter(isCopied)) this.#copied.set(znode.path, revisionOf(znode));
  }

  /** The hub's lasting znodes below the top. */
  async present(copse: Copse): Promise<readonly PresentZnode[]> {
    const { path: to } = this.#following;
    const all = await readSubtree(copse, to, { data: false }).catch(orMissing);
    return (all ?? [])
      .filter(({ path, stat }) => path !== to && path !== "/copse" && stat.ephemeralOwner === null)
      .map(({ path, stat: { czxid } }) => {
        const at = absolutePath(this.#top, relativePath(to, path));
        return { at, czxid, isCopy: this.#copied.has(at) };
      });
  }

  /** Leaves these znodes as they are, and the top if it has data. Returns their number. */
  async skip(copse: Copse, present: readonly PresentZnode[]): Promise<number> {
    for (const { at } of present) this.#skipped.add(at);
    const top = await copse.exists(this.#following.path);
    if (top !== null && top.dataLength > 0) this.#skipped.add(this.#top);
    return this.#skipped.size;
  }

  /**
   * Deletes what an earlier run has copied and ZooKeeper has deleted since. A znode is the hub's
   * own, and stays, if it is older than all copies, or if ZooKeeper has never deleted a child of
   * its parent.
   * @returns the number of those
   */
  async deleteLeftovers(
    copse: Copse,
    present: readonly PresentZnode[],
    znodes: readonly SourceZnode[],
  ): Promise<number> {
    let kept = 0;
    const deletions = new Map(znodes.map(({ path, counter }) => [path, counter]));
    for (const { path } of znodes)
      if (path !== this.#top) deletions.set(parentOf(path), deletions.get(parentOf(path))! - 1);
    const oldest = present.reduce(
      (least, { czxid, isCopy }) => (isCopy ? Math.min(least, czxid) : least),
      Number.POSITIVE_INFINITY,
    );
    for (const { at, czxid, isCopy } of present) {
      if (isCopy || !this.#copied.has(parentOf(at))) continue;
      if (czxid < oldest || deletions.get(parentOf(at))! <= 0) {
        kept++;
        for (let below = at; below !== this.#top; below = parentOf(below))
          this.#aboveKept.add(parentOf(below));
        note(`kept ${this.#target(at)}, which ZooKeeper does not have`);
      } else {
        await this.#delete(copse, at);
        note(`deleted ${this.#target(at)}: ZooKeeper no longer has it`);
      }
    }
    return kept;
  }

  async copyChanges(copse: Copse): Promise<void> {
    // Parents first.
    const paths = [...this.changed].sort((one, other) => one.length - other.length);
    this.changed.clear();
    const found = await Promise.all(paths.map((at) => this.#source.find(at)));
    const znodes: CarriedZnode[] = [];
    for (const [index, at] of paths.entries()) {
      const znode = found[index] ?? null;
      if (this.#skipped.has(at) && this.#copied.get(at) !== (znode ? revisionOf(znode) : undefined))
        note(
          `skipped a change of ${this.#target(at)}, which existed; --conflict overwrite copies it`,
        );
      if (at !== this.#top) this.#touched.add(parentOf(at));
      if (znode !== null && isCopied(znode)) {
        // The parent was created again after it was read.
        if (at !== this.#top && !this.#copied.has(parentOf(at))) {
          this.changed.add(parentOf(at)).add(at);
          continue;
        }
        this.#copied.set(at, revisionOf(znode));
        this.#touched.add(at);
        if (this.#skipped.has(at)) continue;
        const carried = toCarriedZnode(znode, this.#top);
        if (this.#following.acls) refuseMaskedDigests(this.#target(at), carried.kind?.acl ?? []);
        znodes.push(this.#following.acls ? carried : withoutAcls(carried));
      } else if (this.#copied.delete(at) && !this.#mustStay(at)) await this.#delete(copse, at);
    }
    const options = { conflict: "overwrite", overwritesAcls: true } as const;
    await writeSubtree(copse, this.#following.path, znodes, options);
    this.#count += paths.length;
    progress(`copied ${this.#count} changes`);
  }

  /** Adds each difference to `changed`. */
  async compare(): Promise<void> {
    progress("comparing");
    await this.#source.sync();
    const unseen = new Set(this.#copied.keys());
    for await (const znode of this.#source.read(this.#top)) {
      if (!isCopied(znode)) continue;
      unseen.delete(znode.path);
      if (this.#copied.get(znode.path) !== revisionOf(znode)) this.changed.add(znode.path);
    }
    for (const path of unseen) this.changed.add(path);
  }

  /** Copying a child advances the counter, too. */
  async continueSequences(copse: Copse): Promise<void> {
    for (const at of this.#touched) {
      const { counter = 0 } = (this.#copied.has(at) ? await this.#source.find(at) : null) ?? {};
      if (counter > 0) await raiseCounter(copse, this.#target(at), counter);
    }
  }

  /** A top without data is not skipped, but its deletion would take the skipped znodes along. */
  #mustStay(at: string): boolean {
    if (this.#aboveKept.has(at)) return true;
    return at === this.#top ? this.#skipped.size > 0 : this.#skipped.has(at);
  }

  async #delete(copse: Copse, at: string): Promise<void> {
    await copse.delete(this.#target(at), { recursive: true }).catch(orMissing);
  }

  #target(at: string): string {
    return absolutePath(this.#following.path, relativePath(this.#top, at));
  }
}

function isCopied({ path, isEphemeral }: SourceZnode): boolean {
  return !isEphemeral && !isSystemPath(path);
}

function revisionOf({ stat }: SourceZnode): string {
  return `${stat.mzxid} ${stat.aversion}`;
}

function orMissing(error: unknown): null {
  if (isCopseError(error, "NO_NODE")) return null;
  throw error;
}
