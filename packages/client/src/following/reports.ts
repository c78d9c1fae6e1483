/**
 * Tells the hub which value the stores of a path have, and whether they can use it (SPEC.md, part
 * Y). A report is sent when the hub asks, and when a value is rejected.
 */

import type { Stat } from "@copse/protocol";
import type { WireRequest } from "@copse/protocol/internal";
import { acrossCopies } from "../across-copies.ts";
import type { CopseError } from "../errors.ts";
import type { LiveStore } from "./live-store.ts";

export interface Reporter {
  /** Of the newest value that it has received. */
  readonly mzxid: () => number;
  /** Why it can't use that value. */
  readonly reason: () => string | undefined;
  readonly revert: (rejection: Rejection) => void;
  /** For a later store of the path, which may begin with this store's state. */
  readonly shown?: ShownState;
}

export interface ShownState {
  readonly store: LiveStore<unknown>;
  readonly definition: object;
  /** The `user` of its place when it was created, and the `user` of its cache. */
  readonly user: number | undefined;
  readonly cacheUser: string | undefined;
  /** The data behind each value that the store has shown. */
  readonly dataOf: WeakMap<Stat, string | null>;
}

export interface Rejection {
  readonly mzxid: number;
  readonly error: CopseError;
}

/** By a client's `status`, which a `traced` client shares, for reporters that are no stores. */
export const reportsOf: WeakMap<object, StoreReports> = /* @__PURE__ */ acrossCopies(
  "reports",
  new WeakMap(),
);

export class StoreReports {
  /** The stores that follow their znode now, by path. */
  readonly #stores: Map<string, Set<Reporter>> = new Map();
  /** By path, until the next change. A store that is made later must not show the value either. */
  readonly rejected: Map<string, Rejection> = new Map();
  readonly #send: (message: WireRequest) => void;

  constructor(send: (message: WireRequest) => void) {
    this.#send = send;
  }

  add(path: string, store: Reporter): () => void {
    const stores = this.#stores.get(path) ?? new Set();
    this.#stores.set(path, stores.add(store));
    return () => stores.delete(store) && stores.size === 0 && this.#stores.delete(path);
  }

  of(path: string): Reporter[] {
    return [...(this.#stores.get(path) ?? [])];
  }

  send(path: string): void {
    const stores = this.of(path);
    const worst = stores.find((store) => store.reason()) ?? stores[0];
    this.#send({ op: "report", path, mzxid: worst?.mzxid(), rejected: worst?.reason() });
  }

  /** A new connection knows of no rejection. */
  restore(): void {
    for (const [path] of this.#stores)
      if (this.of(path).some((store) => store.reason())) this.send(path);
  }
}
