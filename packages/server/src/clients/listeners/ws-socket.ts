/**
 * One client's WebSocket. `ws` reads its frames, and handles pings and the close. Messages are
 * written to the stream directly, because `ws` would frame and compress them again for each socket.
 *
 * Invariants:
 * - Messages leave in order: while one waits for its compressed form, all later ones wait.
 * - An idle socket has no closures of its own, because a hub has tens of thousands.
 */
import type { EventEmitter } from "node:events";
import type { Duplex } from "node:stream";
import { frameOf as clientFrameOf } from "@copse/buffers";
import type { Chunk } from "@copse/protocol";
import { backlogBytesLow, type Proof } from "@copse/replica";
import { WebSocket } from "ws";
import type { ClientSocket, MessageSocket } from "../client-socket.ts";
import type { ClientSockets } from "../client-sockets.ts";
import type { CompressedValues } from "../compression/compressed-values.ts";
import { type InflatedClient, Inflater } from "../compression/inflater.ts";
import type { Inflations } from "../compression/inflations.ts";
import { unfinishedMessageOf, useInflater } from "./ws-internals.ts";
import {
  bytesOf,
  type FrameBytes,
  frameBits,
  frameOf,
  lengthOf,
  type MessagePart,
  partsOf,
  WsMessage,
} from "./ws-message.ts";
import type { WsOutlet } from "./ws-outlet.ts";

export const closeMsMax = 5_000;
/** The head and mask of a ping or pong. */
const controlBytes = 6;

const policyViolation = 1008;

/**
 * Each fragment costs memory beyond its bytes, so a long message may have more of them. Java's
 * `HttpClient` sends fragments of 16 KiB, and Go's gorilla/websocket of 4 KiB.
 */
export function fragmentsMaxOf(messageBytes: number): number {
  return 64 + Math.floor(messageBytes / 512);
}

export interface WsHost {
  readonly sockets: Pick<ClientSockets, "add">;
  readonly outlet: WsOutlet;
  readonly inflations: Inflations;
}

const owner: unique symbol = Symbol("the WsSocket");

type SharedListener = (data: Buffer, isBinary: boolean) => void;

/** Returns one listener for the emitters of all sockets. */
function toOwner(
  listen: (socket: WsSocket, data: Buffer, isBinary: boolean) => void,
): SharedListener {
  return function (this: { readonly [owner]: WsSocket }, data, isBinary) {
    listen(this[owner], data, isBinary);
  };
}

