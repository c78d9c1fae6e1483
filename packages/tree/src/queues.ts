/**
 * The queues of locks, elections and leases: the ephemerals that have the name of a place, by their
 * parent. This index follows from the znodes, so snapshots do not contain it.
 *
 * Invariants:
 * - Only ephemerals are places. So the folder of one lock never blocks another, whatever its name.
 * - Each lane of a queue is in the order of the numbers, and the queues are sorted by path.
 * - No lookup visits the places that it does not return, because every member runs it.
 */
import { documentIn, joinPath, literalIn, parentOf } from "@copse/protocol";
import { folderName, jobPrefix, laneOf, type QueueLane } from "@copse/protocol/internal";
import { cronStateBytesMax, cronStateIn, jobSuffixIn } from "@copse/protocol/layouts";
import { SortedList } from "./collections/sorted-list.ts";
import type { Znode } from "./znode.ts";

/** `job` is the lease of a job. `foreign` is a place of kazoo or Curator with other names. */
export type ListedLane = QueueLane | "job" | "foreign";

export interface QueuedZnode {
  readonly path: string;
  readonly znode: Znode;
  readonly queue: Queue;
  readonly lane: ListedLane;
  /** Sorts as the number does. */
  readonly order: string;
}

const blockers: Readonly<Record<QueueLane, readonly QueueLane[]>> = {
  lock: ["lock"],
  candidate: ["candidate"],
  read: ["write"],
  write: ["write", "read"],
  lease: [],
};

/** Times are the state's: when the first of them began to wait, and when the last one left. */
export interface GivenUpWaits {
  readonly count: number;
  readonly since: number;
  readonly until: number;
}

/** Waiters that gave up are forgotten if no other follows within this time. */
const givenUpMs = 600_000;
/** Further waiters of a semaphore are admitted when these have taken their permits. */
const admittedMax = 1_024;
const orderDigits = 16;
const numbered = /^(.*[-_])(\d{10}|[1-9]\d{10,15})$/;
const foreignPrefix =
  /^(?:_c_[\da-f-]{36}-|[\da-f]{32}(?:-|__))?(?:r?lock|read|write|lease|__READ|__WRIT)(?:-|__)$/;

export class Queue {
  readonly path: string;
  readonly folder: Znode;
  size = 0;
  /** The time since which the first place is the first; null if that was before the snapshot. */
  heldSince: number | null;
  #givenUp: GivenUpWaits | null = null;
  readonly #lanes: Map<ListedLane, SortedList<QueuedZnode>> = new Map();

  constructor(path: string, folder: Znode, heldSince: number | null) {
    this.path = path;
    this.folder = folder;
    this.heldSince = heldSince;
  }

  count(lane: ListedLane): number {
    return this.#lanes.get(lane)?.size ?? 0;
  }

  first(lane: ListedLane): QueuedZnode | undefined {
    return this.#lanes.get(lane)?.first;
  }

