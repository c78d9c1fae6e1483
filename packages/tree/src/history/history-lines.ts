/**
 * The history in a snapshot, as lines after those of the znodes. A state that equals the result of
 * the previous change is written once.
 *
 * Invariant: the lines show the history as it was when the writer was opened, even if it changes
 * meanwhile.
 */

import {
  arrayOf,
  isSameValue,
  type JsonPiece,
  literal,
  literalIn,
  madeValue,
  objectOf,
  type Piece,
} from "@copse/protocol";
import { besideHeap } from "@copse/protocol/internal";
import type { Acl } from "../access/acl.ts";
import { ShardedMap } from "../collections/sharded-map.ts";
import type { Tree } from "../tree.ts";
import type { Znode } from "../znode.ts";
import {
  droppedChange,
  type HistoryAuthor,
  isEqualState,
  isSameAuthor,
  ZnodeChange,
  ZnodeHistory,
  type ZnodeState,
} from "./change.ts";
import { Coverage, type Gap } from "./coverage.ts";
import type { HistoryReader } from "./history-reader.ts";
import type { HistoryStore } from "./history-store.ts";
import { HistoryTxn } from "./kept-txn.ts";
import { policyOf, policyPath } from "./policy.ts";

type Refer = (acl: Acl) => string | number;

const lineUnits = 65_536;
/** Instead of a state: the znode did not exist, or is as its previous change left it. */
const none = 0;
const unchanged = 1;

interface WrittenZnode {
  readonly number: number;
  state: ZnodeState | null;
}

export class HistoryWriter {
  readonly #history: HistoryStore;
  readonly #reader: HistoryReader;
  readonly #lines: Iterator<Piece, undefined>;
  readonly #refer: Refer;
  /** Written once, before the first reference to their number. */
  readonly #authors: Map<string, number> = new Map();
  readonly #znodes: ShardedMap<WrittenZnode> = new ShardedMap();
  #by: HistoryAuthor | null = null;

  constructor(history: HistoryStore, refer: Refer) {
    this.#history = history;
    this.#reader = history.read();
    this.#refer = refer;
    const policies = history
      .coverages("/")
      .map(({ path, floor, trimmed, gaps }) =>
        JSON.stringify({ covers: path, floor, trimmed, gaps }),
      );
    this.#lines = this.#write(policies);
  }

  next(): Piece | null {
    return this.#lines.next().value ?? null;
  }

  close(): void {
    this.#history.close(this.#reader);
  }

