/** The children of one expanded znode, in code-unit order. */
import type { Change, LiveZnode, Stat } from "@copse/client";
import { joinPath, nameOf } from "@copse/client/path";

export interface Child {
  readonly name: string;
  readonly path: string;
  stat: Stat;
}

export class ChildList {
  readonly path: string;
  children: Child[] | null = null;
  /** Null when all children are loaded. */
  total: number | null = null;
  /** It is always current, even if older data is shown. */
  #mirror: ReadonlyMap<string, LiveZnode> | null = null;
  #filtered: {
    readonly of: Child[];
    readonly size: number;
    readonly filter: string;
    readonly names: Child[];
  } | null = null;

  constructor(path: string) {
    this.path = path;
  }

  applyState(znodes: ReadonlyMap<string, LiveZnode>, isHeld = false): void {
    this.#mirror = znodes;
    if (!isHeld) this.catchUp();
  }

  get isWhole(): boolean {
    return this.#mirror !== null && this.children !== null && this.total === null;
  }

  get ownStat(): Stat | null {
    return this.#mirror?.get(this.path)?.stat ?? null;
  }

  /** There are children, but the znode may not be read. */
  get isHidden(): boolean {
    return this.isWhole && this.children?.length === 0 && (this.ownStat?.numChildren ?? 0) > 0;
  }

  has(path: string): boolean {
    return this.#mirror?.has(path) === true;
  }

  preview(
    children: readonly { readonly name: string; readonly stat: Stat }[],
    total: number,
  ): void {
    if (this.children !== null) return;
    this.children = children.map(({ name, stat }) => ({
      name,
      path: joinPath(this.path, name),
      stat,
    }));
    this.total = total;
  }

  catchUp(): void {
    if (this.#mirror === null) return;
    const children: Child[] = [];
    for (const [path, { stat }] of this.#mirror)
      if (path !== this.path) children.push({ name: nameOf(path), path, stat });
    this.children = inOrder(children);
    this.total = null;
    this.#filtered = null;
  }

  applyChange({ kind, path, stat }: Change): boolean {
    if (path === this.path) return false;
    const { children } = this;
    if (children === null || this.total !== null) return false;
    const name = nameOf(path);
    const at = lowerBound(children, name);
    const isThere = children[at]?.name === name;
    if (kind === "deleted") {
      if (isThere) children.splice(at, 1);
    } else if (stat !== null) {
      if (isThere) children[at]!.stat = stat;
      else children.splice(at, 0, { name, path, stat });
    }
    if (isThere !== (kind !== "deleted")) this.#filtered = null;
    return true;
  }

  shown(filter: string, isKept: (path: string) => boolean): readonly Child[] {
    const { children } = this;
    if (children === null || filter === "") return children ?? [];
    if (this.#filtered?.filter !== filter) {
      const names = children.filter(
        ({ name, path }) => name.toLowerCase().includes(filter) || isKept(path),
      );
      this.#filtered = { of: children, size: children.length, filter, names };
    }
    return this.#filtered.names;
  }

  /** Must be called when the results of `isKept` have changed. */
  refilter(): void {
    this.#filtered = null;
  }
}

/** Only children that were created later are not in order. */
function inOrder(children: Child[]): Child[] {
  const isSorted = children.every(({ name }, at) => at === 0 || children[at - 1]!.name < name);
  return isSorted ? children : children.sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** The name's index, or its insertion point. */
export function lowerBound(children: readonly Child[], name: string): number {
  let low = 0;
  let high = children.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (children[middle]!.name < name) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** A text directly before all those with this beginning. */
export function before(prefix: string): string {
  if (prefix === "") return "";
  const last = prefix.charCodeAt(prefix.length - 1);
  return `${prefix.slice(0, -1)}${String.fromCharCode(last - 1)}\uffff`;
}
