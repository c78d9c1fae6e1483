/**
 * Tells clients that their place holds the lock or is gone, and that a job is free, so that they
 * need neither watches nor reads (SPEC.md, part L).
 *
 * Invariants:
 * - Notices belong to a connection, as watches do. A client that has lost its connection asks
 *   again with `awaitTurn`, or reads the queue itself.
 * - While a job is free, every idle worker is told sooner or later. So one that hangs delays the
 *   others by one tick at most, although a job wakes only a few of them at first.
 */
import { chunk, nameOf, parentOf, type Refusal, type Results } from "@copse/protocol";
import {
  type AwaitTurn,
  encodeQueueNotice,
  folderName,
  type NoticeKind,
} from "@copse/protocol/internal";
import type { TxnResult } from "@copse/tree";
import { besides, type Queue, type QueuedZnode, RecentSet } from "@copse/tree/internal";
import type { Connection } from "../connections/connection.ts";
import type { StateTime } from "../order/state-time.ts";
import { Waiters, type WaitersState, type WaitTerms } from "./waiters.ts";
import type { WatchTable } from "./watch-table.ts";

export interface QueueNoticesState extends WaitersState {
  readonly watches: WatchTable;
  readonly time: Pick<StateTime, "peek">;
}

/** Each idle worker that is told sends a txn, and only one gets the job. */
const firstWave = 8;
/** A worker's timer is exact, and a tick is not. But each timer costs a txn, too. */
const timersMax = 4;
/** Further queues have their turn in the next tick. */
const queuesPerTick = 2_000;
/** The client of a place that is forgotten takes it for skipped, and joins the queue again. */
const brokenPlacesMin = 4_096;

export class QueueNotices {
  readonly #state: QueueNoticesState;
  readonly #waiters: Waiters;
  /** The places that another session has deleted, by owner and czxid. Their wait ends. */
  readonly #broken: RecentSet<string> = new RecentSet(brokenPlacesMin, () => 1);
  /** For each queue with a free or delayed job: how many idle workers the next tick tells. */
  readonly #untold: Map<string, number> = new Map();
  /** By a queue's index: the connections whose own timers wait for the end of its next delay. */
  readonly #timers: WeakMap<object, { readonly dueAt: number; readonly of: Set<number> }> =
    new WeakMap();

  constructor(state: QueueNoticesState) {
    this.#state = state;
    this.#waiters = new Waiters(state);
  }

  /** Returns the place that a client's write has just created, and lists it if it has to wait. */
  joined(connection: Connection, { changes }: TxnResult, terms: WaitTerms): void {
    const created = changes.findLast(({ kind }) => kind === "created");
    const place = created && this.#placeAt(created.path);
    if (place !== undefined && this.#isWaiting(place, terms))
      this.#waiters.add(connection, place, terms);
  }

  awaitTurn(connection: Connection, request: AwaitTurn): Results["awaitTurn"]["state"] {
    const place = this.#placeAt(request.path);
    if (place?.znode.czxid !== request.czxid || place.znode.kind.owner !== connection.session?.id)
      return this.#broken.has(`${connection.session?.id} ${request.czxid}`) ? "removed" : "missing";
    connection.hearsQueues = true;
    this.#waiters.remove(place);
    if (!this.#isWaiting(place, request)) return "granted";
    this.#waiters.add(connection, place, request);
    return "waiting";
  }

  forget(connection: Connection): void {
    this.#waiters.forget(connection);
  }

  isOnlyWaiting(connection: Connection): boolean {
    return this.#waiters.isOnlyWaiting(connection);
  }

  #placeAt(path: string): QueuedZnode | undefined {
    const { tree } = this.#state;
    const znode = tree.find(path);
    return znode && tree.queues.placeOf(znode);
  }

  #isWaiting(place: QueuedZnode, { permits }: WaitTerms): boolean {
    if (permits === null || place.lane !== "lock") return place.queue.isBlocked(place);
    return !this.#state.tree.queues.admitted(place.queue, permits).includes(place);
  }

