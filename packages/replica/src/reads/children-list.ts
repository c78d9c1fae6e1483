/**
 * A znode's children for one reply.
 *
 * Invariant: names and stats are read at once, in one state. Encoding takes several times as long,
 * and is divided into turns.
 */

import {
  type Children,
  type ChildrenWriter,
  type Fields,
  type Refusal,
  refuse,
  reservedRoot,
  type Stat,
  serverFrameBytesMax,
  type TurnLeft,
  type WrittenStat,
} from "@copse/protocol";
import { statOf, type Tree, type Znode } from "@copse/tree";
import { reservedKindAt } from "@copse/tree/internal";
import type { Reader } from "./reader.ts";
import { type PageStart, pageStartOf, shownChildren } from "./shown-children.ts";
import type { SlicedWriter } from "./sliced-read.ts";
import { folded } from "./value-match.ts";

/** Items of one request: about 1 ms to read. */
export const listedMax = 100_000;
/** A name costs one, a name with its stat ten. */
export class ListBudget {
  left: number = listedMax;
}

/** UTF-16 units. */
const pageUnits = 2_097_152;
/** Costs relative to a name. */
const statCost = 10;
const ruleCost = 5;
const offsetCost = 1_000;
/** Names encoded between two reads of the clock. */
const namesPerLook = 512;

export class ChildrenList implements SlicedWriter {
  readonly #read: Children;
  readonly #stat: WrittenStat;
  readonly #list: ChildrenWriter;
  /** Only the names are used later; they never change. */
  readonly #znodes: readonly Pick<Znode, "name">[];
  readonly #stats: readonly Stat[];
  /** True if rules or a filter may hide names. The page then contains where the next one begins. */
  readonly #isFiltered: boolean;
  /** True if there are more children than were read. */
  readonly #isCut: boolean;
  readonly #start: PageStart | undefined;
  #next = 0;

  constructor(
    tree: Tree,
    znode: Znode,
    read: Children,
    stat: WrittenStat,
    reader: Reader,
    budget: ListBudget,
  ) {
    this.#read = read;
    this.#stat = stat;
    this.#list = reader.replies.children();
    this.#isFiltered =
      read.contains !== undefined ||
      tree.rules !== null ||
      read.path === reservedRoot ||
      reservedKindAt(read.path) !== undefined;
    const { limit, stats } = read;
    const most = limit === null || read.contains !== undefined ? listedMax : limit;
    const cost = stats ? statCost : this.#isFiltered ? ruleCost : 1;
    const count = Math.max(0, Math.min(most, Math.ceil(budget.left / cost)));
    if (read.offset !== undefined && count > 0) {
      this.#start = pageStartOf(tree, znode, read, reader);
      this.#read = { ...read, after: this.#start.after };
      budget.left -= offsetCost;
    }
    const { znodes: looked, checks } =
      count === 0
        ? { znodes: [], checks: 0 }
        : shownChildren(tree, znode, this.#read, reader, count + 1);
    this.#isCut = count === 0 ? znode.numChildren > 0 : looked.length > count;
    if (this.#isCut) looked.pop();
    budget.left -= Math.max(looked.length * cost, Math.min(checks, znode.numChildren) * ruleCost);
    this.#znodes = looked;
    this.#stats = stats ? looked.map(statOf) : [];
  }

  write(turn: TurnLeft): Fields | Refusal | null {
    const { limit, path, stats, after } = this.#read;
    const list = this.#list;
    const wanted = this.#read.contains && folded(this.#read.contains);
    if (this.#isCut && limit === null) return tooMany(path);
    while (this.#next < this.#znodes.length) {
      if (limit !== null && (list.count >= limit || list.units > pageUnits)) return this.#page();
      if (list.units > serverFrameBytesMax) return tooMany(path);
      const { name } = this.#znodes[this.#next]!;
      const isWanted =
        wanted === undefined ||
        folded(name).includes(wanted) ||
        (this.#read.folders === true && (this.#stats[this.#next]?.numChildren ?? 0) > 0);
      if (isWanted) list.add(name, stats ? this.#stats[this.#next] : undefined);
      if (++this.#next % namesPerLook === 0 && turn.isOver) return null;
    }
    return this.#isCut ? this.#page(after) : list.end(this.#stat, false, null, this.#start);
  }

  /** Ends a page that is not the last. */
  #page(after: string | null = this.#read.after): Fields {
    const looked = this.#next === 0 ? after : this.#znodes[this.#next - 1]!.name;
    return this.#list.end(this.#stat, true, this.#isFiltered ? looked : null, this.#start);
  }
}

function tooMany(path: string): Refusal {
  return refuse("TOO_LARGE", "too many children for one reply; ask for pages", path);
}
