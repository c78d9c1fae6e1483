/**
 * `drained` is sent once when the backlog has fallen below the low-water mark. A silent client is
 * pinged, then closed.
 */
import { type Chunk, changeFrameBytesMax, closeCode, type Frame, framesOf } from "@copse/protocol";
import { backlogBytesLow, type Input } from "@copse/replica";
import { TokenBucket, TurnCount } from "../rates.ts";
import { sendable } from "./sendable.ts";

/** Subscriptions split their frames at the same size. */
const frameUnitsMax = changeFrameBytesMax;
const controlFrames = { perSecond: 100, burst: 1_000 } as const;
/** In one turn of the loop: frames cost time before any budget applies. */
const framesPerTurnMax = 20_000;

/** Incomplete frames are reported in steps of this size. */
const arrivingStep = 65_536;
const reasonBytesMax = 120;

export type Carrier = "websocket" | "http" | "zookeeper";

/** Not called after the close. */
interface SocketControl {
  readonly carrier: Carrier;
  readonly unsentBytes: number;
  ping(): void;
  close(code: number, reason: string): void;
  terminate(): void;
}

/** It must not use the bytes after a call. */
export interface FrameSocket extends SocketControl {
  send(frame: string | Buffer): number;
  sendPiece(text: string | Buffer, isLast: boolean): number;
}

export interface MessageSocket extends SocketControl {
  deliver(chunks: readonly Chunk[]): number;
}

/** Shared by all sockets of a listener. */
export interface SocketHost {
  readonly unsentBytesMax: number;
  readonly submit: (input: Input) => void;
  /** Returns null unless the chunk has gone to the socket before, too. */
  encodeOnce(chunk: Chunk): Buffer | null;
  onClosed(client: ClientSocket): void;
}

export class ClientSocket {
  readonly number: number;
  readonly address: string;
  readonly #socket: FrameSocket | MessageSocket;
  readonly #host: SocketHost;
  #isFull = false;
  #controlFrames: TokenBucket | null = null;
  readonly #frames: TurnCount = new TurnCount(framesPerTurnMax);
  #arriving = 0;
  /** When data were last noticed. */
  #heardAt: number = performance.now();
  #isHeard = false;
  #isAsked = false;
  /** The reason, if a limit has ended the connection. */
  overLimit: string | undefined;
  #phase: "open" | "closing" | "closed" = "open";

  constructor(
    number: number,
    socket: FrameSocket | MessageSocket,
    from: Omit<Extract<Input, { kind: "opened" }>, "kind" | "connection">,
    host: SocketHost,
  ) {
    this.number = number;
    this.address = from.address;
    this.#socket = socket;
    this.#host = host;
    host.submit({ kind: "opened", connection: number, ...from });
  }

  deliver(chunks: readonly Chunk[]): number {
    if (this.#phase !== "open") return 0;
    const socket = this.#socket;
    const backlog = "deliver" in socket ? socket.deliver(chunks) : this.#send(socket, chunks);
    this.#isFull ||= backlog > backlogBytesLow;
    if (backlog > this.#host.unsentBytesMax) this.close(closeCode.tooMuch, "too slow");
    return backlog;
  }

  #send(socket: FrameSocket, chunks: readonly Chunk[]): number {
    const only = chunks[0];
    if (only !== undefined && only.piece !== null)
      return socket.sendPiece(sendable(only.text), only.piece === "last");
    const shared = chunks.length === 1 ? this.#host.encodeOnce(only!) : null;
    if (shared !== null) return socket.send(shared);
    let backlog = 0;
    for (const frame of framesOf(chunks, frameUnitsMax)) {
      // The frame before may have ended the connection.
      if (this.isOpen) backlog = socket.send(sendable(frame));
    }
    return backlog;
  }

  get isOpen(): boolean {
    return this.#phase === "open";
  }

  get carrier(): Carrier {
    return this.#socket.carrier;
  }

  get unsentBytes(): number {
    return this.#phase === "open" ? this.#socket.unsentBytes : 0;
  }

  close(code: number, reason: string): void {
    if (this.#phase !== "open") return;
    this.#phase = "closing";
    if (code === closeCode.tooMuch || code === closeCode.frameTooLarge) this.overLimit = reason;
    this.#socket.close(code, reason.slice(0, reasonBytesMax));
    // Within a frame, the client can't answer a close.
    if (this.#arriving > 0) this.#socket.terminate();
  }

  terminate(): void {
    if (this.#phase !== "closed") this.#socket.terminate();
  }

  arriving(bytes: number): void {
    const rounded = bytes - (bytes % arrivingStep);
    if (rounded === this.#arriving || this.#phase !== "open") return;
    this.heard();
    this.#arriving = rounded;
    this.#host.submit({ kind: "arriving", connection: this.number, bytes: rounded });
  }

  receive(text: Frame | null): void {
    if (!this.#frames.acquire()) return this.terminate();
    if (this.#phase !== "open") return;
    this.heard();
    if (text === null) return this.close(closeCode.binary, "frames must be text");
    this.#host.submit({ kind: "frame", connection: this.number, text });
  }

  heard(): void {
    this.#isHeard = true;
  }

  controlled(): boolean {
    this.heard();
    this.#controlFrames ??= new TokenBucket(controlFrames);
    if (this.#controlFrames.acquire()) return true;
    this.terminate();
    return false;
  }

  look(now: number, silenceMs: number): void {
    if (this.#phase !== "open") return;
    if (this.#isHeard) {
      this.#isHeard = false;
      this.#isAsked = false;
      this.#heardAt = now;
    }
    const silentMs = now - this.#heardAt;
    // A pause of this process may have skipped the time for the ping.
    if (silentMs >= 2 * silenceMs && this.#isAsked) this.terminate();
    else if (silentMs >= silenceMs && !this.#isAsked) {
      this.#isAsked = true;
      this.#socket.ping();
    }
  }

  sent(): void {
    if (this.#phase === "closed" || !this.#isFull || this.#socket.unsentBytes > backlogBytesLow)
      return;
    this.#isFull = false;
    this.#host.submit({ kind: "drained", connection: this.number });
  }

  closed(): void {
    if (this.#phase === "closed") return;
    this.#phase = "closed";
    this.#host.onClosed(this);
    const { overLimit } = this;
    this.#host.submit({ kind: "closed", connection: this.number, ...(overLimit && { overLimit }) });
  }
}
