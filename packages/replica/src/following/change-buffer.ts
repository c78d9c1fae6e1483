/**
 * The newest changes of all znodes, from which a client that comes back gets those after its zxid.
 * It survives a restart: a snapshot has its newest part, and the replayed log adds to it. Each
 * member keeps its own; it is not part of the state.
 *
 * Invariant: it has every change after `floor`, in the order of zxids. It keeps at least
 * `changesMax`, while their data and ACLs fit in `bytesMax` and the heap has room.
 */

import {
  type AclItem,
  arrayOf,
  encodeStat,
  isSameValue,
  keptValue,
  literal,
  nestedLiteralIn,
  objectOf,
  type Piece,
  type Value,
} from "@copse/protocol";
import { besideHeap } from "@copse/protocol/internal";
import {
  type Acl,
  type AclLine,
  AclLines,
  AclTable,
  type Change,
  open,
  type Tree,
} from "@copse/tree";
import { StoredTxns, type TxnChanges, type TxnReader } from "./stored-txns.ts";

/**
 * Bytes of changes in a snapshot. The log before it has the same data, and long values should not
 * be written twice.
 */
const storedBytesMax = 8_388_608;

/** Must be closed if not all lines are read. */
export type HistoryLines = Generator<Piece, undefined> & { readonly close: () => void };

export class ChangeBuffer {
  readonly #changesMax: number;
  readonly #bytesMax: number;
  #roomBytes = Number.POSITIVE_INFINITY;
  #txns: StoredTxns = new StoredTxns();
  #changes = 0;
  #bytes = 0;
  #floor = 0;
  #acls: Map<Acl, number> = new Map();
  /** Changes of an incomplete zxid, while lines are loaded. */
  #restored: Change[] = [];
  #restoredAcls: RestoredAcls = new RestoredAcls();

  constructor(changesMax: number, bytesMax: number) {
    this.#changesMax = changesMax;
    this.#bytesMax = bytesMax;
  }

  adopt(other: ChangeBuffer): void {
    this.#txns = other.#txns;
    this.#changes = other.#changes;
    this.#bytes = other.#bytes;
    this.#floor = other.#floor;
    this.#acls = other.#acls;
  }

  get floor(): number {
    return this.#floor;
  }

