/**
 * The reader: the client's stores for public values, without a session. The first value comes with
 * a GET, changes over a WebSocket, and over HTTP until that delivers.
 *
 * Invariant: after each event, `arrange` gives every followed znode one source, or none while the
 * page sleeps. A reader that follows nothing has no connection.
 */
import type { Copse } from "./client.ts";
import { CopseError, closedError } from "./errors.ts";
import { callListener } from "./following/listener.ts";
import type { NodeDefinition } from "./following/node-schema.ts";
import { textNode } from "./following/node-schema.ts";
import { StoreReports } from "./following/reports.ts";
import { createStore, type StoreOptions } from "./following/store.ts";
import type { CachedValue, Observer } from "./following/subscriptions.ts";
import { type FollowedZnode, isAtLeast, pauseMs, tell } from "./reader/followed.ts";
import { openLink, plainWebSocket, type ReaderLink } from "./reader/link.ts";
import { polls } from "./reader/polls.ts";
import type { ClientStatus, Live, SessionState } from "./session/status.ts";
import { hostClock } from "./transport/host-clock.ts";
import type { ClientPorts, Clock } from "./transport/transport.ts";
import { givenUrls, urlList } from "./transport/urls.ts";

export { CopseError, isCopseError } from "./errors.ts";
export type { NodeStore, Store, StoreStatus } from "./following/live-store.ts";
export { defineNode, type NodeDefinition, textNode } from "./following/node-schema.ts";

/** The options of `openReader`. */
export interface ReaderOptions {
  /** How changes arrive. Default "auto": over a WebSocket if possible. Use "http" behind a CDN. */
  readonly transport?: "auto" | "http";
  /** What a hidden page does. Default "sleep": it disconnects after 20 s, until it is shown. */
  readonly whenHidden?: "sleep" | "follow";
  /** For tests and unusual hosts. Default: the host's network and clock. */
  readonly ports?: ClientPorts;
}

/** Follows values that anonymous clients may read. */
export interface CopseReader {
  /** A live value of a znode, as the client's `store`. It throws a TypeError for `rollout`. */
  readonly store: Copse["store"];
  /** Whether the hub answers. It is "connecting" until a store has a listener and an answer. */
  readonly status: Live<ClientStatus>;
  /** For your own timers, so that tests control them. */
  readonly clock: Clock;
  /** Ends all requests and stores. The stores keep their last values. */
  close(): Promise<void>;
}

const hiddenMsMax = 20_000;
/** After this time, the WebSocket doesn't wait for a first GET. */
const firstMsMax = 3_000;
/** A znode is followed this long after its last listener, because components mount again. */
const lingerMs = 1_000;

/** @param allowed matches `name` or `name value` */
function check(options: object, allowed: RegExp): void {
  for (const [name, value] of Object.entries(options))
    if (value !== undefined && !allowed.test(name) && !allowed.test(`${name} ${value}`))
      throw new TypeError(`a reader does not support this ${name} option: see open()`);
}

/**
 * Returns a reader at once. No failure of the network makes it throw.
 * @param urls ws, wss, http or https
 * @throws TypeError for an invalid URL, and for an option that only `open` has
 * @example
 * const reader = openReader(url);
 * reader.store("/config/title").subscribe((title) => console.log(title));
 * await reader.close();
 */
