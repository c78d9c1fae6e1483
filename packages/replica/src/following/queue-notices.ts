/**
 * Tells clients that their place holds the lock or is gone, and that a job is free, so that they
 * need neither watches nor reads (SPEC.md, part L).
 *
 * Invariants:
 * - Notices belong to a connection, as watches do. A client that has lost its connection reads the
 *   queue itself.
 * - While a job is free, every idle worker is told sooner or later. So one that hangs delays the
 *   others by one tick at most, although a job wakes only a few of them at first.
 */
import { chunk, nameOf, parentOf, type Refusal } from "@copse/protocol";
import { encodeQueueNotice, folderName, type NoticeKind } from "@copse/protocol/internal";
import type { Tree, TxnResult } from "@copse/tree";
import type { Queue, QueuedZnode } from "@copse/tree/internal";
import type { Connection } from "../connections/connection.ts";
import type { StateTime } from "../order/state-time.ts";
import type { Sessions } from "../sessions/sessions.ts";
import type { WatchTable } from "./watch-table.ts";

export interface QueueNoticesState {
  readonly tree: Tree;
  readonly watches: WatchTable;
  readonly sessions: Pick<Sessions, "connectionOf">;
  readonly time: Pick<StateTime, "peek">;
}

/** Each idle worker that is told sends a txn, and only one gets the job. */
const firstWave = 8;
/** Further queues have their turn in the next tick. */
const queuesPerTick = 2_000;

export class QueueNotices {
  readonly #state: QueueNoticesState;
  /** Queues whose idle workers have yet to hear of a job that is free or delayed. */
  readonly #untold: Set<string> = new Set();

  constructor(state: QueueNoticesState) {
    this.#state = state;
  }

  /** Until the next free job. It counts as a watch, and ends with the connection as one does. */
  addIdle(connection: Connection, queue: string): Refusal | null {
    const { watches, tree } = this.#state;
    const refusal = watches.refusal(connection, [[idleKey(queue), "data"]]);
    if (refusal === null && !connection.isClosed) watches.add(connection, idleKey(queue), "data");
    if (tree.jobs.of(tree.find(queue))?.hasDelays === true) this.#untold.add(queue);
    return refusal;
  }

  applied({ left, changes, author, hasEvicted }: TxnResult): void {
    if (left !== undefined) this.#placesLeft(left, hasEvicted ? undefined : author?.id);
    if (this.#state.watches.size === 0) return;
    for (const { kind, path } of changes) {
      if (kind !== "deleted" && kind !== "created") continue;
      const folder = parentOf(path);
      if (nameOf(folder) === (kind === "deleted" ? folderName.leases : folderName.jobs))
        this.#wake(parentOf(folder), firstWave);
    }
  }

  tick(): void {
    for (const queue of [...this.#untold].slice(0, queuesPerTick))
      this.#wake(queue, Number.POSITIVE_INFINITY);
  }

  #placesLeft(left: readonly QueuedZnode[], author: string | undefined): void {
    let earliest: Map<string, QueuedZnode> | undefined;
    for (const place of left) {
      // A client that deletes its own place knows it.
      if (place.znode.kind.owner !== author) this.#tell(place, "removed");
      const key = place.lane + place.queue.path;
      if (this.#queueOf(place) === undefined) continue;
      earliest ??= new Map();
      if (place.order <= (earliest.get(key) ?? place).order) earliest.set(key, place);
    }
    for (const place of earliest?.values() ?? [])
      for (const next of this.#queueOf(place)!.grantedBy(place)) this.#tell(next, "granted");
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
      if (jobs?.hasDelays === true) this.#untold.add(queue);
      return;
    }
    for (const [connection] of watches.watchersOf(key, most)) {
      watches.remove(connection, key, null);
      send(connection, "job", `${queue}/${folderName.jobs}`);
    }
    if (watches.at(key) !== undefined) this.#untold.add(queue);
  }
}

/** No znode has this path, so no change fires the watch. */
function idleKey(queue: string): string {
  return `${queue}/${folderName.jobs}/`;
}

function send(connection: Connection, what: NoticeKind, path: string, czxid?: number): void {
  connection.send(chunk(encodeQueueNotice(what, path, czxid)));
}
