/**
 * A reader's WebSocket. It takes a znode over from HTTP only after a frame has arrived.
 * Anything unexpected ends it, because HTTP then carries on.
 *
 * Invariant: each subscription follows a `sync`, so its state is not older than any that the reader
 * has from another member.
 */
import type { Refusal, SubscriptionChange, SubscriptionPiece } from "@copse/protocol";
import { WebSocket } from "#web-socket";
import type { ClientPorts, Socket, Transport } from "../transport/transport.ts";
import { type FollowedZnode, show } from "./followed.ts";

/** The hub sends `alive` every 9 s. */
const silentMsMax = 15_000;

type LinkMessage = Partial<SubscriptionChange & SubscriptionPiece> & {
  readonly id?: number;
  readonly zxid: number;
  readonly event?: string;
  readonly error?: Refusal;
};

export interface ReaderLink {
  /** Subscribes, unless it has tried that, or is not connected yet. */
  take(followed: FollowedZnode): void;
  send(message: object): void;
  close(): void;
}

export const plainWebSocket: Transport = (url, events) => {
  const socket = new WebSocket(url, "copse.v1");
  socket.onopen = events.opened;
  socket.onmessage = ({ data }) => events.received(data);
  socket.onclose = socket.onerror = () => events.closed(1006, "");
  // In Node, `close` would wait for a dead peer, and keep the process alive.
  const { terminate = socket.close } = socket as { terminate?: () => void };
  return { send: (text) => socket.send(text), close: () => terminate.call(socket) };
};

/**
 * @param heard is called for each message
 * @param lost must close the link
 */
export function openLink(
  url: string,
  ports: ClientPorts,
  heard: (message: LinkMessage) => void,
  lost: () => void,
): ReaderLink {
  type Receiver = (message: LinkMessage) => void;
  const byId = new Map<number | undefined, Receiver | undefined>();
  const bySub = new Map<number | undefined, Receiver>();
  /** Null for a znode that the hub has refused. It stays with HTTP. */
  const taken = new Map<FollowedZnode, (() => void) | null>();
  let socket: Socket | undefined;
  let isConnected = false;
  let lastId = 0;
  let cancel = ports.after(silentMsMax, lost);
  const send = (message: object, receiver?: Receiver): void => {
    byId.set(++lastId, receiver);
    socket?.send(JSON.stringify({ id: lastId, ...message }));
  };
  const take = (followed: FollowedZnode): void => {
    if (!isConnected || taken.has(followed)) return;
    const { path, held } = followed;
    let sub: number | undefined;
    const unsubscribe = (): unknown => bySub.delete(sub) && send({ op: "unsubscribe", sub });
    const stop = (): void => {
      followed.stop = undefined;
      taken.delete(followed);
      unsubscribe();
    };
    const apply: Receiver = (message) => {
      const { nodes, change, zxid, delta } = message;
      const { stat, data, denied } = nodes?.[0] ?? message;
      const old = followed.held;
      if (denied) return show(followed);
      if (nodes ? message.more && !stat : !/^(crea|dele)ted|changed/.test(change!)) return;
      if (!stat || change === "deleted") return show(followed, { stat: null, zxid });
      if (delta && delta.of !== old!.stat!.mzxid) return lost();
      const isKnown = stat.mzxid === old?.stat?.mzxid && stat.mtime === old.stat.mtime;
      const text =
        delta && old!.data!.slice(0, delta.from) + delta.text + old!.data!.slice(delta.to);
      show(followed, { stat, data: text ?? data ?? (isKnown ? old.data : null) });
    };
    followed.stop?.();
    followed.stop = stop;
    taken.set(followed, stop);
    // A GET from a hub of 0.7 has no czxid, and has lost a byte order mark that deltas would count.
    const known = held?.stat?.czxid && { known: held.stat.mzxid, knownTime: held.stat.mtime };
    send({ op: "sync" }, ({ error }) => error && lost());
    send({ op: "subscribe", path, scope: "node", ...(known as object) }, (reply) => {
      sub = reply.sub;
      if (!reply.error) bySub.set(sub, apply);
      if (followed.stop !== stop) unsubscribe();
      else if (!reply.error) apply(reply);
      else {
        stop();
        taken.set(followed, null);
      }
    });
  };
  const received = (text: string): void => {
    if (!socket) return;
    cancel();
    cancel = ports.after(silentMsMax, lost);
    try {
      for (const message of [JSON.parse(text)].flat() as LinkMessage[]) {
        if (socket) (byId.get(message.id) ?? bySub.get(message.sub))?.(message);
        byId.delete(message.id);
        if (socket) heard(message);
      }
    } catch {
      lost();
    }
  };
  const opened = (): void =>
    send(
      { op: "connect", readOnly: true, alive: true, deltas: true, reports: true },
      ({ error }) => {
        isConnected = !error;
        if (error) lost();
      },
    );
  try {
    socket = ports.transport(url, { opened, received, closed: () => socket && lost() });
  } catch {
    // The host forbids this WebSocket, which is like one that stays silent.
  }
  return {
    take,
    send: (message) => isConnected && send(message),
    close: () => {
      cancel();
      socket?.close();
      socket = undefined;
      for (const stop of taken.values()) stop?.();
    },
  };
}