export function openReader(
  urls: string | readonly string[],
  options: ReaderOptions = {},
): CopseReader {
  check(options, /^(ports|transport (auto|http)|whenHidden (sleep|follow))$/);
  const endpoints = givenUrls(urlList(urls));
  const ports = options.ports ?? { ...hostClock, transport: plainWebSocket };
  const all = new Map<string, FollowedZnode>();
  const listeners = new Set<() => void>();
  /** At most one for each purpose: a name, or a followed znode. */
  const timers = new Map<unknown, () => void>();
  const reports = new StoreReports((message) => link?.send(message));
  let link: ReaderLink | undefined;
  let failures = 0;
  let turn = Math.floor(ports.random() * endpoints.length);
  let isAsleep = false;
  let isClosed = false;
  let status: ClientStatus = {
    state: "connecting",
    endpoint: endpoints[0]!,
    attempt: 0,
    reason: null,
    nextTryMs: null,
  };

  const enter = (
    state: SessionState,
    endpoint = status.endpoint,
    reason: string | null = null,
    ms = 0,
  ): void => {
    if (status.state === "closed" || (state === status.state && !reason)) return;
    status = {
      state,
      endpoint,
      attempt: reason ? status.attempt + 1 : 0,
      reason,
      nextTryMs: reason ? ms : null,
    };
    for (const listener of [...listeners]) callListener(listener);
  };
  const cancel = (purpose: unknown): void => {
    timers.get(purpose)?.();
    timers.delete(purpose);
  };
  const later = (purpose: unknown, ms: number, run?: () => void): void => {
    cancel(purpose);
    if (isClosed) return;
    const due = (): void => {
      timers.delete(purpose);
      run?.();
      arrange();
    };
    timers.set(purpose, ports.after(ms, due));
  };
  const poll = polls(endpoints, ports, (endpoint, reason, ms) => {
    const without = status.state === "connecting" ? "connecting" : "suspended";
    enter(reason || isAsleep ? without : "connected", endpoint, reason, ms);
    arrange();
  });
  const disconnect = (): void => {
    link?.close();
    link = undefined;
  };
  const dial = (): ReaderLink => {
    const endpoint = endpoints[turn++ % endpoints.length]!;
    return openLink(
      endpoint,
      ports,
      ({ id, event, path, nodes }) => {
        if (event === "alive") failures = 0;
        if (event === "report") reports.send(path!);
        if (nodes) enter("connected", endpoint);
        if (id) arrange();
      },
      () => {
        disconnect();
        later("dial", pauseMs(++failures, ports.random()));
        arrange(pauseMs(0, ports.random()));
      },
    );
  };
  const arrange = (delayMs = 0): void => {
    if (isAsleep || all.size === 0) disconnect();
    for (const followed of all.values()) {
      if (isAsleep && !followed.isNew) {
        followed.stop?.();
        continue;
      }
      if (!followed.isNew && options.transport !== "http" && !timers.has("dial")) {
        link ??= dial();
        link.take(followed);
      }
      if (!followed.stop) poll(followed, delayMs);
    }
  };
  const sleep = (): void => {
    isAsleep = true;
    for (const followed of all.values()) followed.isNew = false;
    arrange();
    enter(isClosed ? "closed" : "suspended");
  };
  const look = (): void => {
    if (ports.isHidden?.() && options.whenHidden !== "follow") {
      if (!timers.has("sleep")) later("sleep", hiddenMsMax, sleep);
      return;
    }
    cancel("sleep");
    isAsleep = false;
    // The network may be back, so the pauses of an outage end, but only once a second.
    if (status.reason && !timers.has("look")) {
      later("look", lingerMs);
      cancel("dial");
      for (const followed of all.values()) followed.stop?.();
    }
    arrange();
  };
  const stopWaking = ports.onWake(look, sleep);
  look();

  const store = (node: string | NodeDefinition<unknown>, given: StoreOptions<unknown> = {}) => {
    check(given, /^(initial|whenDenied|cache|hydrated)$/);
    const definition: NodeDefinition<unknown> = typeof node === "string" ? textNode(node) : node;
    const { path } = definition;
    // The store remembers its version while nothing follows the path.
    let followed: FollowedZnode = { path, observers: new Set() };
    const observe = (observer: Observer, known?: CachedValue): (() => void) => {
      // A URL would turn such a path into that of another znode.
      if (isClosed || !/^(\/(?!\.\.?(\/|$))[^/\p{Cc}\p{Cs}]+)+$|^\/$/u.test(path)) {
        observer.failed(
          isClosed
            ? closedError()
            : new CopseError("BAD_ARGUMENTS", "the path is invalid", { path }),
        );
        return () => {};
      }
      followed = all.get(path) ?? followed;
      const own = followed;
      const { held, observers } = own;
      const rest = (): void => {
        own.isNew = false;
        if (observers.size > 0) return;
        own.stop?.();
        own.isDenied = undefined;
        all.delete(path);
      };
      if (!all.has(path)) own.isNew = true;
      if (known && !(held && isAtLeast(held, known))) {
        own.stop?.();
        own.held = known;
        own.isDenied = undefined;
      }
      all.set(path, own);
      observers.add(observer);
      later(own, firstMsMax, rest);
      queueMicrotask(() => tell(own, observer));
      arrange();
      return () => observers.delete(observer) && later(own, lingerMs, rest);
    };
    const initial = given.initial ?? (typeof node === "string" ? "" : undefined);
    const place = { url: `${urlList(urls)}`, hasAuth: false, reports };
    return createStore(definition, { ...given, initial }, observe, place);
  };

  return {
    store: store as Copse["store"],
    status: {
      get: () => status,
      subscribe: (listener) => {
        const own = (): void => listener(status);
        listeners.add(own);
        own();
        return () => listeners.delete(own);
      },
    },
    clock: ports,
    close: async () => {
      isClosed = true;
      stopWaking();
      sleep();
      for (const purpose of timers.keys()) cancel(purpose);
      for (const { observers } of all.values())
        for (const observer of observers) observer.failed(closedError());
      all.clear();
    },
  };
}
