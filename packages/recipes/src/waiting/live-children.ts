/**
 * A store of the parsed children of a znode. An unchanged child stays the same object.
 *
 * Invariant: each txn that creates or deletes a child gives a list of its own. So does each
 * change of data, unless the store is batched.
 */
import { type Copse, type LiveZnode, liveStore, type Store } from "@copse/client";
import { isBudgetFull, keepObserving } from "./observing.ts";

interface ParsedChild<T> {
  readonly znode: LiveZnode;
  readonly item: T | undefined;
}

/**
 * @param parse a child is omitted if this returns undefined or throws
 * @param isBatched a run of changed data in one frame gives two lists, and so no quadratic time
 */
export function liveChildren<T>(
  copse: Copse,
  path: string,
  parse: (znode: LiveZnode) => T | undefined,
  isBatched: boolean = false,
): Store<readonly T[]> {
  return liveStore<readonly T[]>(
    [],
    (sink) => {
      /** Sorted by path. */
      let children: ParsedChild<T>[] = [];
      /** Null, or whether a change has been held back since the list of this frame. */
      let frame: { isBehind: boolean } | null = null;
      let isDenied = false;
      const show = (): void => {
        if (isDenied) return sink.denied(path);
        sink.live(children.map(({ item }) => item).filter((item) => item !== undefined));
      };
      const endFrame = (): void => {
        const isBehind = frame?.isBehind;
        frame = null;
        if (isBehind) show();
      };
      const parsed = (znode: LiveZnode): ParsedChild<T> => ({
        znode,
        item: tryParse(parse, znode),
      });
      let hasState = false;
      const stop = keepObserving(
        copse,
        path,
        { scope: "children" },
        {
          state: (znodes, _zxid, isHidden) => {
            frame = null;
            hasState = true;
            const known = new Map(children.map((child) => [child.znode, child]));
            children = [...znodes.values()]
              .filter((znode) => znode.path !== path)
              .sort((one, other) => (one.path < other.path ? -1 : 1))
              .map((znode) => known.get(znode) ?? parsed(znode));
            isDenied = isHidden || znodes.get(path)?.isDenied === true;
            show();
          },
          changes: (all) => {
            const changes = all.filter((change) => change.path !== path);
            const wasDenied = isDenied;
            // The folder's ACL comes and goes with it.
            for (const one of all) if (one.path === path) isDenied = one.znode?.isDenied === true;
            if (changes.length === 0 && isDenied === wasDenied) return;
            const isDataOnly = changes.every(({ kind }) => kind === "changed");
            // A child that leaves is last seen with its newest data.
            if (!isDataOnly) endFrame();
            for (const { path: child, znode } of changes) {
              const at = positionOf(children, child);
              const replaced = children[at]?.znode.path === child ? 1 : 0;
              children.splice(at, replaced, ...(znode === null ? [] : [parsed(znode)]));
            }
            if (!isBatched) return show();
            if (frame !== null) {
              frame.isBehind = true;
              return;
            }
            frame = { isBehind: false };
            // It runs before the code that awaits a later reply of the frame.
            queueMicrotask(endFrame);
            show();
          },
          failed: (error) => {
            endFrame();
            // The last list serves until the hub accepts the subscription again.
            if (hasState && copse.state !== "closed")
              return isDenied ? show() : sink.invalid(error);
            if (!isBudgetFull(error)) stop();
            sink.failed(error, isBudgetFull(error));
          },
        },
      );
      return () => {
        frame = null;
        stop();
      };
    },
    copse,
  );
}

/** The index of the child with this path, or else where it belongs. */
function positionOf(children: readonly ParsedChild<unknown>[], path: string): number {
  let [low, high] = [0, children.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (children[middle]!.znode.path < path) low = middle + 1;
    else high = middle;
  }
  return low;
}

function tryParse<T>(parse: (znode: LiveZnode) => T | undefined, znode: LiveZnode): T | undefined {
  try {
    return parse(znode);
  } catch {
    return undefined;
  }
}
