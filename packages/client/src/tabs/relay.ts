/**
 * One connection for several tabs.
 *
 * Tabs share the subscription to a path: a later tab first has its own, and joins theirs when it
 * has the same state. Each tab receives the same messages as on its own connection.
 *
 * Invariants:
 * - A logout in one tab is a logout in all tabs of the connection.
 * - A tab that has logged out never reads with the login of another tab.
 */
import type { Socket, Transport } from "../transport/transport.ts";

/** The close code that tells a tab to use its own connections. */
export const aloneCode = 4999;

type RelayMessage = Readonly<Record<string, unknown>>;

export interface Seat {
  readonly id: string;
  readonly close: (code: number, reason: string) => void;
}

interface TabFeed {
  readonly key: string;
  readonly number: number;
  /** Null until one tab has the complete state. */
  sub: number | null;
  readonly seats: Set<Seat>;
  /** The subscriptions that each tab has not ended. Only the last one is in use. */
  readonly open: Map<Seat, number>;
  /** Tabs without the state of the others. */
  coming: number;
  isPartial: boolean;
}

interface Branch {
  readonly feed: TabFeed;
  readonly seat: Seat;
  isPartial: boolean;
}

/**
 * Every client may read this znode. The reply has the current zxid and arrives after all earlier
 * events.
 */
const mark: RelayMessage = { op: "exists", path: "/copse/config" };
/** Watch events can't be routed to their tab. */
const watching: ReadonlySet<unknown> = new Set(["addWatch", "removeWatch", "restoreWatches"]);
const noWatches = {
  code: "UNIMPLEMENTED",
  message: "tabs that share a connection have no watches",
};

export class Relay {
  readonly #transport: Transport;
  readonly #send: (ids: readonly string[], text: string) => void;
  readonly #seats: Set<Seat> = new Set();
  /** One that leaves before its welcome has probably waited for a dead connection. */
  readonly #welcomed: WeakSet<Seat> = new WeakSet();
  #socket: Socket | null = null;
  #greeting: (() => void) | null = null;
  #isOpen = false;
  #welcome: RelayMessage | null = null;
  #arriving: (() => void)[] = [];
  #isAnonymous = false;
  /** True once a tab has connected with credentials. */
  #hasUser = false;
  readonly #loggedOut: WeakSet<Seat> = new WeakSet();
  #count = 0;
  readonly #pendingReplies: Map<number, (reply: RelayMessage) => void> = new Map();
  readonly #feeds: Map<string, TabFeed> = new Map();
  readonly #bySub: Map<unknown, TabFeed | Branch> = new Map();
  /** The last `participate` of each tab, by path. A tab that crashes can't say that it has gone. */
  readonly #trials: Map<Seat, Map<unknown, RelayMessage>> = new Map();
  readonly #frames: Map<Seat, string[]> = new Map();

  constructor(transport: Transport, send: (ids: readonly string[], text: string) => void) {
    this.#transport = transport;
    this.#send = send;
  }

