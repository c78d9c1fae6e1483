/**
 * Tells the hub which value the stores of a path have, and whether they can use it (SPEC.md, part
 * Y). A report is sent when the hub asks, and when a value is rejected.
 */

import type { WireRequest } from "@copse/protocol/internal";
import { acrossCopies } from "../across-copies.ts";

export interface Reporter {
  /** Of the newest value that it has received. */
  readonly mzxid: () => number;
  /** Why it can't use that value. */
  readonly reason: () => string | undefined;
}

/** By a client's `status`, which a `traced` client shares, for reporters that are no stores. */
export const reportsOf: WeakMap<object, StoreReports> = /* @__PURE__ */ acrossCopies(
  "reports",
  new WeakMap(),
);

export class StoreReports {
  /** The stores that follow their znode now, by path. */
  readonly #stores: Map<string, Set<Reporter>> = new Map();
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
