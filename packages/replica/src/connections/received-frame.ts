/**
 * A client's frame, from its arrival until all its requests are answered. Its size counts for that
 * long.
 *
 * Invariant: a frame that waits for a connect or an auth is kept as text, because parsed objects
 * need ten times the memory.
 */
import {
  CutFrame,
  type DecodedFrame,
  decodeFrame,
  type Frame,
  kindOf,
  type RawMessage,
} from "@copse/protocol";
import { longFrameUnits } from "@copse/protocol/internal";

/** Bytes added to those of the text. */
const frameBytesEach = 256;

const ended: DecodedFrame = { messages: [], fault: null };

export class ReceivedFrame {
  readonly bytes: number;
  readonly isThrottled: boolean;
  #frame: Frame;
  #decoded: DecodedFrame | null = null;
  #given = 0;
  #counted = 0;
  /** Counted messages without an answer, plus one until all were returned. */
  #open = 1;

  constructor(frame: Frame, isThrottled: boolean) {
    this.#frame = frame;
    this.bytes = frame.length + frameBytesEach;
    this.isThrottled = isThrottled;
  }

  get isUnread(): boolean {
    return this.#decoded === null;
  }

  /** True if only its first message was returned. */
  get isFirst(): boolean {
    return this.#given === 1;
  }

  /** The reason why the connection must close after its messages. */
  get fault(): string | null {
    return this.#decode().fault;
  }

  get isEmpty(): boolean {
    return this.#decode().messages.length === 0;
  }

  get hasNext(): boolean {
    return this.#given < this.#decode().messages.length;
  }

  /** The message that `next` will return. */
  get following(): RawMessage | null {
    return this.#decode().messages[this.#given] ?? null;
  }

  /** False for a long frame that waits to be decoded, because that would take a whole turn. */
  get endsWithClose(): boolean {
    if (this.isUnread && this.bytes > longFrameUnits) return false;
    return this.#decode().messages.at(-1)?.members["op"] === "close";
  }

  /** The remaining writes that are not counted yet. They are answered in a later turn. */
  get writesLeft(): number {
    let count = 0;
    const { messages } = this.#decode();
    for (let at = this.#counted; at < messages.length; at++)
      if (kindOf(messages[at]!.members["op"]) === "write") count++;
    return count;
  }

  /** True for most frames. */
  get isSingle(): boolean {
    return this.#decode().messages.length === 1;
  }

  next(): RawMessage | null {
    return this.#decode().messages[this.#given++] ?? null;
  }

  /** Frees the content; the size counts until all is answered. */
  end(): void {
    this.#frame = "";
    this.#decoded = ended;
  }

  uncounted(isAll: boolean): RawMessage | null {
    const { messages } = this.#decode();
    return this.#counted < (isAll ? messages.length : this.#given)
      ? messages[this.#counted]!
      : null;
  }

  /** Counts the message from `uncounted`. */
  count(): void {
    this.#counted++;
    this.#open++;
  }

  /** Like `count`, for a single message with the size of the frame. */
  handOver(): void {
    this.#counted++;
    this.#open = Number.POSITIVE_INFINITY;
  }

  park(): void {
    this.#decoded = null;
  }

  /** Counts an answer, or the last message. Returns true if the frame is complete. */
  settle(): boolean {
    return --this.#open === 0;
  }

  #decode(): DecodedFrame {
    const frame = this.#frame;
    this.#decoded ??=
      typeof frame === "string" || frame instanceof CutFrame ? decodeFrame(frame) : frame;
    return this.#decoded;
  }
}
