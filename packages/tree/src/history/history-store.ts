/**
 * The changes of persistent znodes, within the limits of the policies. It is replicated state.
 *
 * Invariants:
 * - All members drop the same changes at the same zxid.
 * - The oldest change is dropped first, so the changes of a znode have no gap.
 * - Members free the memory of dropped changes at different times (`tidy`), so no result may depend
 *   on it.
 *
 * Changes are dropped for three reasons: a znode has more than `versions` (`#trimZnode`), a policy
 * has more than `bytes` (`#shrink`, `#fit`), or the heap is nearly full (`shed`).
 */
import { isSameValue, isWithin, utf8Length } from "@copse/protocol";
import { PathTrie } from "../collections/path-trie.ts";
import { ShardedMap } from "../collections/sharded-map.ts";
import type { Znode } from "../znode.ts";
import {
  bytesOfChange,
  droppedChange,
  type HistoryAuthor,
  isDropped,
  isEqualState,
  isKept,
  ZnodeChange,
  ZnodeHistory,
  type ZnodeState,
} from "./change.ts";
import { Coverage } from "./coverage.ts";
import { HistoryReader } from "./history-reader.ts";
import { HistoryTxn } from "./kept-txn.ts";
import type { Policy } from "./policy.ts";
import { type Moment, TxnList } from "./txn-list.ts";

/** `was` or `is` is null if there was no persistent znode. */
export interface ZnodeTransition {
  readonly path: string;
  readonly was: ZnodeState | null;
  readonly is: ZnodeState | null;
}

/** `since` < zxid ≤ `until`. */
export interface HistorySelection {
  readonly path: string;
  readonly isTree: boolean;
  readonly since: number;
  readonly until: number;
}

/** Dropped changes that may always wait to be freed. */
const garbageBytesMax = 262_144;

export class HistoryStore {
  readonly #coverages: PathTrie<Coverage> = new PathTrie();
  #znodes: ShardedMap<ZnodeHistory> = new ShardedMap();
  #txns: TxnList = new TxnList();
  readonly #readers: Set<HistoryReader> = new Set();
  /** Of the newest `forget` entry. Older files may contain forgotten data. */
  forgottenIndex = 0;
  #schemas = 0;
  #count = 0;
  #bytes = 0;
  /** Of dropped changes in `#txns`. */
  #garbage = 0;

  get isOn(): boolean {
    return this.#coverages.size > 0;
  }

  get policies(): number {
    return this.#coverages.size;
  }

