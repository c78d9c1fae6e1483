/**
 * One WebSocket of a reader: its requests, their replies, and whether it is alive. Anything
 * unexpected ends it, because HTTP then carries on.
 *
 *     connecting → open ⇄ probing, until it is closed
 *
 * Invariant: each request gets one reply, which is an error if the link closes first.
 */
import type { Refusal, SubscriptionChange, SubscriptionPiece } from "@copse/protocol";
import { WebSocket } from "#web-socket";
import type { ClientPorts, Socket, Transport } from "../transport/transport.ts";
import { paceMs, StateTimer, silentMsMax } from "./timing.ts";

export type LinkMessage = Partial<SubscriptionChange & SubscriptionPiece> & {
  readonly id?: number;
  readonly event?: string;
  readonly stale?: true;
  readonly error?: Pick<Refusal, "code">;
};

export type LinkReceiver = (message: LinkMessage) => void;

export interface LinkEvents {
  opened(): void;
  /** Gets each message, after its own receiver. */
  heard: LinkReceiver;
  /** Must close the link. @param wasProbed it has failed just after a change of the network */
  lost(wasProbed: boolean): void;
}

export const plainWebSocket: Transport = (url, events) => {
  const socket = new WebSocket(url, "copse.v1");
  socket.onopen = events.opened;
  socket.onmessage = ({ data }) => events.received(data);
  socket.onclose = socket.onerror = () => events.closed(1006, "");
  // In Node, `close` would wait for a dead peer, and keep the process alive.
  const { terminate = socket.close } = socket as { terminate?: () => void };
  return { send: (text) => socket.send(text), close: () => terminate.call(socket) };
};

export class ReaderLink {
  /** The receivers of changes, by the hub's number of their subscription. */
  readonly subscriptions: Map<number | undefined, LinkReceiver> = new Map();
  readonly #unanswered: Map<number | undefined, LinkReceiver | undefined> = new Map();
  readonly #events: LinkEvents;
  readonly #timer: StateTimer;
  #state: "connecting" | "open" | "probing" | "closed" = "connecting";
  #socket: Socket | undefined;
  #lastId = 0;
  #probeMs = paceMs;

  constructor(url: string, ports: ClientPorts, events: LinkEvents) {
    this.#events = events;
    this.#timer = new StateTimer(ports);
    this.#expectMessage();
    try {
      this.#socket = ports.transport(url, {
        opened: () => this.#connect(ports),
        received: (text) => this.#receive(text),
        closed: this.fail,
      });
    } catch {
      // The host forbids this WebSocket, which is like one that stays silent.
    }
  }

  send(message: object, onReply?: LinkReceiver): void {
    this.#unanswered.set(++this.#lastId, onReply);
    this.#socket?.send(JSON.stringify({ id: this.#lastId, ...message }));
  }

  /**
   * Demands a reply, because a change of the network ends a connection silently. Other messages
   * only extend the wait, because they may have arrived before that change.
   */
  probe(): void {
    if (this.#state !== "open") return;
    this.#state = "probing";
    this.#expectMessage();
    this.send({ op: "ping" }, () => {
      if (this.#state === "closed") return;
      this.#state = "open";
      this.#expectMessage();
    });
  }

  readonly fail = (): void => {
    if (this.#state !== "closed") this.#events.lost(this.#state === "probing");
  };

  close(): void {
    this.#state = "closed";
    this.#timer.clear();
    this.#socket?.close();
    this.#socket = undefined;
    for (const onReply of this.#unanswered.values()) onReply?.({ error: { code: "UNAVAILABLE" } });
  }

  #connect(ports: ClientPorts): void {
    const sentAt = ports.now();
    const terms = { readOnly: true, alive: true, deltas: true, reports: true };
    this.send({ op: "connect", ...terms }, ({ error, stale }) => {
      // A stale member would not hear of changes, but the next member may.
      if (error || stale) return this.fail();
      this.#state = "open";
      this.#probeMs = Math.max(paceMs, 2 * (ports.now() - sentAt));
      this.#events.opened();
    });
  }

  #expectMessage(): void {
    this.#timer.set(this.#state === "probing" ? this.#probeMs : silentMsMax, this.fail);
  }

  #receive(text: string): void {
    if (this.#state === "closed") return;
    this.#expectMessage();
    try {
      for (const message of [JSON.parse(text)].flat()) this.#dispatch(message);
    } catch {
      this.fail();
    }
  }

  /** Any receiver may close the link, and the rest of the frame is then ignored. */
  #dispatch(message: LinkMessage): void {
    const receive = this.#unanswered.get(message.id) ?? this.subscriptions.get(message.sub);
    this.#unanswered.delete(message.id);
    if (this.#state !== "closed") receive?.(message);
    if (this.#state !== "closed") this.#events.heard(message);
  }
}
