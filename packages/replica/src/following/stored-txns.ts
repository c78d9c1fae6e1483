/**
 * The changes of txns as a queue, oldest first.
 *
 * Most txns have one or two changes, which are stored field by field in rings. An object for each
 * change and its stat would live long enough for the garbage collector to copy it twice. That costs
 * 8 % more CPU for a write of 10 kB, and 3 % for a create (`pnpm bench --equal-work`).
 */
import { fromKept, type KeptValue, type Stat, toKept } from "@copse/protocol";
import { type Acl, type Change, open } from "@copse/tree";

export interface TxnChanges {
  readonly zxid: number;
  readonly changes: readonly Change[];
}

export interface TxnReader {
  /** The zxid before the first of them; null if they are all. */
  readonly floor: number | null;
  next(): TxnChanges | null;
  /** Must be called if not all txns are read. */
  close(): void;
}

interface Reading {
  /** Txns that were dropped before they were read. */
  readonly dropped: (TxnChanges | null)[];
  readDropped: number;
  read: number;
  left: number;
}

/** Offsets of a change's numbers in `#numbers`. */
const zxidAt = 0;
/** Offsets at a txn's first change. */
const lengthAt = 1;
const countAt = 2;
const bytesAt = 3;
const flagsAt = 4;
const statAt = 5;
const numbersEach = 16;

const hasStat = 1;
const isContainer = 2;
const isEphemeral = 4;

const capacityMin = 64;
/** A txn with more changes takes one place, and stays an object. */
const fewMax = 8;

export class StoredTxns {
  /** A power of two. */
  #capacity = 0;
  #first = 0;
  #length = 0;
  #txns = 0;
  #numbers: Float64Array = new Float64Array(0);
  #kinds: Change["kind"][] = [];
  #paths: string[] = [];
  #values: KeptValue[] = [];
  #acls: Acl[] = [];
  #befores: (Acl | null)[] = [];
  #parentAcls: (Acl | null)[] = [];
  #owners: (string | null)[] = [];
  /**
   * Txns as objects, at their first change: large ones, and those that were read, because thousands
   * of clients may resume from them.
   */
  #whole: (TxnChanges | null)[] = [];
  readonly #readings: Set<Reading> = new Set();

  get size(): number {
    return this.#txns;
  }

  get oldestCount(): number {
    return this.#numbers[this.#first * numbersEach + countAt]!;
  }

  get oldestBytes(): number {
    return this.#numbers[this.#first * numbersEach + bytesAt]!;
  }

  get oldest(): TxnChanges {
    return this.#txnAt(this.#first);
  }

  push(zxid: number, changes: readonly Change[], count: number, bytes: number): void {
    if (this.#length + fewMax > this.#capacity)
      this.#grow(Math.max(capacityMin, this.#capacity * 2));
    const at = this.#place(this.#length);
    const isFew = changes.length <= fewMax;
    if (isFew) for (const change of changes) this.#add(change, zxid);
    else {
      this.#whole[at] = { zxid, changes };
      this.#numbers[at * numbersEach + zxidAt] = zxid;
      this.#length++;
    }
    const first = at * numbersEach;
    this.#numbers[first + lengthAt] = isFew ? changes.length : 1;
    this.#numbers[first + countAt] = count;
    this.#numbers[first + bytesAt] = bytes;
    this.#txns++;
  }

  /** Returns the zxid. */
  drop(): number {
    const first = this.#first * numbersEach;
    const length = this.#numbers[first + lengthAt]!;
    if (this.#readings.size > 0)
      for (const reading of this.#readings) this.#keepFor(reading, length);
    for (let index = 0; index < length; index++) {
      const at = this.#place(index);
      this.#paths[at] = "";
      this.#values[at] = null;
      this.#whole[at] = null;
    }
    this.#first = this.#place(length);
    this.#length -= length;
    this.#txns--;
    return this.#numbers[first + zxidAt]!;
  }

  since(zxid: number): readonly TxnChanges[] {
    let low = 0;
    let high = this.#length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.#numbers[this.#place(middle) * numbersEach + zxidAt]! <= zxid) low = middle + 1;
      else high = middle;
    }
    const found: TxnChanges[] = [];
    for (let index = low; index < this.#length;) {
      const at = this.#place(index);
      const txn = this.#txnAt(at);
      this.#whole[at] = txn;
      found.push(txn);
      index += this.#lengthOf(at);
    }
    return found;
  }

  /**
   * Reads the txns of this moment, whatever is added and dropped meanwhile.
   * @param bytesLeftOut leaves out the oldest txns of this size
   */
  reader(bytesLeftOut: number): TxnReader {
    const reading: Reading = { dropped: [], readDropped: 0, read: 0, left: this.#txns };
    let floor: number | null = null;
    for (let bytes = 0; bytes < bytesLeftOut && reading.left > 0; reading.left--) {
      const at = this.#place(reading.read);
      bytes += this.#numbers[at * numbersEach + bytesAt]!;
      floor = this.#numbers[at * numbersEach + zxidAt]!;
      reading.read += this.#lengthOf(at);
    }
    this.#readings.add(reading);
    return {
      floor,
      next: () => this.#next(reading),
      close: () => void this.#readings.delete(reading),
    };
  }

  #next(reading: Reading): TxnChanges | null {
    const { dropped, readDropped } = reading;
    if (readDropped < dropped.length) {
      const txn = dropped[readDropped]!;
      dropped[reading.readDropped++] = null;
      return txn;
    }
    if (reading.left === 0) {
      this.#readings.delete(reading);
      return null;
    }
    const at = this.#place(reading.read);
    reading.read += this.#lengthOf(at);
    reading.left--;
    return this.#txnAt(at);
  }

  #keepFor(reading: Reading, length: number): void {
    if (reading.read > 0) reading.read -= length;
    else if (reading.left > 0) {
      reading.dropped.push(this.oldest);
      reading.left--;
    }
  }

  #lengthOf(first: number): number {
    return this.#numbers[first * numbersEach + lengthAt]!;
  }

