/**
 * The watches, by path and by connection.
 *
 * Invariants: watches belong to connections, never to sessions, so they are not replicated. Each
 * counts for the budgets of its connection, address and identity.
 */

import {
  defaultLimits,
  type Refusal,
  refuse,
  type WatchEventKind,
  type WatchKind,
  watchKinds,
} from "@copse/protocol";
import { PathTrie, ShardedMap } from "@copse/tree";
import type { Agenda } from "../agenda.ts";
import type { Budgets } from "../connections/budgets.ts";
import type { Connection } from "../connections/connection.ts";
import { WithheldEvents } from "./withheld.ts";

type Watchers = Map<Connection, number>;

interface Subtree {
  readonly path: string;
  readonly connections: Set<Connection>;
}

/** Bits of a connection's watches on a path. */
export const watchBit: Record<WatchKind, number> = {
  data: 1,
  child: 2,
  persistent: 4,
  recursive: 8,
};

/** Bytes besides the path; more for a recursive watch. */
const watchBytes = 300;
const subtreeBytes = 500;
const goneMax = 4_096;

/** ZooKeeper has no limit, and Curator's caches ignore a refusal. `followedBytes` bounds them. */
function isExempt({ isZookeeper, holder }: Connection): boolean {
  return isZookeeper && holder?.kind === "admin";
}

/** A limit that the operator has lowered applies to everyone. */
export function watchesMaxOf(connection: Connection, limit: number): number {
  return isExempt(connection) && limit >= defaultLimits.watches ? Number.POSITIVE_INFINITY : limit;
}

export interface WatchTableState {
  readonly agenda: Agenda;
  readonly budgets: Budgets;
  readonly limits: { readonly watches: number };
}

export class WatchTable {
  readonly #byPath: ShardedMap<Watchers> = new ShardedMap();
  readonly #byConnection: Map<Connection, Set<string>> = new Map();
  /** Recursive watches, to find those above a changed path. */
  readonly recursive: PathTrie<Subtree> = new PathTrie();
  /** Closed connections with many watches, removed in slices. */
  readonly #leaving: Set<Connection> = new Set();
  readonly withheld: WithheldEvents = new WithheldEvents();
  readonly #budgets: Budgets;
  readonly #watchesMax: number;
  #size = 0;
  readonly #list: () => void;

  constructor({ agenda, budgets, limits }: WatchTableState) {
    this.#list = agenda.register("watches", { run: () => this.#removeSlice() });
    this.#budgets = budgets;
    this.#watchesMax = limits.watches;
  }

  get size(): number {
    return this.#size;
  }

  get connections(): number {
    return this.#byConnection.size;
  }

  get paths(): number {
    return this.#byPath.size;
  }

  *entries(): Generator<readonly [Connection, ReadonlySet<string>], undefined> {
    yield* this.#byConnection;
  }

  at(path: string): ReadonlyMap<Connection, number> | undefined {
    return this.#byPath.get(path);
  }

  /** Refuses too many watches; repeated ones need no room. */
  refusal(
    connection: Connection,
    wanted: readonly (readonly [path: string, kind: WatchKind])[],
  ): Refusal | null {
    let count = 0;
    let bytes = 0;
    for (const [path, kind] of wanted) {
      const kinds = this.#byPath.get(path)?.get(connection) ?? 0;
      if ((kinds & watchBit[kind]) !== 0) continue;
      count++;
      bytes += bytesOf(path, kinds | watchBit[kind]) - bytesOf(path, kinds);
    }
    if (count === 0) return null;
    if (connection.watches + count > watchesMaxOf(connection, this.#watchesMax)) {
      return refuse("QUOTA_EXCEEDED", `a connection may have at most ${this.#watchesMax} watches`);
    }
    const beyond = connection.holder?.refusal("watches", count) ?? null;
    if (beyond !== null) {
      this.#budgets.refused("watchesPerIdentity");
      return beyond;
    }
    return this.#budgets.refusalToFollow(
      isExempt(connection) ? null : connection.addressAccount,
      bytes,
    );
  }