  add(zxid: number, changes: readonly Change[]): void {
    if (changes.length === 0) return;
    const { count, bytes } = weigh(changes);
    this.#txns.push(zxid, changes, count, bytes);
    this.#changes += count;
    this.#bytes += bytes;
    this.#countAcls(changes, 1);
    this.limitTo(this.#roomBytes);
  }

  /** Sets a second limit beside `bytesMax`, until the next call. */
  limitTo(bytes: number): void {
    this.#roomBytes = bytes;
    while (this.#txns.size > 1 && this.#isOverFull()) this.#dropOldest();
  }

  since(zxid: number): readonly TxnChanges[] | null {
    return zxid < this.#floor ? null : this.#txns.since(zxid);
  }

  /**
   * The newest changes as JSON for a snapshot. Later ones don't affect the lines.
   * @param format of the snapshot
   */
  lines(format: number): HistoryLines {
    const txns = this.#txns.reader(Math.max(0, this.#bytes - storedBytesMax));
    const lines = encodeLines(txns.floor ?? this.#floor, txns, new AclLines(format));
    return Object.assign(lines, { close: txns.close });
  }

  /** @param tree the state after the newest change, which shares its values */
  restore(line: Piece, tree: Pick<Tree, "find" | "texts">): void {
    const held = JSON.parse(String(line)) as { floor: number } | AclLine | HeldChanges;
    if ("floor" in held) this.#floor = held.floor;
    else if ("acl" in held) this.#restoredAcls.readAcl(held);
    else {
      for (const change of held.changes)
        this.#restored.push(decodeChange(change, this.#restoredAcls, tree));
      if (held.more === true) return;
      this.add(held.zxid, this.#restored);
      this.#restored = [];
    }
  }

  /** Makes clients that resume from before `zxid` get the whole state. */
  clear(zxid: number): void {
    this.adopt(new ChangeBuffer(0, 0));
    this.#floor = zxid;
  }

  /** Drops the older half of the bytes. */
  shed(): void {
    const half = this.#bytes / 2;
    while (this.#txns.size > 1 && this.#bytes > half) this.#dropOldest();
  }

  #isOverFull(): boolean {
    return (
      this.#changes - this.#txns.oldestCount >= this.#changesMax ||
      this.#bytes > Math.min(this.#bytesMax, this.#roomBytes)
    );
  }

  #dropOldest(): void {
    this.#changes -= this.#txns.oldestCount;
    if (this.#acls.size > 0) this.#countAcls(this.#txns.oldest.changes, -1);
    this.#bytes -= this.#txns.oldestBytes;
    this.#floor = this.#txns.drop();
  }

  #countAcls(changes: readonly Change[], delta: 1 | -1): void {
    for (const { acl, before, parentAcl } of changes) {
      if (acl !== open) this.#countAcl(acl, delta);
      if (before !== null && before !== open) this.#countAcl(before, delta);
      if (parentAcl !== null && parentAcl !== open) this.#countAcl(parentAcl, delta);
    }
  }

  #countAcl(acl: Acl, delta: 1 | -1): void {
    const count = (this.#acls.get(acl) ?? 0) + delta;
    if (count === delta) this.#bytes += acl.bytes;
    if (count > 0) this.#acls.set(acl, count);
    else {
      this.#acls.delete(acl);
      this.#bytes -= acl.bytes;
    }
  }
}

/** Changes of parents' stats don't count. */
function weigh(changes: readonly Change[]): { readonly count: number; readonly bytes: number } {
  let count = 0;
  let bytes = 0;
  for (const { kind, value } of changes) {
    if (kind !== "children") count++;
    if (kind === "created" || kind === "changed") bytes += value?.bytes ?? 0;
  }
  return { count, bytes };
}

/** 0 for the open one, or the number of an earlier line; before format 3, the items. */
type HeldAcl = number | readonly AclItem[];
type HeldValue = Pick<Value, "json" | "bytes"> & { readonly isBase64?: boolean };
type SnapshotChange = Omit<Change, "acl" | "before" | "parentAcl" | "value" | "isEphemeral"> & {
  readonly acl: HeldAcl;
  readonly before: HeldAcl | null;
  readonly parentAcl: HeldAcl | null;
  readonly value: HeldValue | null;
};

interface HeldChanges {
  readonly zxid: number;
  readonly changes: readonly SnapshotChange[];
  /** True if more lines of this zxid follow. */
  readonly more?: boolean;
}

/** UTF-16 units of a line. A txn may need several. */
const lineUnits = 1_048_576;

function* encodeLines(floor: number, txns: TxnReader, acls: AclLines): Generator<Piece, undefined> {
  yield JSON.stringify({ floor });
  const aclLines: string[] = [];
  for (let txn = txns.next(); txn !== null; txn = txns.next()) {
    const { zxid, changes } = txn;
    let texts: Piece[] = [];
    let units = 0;
    for (const change of changes) {
      const text = encodeChange(change, acls, aclLines);
      for (const line of aclLines.splice(0)) yield line;
      if (units + text.length > lineUnits && units > 0) {
        yield objectOf({ zxid, more: true, changes: arrayOf(texts) });
        texts = [];
        units = 0;
      }
      texts.push(text);
      units += text.length;
    }
    yield objectOf({ zxid, changes: arrayOf(texts) });
  }
}

function encodeChange(
  { acl, before, parentAcl, value, kind, path, stat }: Change,
  acls: AclLines,
  lines: string[],
): Piece {
  const refer = (one: Acl | null): string =>
    one === null ? "null" : String(acls.refer(one, (line) => lines.push(line)));
  return objectOf({
    kind: literal(kind),
    path: literal(path),
    stat: stat === null ? "null" : encodeStat(stat),
    value: value === null ? "null" : encodeValue(value),
    acl: refer(acl),
    before: refer(before),
    parentAcl: refer(parentAcl),
  });
}

function encodeValue(value: Value): Piece {
  return objectOf({ bytes: value.bytes, isBase64: value.isBase64, json: nestedLiteralIn(value) });
}

/**
 * Some older builds omit `isBase64`. Base64 has more characters than the data has bytes, text
 * never.
 */
function decodeValue({
  json,
  bytes,
  isBase64 = !json.includes("\\") && bytes < json.length - 2,
}: HeldValue): Value {
  return keptValue(json, bytes, isBase64);
}

/** Equal ACLs share one object. */
class RestoredAcls {
  readonly #table: AclTable = new AclTable();
  readonly #byNumber: Map<number, Acl> = new Map();

  readAcl({ acl, items, default: defaultItems }: AclLine): void {
    this.#byNumber.set(acl, this.#table.of(items, defaultItems ?? null));
  }

  of(held: HeldAcl): Acl {
    if (held === 0) return open;
    if (typeof held === "number") {
      const acl = this.#byNumber.get(held);
      if (acl === undefined) throw new Error("a snapshot's history holds a change before its ACL");
      return acl;
    }
    const acl = this.#table.of(held, null);
    this.#table.count(acl, 1);
    return acl;
  }
}

function decodeChange(
  held: SnapshotChange,
  acls: RestoredAcls,
  tree: Pick<Tree, "find" | "texts">,
): Change {
  const { acl, before, parentAcl, value, path } = held;
  const orNull = (one: HeldAcl | null): Acl | null => (one === null ? null : acls.of(one));
  return {
    ...held,
    value:
      value && besideHeap(shared(decodeValue(value), tree.find(path)?.value ?? null), tree.texts),
    acl: acls.of(acl),
    before: orNull(before),
    parentAcl: orNull(parentAcl),
    isEphemeral: false,
  };
}

/** Returns the znode's own object if the value is equal. */
function shared(value: Value, present: Value | null): Value {
  return isSameValue(present, value) ? present! : value;
}
