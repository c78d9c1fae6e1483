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
import { freeJobOf, type Queue, type QueuedZnode } from "@copse/tree/internal";
import type { Connection } from "../connections/connection.ts";
import type { Sessions } from "../sessions/sessions.ts";
import type { WatchTable } from "./watch-table.ts";

export interface QueueNoticesState {
  readonly tree: Tree;
  readonly watches: WatchTable;
  readonly sessions: Pick<Sessions, "connectionOf">;
}

/** Each idle worker that is told sends a txn, and only one gets the job. */
const firstWave = 8;

export class QueueNotices {
  readonly #state: QueueNoticesState;
  /** Queues whose last job has not woken all idle workers. */
  readonly #partlyTold: Set<string> = new Set();

  constructor(state: QueueNoticesState) {
    this.#state = state;
  }

  /** Until the next free job. It counts as a watch, and ends with the connection as one does. */
  addIdle(connection: Connection, queue: string): Refusal | null {
    const { watches } = this.#state;
    const refusal = watches.refusal(connection, [[idleKey(queue), "data"]]);
    if (refusal === null && !connection.isClosed) watches.add(connection, idleKey(queue), "data");
    return refusal;
  }

  applied({ left, changes, author }: TxnResult): void {
    if (left !== undefined) this.#placesLeft(left, author?.id);
    if (this.#state.watches.size === 0) return;
    for (const { kind, path, isEphemeral } of changes) {
      if (kind !== (isEphemeral ? "deleted" : "created")) continue;
      const folder = parentOf(path);
      if (nameOf(folder) === (isEphemeral ? folderName.leases : folderName.jobs))
        this.#wake(parentOf(folder), firstWave);
    }
  }

  tick(): void {
    for (const queue of [...this.#partlyTold]) this.#wake(queue, Number.POSITIVE_INFINITY);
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
    const { watches, tree } = this.#state;
    const key = idleKey(queue);
    this.#partlyTold.delete(queue);
    if (watches.at(key) === undefined || freeJobOf(tree, queue) === undefined) return;
    for (const [connection] of watches.watchersOf(key, most)) {
      watches.remove(connection, key, null);
      send(connection, "job", `${queue}/${folderName.jobs}`);
    }
    if (watches.at(key) !== undefined) this.#partlyTold.add(queue);
  }
}

/** No znode has this path, so no change fires the watch. */
function idleKey(queue: string): string {
  return `${queue}/${folderName.jobs}/`;
}

function send(connection: Connection, what: NoticeKind, path: string, czxid?: number): void {
  connection.send(chunk(encodeQueueNotice(what, path, czxid)));
}