  /** The first places of all lanes, in order. */
  places(most: number): QueuedZnode[] {
    return [...this.#lanes.values()]
      .flatMap((lane) => lane.copyAfter(null, most))
      .sort((one, other) => compareOrder(one.order, other))
      .slice(0, most);
  }

  /** The nearest place for which a new place of this lane waits. */
  blockerOf(lane: QueueLane): QueuedZnode | undefined {
    let nearest: QueuedZnode | undefined;
    for (const blocking of blockers[lane]) {
      const last = this.#lanes.get(blocking)?.last;
      if (last !== undefined && !isBefore(last, nearest)) nearest = last;
    }
    return nearest;
  }

  isBlocked(place: QueuedZnode): boolean {
    const { lane } = place;
    if (lane === "job" || lane === "foreign") return false;
    return blockers[lane].some((blocking) => isBefore(this.first(blocking), place));
  }

  /** A place, and then those behind it in its lane. */
  *from(place: QueuedZnode): Generator<QueuedZnode, undefined> {
    yield place;
    yield* this.#lanes.get(place.lane)!.after(place.order);
  }

  /** The first places of one lane. */
  firstOf(lane: ListedLane, most: number): QueuedZnode[] {
    return this.#lanes.get(lane)?.copyAfter(null, most) ?? [];
  }

  /** The places that waited for `left`, which is gone, and have no other place to wait for. */
  grantedBy(left: QueuedZnode): QueuedZnode[] {
    const { lane } = left;
    if (lane === "lock" || lane === "candidate") {
      const next = this.first(lane);
      return next !== undefined && isBefore(left, next) ? [next] : [];
    }
    const writer = this.first("write");
    if ((lane !== "read" && lane !== "write") || isBefore(writer, left)) return [];
    if (writer !== undefined && !isBefore(this.first("read"), writer)) return [writer];
    const readers: QueuedZnode[] = [];
    if (lane === "read") return readers;
    for (const reader of this.#lanes.get("read")?.after(left.order) ?? []) {
      if (isBefore(writer, reader)) break;
      readers.push(reader);
    }
    return readers;
  }

  /** The client that has waited longest for a lock or a permit. Candidates wait by design. */
  get longestWaiter(): QueuedZnode | undefined {
    const { name, parent: top } = this.folder;
    if (name === folderName.takers) return undefined;
    const [head, next] = this.firstOf("lock", 2);
    // The head of the lock in front of a semaphore waits for a permit.
    if (name === folderName.turns && top?.child(folderName.leases) !== undefined) return head;
    const [writer, nextWriter] = this.firstOf("write", 2);
    if (writer === undefined) return next;
    const reader = this.first("read");
    return earlier(next, isBefore(reader, writer) ? writer : earlier(reader, nextWriter));
  }

  /** The waiters that have left without the lock, while its present holder has held it. */
  givenUp(now: number): GivenUpWaits | null {
    return this.#givenUp !== null && now - this.#givenUp.until < givenUpMs ? this.#givenUp : null;
  }

  /** How long clients have waited: one client, or several that gave up one after the other. */
  waitMs(now: number): number {
    const { since = 0, until = 0 } = this.givenUp(now) ?? {};
    return Math.max(until - since, now - (this.longestWaiter?.znode.ctime ?? now));
  }

  add(place: QueuedZnode): void {
    const lane = this.#lanes.get(place.lane) ?? new SortedList(compareOrder);
    this.#lanes.set(place.lane, lane);
    lane.insert(place.order, place);
    this.size++;
  }

  remove(place: QueuedZnode, time: number): void {
    this.#lanes.get(place.lane)!.delete(place.order);
    this.size--;
    if (place.lane === "lease") this.#givenUp = null;
    for (const lane of this.#lanes.values())
      if (isBefore(lane.first, place)) return this.#noteGivenUp(place, time);
    this.heldSince = time;
    this.#givenUp = null;
  }

  /** A client has left the lock in front of this semaphore. With a permit, it has a newer lease. */
  noteTurnEnded(turn: Znode, time: number): void {
    const newest = this.#lanes.get("lease")?.last;
    if (newest !== undefined && newest.znode.czxid < turn.czxid) this.#countGivenUp(turn, time);
  }

  #noteGivenUp(place: QueuedZnode, time: number): void {
    const { lane, znode } = place;
    const hasWaited = lane !== "candidate" && this.isBlocked(place);
    if (hasWaited && this.folder.name !== folderName.takers) this.#countGivenUp(znode, time);
  }

  #countGivenUp({ ctime }: Znode, time: number): void {
    const { count = 0, since = ctime } = this.givenUp(time) ?? {};
    this.#givenUp = { count: count + 1, since, until: time };
  }
}

