/**
 * Decides where each znode of a reader comes from: the first value from a GET, and changes from the
 * WebSocket, or from further GETs until that delivers.
 *
 *     visible ⇄ hidden → asleep → visible, until it is closed
 *
 * Invariant: after each event, `#arrange` gives every followed znode one source, or none while the
 * page sleeps. A reader that follows nothing has no connection.
 */
import { CopseError, closedError } from "../errors.ts";
import { StoreReports } from "../following/reports.ts";
import type { CachedValue, Observer } from "../following/subscriptions.ts";
import type { ClientPorts } from "../transport/transport.ts";
import { Dialer } from "./dialer.ts";
import { FollowedZnode } from "./followed.ts";
import type { LinkMessage, ReaderLink } from "./link.ts";
import { type PollHost, ZnodePoll } from "./poll.ts";
import { RequestPool } from "./request-pool.ts";
import { ReaderStatus } from "./status.ts";
import { LinkSubscription } from "./subscription.ts";
import { pauseMs, StateTimer } from "./timing.ts";

/** The options of a reader that select its connections. */
export interface SourceOptions {
  readonly transport?: "auto" | "http";
  readonly whenHidden?: "sleep" | "follow";
}

/** For rollouts. `link`: the WebSocket may have opened or closed. See also `RolloutEvent`. */
export type SourceEvent = "link" | "leaving" | "asleep" | `report ${string}`;

const hiddenMsMax = 20_000;
/** After this time, the WebSocket doesn't wait for a first GET whose answer has not begun. */
const firstMsMax = 3_000;
/** A znode is followed this long after its last listener, because components mount again. */
const lingerMs = 1_000;
/** A URL would turn any other path into that of another znode. */
const validPath = /^(\/(?!\.\.?(\/|$))[^/\p{Cc}\p{Cs}\ufff0-\uffff]+)+$|^\/$/u;

export class ReaderSources implements PollHost {
  declare readonly endpoints: readonly string[];
  declare readonly ports: ClientPorts;
  readonly pool: RequestPool = new RequestPool();
  declare readonly status: ReaderStatus;
  declare readonly dialer: Dialer;
  readonly reports: StoreReports = new StoreReports((message) => this.dialer.link?.send(message));
  readonly listeners: Set<(event: SourceEvent) => void> = new Set();
  readonly #options: SourceOptions;
  readonly #znodes: Map<string, FollowedZnode> = new Map();
  /** The link that has refused a znode's subscription. The znode stays with HTTP meanwhile. */
  readonly #refusedBy: WeakMap<FollowedZnode, ReaderLink> = new WeakMap();
  readonly #timer: StateTimer;
  readonly #stopWaking: () => void;
  #state: "visible" | "hidden" | "asleep" | "closed" = "visible";

  constructor(endpoints: readonly string[], ports: ClientPorts, options: SourceOptions) {
    this.endpoints = endpoints;
    this.ports = ports;
    this.#options = options;
    this.#timer = new StateTimer(ports);
    this.status = new ReaderStatus(endpoints[0]!);
    this.dialer = new Dialer(endpoints, ports, {
      ready: () => this.#onLinkChange(0),
      lost: (delayMs) => this.#onLinkChange(delayMs),
      heard: (message, endpoint) => this.#onMessage(message, endpoint),
      // The step of a rollout exists only while the rollout runs.
      isAwaited: () =>
        [...this.#znodes.values()].some(({ route, held }) => route === "socket" && held?.stat),
    });
    this.#stopWaking = ports.onWake(
      () => this.#onWake(),
      () => this.#sleep("asleep"),
    );
    this.#onWake();
  }

