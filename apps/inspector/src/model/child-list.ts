/**
 * Keeps the children of one expanded znode current. A small folder is one subscription. Of a large
 * folder, the rows in view are read each second.
 *
 * Invariant: a list that is held receives nothing but what the user asks for by scrolling,
 * filtering or expanding.
 */
import { type Copse, isCopseError, type LiveZnode, type Stat } from "@copse/client";
import { nameOf } from "@copse/client/path";
import { type Child, ChildRows } from "./child-rows.ts";
import { ChildWindow, type WindowWish } from "./child-window.ts";
import { observePaced } from "./paced.ts";

export type FlashKind = "created" | "changed" | "deleted";

export interface ListOwner {
  wish(): Pick<WindowWish, "filter" | "expanded" | "pinned">;
  changed(): void;
  marked(path: string, kind: FlashKind): void;
  /** The folder is gone, or can't be listed. */
  failed(): void;
}

/** About 60 kB. */
const followedMax = 256;
const pollMs = 1_000;
/** A window begins and ends at a multiple of this, so that little scrolling needs no request. */
const blockRows = 16;

export class ChildList {
  readonly path: string;
  /** Null if the znode is missing or hidden. */
  ownStat: Stat | null = null;
  readonly #copse: Copse;
  readonly #owner: ListOwner;
  readonly #window: ChildWindow;
  #loaded: { readonly all: readonly Child[] } | { readonly rows: ChildRows } | null = null;
  #range = { from: 0, count: 3 * blockRows };
  /** The wish of the last window. If that failed, the next poll tries again, and not each draw. */
  #asked: WindowWish | null = null;
  #isHeld = false;
  #isClosed = false;
  #isReading = false;
  #stop = (): void => {};

  constructor(copse: Copse, path: string, owner: ListOwner) {
    this.path = path;
    this.#copse = copse;
    this.#owner = owner;
    this.#window = new ChildWindow(copse, path);
    void this.#load();
  }

  get isLoading(): boolean {
    return this.#loaded === null;
  }

  /** All children of a small folder, and some of a large one. */
  get known(): readonly Child[] {
    const loaded = this.#loaded ?? { all: [] };
    return "all" in loaded ? loaded.all : loaded.rows.known;
  }

  get isLarge(): boolean {
    return this.#loaded !== null && "rows" in this.#loaded;
  }

  /** There are children, but the znode may not be read. */
  get isHidden(): boolean {
    return (
      !this.isLoading &&
      !this.isLarge &&
      this.known.length === 0 &&
      (this.ownStat?.numChildren ?? 0) > 0
    );
  }

  /** True until the hub has answered for the present filter and range. */
  get isOutdated(): boolean {
    const asked = this.#asked;
    if (!this.isLarge || asked === null) return false;
    const { from, count, filter, expanded, pinned } = this.#wish;
    if (filter !== asked.filter || from < asked.from || from + count > asked.from + asked.count)
      return true;
    const sought = [...asked.expanded, ...asked.pinned];
    return [...expanded, ...pinned].some(
      (name) => this.rows.indexOf(name) < 0 && !sought.includes(name),
    );
  }

  get rows(): ChildRows {
    if (this.#loaded !== null && "rows" in this.#loaded) return this.#loaded.rows;
    const { filter, expanded } = this.#owner.wish();
    const shown = this.known.filter(
      ({ name }) => name.toLowerCase().includes(filter) || expanded.includes(name),
    );
    return new ChildRows(shown.length, shown.entries());
  }

  /** @param positions those of its rows in view, ascending */
  show(positions: readonly number[]): void {
    const [first = 0, last = 0] = [positions[0], positions.at(-1)];
    const from = first - (first % blockRows);
    if (!this.isLoading)
      this.#range = { from, count: last - (last % blockRows) + blockRows - from };
    if (this.isOutdated) void this.#load(this.ownStat);
  }

  hold(isHeld: boolean): void {
    if (isHeld === this.#isHeld) return;
    this.#isHeld = isHeld;
    if (!isHeld) void this.#load();
    else if (!this.isLoading) this.#stop();
  }

  close(): void {
    this.#isClosed = true;
    this.#stop();
  }

  get #wish(): WindowWish {
    return { ...this.#range, ...this.#owner.wish() };
  }

  async #load(known: Stat | null = null): Promise<void> {
    if (this.#isReading) return;
    this.#stop();
    this.#isReading = true;
    try {
      // A subscription also lists the visible children of a znode that is hidden itself.
      const stat = known ?? (await this.#copse.exists(this.path).catch(nullIfHidden));
      if (this.#isClosed) return;
      if (stat === null || stat.numChildren <= followedMax) return this.#subscribe(stat !== null);
      await this.#readWindow(stat);
    } catch (error) {
      // Otherwise the next look finds the folder's new state.
      if (!isCopseError(error) || error.code === "BAD_ARGUMENTS") return this.#owner.failed();
      if (error.code === "CLOSED") return;
    } finally {
      this.#isReading = false;
    }
    if (this.#isHeld || this.#isClosed) return;
    const timer = setTimeout(() => void this.#load(), pollMs);
    this.#stop = () => clearTimeout(timer);
  }

  async #readWindow(stat: Stat): Promise<void> {
    const wish = this.#wish;
    const seenZxid = this.ownStat?.pzxid;
    const rows = await this.#window.read(wish, stat).finally(() => (this.#asked = wish));
    const before = this.rows;
    for (const { name, path, stat: now } of seenZxid === undefined ? [] : rows.known) {
      const was = before.at(before.indexOf(name))?.stat;
      if (now.czxid > seenZxid!) this.#owner.marked(path, "created");
      else if (was !== undefined && was.mzxid !== now.mzxid) this.#owner.marked(path, "changed");
    }
    this.ownStat = stat;
    this.#loaded = { rows };
    this.#owner.changed();
  }

  #subscribe(isReadable: boolean): void {
    if (this.#isHeld && !this.isLoading) return;
    let mirror: ReadonlyMap<string, LiveZnode> = new Map();
    let mayGrow = isReadable;
    const copy = (): void => {
      const children = [...mirror.values()].filter(({ path }) => path !== this.path);
      const all = children.map(({ path, stat }) => ({ name: nameOf(path), path, stat }));
      this.#loaded = { all: all.sort((one, other) => (one.name < other.name ? -1 : 1)) };
      // The parent's list reports no deletion if it is large, or while its subscription rests.
      const isGone = this.ownStat !== null && mirror.size === 0 && this.path !== "/";
      this.ownStat = mirror.get(this.path)?.stat ?? null;
      if (isGone) return this.#owner.failed();
      mayGrow ||= all.length <= followedMax;
      if (this.#isHeld) this.#stop();
      else if (mayGrow && all.length > followedMax) void this.#load();
      this.#owner.changed();
    };
    this.#stop = observePaced(
      this.#copse,
      this.path,
      { scope: "children", data: false },
      {
        state: (znodes) => {
          mirror = znodes;
          copy();
        },
        changes: (changes) => {
          copy();
          for (const { path, kind } of changes)
            if (path !== this.path)
              this.#owner.marked(path, kind === "created" || kind === "deleted" ? kind : "changed");
        },
        failed: () => this.#owner.failed(),
      },
    );
  }
}

function nullIfHidden(error: unknown): null {
  if (isCopseError(error, "NO_AUTH")) return null;
  throw error;
}
