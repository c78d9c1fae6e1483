/**
 * A znode and its stat.
 *
 * A tree may have a million znodes, and most are persistent and childless. Fields that only the
 * others need are in `parentState` and `kind`, so they cost two words.
 *
 * Invariant: only `tree.ts` changes a znode that is in the tree.
 */
import type { KeptValue, Stat, Value } from "@copse/protocol";
import { fromKept, joinPath, keptBytes, toKept, versionMax } from "@copse/protocol";
import { type Acl, open } from "./access/acl.ts";
import { SortedList } from "./collections/sorted-list.ts";
import type { Creator } from "./creators.ts";

export interface Kind {
  readonly owner: string | null;
  /** Ms, or 0 for none. */
  readonly ttl: number;
  readonly isContainer: boolean;
}

export const persistent: Kind = { owner: null, ttl: 0, isContainer: false };

/** A container that is deleted with its last child (`transient.ts`). Compare it by identity. */
export const transient: Kind = { owner: null, ttl: 0, isContainer: true };

/** A folder of presence (`rooms.ts`). Compare it by identity. */
export const room: Kind = { owner: null, ttl: 0, isContainer: false };

export function isPersistent({ kind }: Znode): boolean {
  return kind === persistent || kind === room;
}

export function kindOf(owner: string | null, ttl: number, isContainer: boolean): Kind {
  return owner === null && ttl === 0 && !isContainer ? persistent : { owner, ttl, isContainer };
}

/**
 * Exists after the first child was created. `descendants` and `bytes` cover all znodes below;
 * `creations` never decreases.
 */
export class ParentState {
  kind: Kind;
  children: SortedList<Znode> = siblings();
  pzxid: number;
  cversion = 0;
  creations = 0;
  size = 0;
  descendants = 0;
  bytes = 0;

  constructor(pzxid: number, kind: Kind) {
    this.pzxid = pzxid;
    this.kind = kind;
  }
}

/** The start of 2020, so that seconds are small integers until 2088. */
const firstSecond = 1_577_836_800;

export class Znode {
  readonly name: string;
  parent: Znode | null;
  #value: KeptValue;
  acl: Acl;
  #kind: Kind | ParentState;
  readonly creator: Creator | null;
  readonly czxid: number;
  mzxid: number;
  /** Small integers are stored in the object itself. `#milliseconds` is for both times. */
  readonly #ctimeSeconds: number;
  #mtimeSeconds: number;
  #milliseconds: number;
  version = 0;
  aversion = 0;

  constructor(born: {
    name: string;
    parent: Znode | null;
    value: Value | null;
    acl: Acl;
    zxid: number;
    time: number;
    kind: Kind;
    creator: Creator | null;
  }) {
    this.name = born.name;
    this.parent = born.parent;
    this.#value = toKept(born.value);
    this.acl = born.acl;
    this.#kind = born.kind;
    this.creator = born.creator;
    this.czxid = born.zxid;
    this.mzxid = born.zxid;
    const seconds = Math.floor(born.time / 1_000);
    this.#ctimeSeconds = seconds - firstSecond;
    this.#mtimeSeconds = this.#ctimeSeconds;
    this.#milliseconds = (born.time - seconds * 1_000) * 1_001;
  }

  get kind(): Kind {
    return this.#kind instanceof ParentState ? this.#kind.kind : this.#kind;
  }

