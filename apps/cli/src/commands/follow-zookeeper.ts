/**
 * `import --follow`. The watch begins before the first copy, and each change is read again, so none
 * is missed and the last state wins.
 */
import { type Copse, isCopseError } from "@copse/client";
import { absolutePath, parentOf, relativePath } from "@copse/client/path";
import { raiseCounter, writeSubtree } from "@copse/client/subtree";
import type { ZookeeperSource } from "@copse/zookeeper";
import { UsageError } from "../exit-code.ts";
import { openZookeeper, toCarriedZnode, topOf } from "../imported/zookeeper-tree.ts";
import {
  interruptSignal,
  note,
  print,
  progress,
  type SharedFlags,
  withClient,
} from "../terminal.ts";

export interface Following {
  /** zookeeper://HOST:PORT/PATH */
  readonly from: string;
  readonly path: string;
  readonly counters: boolean;
}

export async function followZookeeper(
  following: Following,
  shared: SharedFlags,
  copyAll: () => Promise<void>,
): Promise<void> {
  const top = topOf(following.from);
  const changed = new Set<string>();
  let wake = (): void => {};
  let failure: Error | null = null;
  const source = await openZookeeper(following.from).catch(unreadable);
  try {
    const noteChange = (path: string): void => {
      changed.add(path);
      wake();
    };
    await source.follow(top, noteChange, (error) => {
      failure = error;
      wake();
    });
    await copyAll();
    const signal = interruptSignal();
    signal.addEventListener("abort", () => wake());
    note("following the changes; press Ctrl-C once no client writes to ZooKeeper");
    await withClient(shared, {}, async (copse) => {
      let copied = 0;
      const touched = new Set<string>();
      for (let isLast = false; !isLast || changed.size > 0; ) {
        if (changed.size === 0 && !signal.aborted && failure === null)
          await new Promise<void>((resolve) => {
            wake = resolve;
          });
        if (failure !== null) throw failure;
        isLast = signal.aborted;
        if (isLast) await source.sync();
        const paths = await copy(copse, source, following, top, changed);
        copied += paths.length;
        for (const at of paths) touched.add(at).add(at === top ? top : parentOf(at));
        progress(`copied ${copied} changes`);
      }
      if (following.counters) await continueSequences(copse, source, following, top, touched);
      progress("");
      print(`copied everything up to zxid 0x${source.zxid.toString(16)}`);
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

async function copy(
  copse: Copse,
  source: ZookeeperSource,
  { path }: Following,
  top: string,
  changed: Set<string>,
): Promise<readonly string[]> {
  const own = (at: string): boolean => !`${at}/`.startsWith("/zookeeper/");
  // Parents first.
  const paths = [...changed].filter(own).sort((one, other) => one.length - other.length);
  changed.clear();
  const found = await Promise.all(paths.map((at) => source.find(at)));
  for (const [index, znode] of found.entries())
    if (znode === null)
      await copse
        .delete(absolutePath(path, relativePath(top, paths[index]!)), { recursive: true })
        .catch((error: unknown) => {
          if (!isCopseError(error, "NO_NODE")) throw error;
        });
  const znodes = found.flatMap((znode) => (znode === null ? [] : [toCarriedZnode(znode, top)]));
  await writeSubtree(copse, path, znodes, { conflict: "overwrite", overwritesAcls: true });
  return paths;
}

/** Copying a child advances the counter, too. */
async function continueSequences(
  copse: Copse,
  source: ZookeeperSource,
  { path }: Following,
  top: string,
  touched: ReadonlySet<string>,
): Promise<void> {
  for (const at of touched) {
    const { counter = 0 } = (await source.find(at)) ?? {};
    if (counter > 0) await raiseCounter(copse, absolutePath(path, relativePath(top, at)), counter);
  }
}
