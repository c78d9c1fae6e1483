/**
 * What this member tells the others: its status and the hash of its tree. Members have no links, so
 * each writes these under its lease. Every write is a revision in etcd, so an idle member writes
 * none.
 */
import { encodePeerMessages, type PeerMessage } from "@copse/replica";
import type { Lease } from "./lease.ts";

const statusMs = 5_000;

export class PublishedStatus {
  readonly #lease: Pick<Lease, "say">;
  /** The newest of each kind. */
  readonly #messages: Map<PeerMessage["kind"], PeerMessage> = new Map();
  #published = { at: Number.NEGATIVE_INFINITY, essence: "" };

  constructor(lease: Pick<Lease, "say">) {
    this.#lease = lease;
  }

  note(message: PeerMessage): void {
    this.#messages.set(message.kind, message);
  }

  publish(): void {
    this.#published = { at: performance.now(), essence: this.#essence };
    const text = encodePeerMessages([...this.#messages.values()]);
    void this.#lease.say(text).catch(() => {}); // The next message repeats it.
  }

  /** Without it, the others report that this member has vanished. */
  async sayStop(): Promise<void> {
    const status = this.#messages.get("status");
    if (status?.kind !== "status") return;
    const text = encodePeerMessages([{ ...status, isStopping: true }]);
    await this.#lease.say(text).catch(() => {}); // The stop must go on.
  }

  /** For those who listen now. It replaces the status under the lease, which is published again. */
  tell(messages: readonly PeerMessage[]): void {
    if (messages.length === 0) return;
    this.forgetPublished();
    void this.#lease.say(encodePeerMessages(messages)).catch(() => {}); // It counts as missing.
  }

  publishIfDue(): void {
    const hasChanged = this.#essence !== this.#published.essence;
    if (hasChanged && performance.now() - this.#published.at >= statusMs) this.publish();
  }

  /** The lease may be a new one, without the earlier messages. */
  forgetPublished(): void {
    this.#published = { ...this.#published, essence: "" };
  }

  /** The messages without the fields that change with time alone. */
  get #essence(): string {
    const essence = [...this.#messages.values()].map((message) =>
      message.kind === "status" ? [message.zxid, message.isPressed, message.isRepeating] : message,
    );
    return JSON.stringify(essence);
  }
}
