/**
 * Live values for code that renders pages on a server. A process has one client for them, which
 * follows each path that was read, so rendering sends no request to the hub.
 *
 * Invariants:
 * - Nothing connects before the first read, so a build needs no hub.
 * - A read never fails and never hangs because of the hub. It waits only for the first value of its
 *   path, and all such reads share one deadline.
 */

import type { Stat } from "@copse/protocol";
import type { Copse } from "./client.ts";
import { open } from "./connect.ts";
import type { Defined } from "./following/fitting.ts";
import { deepFreeze } from "./following/live-store.ts";
import { type NodeDefinition, textNode } from "./following/node-schema.ts";
import type { CachedValue, LiveZnode } from "./following/subscriptions.ts";
import type { ConnectOptions } from "./session/connect-options.ts";

export interface LiveValuesOptions extends ConnectOptions {
  /** For the first value of a path. Default 800. */
  readonly waitMs?: number;
}

/** Plain data, which a page can pass to its stores as `hydrated`. */
export interface RenderedValue<T> {
  readonly value: T;
  readonly data: string | null;
  /** Null if `value` is the default: the znode is missing, invalid, or has not arrived. */
  readonly stat: Stat | null;
}

interface FollowedPath {
  /** The last one that was read, because a hot reload makes a new one. */
  node: NodeDefinition<unknown>;
  newest: CachedValue | null;
  good: CachedValue | null;
  /** Null once the hub has answered, or the wait is over. */
  first: Promise<void> | null;
  /** Null while the path is not being followed. */
  stop: (() => void) | null;
}

/** Beyond it, the path that was read longest ago is dropped. */
const pathsMax = 1_000;
/** After a refusal by the hub. */
const retryMs = 5_000;
const everyCopy = Symbol.for("copse live values");

/**
 * Returns the live values of a hub. Calls with the same URLs, token and name return the same object
 * in a process, also after a hot reload and from different bundles; the options of the first apply.
 * @example
 * const { liveValues } = await import("@copse/client/server");
 * const values = liveValues(url);
 * const { value } = await values.read("/app/title", { initial: "Shop" });
 * await values.close();
 */
export function liveValues(
  urls: string | readonly string[],
  options: LiveValuesOptions = {},
): LiveValues {
  const host = globalThis as { [everyCopy]?: Map<string, LiveValues> };
  host[everyCopy] ??= new Map();
  const key = JSON.stringify([urls, options.token, options.name]);
  if (!host[everyCopy].has(key)) host[everyCopy].set(key, new ServerValues(urls, options));
  return host[everyCopy].get(key)!;
}

export interface LiveValues {
  /** Opened at the first use. It is read-only unless the options have `readOnly: false`. */
  readonly client: Copse;
  /** Returns the present value from memory; else the last good one; else `initial`. */
  read(path: string, options?: { readonly initial?: string }): Promise<RenderedValue<string>>;
  read<T>(
    node: NodeDefinition<T>,
    options: { readonly initial: Defined<T> },
  ): Promise<RenderedValue<T>>;
  read<T>(node: NodeDefinition<T>): Promise<RenderedValue<T | undefined>>;
  /** Lets the process exit. A later read connects again. */
  close(): Promise<void>;
}

class ServerValues implements LiveValues {
  readonly #urls: string | readonly string[];
  readonly #options: LiveValuesOptions;
  /** In the order of their last reads. */
  readonly #paths: Map<string, FollowedPath> = new Map();
  readonly #parsed: WeakMap<object, { readonly from: CachedValue; readonly value: unknown }> =
    new WeakMap();
  #client: Copse | null = null;
  #openedAt = 0;

  constructor(urls: string | readonly string[], options: LiveValuesOptions) {
    this.#urls = urls;
    this.#options = options;
  }

  get client(): Copse {
    const known = this.#client;
    if (
      known !== null &&
      (known.state !== "closed" || known.clock.now() < this.#openedAt + retryMs)
    )
      return known;
    this.#client = open(this.#urls, { readOnly: true, ...this.#options });
    this.#openedAt = this.#client.clock.now();
    return this.#client;
  }

  async read<T>(
    given: string | NodeDefinition<T>,
    { initial = typeof given === "string" ? "" : undefined }: { readonly initial?: unknown } = {},
  ): Promise<RenderedValue<never>> {
    const node = (typeof given === "string" ? textNode(given) : given) as NodeDefinition<unknown>;
    const followed = this.#followed(node);
    await followed.first;
    for (const one of [followed.newest, followed.good]) {
      const parsed = one && this.#parse(node, one);
      if (parsed) return { value: parsed.value as never, ...one };
    }
    return { value: initial as never, data: null, stat: null };
  }

  async close(): Promise<void> {
    const client = this.#client;
    this.#client = null;
    for (const { stop } of this.#paths.values()) stop?.();
    this.#paths.clear();
    await client?.close();
  }

  #parse(node: NodeDefinition<unknown>, from: CachedValue): { readonly value: unknown } | null {
    try {
      if (this.#parsed.get(node)?.from !== from)
        this.#parsed.set(node, { from, value: deepFreeze(node.parse(from.data)) });
      return this.#parsed.get(node)!;
    } catch {
      return null; // The store of `#follow` reports it to the hub.
    }
  }

  #followed(node: NodeDefinition<unknown>): FollowedPath {
    const known = this.#paths.get(node.path);
    const followed = known ?? { node, newest: null, good: null, first: null, stop: null };
    followed.node = node;
    if (followed.stop === null) this.#follow(followed, known === undefined);
    this.#paths.delete(node.path);
    this.#paths.set(node.path, followed);
    for (const [path, { stop }] of this.#paths) {
      if (this.#paths.size <= pathsMax) break;
      stop?.();
      this.#paths.delete(path);
    }
    return followed;
  }

  #follow(followed: FollowedPath, waits: boolean): void {
    const { client } = this;
    const { path } = followed.node;
    let answered = (): void => {};
    if (waits)
      followed.first = new Promise((resolve) => {
        answered = () => {
          cancel();
          followed.first = null;
          resolve();
        };
        const cancel = client.clock.after(this.#options.waitMs ?? 800, answered);
      });
    const take = (znode: LiveZnode | null | undefined, isHidden = false): void => {
      answered();
      // Like a store, it keeps the last value if it may no longer read the znode.
      if (isHidden || znode?.isDenied) return;
      const newest = znode ? { data: znode.data, stat: znode.stat } : null;
      followed.newest = newest;
      if (newest === null || this.#parse(followed.node, newest)) followed.good = newest;
    };
    // The store shares the subscription, and answers `copse subscribers`.
    const reporting = {
      path,
      parse: (data: string | null) => followed.node.parse(data),
      format: String,
    };
    const stops = [
      client.store(reporting).subscribe(() => {}),
      client.observe(
        path,
        {},
        {
          state: (znodes, _zxid, isHidden) => take(znodes.get(path), isHidden),
          changes: (changes) => {
            const own = changes.filter(({ kind }) => kind !== "acl" && kind !== "children").pop();
            if (own !== undefined) take(own.znode);
          },
          failed: () => followed.stop?.(),
        },
      ),
    ];
    followed.stop = () => {
      followed.stop = null;
      answered();
      for (const stop of stops) stop();
    };
  }
}