  join(seat: Seat, url: string): void {
    this.#seats.add(seat);
    this.#socket ??= this.#transport(url, {
      opened: () => {
        this.#isOpen = true;
        this.#greeting?.();
      },
      received: (text) => this.#receive(text),
      closed: (code, reason) => this.#lost(code, reason),
    });
  }

  leave(seat: Seat): void {
    if (!this.#seats.delete(seat)) return;
    for (const feed of this.#feeds.values()) this.#unfollow(seat, feed);
    this.#leaveTrials(seat, true);
    if (this.#seats.size > 0 && this.#welcomed.has(seat)) return;
    this.#socket?.close();
    // Other tabs would wait as well.
    this.#lost(1006, "the shared connection did not open");
  }

  receive(seat: Seat, text: string): void {
    const messages = [JSON.parse(text)].flat() as RelayMessage[];
    for (const message of messages) this.#answer(seat, message);
  }

  #answer(seat: Seat, message: RelayMessage): void {
    const { id, op, sub } = message;
    if (op === "connect") return this.#connect(seat, message);
    if (op === "subscribe") return this.#subscribe(seat, message);
    if (watching.has(op)) return this.#confirm(seat, id, { error: noWatches });
    if (op === "unsubscribe") {
      for (const feed of this.#feeds.values()) if (feed.number === sub) this.#close(seat, feed);
      return this.#confirm(seat, id);
    }
    if (op === "close") {
      this.#leaveTrials(seat, false);
      return this.#confirm(seat, id);
    }
    if (op === "participate")
      this.#trials.set(seat, (this.#trials.get(seat) ?? new Map()).set(message["path"], message));
    if (op === "logout") this.#logOut(seat);
    if (op === "auth") {
      this.#loggedOut.delete(seat);
      for (const other of [...this.#seats]) if (this.#loggedOut.has(other)) this.#sendAlone(other);
    }
    // Each tab answers a question of the hub.
    const request = op === "report" ? { ...message, of: this.#seats.size } : message;
    this.#sendRequest(request, (reply) => {
      if (op === "auth" && reply["error"] === undefined)
        this.#welcome = { ...this.#welcome, ...reply };
      this.#sendToTabs([seat], { ...reply, id });
    });
  }

  /** The other tabs would take the hub's denials for a lost right, and keep their values. */
  #logOut(seat: Seat): void {
    this.#isAnonymous = true;
    this.#loggedOut.add(seat);
    const others = [...this.#seats].filter((other) => !this.#loggedOut.has(other));
    for (const other of others) this.#loggedOut.add(other);
    this.#sendToTabs(others, { event: "logout" });
    this.#flush();
  }

  #leaveTrials(seat: Seat, lost: boolean): void {
    for (const report of this.#trials.get(seat)?.values() ?? [])
      if (!report["gone"]) this.#sendRequest({ ...report, gone: true, lost }, () => {});
    this.#trials.delete(seat);
  }

  #sendAlone(seat: Seat): void {
    // The connection of the others is healthy.
    this.#welcomed.add(seat);
    this.leave(seat);
    seat.close(aloneCode, "this tab has logged out");
  }

  #connect(seat: Seat, message: RelayMessage): void {
    const { id, auth, lastZxid = 0 } = message;
    if (auth) this.#hasUser = true;
    else if (this.#hasUser) return this.#sendAlone(seat);
    else this.#isAnonymous = true;
    if (auth && this.#isAnonymous) {
      // Only the connect that opens a connection reaches the hub.
      this.#socket?.close();
      return this.#lost(1001, "a tab logs in again");
    }
    const welcome = (): void => {
      // The tab may have seen a newer zxid than this member.
      const atLeast = message["cluster"] === this.#welcome?.["cluster"] ? lastZxid : 0;
      this.#sendRequest({ ...mark, atLeast }, ({ zxid, error }) => {
        this.#welcomed.add(seat);
        if (error === undefined) this.#sendToTabs([seat], { ...this.#welcome, id, zxid });
        else {
          this.leave(seat);
          seat.close(4503, "the server is behind this tab's zxid");
        }
      });
    };
    if (this.#welcome !== null) return welcome();
    if (this.#greeting !== null) return void this.#arriving.push(welcome);
    this.#greeting = () =>
      // An older client in another tab can't read deltas.
      this.#sendRequest({ ...message, deltas: false }, (reply) => {
        this.#sendToTabs([seat], { ...reply, id });
        if (reply["error"] !== undefined) return; // The connection ends, and each tab tries again.
        this.#welcome = reply;
        this.#welcomed.add(seat);
        for (const next of this.#arriving.splice(0)) next();
      });
    if (this.#isOpen) this.#greeting();
  }

  #subscribe(seat: Seat, message: RelayMessage): void {
    const { id, path, scope, data, brief } = message;
    const key = JSON.stringify([path, scope, data, brief]);
    const feed = this.#feeds.get(key) ?? {
      key,
      number: ++this.#count,
      sub: null,
      seats: new Set<Seat>(),
      open: new Map<Seat, number>(),
      coming: 0,
      isPartial: false,
    };
    this.#feeds.set(key, feed);
    feed.coming++;
    this.#sendRequest(message, (reply) => {
      const { sub, more, error } = reply;
      if (error !== undefined) {
        this.#sendToTabs([seat], { ...reply, id });
        return this.#onArrival(feed);
      }
      const open = feed.open.get(seat) ?? 0;
      this.#unfollow(seat, feed);
      const branch: Branch = { feed, seat, isPartial: more === true };
      this.#bySub.set(sub, branch);
      this.#sendToTabs([seat], { ...reply, id, sub: feed.number });
      if (!this.#seats.has(seat)) return this.#cut(sub, branch);
      feed.open.set(seat, open + 1);
      if (!branch.isPartial) this.#merge(sub as number, branch);
    });
  }

  #merge(sub: number, branch: Branch): void {
    const { feed, seat } = branch;
    if (feed.sub === null) {
      feed.sub = sub;
      this.#bySub.set(sub, feed);
      feed.seats.add(seat);
      return this.#onArrival(feed);
    }
    this.#sendRequest(mark, () => {
      if (this.#bySub.get(sub) !== branch || branch.isPartial) return;
      if (feed.isPartial) return this.#merge(sub, branch);
      feed.seats.add(seat);
      this.#cut(sub, branch);
    });
  }

  #cut(sub: unknown, { feed }: Branch): void {
    this.#end(sub);
    this.#onArrival(feed);
  }

  #onArrival(feed: TabFeed): void {
    feed.coming--;
    this.#dropIfUnused(feed);
  }

  /** A tab may follow a path again before it ends its former subscription. */
  #close(seat: Seat, feed: TabFeed): void {
    const open = (feed.open.get(seat) ?? 0) - 1;
    if (open > 0) feed.open.set(seat, open);
    else this.#unfollow(seat, feed);
  }

  #unfollow(seat: Seat, feed: TabFeed): void {
    feed.open.delete(seat);
    feed.seats.delete(seat);
    for (const [sub, found] of this.#bySub)
      if ("seat" in found && found.seat === seat && found.feed === feed) this.#cut(sub, found);
    this.#dropIfUnused(feed);
  }

  #dropIfUnused(feed: TabFeed): void {
    if (feed.seats.size + feed.coming > 0 || !this.#feeds.delete(feed.key)) return;
    if (feed.sub !== null) this.#end(feed.sub);
  }

  #end(sub: unknown): void {
    this.#bySub.delete(sub);
    this.#sendRequest({ op: "unsubscribe", sub }, () => {});
  }

  #receive(text: string): void {
    for (const message of [JSON.parse(text)].flat() as RelayMessage[]) {
      const { id, sub, event } = message;
      if (event === "fresh") this.#welcome &&= { ...this.#welcome, stale: undefined };
      if (event === "revoked")
        this.#welcome &&= { ...this.#welcome, expiresAt: undefined, ...message, event: undefined };
      if (id !== undefined) {
        const receive = this.#pendingReplies.get(id as number);
        this.#pendingReplies.delete(id as number);
        receive?.(message);
      } else if (sub !== undefined) this.#publish(message);
      else if (event === "ping") this.#sendRequest({ op: "ping" }, () => {});
      else this.#sendToTabs(this.#seats, message);
    }
    this.#flush();
  }

  /** Browsers copy each frame to every tab. */
  #flush(): void {
    const frames = new Map<string, string[]>();
    for (const [{ id }, messages] of this.#frames) {
      const text = `[${messages.join()}]`;
      const ids = frames.get(text);
      if (ids === undefined) frames.set(text, [id]);
      else ids.push(id);
    }
    this.#frames.clear();
    for (const [text, ids] of frames) this.#send(ids, text);
  }

  #publish(message: RelayMessage): void {
    const { sub, nodes, more } = message;
    const found = this.#bySub.get(sub);
    if (found === undefined) return;
    const { number } = "feed" in found ? found.feed : found;
    const seats = "seat" in found ? [found.seat] : found.seats;
    this.#sendToTabs(seats, { ...message, sub: number });
    if (nodes === undefined) return;
    found.isPartial = more === true;
    if ("seat" in found && !found.isPartial) this.#merge(sub as number, found);
  }

  #confirm(seat: Seat, id: unknown, more: RelayMessage = {}): void {
    this.#sendRequest(mark, ({ zxid }) => this.#sendToTabs([seat], { id, zxid, ...more }));
  }

  #sendRequest(message: RelayMessage, receive: (reply: RelayMessage) => void): void {
    this.#pendingReplies.set(++this.#count, receive);
    this.#socket?.send(JSON.stringify({ ...message, id: this.#count }));
  }

  #sendToTabs(seats: Iterable<Seat>, message: RelayMessage): void {
    const text = JSON.stringify(message);
    for (const seat of seats) {
      const messages = this.#frames.get(seat);
      if (messages === undefined) this.#frames.set(seat, [text]);
      else messages.push(text);
    }
  }

  #lost(code: number, reason: string): void {
    const seats = [...this.#seats];
    this.#forget();
    for (const seat of seats) seat.close(code, reason);
  }

  #forget(): void {
    this.#socket = null;
    this.#greeting = null;
    this.#isOpen = this.#isAnonymous = false;
    this.#welcome = null;
    this.#arriving = [];
    for (const all of [
      this.#seats,
      this.#pendingReplies,
      this.#feeds,
      this.#bySub,
      this.#frames,
      this.#trials,
    ])
      all.clear();
  }
}
