/**
 * The open connections, by their gateway's numbers. A connection stays listed after the member has
 * closed it, until the gateway reports the close. A client that hangs up behind its `close` stays
 * listed until its requests are done, so that its session ends.
 */
import { closeCode, connectWaitMs } from "@copse/protocol";
import type { Clock } from "../ports.ts";
import { Connection, type ConnectionHost } from "./connection.ts";
import type { OpenedInput } from "./opened.ts";

export interface ConnectionsState extends ConnectionHost {
  readonly clock: Clock;
  readonly connectWaitMs?: number | undefined;
}

export class Connections implements Iterable<Connection> {
  readonly #open: Map<number, Connection> = new Map();
  /** Connections that may still lack their connect. */
  #fresh: Connection[] = [];
  /** Connections whose client has hung up behind its `close`, with their deadlines. */
  readonly #lingering: Map<Connection, number> = new Map();
  readonly #state: ConnectionsState;

  constructor(state: ConnectionsState) {
    this.#state = state;
  }

  get size(): number {
    return this.#open.size;
  }

  get(number: number): Connection | undefined {
    return this.#open.get(number);
  }

  [Symbol.iterator](): Iterator<Connection> {
    return this.#open.values();
  }

  opened(input: OpenedInput): void {
    const now = this.#state.clock.now();
    const deadline = now + (this.#state.connectWaitMs ?? connectWaitMs);
    const phase = { kind: "awaiting-connect", deadline } as const;
    const connection = new Connection(input.connection, input, phase, now, this.#state);
    this.#open.set(input.connection, connection);
    this.#fresh.push(connection);
  }

  /** Closes the connections that have sent no connect in time. */
  closeUnconnected(): void {
    const now = this.#state.clock.now();
    this.#fresh = this.#fresh.filter((connection) => {
      const { phase } = connection;
      if (phase.kind !== "awaiting-connect") return false;
      if (now >= phase.deadline) connection.close(closeCode.noConnect, "no connect in time");
      return !connection.isClosed;
    });
  }

  /** Returns false unless the client has hung up behind a `close` of its session. */
  linger(connection: Connection): boolean {
    if (connection.isClosed || connection.session === null) return false;
    if (connection.phase.kind !== "closing" && !connection.unanswered.inbox.at(-1)?.endsWithClose)
      return false;
    this.#lingering.set(connection, this.#state.clock.now() + connection.timeoutMs / 3);
    connection.drained();
    return true;
  }

  /** Returns the lingering connections that are done or out of time, each only once. */
  takeLingered(): readonly Connection[] {
    const now = this.#state.clock.now();
    const over = [...this.#lingering]
      .filter(([{ isClosed }, deadline]) => isClosed || now >= deadline)
      .map(([connection]) => connection);
    for (const connection of over) this.#lingering.delete(connection);
    return over;
  }

  closed(number: number): Connection | undefined {
    const connection = this.#open.get(number);
    connection?.end();
    this.#open.delete(number);
    return connection;
  }
}