export class WsSocket implements MessageSocket, InflatedClient {
  static readonly #onMessage = toOwner((socket, data, isBinary) => socket.#receive(data, isBinary));
  static readonly #onPing = toOwner((socket, data) => socket.#controlled(data, true));
  static readonly #onPong = toOwner((socket, data) => socket.#controlled(data, false));
  static readonly #onClose = toOwner((socket) => socket.#client.closed());
  /** `ws` closes the connection itself, with the right code. */
  static readonly #onError = toOwner((socket, error) => {
    if ("code" in error && error.code === "WS_ERR_UNSUPPORTED_MESSAGE_LENGTH")
      socket.#client.overLimit = "the frame is too large";
  });
  static readonly #onData = toOwner((socket, chunk) => socket.#count(chunk));

  readonly #host: WsHost;
  readonly #webSocket: WebSocket;
  readonly #stream: Duplex;
  readonly #client: ClientSocket;
  /** Null if the client gets nothing compressed. */
  readonly #values: CompressedValues | null;
  readonly #isPage: boolean;
  /** The parts of an incomplete message. Empty if they have left as fragments. */
  #begun: MessagePart[] | null = null;
  #waiting: WsMessage[] | null = null;
  #waitingBytes = 0;
  /** Received bytes of messages that end in this chunk, and of one that does not. */
  #ended = 0;
  #arriving = 0;

  constructor(
    host: WsHost,
    webSocket: WebSocket,
    stream: Duplex,
    from: {
      readonly address: string;
      readonly certificate: Proof | null;
      readonly isPage: boolean;
    },
    values: CompressedValues | null,
  ) {
    this.#host = host;
    this.#webSocket = webSocket;
    this.#stream = stream;
    this.#values = values;
    this.#isPage = from.isPage;
    this.#client = host.sockets.add(this, from.address, from.certificate, {
      hasOrigin: from.isPage,
    });
    if (values !== null) useInflater(webSocket, new Inflater(this, host.inflations));
    Object.assign(webSocket as EventEmitter, { [owner]: this })
      .on("message", WsSocket.#onMessage)
      .on("ping", WsSocket.#onPing)
      .on("pong", WsSocket.#onPong)
      .on("close", WsSocket.#onClose)
      .on("error", WsSocket.#onError);
    Object.assign(stream, { [owner]: this }).on("data", WsSocket.#onData);
  }

  get carrier(): "websocket" {
    return "websocket";
  }

  get address(): string {
    return this.#client.address;
  }

  get isOpen(): boolean {
    return this.#client.isOpen;
  }

  get unsentBytes(): number {
    return this.#stream.writableLength + this.#waitingBytes;
  }

  deliver(chunks: readonly Chunk[]): number {
    const first = chunks[0];
    if (first !== undefined && first.piece !== null) this.#sendPiece(first);
    else for (const message of this.#host.outlet.messagesOf(chunks)) this.#send(message);
    return this.unsentBytes;
  }

  #sendPiece({ text, piece, kind }: Chunk): void {
    const parts = partsOf(text);
    const isLast = piece === "last";
    const firstByte = (this.#begun === null ? frameBits.text : 0) | (isLast ? frameBits.final : 0);
    const begun = this.#begun ?? [];
    this.#begun = isLast ? null : begun;
    if (this.#values === null) return this.#write(frameOf(firstByte, parts.map(bytesOf)));
    begun.push(...parts);
    this.#waitingBytes += lengthOf(parts.map(bytesOf));
    if (!isLast) return;
    this.#waitingBytes -= lengthOf(begun.map(bytesOf));
    this.#send(WsMessage.ofParts(begun, kind));
  }

  #send(message: WsMessage): void {
    const frames = this.#framesOf(message);
    if (this.#waiting === null && !(frames instanceof Promise)) return this.#write(frames);
    this.#waitingBytes += message.bytes;
    this.#waiting ??= [];
    if (this.#waiting.push(message) === 1) this.#resume();
  }

  /** A program waits for its reads, usually on a network that is quicker than zlib. */
  #framesOf(message: WsMessage): FrameBytes | Promise<unknown> {
    const values = this.#values;
    const isWanted = values !== null && (this.#isPage || message.isOfSubscription);
    return isWanted ? message.compressed(values) : message.plain;
  }

  #resume(): void {
    const waiting = this.#waiting ?? [];
    for (let message = waiting[0]; message !== undefined; message = waiting[0]) {
      const frames = this.#framesOf(message);
      if (frames instanceof Promise)
        return void frames.then(() => this.#host.outlet.resume(() => this.#resume()));
      waiting.shift();
      this.#waitingBytes -= message.bytes;
      this.#write(frames);
    }
    this.#waiting = null;
    this.#client.sent();
  }

  #write(frames: FrameBytes): void {
    if (this.#webSocket.readyState !== WebSocket.OPEN) return;
    const stream = this.#stream;
    // Only a backlog above the mark must be reported when it has left.
    const isBehind = this.unsentBytes + lengthOf(frames) > backlogBytesLow;
    const onSent = isBehind ? (): void => this.#client.sent() : undefined;
    if (frames.length === 1) return void stream.write(frames[0], onSent);
    stream.cork();
    for (const bytes of frames.slice(0, -1)) stream.write(bytes);
    stream.write(frames.at(-1), onSent);
    stream.uncork();
  }

  ping(): void {
    this.#webSocket.ping();
  }

  close(code: number, reason: string): void {
    for (const { plain } of this.#waiting ?? []) this.#write(plain);
    this.#waiting = null;
    this.#begun = null;
    this.#waitingBytes = 0;
    closeWithin(this.#webSocket, code, reason);
  }

  terminate(): void {
    this.#webSocket.terminate();
  }

  #receive(bytes: Buffer, isBinary: boolean): void {
    this.#ended += bytes.length;
    this.#client.receive(isBinary ? null : clientFrameOf(bytes));
    if (this.#values === null) return;
    // A compressed message comes after its last chunk, and has another length.
    this.#arriving = 0;
    this.#client.arriving(0);
  }

  /** `ws` has handled the chunk's plain messages before this runs. */
  #count({ length }: Buffer): void {
    this.#arriving =
      this.#ended === 0 ? this.#arriving + length : Math.max(0, length - this.#ended);
    this.#ended = 0;
    this.#client.arriving(this.#arriving);
    this.checkFragments();
  }

  checkFragments(): void {
    const { fragments, bytes } = unfinishedMessageOf(this.#webSocket);
    if (fragments > fragmentsMaxOf(bytes))
      this.#client.close(policyViolation, "too many fragments");
  }

  #controlled(data: Buffer, isPing: boolean): void {
    this.#arriving -= controlBytes + data.length;
    if (this.#client.controlled() && isPing) this.#webSocket.pong(data);
  }
}

/** Cuts the connection if the peer does not answer the close. */
export function closeWithin(webSocket: WebSocket, code: number, reason: string): void {
  if (webSocket.readyState === WebSocket.CLOSED) return;
  webSocket.close(code, reason);
  const timer = setTimeout(() => webSocket.terminate(), closeMsMax);
  webSocket.once("close", () => clearTimeout(timer));
}