  /** Needs `refusal` to return null first. Returns false if the watch exists. */
  add(connection: Connection, path: string, kind: WatchKind): boolean {
    let watchers = this.#byPath.get(path);
    const kinds = watchers?.get(connection) ?? 0;
    if ((kinds & watchBit[kind]) !== 0) return false;
    if (watchers === undefined) {
      watchers = new Map();
      this.#byPath.set(path, watchers);
    }
    watchers.set(connection, kinds | watchBit[kind]);
    this.#weigh(connection, path, kinds, kinds | watchBit[kind]);
    if (kind === "recursive") this.#addRecursive(connection, path);
    const paths = this.#byConnection.get(connection);
    if (paths === undefined) this.#byConnection.set(connection, new Set([path]));
    else paths.add(path);
    this.#count(connection, watchBit[kind], 1);
    return true;
  }

  /** @param kind null for any */
  has(connection: Connection, path: string, kind: WatchKind | null): boolean {
    return this.#kindsOf(connection, path, kind) !== 0;
  }

  /** @param kind null for all */
  remove(connection: Connection, path: string, kind: WatchKind | null): boolean {
    const gone = this.#kindsOf(connection, path, kind);
    if (gone === 0) return false;
    this.drop(connection, path, gone);
    return true;
  }

  #kindsOf(connection: Connection, path: string, kind: WatchKind | null): number {
    const kinds = this.#byPath.get(path)?.get(connection) ?? 0;
    return kind === null ? kinds : kinds & watchBit[kind];
  }

  watchersOf(path: string, most: number): (readonly [Connection, WatchKind[]])[] {
    const found: (readonly [Connection, WatchKind[]])[] = [];
    for (const [connection, bits] of this.#byPath.get(path) ?? []) {
      if (found.length >= most) break;
      found.push([connection, watchKindsOf(bits)]);
    }
    return found;
  }

  /** Removes watches in slices. Their events are not sent meanwhile. */
  forget(connection: Connection): void {
    if (this.#byConnection.has(connection)) this.#leaving.add(connection);
    this.#removeSlice();
  }

  #removeSlice(): void {
    let gone = 0;
    for (const connection of this.#leaving) {
      for (const path of this.#byConnection.get(connection) ?? []) {
        if (gone++ >= goneMax) return this.#list();
        this.remove(connection, path, null);
      }
      this.#leaving.delete(connection);
    }
  }

  withhold(
    connection: Connection,
    path: string,
    kind: WatchKind,
    event: WatchEventKind,
    zxid: number,
  ): void {
    this.withheld.add(connection, path, [kind], event, zxid);
  }

  drop(connection: Connection, path: string, gone: number): void {
    const watchers = this.#byPath.get(path)!;
    const kinds = watchers.get(connection)!;
    const left = kinds & ~gone;
    this.#weigh(connection, path, kinds, left);
    this.#count(connection, gone, -1);
    if (!this.withheld.isEmpty) this.withheld.remove(connection, path, watchKindsOf(gone));
    if ((gone & watchBit.recursive) !== 0) this.#removeRecursive(connection, path);
    if (left !== 0) {
      watchers.set(connection, left);
      return;
    }
    watchers.delete(connection);
    if (watchers.size === 0) this.#byPath.delete(path);
    const paths = this.#byConnection.get(connection)!;
    paths.delete(path);
    if (paths.size === 0) this.#byConnection.delete(connection);
  }

  #weigh(connection: Connection, path: string, before: number, after: number): void {
    connection.account.addFollowed(bytesOf(path, after) - bytesOf(path, before));
  }

  #count(connection: Connection, kinds: number, delta: 1 | -1): void {
    for (let left = kinds; left !== 0; left &= left - 1) {
      connection.watches += delta;
      if (connection.holder !== null) connection.holder.watches += delta;
      this.#size += delta;
    }
  }

  #addRecursive(connection: Connection, path: string): void {
    const subtree = this.recursive.get(path);
    if (subtree === undefined)
      this.recursive.set(path, { path, connections: new Set([connection]) });
    else subtree.connections.add(connection);
  }

  #removeRecursive(connection: Connection, path: string): void {
    const subtree = this.recursive.get(path);
    subtree?.connections.delete(connection);
    if (subtree?.connections.size === 0) this.recursive.delete(path);
  }
}

function bytesOf(path: string, kinds: number): number {
  if (kinds === 0) return 0;
  return (
    watchBytes + path.length + ((kinds & watchBit.recursive) === 0 ? 0 : subtreeBytes + path.length)
  );
}

export function watchKindsOf(bits: number): WatchKind[] {
  return watchKinds.filter((kind) => (bits & watchBit[kind]) !== 0);
}