export class Queues {
  readonly #queues: SortedList<Queue> = new SortedList((path, { path: other }) =>
    compareText(path, other),
  );
  readonly #places: Map<Znode, QueuedZnode> = new Map();
  /** Only these can have a waiter. */
  readonly contended: Set<Queue> = new Set();
  readonly elections: Set<Queue> = new Set();
  /** The znodes that may belong to a work queue or to owners. Operators find those by them. */
  readonly jobFolders: Set<Znode> = new Set();
  readonly workerFolders: Set<Znode> = new Set();
  /** The znodes that may belong to a cron job, even if it has no worker and so no election. */
  readonly cronFolders: Set<Znode> = new Set();

  get size(): number {
    return this.#queues.size;
  }

  at(path: string): Queue | undefined {
    return this.#queues.get(path);
  }

  after(path: string | null): Generator<Queue, undefined> {
    return this.#queues.after(path);
  }

  placeOf(znode: Znode): QueuedZnode | undefined {
    return this.#places.get(znode);
  }

  /** How many permits of a semaphore are taken. @param folder either of its two folders */
  leasesBeside(folder: string): number {
    return this.at(besides(folder, folderName.leases))?.count("lease") ?? 0;
  }

  /** The waiters of a semaphore for which a permit is free, after one for each waiter ahead. */
  admitted(turns: Queue, permits: number): QueuedZnode[] {
    const free = permits - this.leasesBeside(turns.path);
    return free > 0 ? turns.firstOf("lock", Math.min(free, admittedMax)) : [];
  }

  /** The longest wait for a lock; 0 if nobody waits. */
  waitMsMax(now: number): number {
    let most = 0;
    for (const queue of this.contended) most = Math.max(most, queue.waitMs(now));
    return most;
  }

  /** @param time null while a snapshot is loaded */
  add(path: string, ephemeral: Znode, time: number | null): void {
    const { name, parent } = ephemeral;
    const key = jobSuffixIn(name);
    const [, prefix, number] = numbered.exec(name.slice(0, name.length - key.length)) ?? [];
    const lane = prefix === undefined ? null : listedLaneOf(prefix, parent!.name);
    if (lane === null || parent!.parent === null) return;
    const folder = parentOf(path);
    let queue = this.#queues.get(folder);
    if (queue === undefined) {
      queue = new Queue(folder, parent!, time);
      this.#queues.insert(folder, queue);
    }
    const order = number!.padStart(orderDigits, "0") + prefix + key;
    const place = { path, znode: ephemeral, queue, lane, order };
    this.#places.set(ephemeral, place);
    queue.add(place);
    if (queue.size > 1 || parent!.name === folderName.turns) this.contended.add(queue);
    if (lane === "candidate") this.elections.add(queue);
  }

  remove(ephemeral: Znode, time: number): void {
    const place = this.#places.get(ephemeral);
    if (place === undefined) return;
    this.#places.delete(ephemeral);
    const { queue } = place;
    queue.remove(place, time);
    const isTurn = queue.folder.name === folderName.turns;
    const leases = isTurn ? this.at(besides(queue.path, folderName.leases)) : undefined;
    if (leases !== undefined) {
      leases.noteTurnEnded(ephemeral, time);
      this.contended.add(leases);
    }
    if (queue.size > 0) return;
    this.#queues.delete(queue.path);
    this.contended.delete(queue);
    if (this.elections.delete(queue) && hasCronState(queue.folder))
      this.cronFolders.add(queue.folder);
  }

  /** Called for every znode that enters or leaves the tree. */
  count(znode: Znode, delta: 1 | -1): void {
    const { name } = znode;
    const folders =
      name === folderName.jobs
        ? this.jobFolders
        : name === folderName.workers
          ? this.workerFolders
          : null;
    if (delta > 0) folders?.add(znode);
    else folders?.delete(znode);
    if (delta < 0) this.cronFolders.delete(znode);
    else if (hasCronState(znode)) this.cronFolders.add(znode);
  }
}

function hasCronState({ value, dataLength, creations }: Znode): boolean {
  if (value === null || dataLength > cronStateBytesMax) return false;
  const literal = literalIn(value);
  // Every create passes here, so data is parsed only if it has the key, or may have had workers.
  const isCandidate = typeof literal === "string" ? literal.includes("begun") : creations > 0;
  return isCandidate && cronStateIn(documentIn(value)) !== null;
}

/** The path of the folder with this name beside `folder`. */
export function besides(folder: string, name: string): string {
  return joinPath(parentOf(folder), name);
}

/** The lane that an ephemeral with this name would have in a folder with that name. */
export function laneOfPlace(name: string, folder: string): ListedLane | null {
  const prefix = numbered.exec(name)?.[1];
  return prefix === undefined ? null : listedLaneOf(prefix, folder);
}

function listedLaneOf(prefix: string, folder: string): ListedLane | null {
  if (prefix === jobPrefix) return folder === folderName.leases ? "job" : null;
  return laneOf(prefix) ?? (foreignPrefix.test(prefix) ? "foreign" : null);
}

/** False unless both exist. */
function isBefore(one: QueuedZnode | undefined, other: QueuedZnode | undefined): boolean {
  return one !== undefined && other !== undefined && one.order < other.order;
}

function earlier(
  one: QueuedZnode | undefined,
  other: QueuedZnode | undefined,
): QueuedZnode | undefined {
  return one === undefined || isBefore(other, one) ? other : one;
}

function compareOrder(order: string, place: QueuedZnode): number {
  return compareText(order, place.order);
}

export function compareText(one: string, other: string): number {
  return one < other ? -1 : one === other ? 0 : 1;
}
