/**
 * A client inside this process, for requests that come over plain HTTP and for a new hub's first
 * writes. It has the limits and rights of every other.
 */
import type {
  Op,
  Refusal,
  Reply,
  ReplyOf,
  SubscriptionChange,
  SubscriptionPiece,
  WatchEvent,
} from "@copse/protocol";
import type { Proof } from "@copse/replica";
import type { FrameSocket } from "../client-socket.ts";
import type { HttpExchange } from "../http/http-exchange.ts";
import {
  type InnerConnection,
  type InnerSockets,
  type RequestClock,
  systemRequestClock,
} from "./ports.ts";

export type InnerEvent = WatchEvent | SubscriptionChange | SubscriptionPiece;

export type InnerReply<O extends Op> =
  ReplyOf<O> | { readonly zxid: number; readonly error: Refusal };

type InnerOrigin = Pick<HttpExchange, "address" | "unsentBytes"> &
  Partial<Pick<HttpExchange, "header">>;

const closed: Refusal = { code: "UNAVAILABLE", message: "the member closed the connection" };

export class InnerClient implements FrameSocket {
  readonly carrier = "http";
  readonly clock: RequestClock;
  readonly #origin: InnerOrigin;
  readonly #client: InnerConnection;
  readonly #waiting: Map<number, (reply: Omit<Reply, "id">) => void> = new Map();
  #pieces: string[] = [];
  #isClosed = false;
  #id = 0;
  #pings: NodeJS.Timeout | undefined;
  /** Of the newest reply. */
  zxid = 0;
  #replyBytes = 0;
  /** Events that came before `follow`, often in one frame with a reply. */
  readonly #early: (InnerEvent | null)[] = [];
  #receive: ((event: InnerEvent | null) => void) | null = null;

  constructor(
    sockets: InnerSockets,
    origin: InnerOrigin,
    certificate: Proof | null,
    clock: RequestClock = systemRequestClock,
  ) {
    this.clock = clock;
    this.#origin = origin;
    const hasOrigin = origin.header?.("origin") !== undefined;
    this.#client = sockets.add(this, origin.address, certificate, { hasOrigin });
  }

  get unsentBytes(): number {
    return this.#replyBytes + this.#origin.unsentBytes;
  }

  /** Call it once the last reply is not needed. */
  used(): void {
    this.#replyBytes = 0;
    this.#client.sent();
  }

  /** An error is part of the reply. Fields that are null count as absent. */
  ask<O extends Op>(op: O, fields: object): Promise<InnerReply<O>> {
    if (this.#isClosed) return Promise.resolve({ zxid: this.zxid, error: closed });
    this.used();
    const id = ++this.#id;
    return new Promise((resolve) => {
      this.#waiting.set(id, resolve as (reply: object) => void);
      this.#client.receive(JSON.stringify({ id, op, ...fields }));
    });
  }

  /** Pings until the close, so that the session outlives a slow upload. */
  keepSession(timeoutMs: number): void {
    if (this.#isClosed) return;
    const ping = (): void => this.#client.receive(JSON.stringify({ id: ++this.#id, op: "ping" }));
    this.#pings = setInterval(ping, timeoutMs / 3);
  }

  /** Reads a request's body, which counts for the budgets of received bytes meanwhile. */
  async body(exchange: HttpExchange): ReturnType<HttpExchange["body"]> {
    let arrived = 0;
    const body = await exchange.body((bytes) => {
      arrived += bytes;
      this.#client.arriving(arrived);
    });
    this.#client.arriving(0);
    return body;
  }

  /** Resolves when the connection ends. It takes the place of `follow`. */
  ended(): Promise<Refusal> {
    return new Promise((resolve) => this.follow((event) => event === null && resolve(closed)));
  }

  /** Resolves to true when a watch fires, and to false after the time or the connection's end. */
  watchFires(waitMs: number): Promise<boolean> {
    return new Promise((resolve) => {
      const end = (hasFired: boolean): void => {
        cancel();
        this.#receive = null;
        resolve(hasFired);
      };
      const cancel = this.clock.after(waitMs, () => end(false));
      this.follow((event) => end(event !== null));
    });
  }

  /** Receives all events in order, and null when the connection ends. */
  follow(receive: (event: InnerEvent | null) => void): void {
    this.#receive = receive;
    for (const event of this.#early.splice(0)) this.#deliver(event);
  }

  #deliver(event: InnerEvent | null): void {
    if (this.#receive === null) this.#early.push(event);
    else this.#receive(event);
  }

  send(frame: string | Buffer): number {
    for (const message of [JSON.parse(String(frame))].flat() as object[]) {
      if ("id" in message) this.#answer(message as Reply, frame.length);
      else if ("sub" in message || "path" in message) this.#deliver(message as InnerEvent);
    }
    return this.unsentBytes;
  }

  #answer(reply: Reply, bytes: number): void {
    const answered = this.#waiting.get(reply.id);
    if (answered === undefined) return;
    this.#waiting.delete(reply.id);
    this.#replyBytes = bytes;
    this.zxid = reply.zxid;
    answered(reply);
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
    clearInterval(this.#pings);
    this.#client.closed();
    for (const answered of this.#waiting.values()) answered({ zxid: this.zxid, error: closed });
    this.#waiting.clear();
    this.#deliver(null);
  }

  terminate(): void {
    this.close();
  }
}
