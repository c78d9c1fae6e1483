/**
 * A subtree as one immutable value. Unchanged parts stay the same objects, so views can compare by
 * reference.
 */
import {
  type Change,
  type Copse,
  type LiveZnode,
  liveStore,
  type Stat,
  type Store,
} from "@copse/client";
import { nameOf, parentOf } from "@copse/client/path";
import { type Draft, enableMapSet, freeze, produce } from "immer";
import { checkCall } from "./waiting/arguments.ts";
import { isBudgetFull, keepObserving } from "./waiting/observing.ts";

/** A znode with its descendants, in a `treeCache`. */
export interface CachedZnode {
  /** The znode's path. */
  readonly path: string;
  /** The data as a string, or null. */
  readonly data: string | null;
  /** The data as bytes, if it isn't UTF-8; else null. */
  readonly bytes: Uint8Array | null;
  /** True if this client may not read the znode. `data` then follows `whenDenied`. */
  readonly isDenied: boolean;
  /** The znode's metadata. */
  readonly stat: Stat;
  /** The direct children, by name. */
  readonly children: ReadonlyMap<string, CachedZnode>;
}

enableMapSet();

/** The options of `treeCache`. */
export interface TreeCacheOptions {
  /** Whether the znodes include their data. Default: true. */
  readonly data?: boolean;
  /** What a znode shows once it may not be read: its last data ("keep", the default), or none. */
  readonly whenDenied?: "keep" | "drop";
}

/**
 * Returns a store of the subtree at `path`; null without such a znode.
 * @example
 * const cache = treeCache(copse, "/config");
 * cache.subscribe((tree) => console.log(tree?.children.size))();
 */
export function treeCache(
  copse: Copse,
  path: string,
  options: TreeCacheOptions = {},
): Store<CachedZnode | null> {
  checkCall("treeCache", copse, path, options, ["data", "whenDenied"]);
  const { data = true, whenDenied = "keep" } = options;
  const isKept = whenDenied === "keep";
  let known: CachedZnode | null = null;
  let user = copse.calls.user.get();
  return liveStore<CachedZnode | null>(
    null,
    (sink) => {
      // Hidden descendants keep their last data, but only for one user.
      if (user !== copse.calls.user.get()) [known, user] = [null, copse.calls.user.get()];
      const show = (next: CachedZnode | null): void => {
        known = next;
        if (next === null) sink.missing();
        else sink.live(next);
      };
      let isDenied = false;
      const stop = keepObserving(
        copse,
        path,
        { scope: "tree", data },
        {
          state: (znodes, _zxid, isHidden) => {
            isDenied = isHidden || znodes.get(path)?.isDenied === true;
            if (!isDenied) return show(built(znodes, path, known, isKept));
            if (!isKept) known = null;
            sink.denied(path, !isKept);
          },
          changes: (changes) => {
            if (isDenied && !changes.some((one) => one.path === path && one.znode === null)) return;
            const next = withChanges(known, changes, path);
            isDenied = next?.isDenied === true;
            if (isDenied) sink.denied(path, !isKept);
            else show(next);
          },
          failed: (error) => {
            if (!isBudgetFull(error)) stop();
            sink.failed(error, isBudgetFull(error));
          },
        },
      );
      return stop;
    },
    copse,
  );
}

function built(
  znodes: ReadonlyMap<string, LiveZnode>,
  path: string,
  before: CachedZnode | null,
  isKept: boolean,
): CachedZnode | null {
  const top = znodes.get(path);
  if (top === undefined) return null;
  interface Branch {
    readonly znode: LiveZnode;
    readonly known: CachedZnode | undefined;
    readonly above: Branch | null;
    readonly children: Map<string, CachedZnode>;
  }
  const places = new Map<string, Branch>([
    [path, { znode: top, known: before ?? undefined, above: null, children: new Map() }],
  ]);
  for (const znode of znodes.values()) {
    const above = places.get(parentOf(znode.path));
    if (znode.path === path || above === undefined) continue;
    places.set(znode.path, {
      znode,
      known: above.known?.children.get(nameOf(znode.path)),
      above,
      children: new Map(),
    });
  }
  // In reverse, children are complete before their parents. Without recursion, the depth is not
  // limited.
  let root: CachedZnode | null = null;
  for (const { znode, known, above, children } of [...places.values()].reverse()) {
    const inOrder = new Map([...children].reverse());
    const isSame =
      known !== undefined &&
      isSameZnode(known, znode) &&
      known.children.size === inOrder.size &&
      [...inOrder].every(([name, child]) => known.children.get(name) === child);
    const next = isSame
      ? known
      : freeze({ ...toCachedZnode(znode, isKept ? known : undefined), children: freeze(inOrder) });
    if (above === null) root = next;
    else above.children.set(nameOf(znode.path), next);
  }
  return root;
}

/** One draft takes the whole txn, because each draft copies the children of the changed folders. */
function withChanges(
  root: CachedZnode | null,
  changes: readonly Change[],
  top: string,
): CachedZnode | null {
  // The root is the only child of this map, so it is created and deleted like any other znode.
  const roots = new Map<string, CachedZnode>(root === null ? [] : [["", root]]);
  const changed = produce(roots, (draft) => {
    for (const change of changes) applyChange(draft, change, top);
  });
  return changed.get("") ?? null;
}

function applyChange(
  roots: Draft<CachedZnode["children"]>,
  { path, kind, znode }: Change,
  top: string,
): void {
  const names = path === top ? [""] : path.slice(top === "/" ? 0 : top.length).split("/");
  const name = names.pop()!;
  let siblings: typeof roots | undefined = roots;
  for (const above of names) siblings = siblings?.get(above)?.children;
  if (siblings === undefined) return;
  if (kind === "deleted" || znode === null) return void siblings.delete(name);
  const present = siblings.get(name);
  if (present === undefined) siblings.set(name, { ...toCachedZnode(znode), children: new Map() });
  else Object.assign(present, toCachedZnode(znode, present as CachedZnode));
}

function toCachedZnode(znode: LiveZnode, known?: CachedZnode): Omit<CachedZnode, "children"> {
  const { path, isDenied, stat } = znode;
  const { data, bytes } = isDenied && known !== undefined ? known : znode;
  return { path, data, bytes, isDenied, stat };
}

/** Another cluster may have other data at the same zxid. */
function isSameZnode(one: CachedZnode, other: LiveZnode): boolean {
  const isSame = (name: keyof Stat): boolean => one.stat[name] === other.stat[name];
  const areSameBytes =
    one.bytes?.length === other.bytes?.length &&
    (one.bytes?.every((byte, at) => byte === other.bytes?.[at]) ?? true);
  return (
    isSame("czxid") &&
    isSame("mzxid") &&
    isSame("pzxid") &&
    isSame("aversion") &&
    isSame("mtime") &&
    one.isDenied === other.isDenied &&
    (other.isDenied || (one.data === other.data && areSameBytes))
  );
}