  /** Returns a store's way to observe a path. It remembers the version between two observers. */
  observable(
    path: string,
    route: "first-get" | "socket",
  ): (observer: Observer, known?: CachedValue) => () => void {
    let znode = new FollowedZnode(path, this.ports);
    return (observer, known) => {
      if (this.#state === "closed" || !validPath.test(path)) {
        const invalid = new CopseError("BAD_ARGUMENTS", "the path is invalid", { path });
        observer.failed(this.#state === "closed" ? closedError() : invalid);
        return () => {};
      }
      if (!this.#znodes.has(path)) znode.route = route;
      znode = this.#znodes.get(path) ?? znode;
      if (known) znode.assume(known);
      return this.#observe(znode, observer);
    };
  }

  polled(endpoint: string, reason: string | null, nextTryMs: number): void {
    if (reason !== null) this.status.fail(endpoint, reason, nextTryMs);
    else if (this.#state !== "asleep") this.status.enter("connected", endpoint);
    this.#arrange();
  }

  close(): void {
    if (this.#state === "closed") return;
    this.#stopWaking();
    this.#sleep("closed");
    for (const { observers, timer } of this.#znodes.values()) {
      timer.clear();
      for (const observer of observers) observer.failed(closedError());
      observers.clear();
    }
    this.#znodes.clear();
  }

  #observe(znode: FollowedZnode, observer: Observer): () => void {
    const review = (): void => this.#review(znode);
    this.#znodes.set(znode.path, znode);
    znode.observers.add(observer);
    znode.timer.set(firstMsMax, review);
    queueMicrotask(() => znode.tell(observer));
    this.#arrange();
    return () => {
      if (znode.observers.delete(observer) && this.#state !== "closed")
        znode.timer.set(lingerMs, review);
    };
  }

  /** Ends the wait for a first GET, and forgets a znode that nobody observes. */
  #review(znode: FollowedZnode): void {
    if (znode.route === "socket") this.#refusedBy.delete(znode);
    // A sleeping page has no other source.
    if (this.#state !== "asleep") znode.endFirstGet();
    if (znode.observers.size === 0) {
      znode.stopSource();
      znode.access = "unknown";
      this.#znodes.delete(znode.path);
    }
    this.#arrange();
  }

  /** @param delayMs before the first request of a new poll */
  #arrange(delayMs = 0): void {
    if (this.#znodes.size === 0) this.dialer.close();
    for (const znode of this.#znodes.values()) {
      if (znode.source?.isDownloading) continue;
      // Even a sleeping page gets a first value.
      if (znode.route === "first-get") znode.source ??= new ZnodePoll(znode, this, 0);
      else if (this.#state === "asleep") znode.stopSource();
      else this.#follow(znode, delayMs);
    }
  }

  #follow(znode: FollowedZnode, delayMs: number): void {
    const { link } = this.dialer;
    const maySubscribe = link !== undefined && this.#refusedBy.get(znode) !== link;
    const isSubscribed = znode.source instanceof LinkSubscription;
    if (maySubscribe !== isSubscribed) znode.stopSource();
    if (maySubscribe) {
      znode.source ??= new LinkSubscription(znode, link, () => {
        this.#refusedBy.set(znode, link);
        // No poll stands in for this subscription, so it asks again.
        if (znode.route === "socket")
          znode.timer.set(pauseMs(3, this.ports), () => this.#review(znode));
        if (this.dialer.link === link) this.#arrange();
      });
    } else if (znode.route === "any") {
      if (this.#options.transport !== "http") this.dialer.dial();
      znode.source ??= new ZnodePoll(znode, this, delayMs);
    }
  }

  #onLinkChange(delayMs: number): void {
    this.#arrange(delayMs);
    this.#emit("link");
  }

  #onMessage({ event, path = "", nodes }: LinkMessage, endpoint: string): void {
    if (nodes) this.status.enter("connected", endpoint);
    if (event !== "report") return;
    // The participants of a rollout report first.
    this.#emit(`report ${path}`);
    this.reports.send(path);
  }

  /** The page was hidden or shown, or its network has changed. */
  #onWake(): void {
    if (!this.ports.isHidden?.() || this.#options.whenHidden === "follow") {
      this.#state = "visible";
      this.#timer.clear();
      this.dialer.hurry();
      for (const { source } of this.#znodes.values()) source?.hurry?.();
      this.#arrange();
    } else if (this.#state === "visible") {
      this.#state = "hidden";
      this.#timer.set(hiddenMsMax, () => this.#sleep("asleep"));
    }
  }

  #sleep(state: "asleep" | "closed"): void {
    this.#emit("leaving");
    this.#state = state;
    this.#timer.clear();
    this.dialer.close();
    for (const znode of this.#znodes.values()) {
      znode.endFirstGet();
      znode.stopSource();
    }
    this.#emit("link");
    this.#emit("asleep");
    this.status.enter(state === "closed" ? "closed" : "suspended");
  }

  #emit(event: SourceEvent): void {
    for (const listener of [...this.listeners]) listener(event);
  }
}
