/**
 * The recent messages and the waiting sockets of one `ws` listener.
 *
 * A message is framed once for all its sockets. What remains of a fan-out is mostly the system call
 * for each socket, so further tuning here gains little.
 */
import { type Chunk, changeFrameBytesMax, framesOf } from "@copse/protocol";
import { WsMessage } from "./ws-message.ts";

/**
 * Subscribers get a change one after the other, but with different chunks if their subscriptions
 * have different numbers.
 */
const recentMax = 8;
/** Sockets that resume in one turn: about 5 ms. */
const resumedMax = 256;

interface RecentDelivery {
  readonly chunks: readonly Chunk[];
  readonly messages: readonly WsMessage[];
}

export class WsOutlet {
  readonly #recent: RecentDelivery[] = [];
  #oldest = 0;
  readonly #resuming: (() => void)[] = [];

  /** Returns the same messages for the same chunks, if they are among the last ones. */
  messagesOf(chunks: readonly Chunk[]): readonly WsMessage[] {
    for (const recent of this.#recent) {
      if (!areSame(recent.chunks, chunks)) continue;
      for (const message of recent.messages) message.share();
      return recent.messages;
    }
    // Frames join the chunks, so they all get one kind.
    const kind = chunks.find((one) => one.kind === "subscription")?.kind ?? chunks[0]?.kind;
    const messages = framesOf(chunks, changeFrameBytesMax).map((text) => WsMessage.of(text, kind));
    this.#recent[this.#oldest] = { chunks, messages };
    this.#oldest = (this.#oldest + 1) % recentMax;
    return messages;
  }

  /** Calls it in a later turn: thousands of sockets may have waited for one value. */
  resume(send: () => void): void {
    if (this.#resuming.push(send) === 1) setImmediate(() => this.#resumeSome());
  }

  #resumeSome(): void {
    for (const send of this.#resuming.splice(0, resumedMax)) send();
    if (this.#resuming.length > 0) setImmediate(() => this.#resumeSome());
  }
}

function areSame(one: readonly Chunk[], other: readonly Chunk[]): boolean {
  if (one.length !== other.length) return false;
  for (let at = 0; at < one.length; at++) if (one[at] !== other[at]) return false;
  return true;
}