  *#write(policies: readonly string[]): Generator<Piece, undefined> {
    yield* policies;
    let txns: Piece[] = [];
    let units = 0;
    for (const txn of this.#reader.txns()) {
      let parts = this.#headOf(txn);
      for (const change of txn.changes) {
        const text = this.#reader.isKept(change) ? this.#encode(change) : literal(change.path);
        parts.push(text);
        units += text.length;
        if (units < lineUnits) continue;
        yield objectOf({ txns: arrayOf([...txns, arrayOf(parts)]) });
        txns = [];
        units = 0;
        parts = this.#headOf(txn);
      }
      if (parts.length > headLength) txns.push(arrayOf(parts));
    }
    if (txns.length > 0) yield objectOf({ txns: arrayOf(txns) });
  }

  #headOf({ zxid, time, op, by, why, isPartial }: HistoryTxn): JsonPiece[] {
    const reason = why === null ? none : literal(why);
    return [zxid, time, literal(op), this.#authorOf(by), reason, isPartial ? 1 : 0];
  }

  /** 0 for the author of the txn before. */
  #authorOf(by: HistoryAuthor): string | number {
    if (this.#by !== null && isSameAuthor(by, this.#by)) return 0;
    this.#by = by;
    const text = JSON.stringify(by);
    const known = this.#authors.get(text);
    if (known !== undefined) return known;
    this.#authors.set(text, this.#authors.size + 1);
    return text;
  }

  #encode({ path, previous, bytes, was, is }: ZnodeChange): Piece {
    const known = this.#znodes.get(path);
    const isLeft = was !== null && isEqualState(known?.state ?? null, was);
    const before = isLeft ? unchanged : was === null ? none : arrayOf(this.#partsOf(was));
    if (known === undefined) this.#znodes.set(path, { number: this.#znodes.size, state: is });
    else known.state = is;
    const parts: JsonPiece[] = [known?.number ?? literal(path), previous, bytes, before];
    if (was?.dueAt !== undefined) parts.push(was.dueAt);
    return arrayOf(is === null ? parts : parts.concat(this.#partsOf(is)));
  }

  #partsOf({ version, value, acl, creations, isForgotten }: ZnodeState): JsonPiece[] {
    const state: JsonPiece[] = [version, creations, isForgotten ? 1 : 0, this.#refer(acl)];
    if (value !== null) state.push(literalIn(value), value.bytes, value.isBase64 ? 1 : 0);
    return state;
  }
}

type HeldState = readonly [
  version: number,
  creations: number,
  isForgotten: 0 | 1,
  acl: number,
  /** Absent for null data, like the rest. */
  text?: string,
  bytes?: number,
  isBase64?: 0 | 1,
];
/** A path for a dropped change. */
type HeldChange =
  | string
  | readonly [
      znode: string | number,
      previous: number,
      bytes: number,
      was: 0 | 1 | HeldState,
      ...isOrDueAt: HeldState | [] | [dueAt: number],
    ];
type HeldTxn = readonly [
  zxid: number,
  time: number,
  op: string,
  by: HistoryAuthor | number,
  why: string | 0,
  isPartial: 0 | 1,
  ...changes: HeldChange[],
];
const headLength = 6;
type HeldLine =
  | {
      readonly covers: string;
      readonly floor: number;
      readonly trimmed: number;
      readonly gaps: readonly Gap[];
    }
  | { readonly txns: readonly HeldTxn[] };

const nowhere = new Coverage("/", { versions: 0, bytes: 0, schema: null }, 0);

interface LoadedZnode {
  readonly history: ZnodeHistory;
  readonly znode: Znode | undefined;
  state: ZnodeState | null;
}

export class HistoryLoader {
  readonly #tree: Tree;
  readonly #aclOf: (reference: number) => Acl;
  readonly #authors: HistoryAuthor[] = [];
  readonly #znodes: LoadedZnode[] = [];
  #by: HistoryAuthor | null = null;
  /** Its other changes may follow. */
  #last: HistoryTxn | null = null;

  constructor(tree: Tree, aclOf: (reference: number) => Acl) {
    this.#tree = tree;
    this.#aclOf = aclOf;
  }

  static isLine(line: object): line is HeldLine {
    return "txns" in line || "covers" in line;
  }

  add(line: HeldLine): void {
    if ("covers" in line) return this.#cover(line);
    for (const held of line.txns) this.#add(held);
  }

  finish(): void {
    if (this.#last !== null) this.#tree.history.add(this.#last);
    this.#last = null;
  }

  #add(held: HeldTxn): void {
    const [zxid, time, op, by, why, isPartial] = held;
    const changes = new Array<ZnodeChange>(held.length - headLength);
    for (let at = 0; at < changes.length; at++)
      changes[at] = this.#changeOf(zxid, held[at + headLength] as HeldChange);
    if (this.#last?.zxid === zxid) {
      this.#last = this.#last.with([...this.#last.changes, ...changes]);
      return;
    }
    this.finish();
    const author = this.#authorOf(by);
    const reason = why === none ? null : why;
    this.#last = new HistoryTxn(zxid, time, op, author, reason, isPartial === 1, changes);
  }

  #authorOf(by: HistoryAuthor | number): HistoryAuthor {
    if (typeof by === "object") this.#authors.push(by);
    if (by !== 0) this.#by = typeof by === "object" ? by : (this.#authors[by - 1] ?? null);
    if (this.#by === null) throw new Error("a snapshot's history has a txn without an author");
    return this.#by;
  }

  #cover(line: Extract<HeldLine, { covers: string }>): void {
    const { covers, floor, trimmed, gaps } = line;
    const znode = this.#tree.find(policyPath(covers));
    const policy = policyOf(znode?.value ?? null);
    if (znode === undefined || policy === null || typeof policy === "string")
      throw new Error(`a snapshot has a history below ${covers}, and no policy for it`);
    const coverage = new Coverage(covers, policy, floor);
    coverage.stamp(znode);
    coverage.trimmed = trimmed;
    coverage.gaps = gaps;
    this.#tree.history.restore(coverage);
  }

  #changeOf(zxid: number, held: HeldChange): ZnodeChange {
    if (typeof held === "string") return droppedChange(new ZnodeHistory(held, nowhere), zxid);
    const [reference, previous, bytes, before] = held;
    const loaded = typeof reference === "number" ? this.#znodes[reference] : this.#open(reference);
    if (loaded === undefined) throw new Error("a snapshot's history has a change without a path");
    const former =
      before === 1 ? loaded.state : before === 0 ? null : this.#stateOf(before, 0, loaded);
    const was = held.length === 5 ? { ...former!, dueAt: held[4] } : former;
    const is = held.length <= 5 ? null : this.#stateOf(held as readonly unknown[], 4, loaded);
    loaded.state = is;
    return new ZnodeChange(loaded.history, zxid, was, is, previous, bytes);
  }

  #open(path: string): LoadedZnode {
    const { history } = this.#tree;
    const coverage = history.covering(path);
    if (coverage === null) throw new Error(`a snapshot has a history of ${path}, and no policy`);
    const znode = this.#tree.find(path);
    const loaded = { history: new ZnodeHistory(path, coverage), znode, state: null };
    this.#znodes.push(loaded);
    return loaded;
  }

  #stateOf(held: readonly unknown[], at: number, { znode }: LoadedZnode): ZnodeState {
    const version = held[at] as number;
    const text = held[at + 4] as string | undefined;
    const value =
      text === undefined ? null : madeValue(text, held[at + 5] as number, held[at + 6] === 1);
    // Data that the znode still has is stored once.
    const isPresent = znode?.version === version && isSameValue(value, znode.value);
    return {
      version,
      value: isPresent ? znode.value : besideHeap(value, this.#tree.texts),
      acl: this.#aclOf(held[at + 3] as number),
      creations: held[at + 1] as number,
      isForgotten: held[at + 2] === 1,
    };
  }
}
