/**
 * Follows one znode over a reader's WebSocket.
 *
 * Invariant: the subscription follows a `sync`, so its state is not older than any that the reader
 * has from another member.
 */
import type { Stat, SubscribedZnode } from "@copse/protocol";
import type { FollowedZnode, ZnodeSource, ZnodeVersion } from "./followed.ts";
import type { LinkMessage, ReaderLink } from "./link.ts";

export class LinkSubscription implements ZnodeSource {
  readonly #link: ReaderLink;
  #isStopped = false;
  /** The hub's number for it, once the hub has answered. */
  #sub: number | undefined;
  /** The znode of an incomplete state. A long value fills its piece, so an empty piece follows. */
  #arriving: SubscribedZnode | undefined;

  constructor(znode: FollowedZnode, link: ReaderLink, onRefused: () => void) {
    this.#link = link;
    const stat = znode.held?.stat;
    const known = stat ? { known: stat.mzxid, knownTime: stat.mtime } : {};
    link.send({ op: "sync" }, ({ error }) => error && link.fail());
    link.send({ op: "subscribe", path: znode.path, scope: "node", ...known }, (reply) => {
      this.#sub = reply.sub;
      if (this.#isStopped) return this.stop();
      if (reply.error) return onRefused();
      link.subscriptions.set(reply.sub, (message) => this.#apply(znode, message));
      this.#apply(znode, reply);
    });
  }

  stop(): void {
    this.#isStopped = true;
    this.#link.subscriptions.delete(this.#sub);
    if (this.#sub !== undefined) this.#link.send({ op: "unsubscribe", sub: this.#sub });
  }

  /** Applies a piece of the state, or a change. */
  #apply(znode: FollowedZnode, message: LinkMessage): void {
    const { nodes, more, change, zxid = 0 } = message;
    if (message.reset) this.#arriving = undefined;
    const { stat, data, denied } = nodes?.[0] ?? this.#arriving ?? message;
    if (nodes) this.#arriving = more ? (nodes[0] ?? this.#arriving) : undefined;
    const isNews = nodes
      ? !more
      : change === "created" || change === "changed" || change === "deleted";
    if (denied) znode.deny();
    else if (!isNews) return;
    else if (!stat || change === "deleted") znode.show({ stat: null, zxid });
    else znode.show({ stat, data: data ?? omittedData(znode.held, stat, message) });
  }
}

/**
 * The hub omits data that the reader has, or can compute from a delta.
 * @throws if the delta is for another version, which ends the link
 */
function omittedData(
  held: ZnodeVersion | undefined,
  stat: Stat,
  { delta }: LinkMessage,
): ZnodeVersion["data"] {
  const { stat: before, data } = held ?? {};
  if (!delta) return stat.mzxid === before?.mzxid && stat.mtime === before.mtime ? data : null;
  if (delta.of !== before?.mzxid || !data) throw new Error("unexpected delta");
  return data.slice(0, delta.from) + delta.text + data.slice(delta.to);
}
