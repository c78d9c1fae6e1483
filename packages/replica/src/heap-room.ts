/**
 * Divides a member's heap between its state and what it keeps only to save work: the log in memory,
 * the buffer of changes, and entries for edges. These give way before a client is refused.
 *
 * The size of the state is an estimate, so it decides only about speed, never about a refusal.
 */
import type { Tree } from "@copse/tree";

/** Of a znode or a change in the history, without its data. */
const objectBytes = 200;
/** Of an entry in memory, without its payload. */
export const entryBytes = 100;

/** Shares of the heap. */
const cacheShare = 0.02;
const secondStateShare = 0.1;
const startShare = 0.7;
const logShareMin = 0.1;

export class HeapRoom {
  readonly #tree: Tree;
  readonly #heapBytes: number;
  /** The host sets it while the heap has little room. */
  isTight = false;

  constructor(tree: Tree, heapBytes: number = Number.MAX_SAFE_INTEGER) {
    this.#tree = tree;
    this.#heapBytes = heapBytes;
  }

  /** The limit for each of the three caches. They share their long values. */
  get cacheBytes(): number {
    return this.isTight ? this.#heapBytes * cacheShare : Number.POSITIVE_INFINITY;
  }

  /** The limit for the log since the last snapshot, which a start holds beside the state. */
  get logBytes(): number {
    const heap = this.#heapBytes;
    return Math.max(heap * logShareMin, heap * startShare - this.#stateBytes);
  }

  /** True if the state is so small that any other state fits beside it. */
  get fitsSecondState(): boolean {
    return this.#stateBytes <= this.#heapBytes * secondStateShare;
  }

  get #stateBytes(): number {
    const { root, history, acls } = this.#tree;
    const objects = root.descendants + history.count;
    return objects * objectBytes + root.subtreeBytes + history.bytes + acls.bytes;
  }
}
