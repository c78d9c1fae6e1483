/**
 * The transfers of snapshots: one for each member that lags, and at most one incoming.
 *
 * Invariant: consensus is told the end of every transfer that it has started, so no follower waits
 * forever.
 */
import type { SnapshotPlace, SnapshotStore } from "@copse/log";
import type { MemberId, Message } from "@copse/raft";
import type { PeerMessage } from "../peers/peer-message.ts";
import type { Clock } from "../ports.ts";
import type { Trace } from "../trace.ts";
import { type Restorer, SnapshotReceiving } from "./snapshot-receiving.ts";
import { SnapshotSending } from "./snapshot-sending.ts";

export interface SnapshotExchangeOptions {
  readonly store: SnapshotStore;
  readonly clock: Clock;
  readonly send: (to: MemberId, message: PeerMessage) => void;
  /** Runs a function in a turn of the loop. */
  readonly defer: (run: () => void) => void;
  readonly restorer: (index: number) => Restorer;
  readonly trace?: Trace | null;
  /** Receives the end of each transfer. */
  readonly onSent: (to: MemberId, isTaken: boolean) => void;
  /** Must replace the newest snapshot, because each transfer of it would fail. */
  readonly onUnreadable: () => void;
  /** Receives a durable snapshot. */
  readonly onReceived: (place: SnapshotPlace, message: Message, restorer: Restorer) => void;
}

export class SnapshotExchange {
  readonly #options: SnapshotExchangeOptions;
  readonly #sending: Map<MemberId, SnapshotSending> = new Map();
  #receiving: SnapshotReceiving | null = null;

  constructor(options: SnapshotExchangeOptions) {
    this.#options = options;
  }

  /** `message` adds it to the receiver's log. */
  send(message: Message): void {
    const { to } = message;
    const { store, clock, defer, send, onSent, onUnreadable } = this.#options;
    this.#sending.get(to)?.end(false);
    const reading = store.open();
    const sending = new SnapshotSending({
      reading,
      message: { ...message, snapshot: reading.place },
      clock,
      defer,
      send: (sent) => send(to, sent),
      onUnreadable,
      onEnd: (isTaken) => {
        this.#sending.delete(to);
        this.#options.trace?.tell({
          kind: isTaken ? "snapshot-sent" : "snapshot-lost",
          peer: String(to),
        });
        onSent(to, isTaken);
      },
    });
    this.#sending.set(to, sending);
  }

  /** @param committed a snapshot up to this entry is not needed */
  receive(from: MemberId, received: PeerMessage, committed: number): void {
    switch (received.kind) {
      case "offer":
        return this.#offered(from, received, committed);
      case "piece":
        return this.#from(from, received.index)?.add(received.number, received.text);
      case "end":
        return this.#ended(from, received);
      case "wanted": {
        const sending = this.#sending.get(from);
        if (sending?.index === received.index) sending.wanted(received.number);
        return;
      }
      case "raft":
      case "status":
        return;
    }
  }

  /** @param committed an incoming snapshot up to this entry is not needed */
  tick(committed: number): void {
    for (const sending of [...this.#sending.values()]) sending.tick();
    if (this.#receiving === null || this.#receiving.place.index > committed) return;
    // Another leader had the entries. The half of a state would stay in memory.
    if (!this.#receiving.isOver) this.#receiving.abandon();
    this.#receiving = null;
  }

  lost(member: MemberId): void {
    this.#sending.get(member)?.end(false);
    if (this.#receiving?.from === member) this.#receiving.wasInterrupted = true;
  }

  stopSending(): void {
    for (const sending of [...this.#sending.values()]) sending.end(false);
  }

  #from(from: MemberId, index: number): SnapshotReceiving | undefined {
    return this.#receiving?.from === from && this.#receiving.place.index === index
      ? this.#receiving
      : undefined;
  }

  #offered(
    from: MemberId,
    { index, term, configuration }: Extract<PeerMessage, { kind: "offer" }>,
    committed: number,
  ): void {
    const { store, restorer, send, defer } = this.#options;
    if (index <= committed) return send(from, { kind: "wanted", index, number: -1 });
    if (this.#receiving?.outdates(from, index)) return;
    const present = this.#from(from, index);
    if (present !== undefined && present.place.term === term && !present.isOver)
      return present.ask();
    if (this.#receiving?.isOver === false) this.#receiving.abandon();
    const ports = {
      store,
      restorer: restorer(index),
      send: (message: PeerMessage) => send(from, message),
      defer,
    };
    this.#receiving = new SnapshotReceiving(from, { index, term, configuration }, ports);
    this.#receiving.ask();
  }

  #ended(from: MemberId, { index, number, message }: Extract<PeerMessage, { kind: "end" }>): void {
    const receiving = this.#from(from, index);
    if (receiving === undefined || message === null) return;
    // This member's own snapshot keeps the old state in memory. The sender repeats its end.
    if (receiving.restorer.dropsStateFirst === true && this.#options.store.isWriting) return;
    receiving.end(number, () => {
      if (this.#receiving === receiving) this.#receiving = null;
      this.#options.onReceived(receiving.place, message, receiving.restorer);
      this.#options.send(from, { kind: "wanted", index, number: -1 });
    });
  }
}
