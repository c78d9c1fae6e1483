/**
 * Iterates over a part of the tree in path order, in pieces, and shows it as it was when the reader
 * was opened.
 *
 * It uses copy on write: before a znode changes, the view keeps a copy, and newer znodes are
 * skipped by their czxid. Readers of the same part and state share a view, so the cost of a write
 * depends on the number of views, not of readers.
 *
 * Invariant: a view has at most `asideMax` copies and newer znodes, and all limited views together
 * stay within `AsideBudget`. A view that passes either is overrun, and its readers must stop.
 */
import { comparePaths, isWithin, joinPath } from "@copse/protocol";
import { SortedList } from "./collections/sorted-list.ts";
import { copyOf, type Znode } from "./znode.ts";

/** Use it before the next write: the znode may be the live one. */
export interface ZnodeAtPath {
  readonly path: string;
  readonly znode: Znode;
}

export interface Readable {
  readonly zxid: number;
  readonly index: number;
  find(path: string): Znode | undefined;
}

/** Without its data. */
const asideBytesEach = 512;
/** With at most this many readers, their positions are checked before a copy is kept. */
const placesLookedAtMax = 8;

export class AsideBudget {
  readonly #bytesMax: number;
  readonly #views: Set<MomentView> = new Set();
  #bytes = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  get bytes(): number {
    return this.#bytes;
  }

  join(view: MomentView): void {
    this.#views.add(view);
  }

  leave(view: MomentView): void {
    if (this.#views.delete(view)) this.#bytes -= view.asideBytes;
  }

  add(bytes: number): void {
    this.#bytes += bytes;
    if (this.#bytes <= this.#bytesMax) return;
    let largest: MomentView | null = null;
    for (const view of this.#views)
      if (largest === null || view.asideBytes > largest.asideBytes) largest = view;
    largest?.giveUp();
  }
}

export class MomentView {
  readonly zxid: number;
  readonly index: number;
  readonly path: string;
  readonly levels: number;
  readonly asideMax: number;
  readonly readers: Set<TreeReader> = new Set();
  /** Found once, because the tree may adopt another state. */
  readonly top: Znode | undefined;
  readonly #budget: AsideBudget | null;
  #aside: SortedList<ZnodeAtPath> = asideList();
  /** Sorted only when read, because a txn may change ten thousand znodes with many views open. */
  #unsorted: ZnodeAtPath[] = [];
  readonly #paths: Set<string> = new Set();
  #created = 0;
  #asideBytes = 0;
  #isOverrun = false;

  constructor(
    tree: Readable,
    path: string,
    levels: number,
    asideMax: number,
    budget: AsideBudget | null,
  ) {
    this.zxid = tree.zxid;
    this.index = tree.index;
    this.path = path;
    this.levels = levels;
    this.asideMax = asideMax;
    this.top = tree.find(path);
    this.#budget = budget;
    budget?.join(this);
  }

  get asideBytes(): number {
    return this.#asideBytes;
  }

  get isOverrun(): boolean {
    return this.#isOverrun;
  }

  aside(after: string | null): Iterator<ZnodeAtPath, undefined> {
    for (const one of this.#unsorted) this.#aside.insert(one.path, one);
    this.#unsorted = [];
    return this.#aside.after(after);
  }

  /** Called before a znode changes. */
  keep(path: string, znode: Znode, copy: () => Znode): void {
    if (znode.czxid > this.zxid || !this.#isAhead(path) || this.#paths.has(path)) return;
    if (this.#isFull) return this.giveUp();
    this.#paths.add(path);
    this.#unsorted.push({ path, znode: copy() });
    const bytes = asideBytesEach + path.length + znode.dataLength;
    this.#asideBytes += bytes;
    this.#budget?.add(bytes);
  }

  noteCreation(path: string): void {
    if (this.asideMax === Number.POSITIVE_INFINITY || !this.#isAhead(path)) return;
    if (this.#isFull) this.giveUp();
    else this.#created++;
  }

  get #isFull(): boolean {
    return this.#paths.size + this.#created >= this.asideMax;
  }

  giveUp(): void {
    this.#isOverrun = true;
    this.#budget?.leave(this);
    this.#aside = asideList();
    this.#unsorted = [];
    this.#paths.clear();
    this.#asideBytes = 0;
  }

  close(): void {
    this.#budget?.leave(this);
  }

  #isAhead(path: string): boolean {
    if (this.#isOverrun || !isWithin(path, this.path)) return false;
    if (levelsBetween(this.path, path, this.levels) > this.levels) return false;
    if (this.readers.size > placesLookedAtMax) return true;
    for (const { cursor } of this.readers)
      if (cursor === null || comparePaths(path, cursor) > 0) return true;
    return false;
  }
}

export class TreeReader {
  readonly #view: MomentView;
  readonly #onClose: () => void;
  cursor: string | null = null;

  constructor(view: MomentView, onClose: () => void) {
    this.#view = view;
    this.#onClose = onClose;
    view.readers.add(this);
  }

  get zxid(): number {
    return this.#view.zxid;
  }

  get index(): number {
    return this.#view.index;
  }

  get path(): string {
    return this.#view.path;
  }

  get isOverrun(): boolean {
    return this.#view.isOverrun;
  }

  /** Call it again later for the rest. */
  *rest(): Generator<ZnodeAtPath, undefined> {
    const live = this.#walk();
    const aside = this.#view.aside(this.cursor);
    let nextLive = live.next();
    let nextAside = aside.next();
    while (!nextLive.done || !nextAside.done) {
      const order = nextAside.done
        ? -1
        : nextLive.done
          ? 1
          : comparePaths(nextLive.value.path, nextAside.value.path);
      if (order < 0) {
        const seen: ZnodeAtPath = nextLive.value!;
        this.cursor = seen.path;
        if (seen.znode.czxid <= this.zxid) yield seen;
        nextLive = live.next();
        continue;
      }
      this.cursor = nextAside.value!.path;
      yield nextAside.value!;
      nextAside = aside.next();
      if (order === 0) nextLive = live.next();
    }
  }

  close(): void {
    if (!this.#view.readers.delete(this)) return;
    if (this.#view.readers.size > 0) return;
    this.#view.close();
    this.#onClose();
  }

  /** Parents first, siblings in code-unit order. */
  *#walk(): Generator<ZnodeAtPath, undefined> {
    const { path: from, levels, top } = this.#view;
    if (top === undefined) return;
    const stack: { readonly path: string; readonly items: Iterator<Znode, undefined> }[] = [];
    if (this.cursor === null) {
      yield { path: from, znode: top };
      stack.push({ path: from, items: below(top, null) });
    } else {
      let znode: Znode | undefined = top;
      let path = from;
      for (const name of namesBetween(from, this.cursor)) {
        if (znode === undefined) break;
        stack.push({ path, items: below(znode, name) });
        znode = znode.child(name);
        path = joinPath(path, name);
      }
      if (znode !== undefined) stack.push({ path, items: below(znode, null) });
    }
    while (stack.length > 0) {
      if (stack.length > levels) {
        stack.pop();
        continue;
      }
      const { path: parent, items } = stack[stack.length - 1]!;
      const next = items.next();
      if (next.done) stack.pop();
      else {
        const path = joinPath(parent, next.value.name);
        yield { path, znode: next.value };
        if (next.value.children !== null) stack.push({ path, items: below(next.value, null) });
      }
    }
  }
}

const nothing: readonly Znode[] = [];

function asideList(): SortedList<ZnodeAtPath> {
  return new SortedList((path, item) => comparePaths(path, item.path));
}

export function copier(znode: Znode): () => Znode {
  let copy: Znode | null = null;
  return () => {
    copy ??= copyOf(znode);
    return copy;
  };
}

function below(znode: Znode, after: string | null): Iterator<Znode, undefined> {
  return znode.children === null ? nothing.values() : znode.children.after(after);
}

function namesBetween(ancestor: string, path: string): string[] {
  if (path === ancestor) return [];
  return path.slice(ancestor === "/" ? 1 : ancestor.length + 1).split("/");
}

function levelsBetween(ancestor: string, path: string, most: number): number {
  if (path.length === ancestor.length || most === Number.POSITIVE_INFINITY) return 0;
  let levels = 0;
  for (
    let at = ancestor === "/" ? 0 : ancestor.length;
    at >= 0 && levels <= most;
    at = path.indexOf("/", at + 1)
  )
    levels++;
  return levels;
}
