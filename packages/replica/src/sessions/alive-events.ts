/**
 * Sends the event `alive` to the readers that have asked for it (SPEC.md, S17), so that they need
 * no pings. Each ping wakes the process for one client; these events are one message for hundreds.
 * An idle page then costs little more than this write and its pong, and the rules for silence
 * (C15) allow no fewer of those.
 *
 * Invariant: a tick visits only connections that are due, and a limited number of them.
 */
import { type Chunk, chunk } from "@copse/protocol";
import { encodeAliveEvent, withKind } from "@copse/protocol/internal";
import type { Tree } from "@copse/tree";
import type { Connection } from "../connections/connection.ts";
import type { Clock } from "../ports.ts";

/** The client package pings after 10 s without one. */
const periodMs = 9_000;
/**
 * After a pause of the process a whole crowd is due, and would stay in step. This is enough for
 * 70 000 readers; one that gets its event late pings.
 */
const eventsPerTickMax = 2_048;

export interface AliveEventsState {
  readonly tree: Tree;
  readonly clock: Clock;
}

export class AliveEvents {
  readonly #state: AliveEventsState;
  /** In the order of their `askedAt`. */
  readonly #readers: Set<Connection> = new Set();

  constructor(state: AliveEventsState) {
    this.#state = state;
  }

  add(connection: Connection, now: number = this.#state.clock.now()): void {
    connection.askedAt = now;
    this.#readers.add(connection);
  }

  forget(connection: Connection): void {
    this.#readers.delete(connection);
  }

  tick(now: number): void {
    let event: Chunk | null = null;
    let left = eventsPerTickMax;
    for (const connection of this.#readers) {
      if (now - connection.askedAt < periodMs || left-- === 0) return;
      this.forget(connection);
      this.add(connection, now);
      event ??= withKind(chunk(encodeAliveEvent(this.#state.tree.zxid)), "alive");
      connection.send(event);
    }
  }
}
