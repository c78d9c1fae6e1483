/**
 * Delays a repeated acknowledgement until the next tick. Each notice of a commit causes one, and
 * the leader needs it only if the first was lost.
 */
import type { Message } from "@copse/raft";

export class RepeatedAcks {
  #sent: Message | null = null;
  #delayed: Message | null = null;

  /** Returns false if the caller must send it now. */
  delay(message: Message): boolean {
    if (message.kind !== "append-reply") return false;
    const { to, term, index, isRejected } = message;
    const sent = this.#sent;
    const isRepeated = !isRejected && sent?.index === index && sent.term === term && sent.to === to;
    this.#sent = isRejected ? null : message;
    this.#delayed = isRepeated ? message : null;
    return isRepeated;
  }

  release(): Message | null {
    const delayed = this.#delayed;
    this.#sent = null;
    this.#delayed = null;
    return delayed;
  }
}
