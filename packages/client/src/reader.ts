/**
 * The reader: the client's stores for public values, without a session (SPEC.md, N12 to N18). This
 * file has its API, and `reader/sources` decides where the values come from.
 */
import { checkChoice, checkNames } from "./calls/arguments.ts";
import type { Copse } from "./client.ts";
import type { NodeDefinition } from "./following/node-schema.ts";
import { RecordView, type StoreOptions, storeArguments } from "./following/store.ts";
import { plainWebSocket } from "./reader/link.ts";
import { ReaderSources } from "./reader/sources.ts";
import type { ClientStatus, Live } from "./session/status.ts";
import { hostClock } from "./transport/host-clock.ts";
import type { ClientPorts, Clock } from "./transport/transport.ts";
import { givenUrls, shuffled, urlList } from "./transport/urls.ts";

export { CopseError, isCopseError } from "./errors.ts";
export type { NodeStore, ReadyOptions, Store, StoreStatus } from "./following/live-store.ts";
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
  /** A live value, as the client's `store`. With `transport: "http"`, `rollout` throws. */
  readonly store: Copse["store"];
  /** Whether the hub answers. It is "connecting" until a store has a listener and an answer. */
  readonly status: Live<ClientStatus>;
  /** For your own timers, so that tests control them. */
  readonly clock: Clock;
  /** Ends all requests and stores. The stores keep their last values. */
  close(): Promise<void>;
  /** Calls `close()` at the end of an `await using` block. */
  [Symbol.asyncDispose](): Promise<void>;
}

/**
 * Opens a reader: a small client for pages, which follows the values that anonymous visitors may
 * read. It has stores, but no session, credentials or writes. It returns at once, and no failure of
 * the network makes it throw.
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
  checkNames("a reader", options, ["transport", "whenHidden", "ports"]);
  checkChoice("transport", options.transport, "auto", "http");
  checkChoice("whenHidden", options.whenHidden, "sleep", "follow");
  const ports = options.ports ?? { ...hostClock, transport: plainWebSocket };
  // The first GET keeps its URL, which a page may have preloaded.
  const [first, ...others] = givenUrls(urlList(urls));
  const sources = new ReaderSources([first!, ...shuffled(others, ports.random)], ports, options);
  const place = {
    url: `${urlList(urls)}`,
    clock: ports,
    reports: sources.reports,
    records: new Map(),
  };
  const store = (node: string | NodeDefinition<unknown>, given: StoreOptions<unknown> = {}) => {
    if (given.rollout && options.transport === "http")
      throw new TypeError('the rollout option needs a WebSocket: remove transport: "http"');
    const [definition, initial] = storeArguments(node, given);
    const observe = sources.observable(definition.path, "first-get");
    const { store: stable } = new RecordView(definition, { ...given, initial }, observe, place);
    return given.rollout?.wrap(stable, definition, sources) ?? stable;
  };
  const close = async (): Promise<void> => sources.close();
  return {
    store: store as Copse["store"],
    status: sources.status,
    clock: ports,
    close,
    [Symbol.asyncDispose]: close,
  };
}