  get count(): number {
    return this.#count;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** The nearest policy at or above a path. */
  covering(path: string): Coverage | null {
    let nearest: Coverage | null = null;
    this.#coverages.visitWay(path, (coverage) => {
      nearest = coverage;
    });
    return nearest;
  }

  get hasSchemas(): boolean {
    return this.#schemas > 0;
  }

  withSchemas(path: string): Coverage | null {
    let nearest: Coverage | null = null;
    this.#coverages.visitWay(path, (coverage) => {
      if (coverage.policy.schema !== null) nearest = coverage;
    });
    return nearest;
  }

  policyAt(path: string): Coverage | undefined {
    return this.#coverages.get(path);
  }

  /** At and below a path, sorted. */
  coverages(path: string): readonly Coverage[] {
    const found: Coverage[] = [];
    for (const coverage of this.#coverages.values())
      if (isWithin(coverage.path, path)) found.push(coverage);
    return found.sort((one, other) => (one.path < other.path ? -1 : 1));
  }

  restore(coverage: Coverage): void {
    this.#coverages.set(coverage.path, coverage);
    if (coverage.policy.schema !== null) this.#schemas++;
  }

  /** @param znode undefined if the policy was deleted */
  setPolicy(
    path: string,
    policy: Policy | null,
    zxid: number,
    znode: Pick<Znode, "czxid" | "version"> | undefined,
  ): void {
    const before = this.#coverages.get(path)?.policy.schema ?? null;
    this.#setPolicy(path, policy, zxid);
    const after = policy?.schema ?? null;
    this.#schemas += Number(after !== null) - Number(before !== null);
    if (znode !== undefined) this.#coverages.get(path)?.stamp(znode);
  }

  #setPolicy(path: string, policy: Policy | null, zxid: number): void {
    const own = this.#coverages.get(path);
    if (own !== undefined && policy !== null) return this.#change(own, policy, zxid);
    if (own !== undefined) return this.#remove(own, zxid);
    if (policy === null) return;
    const above = this.covering(path);
    const isCovered = above !== null && above.policy.versions > 0;
    const floor = isCovered ? above.completeAt(path, true) : zxid;
    const added = new Coverage(path, policy, floor);
    this.#coverages.set(path, added);
    if (!isCovered) return;
    added.trimmed = above.trimmed;
    this.#move(above, added);
    this.#trim(added);
  }

  #change(coverage: Coverage, policy: Policy, zxid: number): void {
    const { versions } = coverage.policy;
    coverage.policy = policy;
    if (versions === 0) coverage.raise(zxid);
    else if (policy.versions < versions) this.#trim(coverage);
    else this.#fit(coverage);
  }

  /** Its changes move to the policy above, or are dropped. */
  #remove(own: Coverage, zxid: number): void {
    this.#coverages.delete(own.path);
    const above = this.covering(own.path);
    if (above === null || above.policy.versions === 0) return this.#dropAll(own);
    if (own.policy.versions === 0) return above.addGap(own.path, zxid);
    above.addGap(own.path, own.floor);
    for (const gap of own.gaps) above.addGap(gap.path, gap.zxid);
    above.trimmed = Math.max(above.trimmed, own.trimmed);
    this.#move(own, above);
    this.#trim(above);
  }

  #move(from: Coverage, to: Coverage): void {
    const path = from.path.length > to.path.length ? from.path : to.path;
    to.startAt(Math.min(from.oldest, to.oldest));
    for (const znode of this.#znodes.values()) {
      if (znode.coverage !== from || !isWithin(znode.path, path)) continue;
      znode.coverage = to;
      from.bytes -= znode.bytes;
      to.bytes += znode.bytes;
    }
  }

  /** @param touched sorted by path */
  record(
    zxid: number,
    time: number,
    op: string,
    by: HistoryAuthor,
    why: string | null,
    touched: readonly ZnodeTransition[],
  ): void {
    const whyBytes = why === null ? 0 : utf8Length(why);
    const found = touched.map((one) => this.#changeOf(one, zxid, whyBytes));
    const isPartial = found.includes(null);
    const changes = this.#withoutLarge(
      (isPartial ? found.filter((change) => change !== null) : found) as ZnodeChange[],
      zxid,
    );
    if (changes.every(isDropped)) return;
    const txn = new HistoryTxn(zxid, time, op, by, why, isPartial, changes);
    this.add(txn);
    for (const change of changes) if (!isDropped(change)) this.#limit(change.znode);
    this.tidy();
  }

  /** Returns null if the znode has no history. */
  #changeOf(
    { path, was, is }: ZnodeTransition,
    zxid: number,
    whyBytes: number,
  ): ZnodeChange | null {
    const held = this.#znodes.get(path);
    const coverage = held?.coverage ?? this.covering(path);
    if (coverage === null || coverage.policy.versions === 0) return null;
    const znode = held ?? new ZnodeHistory(path, coverage);
    const last = znode.newest;
    const left = last?.is ?? null;
    // The state after the last change is stored once if the znode still has it.
    const before = isEqualState(left, was) && was?.dueAt === undefined ? left : was;
    const bytes = bytesOfChange(znode.pathBytes, whyBytes, before, is);
    return new ZnodeChange(znode, zxid, before, is, last?.zxid ?? 0, bytes);
  }

  /**
   * If the changes of one txn exceed their policy's limit, drops them and the earlier ones of their
   * znodes.
   */
  #withoutLarge(changes: readonly ZnodeChange[], zxid: number): readonly ZnodeChange[] {
    const [first] = changes;
    if (first === undefined) return changes;
    if (changes.length === 1 && first.bytes <= first.znode.coverage.policy.bytes) return changes;
    const sums = new Map<Coverage, number>();
    for (const { znode, bytes } of changes)
      sums.set(znode.coverage, (sums.get(znode.coverage) ?? 0) + bytes);
    return changes.map((change) => {
      const { znode } = change;
      const { coverage, path } = znode;
      if (sums.get(coverage)! <= coverage.policy.bytes) return change;
      if (znode.changes.length > 0) this.#drop(znode, znode.changes.length);
      coverage.addGap(path, zxid);
      return droppedChange(znode, zxid);
    });
  }

  /** Adds the txn even if that passes the limits of a policy; the caller trims. */
  add(txn: HistoryTxn): void {
    this.#txns.push(txn);
    for (const change of txn.changes) {
      if (isDropped(change)) continue;
      const { znode, bytes } = change;
      if (znode.changes.length === 0) this.#znodes.set(znode.path, znode);
      znode.add(change);
      znode.coverage.bytes += bytes;
      this.#bytes += bytes;
      this.#count++;
    }
  }

  find(path: string): ZnodeHistory | undefined {
    return this.#znodes.get(path);
  }

  /**
   * Removes a znode's former data up to a zxid, and the reasons of those changes.
   * @param present its data stays
   * @param since changes up to this zxid stay as they are
   * @param followsData also from later changes that left this data as it was
   */
  forget(
    path: string,
    until: number,
    present: ZnodeState | null,
    since = 0,
    followsData = false,
  ): void {
    const znode = this.#znodes.get(path);
    if (znode === undefined) return;
    if (this.#readers.size > 0) this.#txns.part();
    const forgotten = (state: ZnodeState | null): ZnodeState | null => {
      if (state === null || state.value === null) return state;
      if (present !== null && isSameValue(state.value, present.value)) return state;
      return { ...state, value: null, isForgotten: true };
    };
    let last = until;
    for (const [at, change] of znode.changes.entries()) {
      const { zxid, previous } = change;
      if (zxid <= since) continue;
      // A later change still has the former data as `was`.
      if (zxid > last && previous > last) return;
      const data = change.was?.value ?? null;
      if (followsData && data !== null && isSameValue(data, change.is?.value ?? null))
        last = Math.max(last, zxid);
      const was = forgotten(change.was);
      const is = zxid > last ? change.is : forgotten(change.is);
      const less = was === change.was ? 0 : replacedBytes(change);
      const left = new ZnodeChange(znode, zxid, was, is, previous, change.bytes - less);
      znode.replace(at, left);
      znode.coverage.bytes -= less;
      this.#bytes -= less;
      const txn = this.#txns.at(zxid)!;
      const changes = txn.changes.map((one) => (one === change ? left : one));
      this.#txns.replace(txn.with(changes, zxid > until ? txn.why : null));
    }
  }

  /** About half of all changes are before this zxid. */
  get middle(): number {
    return this.#txns.middle;
  }

  /** Drops the changes up to a zxid, whatever their policies allow. */
  shed(until: number): void {
    for (const znode of this.#znodes.values()) {
      const count = znode.countUntil(until);
      if (count === 0) continue;
      znode.coverage.raise(znode.changes[count - 1]!.zxid);
      this.#drop(znode, count);
    }
  }

  changesOf(path: string): readonly ZnodeChange[] {
    return this.#znodes.get(path)?.changes ?? [];
  }

  newestOf(path: string): ZnodeChange | undefined {
    return this.#znodes.get(path)?.newest;
  }

  /**
   * True if a kept change may have deleted its znode. A multi can delete a znode and create
   * another, which leaves one change that looks like a new ACL.
   */
  mayHaveDeleted({ zxid, was, is }: ZnodeChange): boolean {
    if (was === null || is === null) return was !== null;
    return was.acl.key !== is.acl.key && this.#txns.at(zxid)?.op === "multi";
  }

  /**
   * Newest first, until `look` returns false. For `isTree`, includes dropped changes of txns with a
   * kept one.
   */
  visit(
    { path, isTree, since, until }: HistorySelection,
    look: (change: ZnodeChange, txn: HistoryTxn) => boolean,
  ): void {
    if (!isTree) {
      const changes = this.changesOf(path);
      for (let at = (this.#znodes.get(path)?.countUntil(until) ?? 0) - 1; at >= 0; at--) {
        const change = changes[at]!;
        if (change.zxid <= since || !look(change, this.#txns.at(change.zxid)!)) return;
      }
      return;
    }
    this.#txns.visit(until, (txn) => {
      if (txn.zxid <= since) return false;
      // Members free the other txns at different times.
      return !txn.changes.some(isKept) || txn.changes.every((change) => look(change, txn));
    });
  }

  /**
   * True if a change after `since` may be missing.
   * @param skipsExcluded subtrees without versions don't count
   */
  isIncomplete(path: string, isTree: boolean, since: number, skipsExcluded = false): boolean {
    const own = this.covering(path);
    const within = (isTree ? this.coverages(path) : []).filter(
      ({ policy }) => !skipsExcluded || policy.versions > 0,
    );
    const covering = own === null ? within : [own, ...within];
    if (covering.some((coverage) => coverage.completeAt(path, isTree) > since)) return true;
    if (!isTree) return this.#droppedOf(path) > since;
    if (!covering.some(({ trimmed }) => trimmed > since)) return false;
    for (const znode of this.#znodes.values())
      if (isWithin(znode.path, path) && znode.changes[0]!.previous > since) return true;
    return false;
  }

  /** Returns the zxid after which no change is missing; null without a policy. */
  completeAt(path: string, isTree: boolean): number | null {
    const coverage = this.covering(path);
    if (coverage === null) return null;
    if (!isTree) return Math.max(coverage.completeAt(path, false), this.#droppedOf(path));
    // An excluded subtree has no changes that could be missing.
    const within = this.coverages(path).filter(({ policy }) => policy.versions > 0);
    let complete = within.reduce(
      (zxid, one) => Math.max(zxid, one.completeAt(path, true), one.trimmed),
      coverage.completeAt(path, true),
    );
    if (coverage.path === path) return Math.max(complete, coverage.trimmed);
    // A policy above the path may have dropped only changes of other znodes.
    if (coverage.trimmed > complete)
      for (const znode of this.#znodes.values())
        if (isWithin(znode.path, path)) complete = Math.max(complete, znode.changes[0]!.previous);
    return complete;
  }

  firstAfter(moment: Moment): HistoryTxn | undefined {
    return this.#txns.firstAfter(moment);
  }

  read(): HistoryReader {
    const reader = new HistoryReader(this.#txns.chunks(), this.#txns.newest?.zxid ?? 0);
    this.#readers.add(reader);
    return reader;
  }

  close(reader: HistoryReader): void {
    this.#readers.delete(reader);
  }

  /** Frees the memory of some dropped changes. It has no effect on the state. */
  tidy(): void {
    if (this.#garbage <= garbageBytesMax + this.#bytes / 2) return;
    this.#garbage -= this.#txns.sweep();
  }

  #droppedOf(path: string): number {
    return this.#znodes.get(path)?.changes[0]?.previous ?? 0;
  }

  /** Applies both limits to all znodes of a policy that has changed. */
  #trim(coverage: Coverage): void {
    if (coverage.policy.versions === 0) return this.#dropAll(coverage);
    for (const znode of this.#znodes.values())
      if (znode.coverage === coverage) this.#trimZnode(znode);
    this.#fit(coverage);
  }

  /** Like `#shrink`, but fast for very many changes. */
  #fit(coverage: Coverage): void {
    if (coverage.bytes <= coverage.policy.bytes) return;
    const cut = this.#cutOf(coverage);
    this.#dropBefore(coverage, cut);
    coverage.startAt(cut);
    this.#shrink(coverage);
  }

  /** Applies both limits after one more change of a znode. */
  #limit(znode: ZnodeHistory): void {
    this.#trimZnode(znode);
    this.#shrink(znode.coverage);
  }

  /** Applies `versions`. */
  #trimZnode(znode: ZnodeHistory): void {
    const { coverage, changes } = znode;
    const excess = changes.length - coverage.policy.versions;
    if (excess <= 0) return;
    coverage.trimmed = Math.max(coverage.trimmed, changes[excess - 1]!.zxid);
    this.#drop(znode, excess);
  }

  /** Applies `bytes`: drops the oldest changes one by one, and continues where it stopped. */
  #shrink(coverage: Coverage): void {
    const { policy } = coverage;
    if (coverage.bytes <= policy.bytes) return;
    this.#txns.visitFrom(coverage.oldest, ({ zxid, changes }) => {
      if (zxid > coverage.oldest) coverage.startAt(zxid);
      for (; coverage.passed < changes.length; coverage.passed++) {
        if (coverage.bytes <= policy.bytes) return false;
        const { znode, isKept } = changes[coverage.passed]!;
        if (!isKept || znode.coverage !== coverage) continue;
        coverage.raise(zxid);
        this.#drop(znode, 1);
      }
      return true;
    });
  }

  /**
   * Returns the newest txn that does not fit into the limit with all later ones. Sums the smaller
   * part of the changes.
   */
  #cutOf(coverage: Coverage): number {
    const excess = coverage.bytes - coverage.policy.bytes;
    const isOldPart = excess < coverage.policy.bytes;
    let left = isOldPart ? excess : coverage.policy.bytes;
    let cut = 0;
    const look = ({ zxid, changes }: HistoryTxn): boolean => {
      cut = zxid;
      for (const { znode, isKept, bytes } of changes)
        if (isKept && znode.coverage === coverage) left -= bytes;
      return isOldPart ? left > 0 : left >= 0;
    };
    if (isOldPart) this.#txns.visitFrom(coverage.oldest, look);
    else this.#txns.visit(Number.POSITIVE_INFINITY, look);
    return cut;
  }

  #dropBefore(coverage: Coverage, zxid: number): void {
    for (const znode of this.#znodes.values()) {
      if (znode.coverage !== coverage) continue;
      const count = znode.countUntil(zxid - 1);
      if (count === 0) continue;
      coverage.raise(znode.changes[count - 1]!.zxid);
      this.#drop(znode, count);
    }
  }

  #dropAll(coverage: Coverage): void {
    if (this.#coverages.size === 0) return this.#clear();
    for (const znode of this.#znodes.values())
      if (znode.coverage === coverage) this.#drop(znode, znode.changes.length);
  }

  #clear(): void {
    this.#znodes = new ShardedMap();
    this.#txns = new TxnList();
    this.#count = 0;
    this.#bytes = 0;
    this.#garbage = 0;
  }

  /** Every change that is dropped passes here, except when the last policy goes. */
  #drop(znode: ZnodeHistory, count: number): void {
    for (const reader of this.#readers) reader.keep(znode);
    const bytes = znode.drop(count);
    znode.coverage.bytes -= bytes;
    this.#bytes -= bytes;
    this.#garbage += bytes;
    this.#count -= count;
    if (znode.changes.length === 0) this.#znodes.delete(znode.path);
  }
}

function replacedBytes({ was, is }: ZnodeChange): number {
  return isSameValue(was?.value ?? null, is?.value ?? null) ? 0 : (was?.value?.bytes ?? 0);
}
