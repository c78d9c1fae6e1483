/**
 * The subscriptions that still need their state, and the order in which they get its pieces.
 *
 * Invariants:
 * - Identities and addresses take turns, then the connections of each, then their subscriptions.
 * - A look costs the same for a connection with one subscription and with thousands.
 */
import type { Connection } from "../connections/connection.ts";
import { FairQueue } from "../fair-queue.ts";
import type { Subscription } from "./subscription.ts";

/** States that one connection receives at a time. Its other subscriptions hold no view. */
const streamsMax = 8;

type Lines = Readonly<Record<"streaming" | "dropped", Set<Subscription>>>;

export class Unsettled {
  readonly #lines: Map<Connection, Lines> = new Map();
  readonly #connections: FairQueue<object, Connection> = new FairQueue();

  get isEmpty(): boolean {
    return this.#lines.size === 0;
  }

  mayStream(connection: Connection): boolean {
    return (this.#lines.get(connection)?.streaming.size ?? 0) < streamsMax;
  }

  /** True if it waits for as many states as it may receive at a time, or for more. */
  wantsMany(connection: Connection): boolean {
    const lines = this.#lines.get(connection);
    return lines !== undefined && lines.streaming.size + lines.dropped.size >= streamsMax;
  }

  /** Puts it at the end of the line for its present state. A live one is in no line. */
  place(subscription: Subscription): void {
    const { connection, state } = subscription;
    let lines = this.#lines.get(connection);
    if (lines === undefined) {
      if (state.kind === "live") return;
      lines = { streaming: new Set(), dropped: new Set() };
      this.#lines.set(connection, lines);
      this.#connections.add(connection.owner, connection);
    }
    lines.streaming.delete(subscription);
    lines.dropped.delete(subscription);
    if (state.kind !== "live") lines[state.kind].add(subscription);
    else if (lines.streaming.size + lines.dropped.size === 0) {
      this.#lines.delete(connection);
      this.#connections.delete(connection);
    }
  }

  /** Returns the first that fits, among those that are next on their connections. */
  find(fits: (subscription: Subscription) => boolean): Subscription | null {
    for (const connection of this.#connections) {
      const { streaming, dropped } = this.#lines.get(connection)!;
      const [[waiting], [begun]] = [dropped, streaming];
      if (waiting !== undefined && streaming.size < streamsMax && fits(waiting)) return waiting;
      if (begun !== undefined && fits(begun)) return begun;
    }
    return null;
  }

  /** Lets all others go first. */
  endTurnOf(subscription: Subscription): void {
    const { connection } = subscription;
    this.place(subscription);
    if (!this.#lines.has(connection)) return;
    this.#connections.take(connection);
    this.#connections.add(connection.owner, connection);
  }
}
