/**
 * A client inside this process, for requests that come over plain HTTP. It has the limits and
 * rights of every other.
 */
import type { Proof } from "@copse/replica";
import type { ClientSocket, FrameSocket } from "../clients/client-socket.ts";
import type { ClientSockets } from "../clients/client-sockets.ts";
import type { HttpExchange } from "../http/http-exchange.ts";

/** A reply or an event of the protocol. */
// biome-ignore lint/suspicious/noExplicitAny: messages of the protocol are JSON
export type InnerMessage = Readonly<Record<string, any>>;

const unavailable: InnerMessage = {
  error: { code: "UNAVAILABLE", message: "the member closed the connection" },
};

export class InnerClient implements FrameSocket {
  readonly carrier = "http";
  readonly #exchange: HttpExchange;
  readonly #client: ClientSocket;
  readonly #closed: () => void;
  readonly #waiting: Map<number, (reply: InnerMessage) => void> = new Map();
  #pieces: string[] = [];
  #isClosed = false;
  #id = 0;
  #replyBytes = 0;
  /** Events that came before `follow`, often in one frame with a reply. */
  readonly #early: (InnerMessage | null)[] = [];
  #receive: ((event: InnerMessage | null) => void) | null = null;

  constructor(sockets: ClientSockets, exchange: HttpExchange, certificate: Proof | null) {
    this.#exchange = exchange;
    const { client, closed } = sockets.add(this, exchange.address, certificate);
    this.#client = client;
    this.#closed = closed;
  }

  get unsentBytes(): number {
    return this.#replyBytes + this.#exchange.unsentBytes;
  }

  /** Call it once the last reply is not needed. */
  used(): void {
    this.#replyBytes = 0;
    this.#client.sent();
  }

  /** An error is part of the reply. */
  ask(message: InnerMessage): Promise<InnerMessage> {
    if (this.#isClosed) return Promise.resolve(unavailable);
    this.used();
    const id = ++this.#id;
    return new Promise((resolve) => {
      this.#waiting.set(id, resolve);
      this.#client.receive(JSON.stringify({ id, ...message }));
    });
  }

  /** Receives all events in order, and null when the connection ends. */
  follow(receive: (event: InnerMessage | null) => void): void {
    this.#receive = receive;
    for (const event of this.#early.splice(0)) receive(event);
  }

  #deliver(event: InnerMessage | null): void {
    if (this.#receive === null) this.#early.push(event);
    else this.#receive(event);
  }

  send(frame: string | Buffer): number {
    for (const message of [JSON.parse(String(frame))].flat() as InnerMessage[]) {
      const answered = this.#waiting.get(message["id"]);
      this.#waiting.delete(message["id"]);
      if (answered === undefined) this.#deliver(message);
      else {
        this.#replyBytes = frame.length;
        answered(message);
      }
    }
    return this.unsentBytes;
  }

  sendPiece(text: string | Buffer, isLast: boolean): number {
    this.#pieces.push(String(text));
    return isLast ? this.send(this.#pieces.splice(0).join("")) : 0;
  }

  ping(): void {
    this.#client.heard();
  }

  close(): void {
    this.#isClosed = true;
    this.#closed();
    for (const answered of this.#waiting.values()) answered(unavailable);
    this.#waiting.clear();
    this.#deliver(null);
  }

  terminate(): void {
    this.close();
  }
}
