/**
 * An index of the subscriptions, by connection and number, and by path.
 *
 * Invariant: a new subscription gets the smallest free number of its connection, so that
 * subscribers share encoded messages.
 */
import { parentOf, type Subscribe } from "@copse/protocol";
import { type Change, PathTrie, ShardedMap } from "@copse/tree";
import type { Connection } from "../connections/connection.ts";
import { bytesOf, type Subscription, waitingBytes } from "./subscription.ts";

interface ConnectionSubscriptions {
  readonly byNumber: Map<number, Subscription>;
  /** No smaller number is free. */
  lowest: number;
  /** Counts by scope and path. Null for a page with a few, because a table has 200 bytes. */
  alike: Map<string, number> | null;
}

const uncountedMax = 8;

export class Followers {
  readonly #byConnection: Map<Connection, ConnectionSubscriptions> = new Map();
  readonly #byPath = {
    node: new ShardedMap<Set<Subscription>>(),
    children: new ShardedMap<Set<Subscription>>(),
    tree: new PathTrie<Set<Subscription>>(),
  } as const;
  /** Subscriptions by their path's parent, whose ACL also affects their view. */
  readonly #byParent: ShardedMap<Set<Subscription>> = new ShardedMap();
  #size = 0;

  get size(): number {
    return this.#size;
  }

  *[Symbol.iterator](): Generator<Subscription> {
    for (const { byNumber } of this.#byConnection.values()) yield* byNumber.values();
  }

  of(connection: Connection): Iterable<Subscription> {
    return this.#byConnection.get(connection)?.byNumber.values() ?? [];
  }

  /** Counts the connection's subscriptions that the same change can affect. */
  alike(connection: Connection, subscribed: Pick<Subscribe, "path" | "scope">): number {
    const key = alikeKeyOf(subscribed);
    const alike = this.#byConnection.get(connection)?.alike ?? null;
    if (alike !== null) return alike.get(key) ?? 0;
    return [...this.of(connection)].filter((one) => alikeKeyOf(one) === key).length;
  }

  followsNode(connection: Connection, path: string): boolean {
    return this.alike(connection, { path, scope: "node" }) > 0;
  }

  add(
    connection: Connection,
    { path, scope, data, isBrief = false, known }: Subscribe,
  ): Subscription {
    let followed = this.#byConnection.get(connection);
    if (followed === undefined) {
      followed = { byNumber: new Map(), lowest: 1, alike: null };
      this.#byConnection.set(connection, followed);
    }
    const { byNumber, alike } = followed;
    let number = followed.lowest;
    while (byNumber.has(number)) number++;
    followed.lowest = number + 1;
    const state = { kind: "live" } as const;
    const subscription = { number, connection, path, scope, withData: data, isBrief, known, state };
    byNumber.set(number, subscription);
    if (alike !== null) countAlike(alike, subscription, 1);
    else if (byNumber.size > uncountedMax) {
      followed.alike = new Map();
      for (const one of byNumber.values()) countAlike(followed.alike, one, 1);
    }
    this.#count(subscription, 1);
    addTo(this.#byPath[scope], path, subscription);
    if (path !== "/") addTo(this.#byParent, parentOf(path), subscription);
    return subscription;
  }

  find(connection: Connection, number: number): Subscription | null {
    return this.#byConnection.get(connection)?.byNumber.get(number) ?? null;
  }

  /**
   * A suspended subscription waits for its state, so changes skip it: thousands of them must not
   * slow a write. It counts for more against its budgets.
   */
  suspend(subscription: Subscription, isSuspended: boolean): void {
    const { connection, path, scope } = subscription;
    // The subscribers of one znode are counted, whatever their state.
    if (scope === "node") return;
    (isSuspended ? removeFrom : addTo)(this.#byPath[scope], path, subscription);
    connection.account.addFollowed(isSuspended ? waitingBytes : -waitingBytes);
  }

  /** It must not be suspended. */
  remove(subscription: Subscription): void {
    const { connection, number } = subscription;
    const followed = this.#byConnection.get(connection)!;
    const { byNumber, alike } = followed;
    byNumber.delete(number);
    followed.lowest = Math.min(number, followed.lowest);
    if (alike !== null) countAlike(alike, subscription, -1);
    if (byNumber.size === 0) this.#byConnection.delete(connection);
    const { path, scope } = subscription;
    removeFrom(this.#byPath[scope], path, subscription);
    if (path !== "/") removeFrom(this.#byParent, parentOf(path), subscription);
    this.#count(subscription, -1);
  }

  /** The subscriptions with the scope "node". */
  at(path: string): Iterable<Subscription> {
    return this.#byPath.node.get(path) ?? [];
  }

  below(path: string): Iterable<Subscription> {
    return this.#byParent.get(path) ?? [];
  }

  /** Groups subscriptions with the same path and scope. */
  concernedBy(changes: readonly Change[]): ReadonlyMap<Iterable<Subscription>, readonly Change[]> {
    const concerned = new Map<Iterable<Subscription>, Change[]>();
    const note = (sharing: Set<Subscription> | undefined, change: Change): void => {
      if (sharing === undefined) return;
      const list = concerned.get(sharing);
      if (list === undefined) concerned.set(sharing, [change]);
      else list.push(change);
    };
    for (const change of changes) {
      const { path } = change;
      note(this.#byPath.node.get(path), change);
      note(this.#byPath.children.get(path), change);
      if (path !== "/") note(this.#byPath.children.get(parentOf(path)), change);
      this.#byPath.tree.visitWay(path, (sharing) => note(sharing, change));
    }
    return concerned;
  }

  #count({ connection, path }: Subscription, delta: 1 | -1): void {
    this.#size += delta;
    connection.subscriptions += delta;
    if (connection.holder !== null) connection.holder.subscriptions += delta;
    connection.account.addFollowed(delta * bytesOf(path));
  }
}

function countAlike(alike: Map<string, number>, subscription: Subscription, delta: 1 | -1): void {
  const key = alikeKeyOf(subscription);
  const count = (alike.get(key) ?? 0) + delta;
  if (count === 0) alike.delete(key);
  else alike.set(key, count);
}

function alikeKeyOf({ path, scope }: Pick<Subscribe, "path" | "scope">): string {
  return scope === "tree" ? scope : `${scope} ${path}`;
}

/** Only subscriptions to trees need a search along the path of a change. */
interface ByPath {
  get(path: string): Set<Subscription> | undefined;
  set(path: string, sharing: Set<Subscription>): void;
  delete(path: string): void;
}

function addTo(places: ByPath, path: string, subscription: Subscription): void {
  const sharing = places.get(path);
  if (sharing === undefined) places.set(path, new Set([subscription]));
  else sharing.add(subscription);
}

function removeFrom(places: ByPath, path: string, subscription: Subscription): void {
  const sharing = places.get(path)!;
  sharing.delete(subscription);
  if (sharing.size === 0) places.delete(path);
}
