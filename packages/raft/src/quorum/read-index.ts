/**
 * Reads that wait until the leader has confirmed that it still leads (dissertation, section 6.4). A
 * read gets the highest committed or offered index at the time of its request.
 *
 * Invariant: a read is answered only after a quorum has acknowledged a heartbeat that was sent
 * later than the request. An earlier one proves nothing: another leader may have been elected
 * since. The heartbeat of a read confirms all earlier reads, too.
 *
 * Adapted from etcd-io/raft (Copyright The etcd Authors, Apache-2.0): see THIRD-PARTY-NOTICES.md.
 */
import type { MemberId } from "../entry.ts";
import type { Message } from "../message.ts";

interface PendingRead {
  readonly request: Message;
  readonly index: number;
  readonly acks: Map<MemberId, boolean>;
}

export class ReadIndex {
  readonly #waiting: Map<string, PendingRead> = new Map();

  get newest(): string {
    return [...this.#waiting.keys()].pop() ?? "";
  }

  add(request: Message, index: number, self: MemberId): void {
    if (!this.#waiting.has(request.context))
      this.#waiting.set(request.context, { request, index, acks: new Map([[self, true]]) });
  }

  acknowledge(member: MemberId, context: string): ReadonlyMap<MemberId, boolean> {
    const waiting = this.#waiting.get(context);
    waiting?.acks.set(member, true);
    return waiting?.acks ?? new Map();
  }

  /** Removes this read and all earlier ones. */
  release(context: string): readonly PendingRead[] {
    if (!this.#waiting.has(context)) return [];
    const released: PendingRead[] = [];
    for (const [known, waiting] of this.#waiting) {
      released.push(waiting);
      this.#waiting.delete(known);
      if (known === context) break;
    }
    return released;
  }
}