  /** Until the next free job. It counts as a watch, and ends with the connection as one does. */
  addIdle(connection: Connection, queue: string): Refusal | null {
    const { watches, tree } = this.#state;
    const refusal = watches.refusal(connection, [[idleKey(queue), "data"]]);
    if (refusal === null && !connection.isClosed) watches.add(connection, idleKey(queue), "data");
    if (tree.jobs.of(tree.find(queue))?.hasDelays === true && !this.#untold.has(queue))
      this.#untold.set(queue, firstWave);
    return refusal;
  }

  /** Returns true if enough other idle workers have a timer for the queue's next delay. */
  standsBy({ number }: Connection, queue: string): boolean {
    const { tree } = this.#state;
    const jobs = tree.jobs.of(tree.find(queue));
    const dueAt = jobs?.nextDueAt(tree.time);
    if (jobs === undefined || dueAt === undefined) return false;
    if (this.#timers.get(jobs)?.dueAt !== dueAt) this.#timers.set(jobs, { dueAt, of: new Set() });
    const timed = this.#timers.get(jobs)!.of;
    if (timed.size < timersMax) timed.add(number);
    return !timed.has(number);
  }

  applied({ left, changes, author, hasEvicted }: TxnResult): void {
    if (left !== undefined) this.#placesLeft(left, hasEvicted ? undefined : author?.id);
    if (this.#state.watches.size === 0) return;
    let woken = "";
    for (const { kind, path } of changes) {
      if (kind !== "deleted" && kind !== "created") continue;
      const folder = parentOf(path);
      const name = nameOf(folder);
      if (name !== folderName.jobs && (name !== folderName.leases || kind === "created")) continue;
      // A finished job and its lease go together, and free the next job of one group at most.
      if (kind === "deleted" && woken === parentOf(folder)) continue;
      woken = parentOf(folder);
      this.#wake(woken, firstWave);
    }
  }

  tick(): void {
    this.#waiters.tick();
    for (const [queue, most] of [...this.#untold].slice(0, queuesPerTick)) this.#wake(queue, most);
  }

  #placesLeft(left: readonly QueuedZnode[], author: string | undefined): void {
    let earliest: Map<string, QueuedZnode> | undefined;
    let semaphores: Set<string> | undefined;
    for (const place of left) {
      this.#waiters.remove(place);
      if (place.lane === "lease" || place.queue.folder.name === folderName.turns) {
        semaphores ??= new Set();
        semaphores.add(besides(place.queue.path, folderName.turns));
      }
      // A client that deletes its own place knows it.
      const { kind, czxid } = place.znode;
      if (kind.owner !== author) {
        this.#broken.add(`${kind.owner} ${czxid}`);
        this.#tell(place, "removed");
      }
      const key = place.lane + place.queue.path;
      if (this.#queueOf(place) === undefined) continue;
      earliest ??= new Map();
      if (place.order <= (earliest.get(key) ?? place).order) earliest.set(key, place);
    }
    for (const place of earliest?.values() ?? [])
      for (const next of this.#queueOf(place)!.grantedBy(place))
        if (!this.#waiters.awaitsPermit(next)) this.#grant(next, "granted");
    for (const path of semaphores ?? []) {
      const turns = this.#state.tree.queues.at(path);
      for (const next of turns ? this.#waiters.admittedIn(turns) : []) this.#grant(next, "permit");
    }
  }

  #grant(place: QueuedZnode, what: "granted" | "permit"): void {
    this.#waiters.reached(place);
    this.#tell(place, what);
  }

  /** A multi may have emptied the place's queue and begun another at its path. */
  #queueOf({ queue }: QueuedZnode): Queue | undefined {
    return this.#state.tree.queues.at(queue.path);
  }

  #tell({ path, znode }: QueuedZnode, what: NoticeKind): void {
    const connection = this.#state.sessions.connectionOf(znode.kind.owner!);
    if (connection?.hearsQueues === true) send(connection, what, path, znode.czxid);
  }

  #wake(queue: string, most: number): void {
    const { watches, tree, time } = this.#state;
    const key = idleKey(queue);
    this.#untold.delete(queue);
    const jobs = watches.at(key) === undefined ? undefined : tree.jobs.of(tree.find(queue));
    if (jobs?.next(Math.max(tree.time, time.peek())) === undefined) {
      if (jobs?.hasDelays === true) this.#untold.set(queue, firstWave);
      return;
    }
    for (const [connection] of watches.watchersOf(key, most)) {
      watches.remove(connection, key, null);
      send(connection, "job", `${queue}/${folderName.jobs}`);
    }
    if (watches.at(key) !== undefined) this.#untold.set(queue, Number.POSITIVE_INFINITY);
  }
}

/** No znode has this path, so no change fires the watch. */
function idleKey(queue: string): string {
  return `${queue}/${folderName.jobs}/`;
}

function send(connection: Connection, what: NoticeKind, path: string, czxid?: number): void {
  connection.send(chunk(encodeQueueNotice(what, path, czxid)));
}