  #place(index: number): number {
    return (this.#first + index) & (this.#capacity - 1);
  }

  #add(change: Change, zxid: number): void {
    const { stat } = change;
    const at = this.#place(this.#length++);
    const numbers = this.#numbers;
    let flags = change.isEphemeral ? isEphemeral : 0;
    if (stat !== null) {
      flags |= stat.container === true ? hasStat | isContainer : hasStat;
      writeStat(stat, numbers, at * numbersEach + statAt);
    }
    numbers[at * numbersEach + zxidAt] = zxid;
    numbers[at * numbersEach + flagsAt] = flags;
    this.#kinds[at] = change.kind;
    this.#paths[at] = change.path;
    this.#values[at] = toKept(change.value);
    this.#acls[at] = change.acl;
    this.#befores[at] = change.before;
    this.#parentAcls[at] = change.parentAcl;
    this.#owners[at] = stat === null ? null : stat.ephemeralOwner;
  }

  #txnAt(first: number): TxnChanges {
    const whole = this.#whole[first]!;
    if (whole !== null) return whole;
    const changes: Change[] = [];
    for (let index = 0; index < this.#lengthOf(first); index++)
      changes.push(this.#changeAt((first + index) & (this.#capacity - 1)));
    return { zxid: this.#numbers[first * numbersEach + zxidAt]!, changes };
  }

  #changeAt(at: number): Change {
    const flags = this.#numbers[at * numbersEach + flagsAt]!;
    return {
      kind: this.#kinds[at]!,
      path: this.#paths[at]!,
      value: fromKept(this.#values[at]!),
      stat:
        (flags & hasStat) === 0
          ? null
          : readStat(this.#numbers, at * numbersEach + statAt, this.#owners[at]!, flags),
      acl: this.#acls[at]!,
      before: this.#befores[at]!,
      parentAcl: this.#parentAcls[at]!,
      isEphemeral: (flags & isEphemeral) !== 0,
    };
  }

  #grow(capacity: number): void {
    const first = this.#first;
    const numbers = new Float64Array(capacity * numbersEach);
    numbers.set(this.#numbers.subarray(first * numbersEach));
    const wrapped = this.#numbers.subarray(0, first * numbersEach);
    numbers.set(wrapped, this.#numbers.length - wrapped.length);
    this.#numbers = numbers;
    this.#kinds = unrolled(this.#kinds, first, capacity, "children");
    this.#paths = unrolled(this.#paths, first, capacity, "");
    this.#values = unrolled<KeptValue>(this.#values, first, capacity, null);
    this.#acls = unrolled(this.#acls, first, capacity, open);
    this.#befores = unrolled(this.#befores, first, capacity, null);
    this.#parentAcls = unrolled(this.#parentAcls, first, capacity, null);
    this.#owners = unrolled(this.#owners, first, capacity, null);
    this.#whole = unrolled(this.#whole, first, capacity, null);
    this.#capacity = capacity;
    this.#first = 0;
  }
}

function unrolled<T>(ring: readonly T[], first: number, capacity: number, filler: T): T[] {
  const items = ring.slice(first).concat(ring.slice(0, first));
  while (items.length < capacity) items.push(filler);
  return items;
}

function writeStat(stat: Stat, numbers: Float64Array, at: number): void {
  numbers[at] = stat.czxid;
  numbers[at + 1] = stat.mzxid;
  numbers[at + 2] = stat.pzxid;
  numbers[at + 3] = stat.ctime;
  numbers[at + 4] = stat.mtime;
  numbers[at + 5] = stat.version;
  numbers[at + 6] = stat.cversion;
  numbers[at + 7] = stat.aversion;
  numbers[at + 8] = stat.dataLength;
  numbers[at + 9] = stat.numChildren;
  numbers[at + 10] = stat.ttl ?? 0;
}

function readStat(numbers: Float64Array, at: number, owner: string | null, flags: number): Stat {
  const stat = {
    czxid: numbers[at]!,
    mzxid: numbers[at + 1]!,
    pzxid: numbers[at + 2]!,
    ctime: numbers[at + 3]!,
    mtime: numbers[at + 4]!,
    version: numbers[at + 5]!,
    cversion: numbers[at + 6]!,
    aversion: numbers[at + 7]!,
    ephemeralOwner: owner,
    dataLength: numbers[at + 8]!,
    numChildren: numbers[at + 9]!,
  };
  const ttl = numbers[at + 10]!;
  if (ttl > 0) return { ...stat, ttl };
  return (flags & isContainer) === 0 ? stat : { ...stat, container: true };
}
