/**
 * Writes snapshots, so that the log can be trimmed and a start replays little. One begins when the
 * log since the last is too long in bytes, or in the work of its replay. Both limits grow with the
 * last snapshot, so that a large tree doesn't make writes slow.
 *
 * Invariant: the log is trimmed only after a durable snapshot.
 */
import type { SnapshotReading, SnapshotStore, Wal } from "@copse/log";
import type { Configuration, Part } from "@copse/raft";
import type { Tree } from "@copse/tree";
import type { ChangeBuffer } from "../following/change-buffer.ts";
import { entryBytes, type HeapRoom } from "../heap-room.ts";
import type { Applier } from "../order/applier.ts";
import type { Order, OrderedEntry } from "../order/order.ts";
import type { StateTime } from "../order/state-time.ts";
import type { Clock } from "../ports.ts";
import type { Tally } from "../tally.ts";
import type { Trace } from "../trace.ts";
import { piecesOf, pieceUnits } from "./pieces.ts";
import type { Snapshots } from "./snapshots.ts";

export interface CompactionOptions {
  /** UTF-16 units of log before a snapshot. */
  readonly logBytesMin: number;
  /** The last entry at the start. A snapshot before it would be outdated at once. */
  readonly replayedIndex: number;
  readonly newestTime: number;
}

/**
 * The work of a replay, in steps: a txn and each of its changes is one. The limit is about 20 000
 * lone writes, or 200 000 in batches. Half of that would cost lone writes 7 % of their rate,
 * because each snapshot also has the buffer of changes.
 */
const entrySteps = 18;
const stepsMin = 400_000;
/** A step takes about as long as loading this much of a snapshot. */
const stepBytes = 48;

/**
 * A piece while the heap is tight. A snapshot keeps the old value of each znode that changes before
 * it is written, so it must outrun the writes.
 */
const hurriedUnits = 8 * pieceUnits;

/** Milliseconds of the state's time between the two snapshots after a `forget`. */
const forgettingMs = 300_000;

export interface CompactionState {
  readonly wal: Pick<Wal, "segments" | "endSegment">;
  readonly room: Pick<HeapRoom, "logBytes" | "isTight">;
  readonly endSegment: () => void;
  /** Adds an entry without changes: two snapshots at one entry would be the same file. */
  readonly addEntry: () => void;
  readonly time: Pick<StateTime, "now" | "peek">;
  readonly store: SnapshotStore;
  readonly order: Order;
  readonly tree: Tree;
  readonly buffer: ChangeBuffer;
  readonly applier: Applier;
  readonly measure: <T>(work: () => T) => T;
  readonly trace?: Trace | null;
  readonly tally: Pick<Tally, "writtenSnapshots">;
  readonly clock: Pick<Clock, "now">;
}

export class Compaction implements Snapshots {
  readonly #options: CompactionOptions;
  readonly #state: CompactionState;
  /** Callbacks that wait for a snapshot of the current state. */
  #asked: (() => void)[] = [];
  /** Of the log since the last snapshot. */
  #logBytes = 0;
  #entries = 0;
  /** The applier's count at the last snapshot. */
  #stepsBefore = 0;
  #snapshotBytes = 0;
  snapshots = 0;
  newestTime: number;

  constructor(options: CompactionOptions, state: CompactionState) {
    this.#options = options;
    this.#state = state;
    this.newestTime = options.newestTime;
  }

  note(entry: OrderedEntry): void {
    this.#logBytes += entry.payload.length;
    this.#entries++;
    if (entry.index >= this.#options.replayedIndex) this.#look();
    if (entry.payload === "") this.#saveVoters();
  }

  /** Without its log, a member would count the voters of its snapshot, and might lead alone. */
  #saveVoters(): void {
    const { store, order, tree } = this.#state;
    const { newest } = store;
    if (newest === null || tree.index <= newest.index || tree.index < this.#options.replayedIndex)
      return;
    const votersIn = ({ voters }: Configuration): string => voters.toSorted().join();
    if (votersIn(order.configuration(tree.index)) !== votersIn(newest.configuration)) this.save();
  }

  #look(): void {
    const { store, wal } = this.#state;
    if (store.isWriting || !this.#isLogLong) return;
    // Only whole segments are removed, and a start checks all that remain.
    wal.endSegment();
    this.#begin();
  }

  get #isLogLong(): boolean {
    const { applier, room } = this.#state;
    const steps = this.#entries * entrySteps + applier.steps - this.#stepsBefore;
    return (
      steps >= Math.max(stepsMin, this.#snapshotBytes / stepBytes) ||
      this.#logBytes >= Math.max(this.#options.logBytesMin, this.#snapshotBytes) ||
      this.#logBytes + this.#entries * entryBytes >= room.logBytes
    );
  }

  /**
   * Does nothing while one is written.
   * @param configuration the members, if the engine does not know them yet
   */
  save(configuration?: Configuration, done?: () => void): void {
    if (!this.#state.store.isWriting) this.#begin(configuration, done);
  }

  /**
   * Two snapshots are kept, each with the log since. So forgotten data is gone from the disk after
   * the second one that includes its whole log segment.
   */
  tick(): void {
    this.#saveVoters();
    const { store, wal, tree, time, endSegment, addEntry } = this.#state;
    const { forgottenIndex } = tree.history;
    if (forgottenIndex === 0 || store.isWriting) return;
    // That index is one of another engine's log: the data was never on this disk.
    if (forgottenIndex > tree.index) return;
    const later = wal.segments.find(({ firstIndex }) => firstIndex > forgottenIndex);
    if (later === wal.segments[0] && forgottenIndex <= store.oldestKept) return;
    if (later === undefined) return endSegment();
    const segmentEnd = later.firstIndex - 1;
    const newest = store.newest?.index ?? 0;
    if (newest < segmentEnd) {
      if (tree.index >= segmentEnd) this.#begin();
    } else if (time.peek() - this.newestTime < forgettingMs) return;
    else if (newest === tree.index) addEntry();
    else this.#begin();
  }

  /** Frees half of the buffer at once, and the log in memory after a new snapshot. */
  relieve(): void {
    this.#state.buffer.shed();
    this.save();
  }

  fresh(open: (reading: SnapshotReading) => void): void {
    const { store, tree } = this.#state;
    if (!store.isWriting && store.newest?.index === tree.index) return open(store.open());
    this.#asked.push(() => open(store.open()));
    if (!store.isWriting) this.#begin();
  }

  #begin(given?: Configuration, done?: () => void): void {
    const { store, order, tree, buffer, applier, measure, clock } = this.#state;
    this.#logBytes = 0;
    this.#entries = 0;
    this.#stepsBefore = applier.steps;
    const asked = this.#asked;
    this.#asked = [];
    const pieces = piecesOf(tree, buffer);
    const { index, time } = tree;
    const { term } = applier;
    const configuration = given ?? order.configuration(index);
    const from = clock.now();
    const measuredPiece = (): Part | null =>
      measure(() => pieces.lend(this.#state.room.isTight ? hurriedUnits : pieceUnits));
    store.write({ index, term, configuration }, measuredPiece, (bytes) => {
      pieces.close();
      this.#snapshotBytes = bytes;
      this.snapshots++;
      this.#state.tally.writtenSnapshots.note(clock.now() - from);
      this.#state.trace?.tell({ kind: "snapshot-taken", index });
      this.newestTime = time;
      if (done === undefined) order.trim(index);
      else done();
      for (const next of asked) next();
      if (this.#asked.length > 0 && !store.isWriting) this.#begin();
      else this.#look();
    });
  }
}