  set kind(kind: Kind) {
    if (this.#kind instanceof ParentState) this.#kind.kind = kind;
    else this.#kind = kind;
  }

  get parentState(): ParentState | null {
    return this.#kind instanceof ParentState ? this.#kind : null;
  }

  get value(): Value | null {
    return fromKept(this.#value);
  }

  set value(value: Value | null) {
    this.#value = toKept(value);
  }

  get dataLength(): number {
    return keptBytes(this.#value);
  }

  get ctime(): number {
    return (this.#ctimeSeconds + firstSecond) * 1_000 + Math.floor(this.#milliseconds / 1_000);
  }

  get mtime(): number {
    return (this.#mtimeSeconds + firstSecond) * 1_000 + (this.#milliseconds % 1_000);
  }

  set mtime(time: number) {
    const seconds = Math.floor(time / 1_000);
    this.#mtimeSeconds = seconds - firstSecond;
    this.#milliseconds += time - seconds * 1_000 - (this.#milliseconds % 1_000);
  }

  get pzxid(): number {
    return this.parentState?.pzxid ?? this.czxid;
  }

  get cversion(): number {
    return this.parentState?.cversion ?? 0;
  }

  get creations(): number {
    return this.parentState?.creations ?? 0;
  }

  get numChildren(): number {
    return this.parentState?.size ?? 0;
  }

  get descendants(): number {
    return this.parentState?.descendants ?? 0;
  }

  get subtreeBytes(): number {
    return this.dataLength + (this.parentState?.bytes ?? 0);
  }

  get children(): SortedList<Znode> | null {
    return this.parentState?.children ?? null;
  }

  child(name: string): Znode | undefined {
    return this.parentState?.children.get(name);
  }

  becomeParent(): ParentState {
    const known = this.parentState;
    if (known !== null) return known;
    const created = new ParentState(this.czxid, this.kind);
    this.#kind = created;
    return created;
  }
}

function siblings(): SortedList<Znode> {
  return new SortedList(compareName);
}

function compareName(name: string, znode: Znode): number {
  return name < znode.name ? -1 : name === znode.name ? 0 : 1;
}

export function statOf(znode: Znode): Stat {
  const { parentState, kind } = znode;
  const stat: { -readonly [Field in keyof Stat]: Stat[Field] } = {
    czxid: znode.czxid,
    mzxid: znode.mzxid,
    pzxid: parentState?.pzxid ?? znode.czxid,
    ctime: znode.ctime,
    mtime: znode.mtime,
    version: znode.version,
    cversion: parentState?.cversion ?? 0,
    aversion: znode.aversion,
    ephemeralOwner: kind.owner,
    dataLength: znode.dataLength,
    numChildren: parentState?.size ?? 0,
  };
  const { ttl, isContainer } = kind;
  // A spread would give each such stat a hidden class of its own, and each lock has two of them.
  if (ttl > 0) stat.ttl = ttl;
  else if (isContainer) stat.container = true;
  return stat;
}

export function pathOf(znode: Znode): string {
  return znode.parent === null ? "/" : joinPath(pathOf(znode.parent), znode.name);
}

/** Without the children. */
export function copyOf(znode: Znode): Znode {
  const { value, kind, czxid: zxid, ctime: time, parentState } = znode;
  const copy = new Znode({ ...znode, value, kind, zxid, time });
  copy.mzxid = znode.mzxid;
  copy.mtime = znode.mtime;
  copy.version = znode.version;
  copy.aversion = znode.aversion;
  if (parentState !== null)
    Object.assign(copy.becomeParent(), { ...parentState, children: siblings() });
  return copy;
}

export function countAbove(znode: Znode, delta: 1 | -1): void {
  const bytes = delta * znode.subtreeBytes;
  for (let above = znode.parent; above !== null; above = above.parent) {
    const parentState = above.becomeParent();
    parentState.descendants += delta;
    parentState.bytes += bytes;
  }
}

export function addBytes(znode: Znode, bytes: number): void {
  if (znode.creator !== null) znode.creator.bytes += bytes;
  for (let above = znode.parent; bytes !== 0 && above !== null; above = above.parent)
    above.becomeParent().bytes += bytes;
}

export function bareZnode(name: string, parent: Znode | null): Znode {
  const znode = new Znode({
    name,
    parent,
    value: null,
    acl: open,
    zxid: 0,
    time: 0,
    kind: persistent,
    creator: null,
  });
  if (parent !== null) parent.becomeParent().size++;
  return znode;
}

/** -1 means any version. */
export function nextVersion(version: number): number {
  const next = version === versionMax ? -versionMax - 1 : version + 1;
  return next === -1 ? 0 : next;
}

/** Takes all children from their parents, so that a znode keeps only its ancestors in memory. */
export function takeApart(root: Znode): void {
  const left = [root];
  while (left.length > 0) {
    const state = left.pop()!.becomeParent();
    for (const child of state.children.after(null)) if (child.children !== null) left.push(child);
    state.children = siblings();
  }
}
