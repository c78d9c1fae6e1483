/**
 * The watch events of each txn (ZooKeeper's rules; SPEC.md, part W).
 *
 * Invariants:
 * - A connection gets one event for each op and path, however many of its watches match.
 * - It gets none if it may not read the znode, or the parent for a parent's event. Its watches then
 *   stay until the permission returns.
 */
import { type Chunk, parentOf, rulesPath, type WatchEventKind, type Wire } from "@copse/protocol";
import { type Acl, type Change, configPath, isStaying, mayDo, type Tree } from "@copse/tree";
import type { Connection } from "../connections/connection.ts";
import type { VisibilityCheck } from "./visibility.ts";
import { watchBit as bit, watchKindsOf as kindsOf, type WatchTable } from "./watch-table.ts";
import { eventSince } from "./withheld.ts";

/** ACLs of changed znodes, by the path of the watch that missed the change. */
type MissedAcls = Map<string, Set<Acl>>;

/**
 * Events of one txn, or two for each change and watching connection if that is more. Beyond it,
 * persistent watches get one `resync`, so that a txn costs the sum of its changes and watchers, not
 * their product.
 */
const eventsMax = 20_000;
/** ACLs checked for one path. With more, the watcher gets the event. */
const aclsMax = 64;
export interface WatchEventsState {
  readonly tree: Tree;
  readonly visibility: VisibilityCheck;
  readonly watches: WatchTable;
}

export class WatchEvents {
  readonly #tree: Tree;
  readonly #visibility: VisibilityCheck;
  readonly #watches: WatchTable;
  /** The members' URLs, and whether the last change of the configuration has kept them. */
  #urls = "";
  #areUrlsSame = false;

  constructor({ tree, visibility, watches }: WatchEventsState) {
    this.#tree = tree;
    this.#visibility = visibility;
    this.#watches = watches;
    this.noteUrls();
  }

  /** Also call it when a snapshot has replaced the state. */
  noteUrls(): void {
    const { members } = this.#tree.ensemble;
    const urls = JSON.stringify(members.filter(isStaying).map(({ url }) => url));
    this.#areUrlsSame = urls === this.#urls;
    this.#urls = urls;
  }

  fire(changes: readonly Change[], zxid: number): void {
    if (changes.some(({ path }) => path === configPath)) this.noteUrls();
    if (this.#watches.size === 0) return;
    this.#fire(changes, zxid);
    if (!this.#watches.withheld.isEmpty) this.#lookForReturned(changes);
  }

  /** Sends withheld events that the connection may see now. */
  identitiesChanged(connection: Connection): void {
    if (this.#watches.withheld.isEmpty) return;
    for (const path of this.#watches.withheld.pathsOf(connection))
      this.#sendWithheld(connection, path);
  }

  #lookForReturned(changes: readonly Change[]): void {
    if (changes.some(({ path }) => path === rulesPath))
      for (const connection of [...this.#watches.withheld.connections])
        this.identitiesChanged(connection);
    for (const { kind, path } of changes) {
      if (kind !== "acl") continue;
      for (const connection of [...this.#watches.withheld.connections]) {
        for (let at = path; ; at = parentOf(at)) {
          if (
            at === path ||
            this.#watches.withheld.get(connection, at)?.kinds.has("recursive") === true
          )
            this.#sendWithheld(connection, at);
          if (at === "/") break;
        }
      }
    }
  }

  #sendWithheld(connection: Connection, path: string): void {
    const entry = this.#watches.withheld.get(connection, path);
    if (entry === undefined) return;
    const znode = this.#tree.find(path);
    const { caller } = connection;
    if (
      znode === undefined
        ? !this.#visibility.isShown(path, caller)
        : !this.#visibility.mayRead(path, znode.acl, caller)
    )
      return;
    const notified = new Set<string>();
    for (const kind of [...entry.kinds]) {
      const found = eventSince(kind, entry, znode, this.#tree.zxid);
      this.#watches.withheld.remove(connection, path, [kind]);
      if (found === null) continue;
      if (kind === "data" || kind === "child") this.#watches.drop(connection, path, bit[kind]);
      const { event, zxid } = found;
      if (!notified.has(`${event} ${zxid}`)) sendEvent([connection], event, path, zxid);
      notified.add(`${event} ${zxid}`);
    }
  }

  #fire(changes: readonly Change[], zxid: number): void {
    const { connections } = this.#watches;
    const most = Math.max(eventsMax, 2 * (changes.length + connections));
    if (2 * changes.length * connections > most && this.#hasMoreThan(most, changes))
      return this.#fireOnce(changes, zxid);
    for (const change of changes) {
      if (change.kind === "acl" || change.kind === "children") continue;
      this.#fireOwn(change, change.kind, zxid);
      if (change.kind !== "changed" && change.parentAcl !== null)
        this.#fireChildren(parentOf(change.path), change.parentAcl, zxid);
    }
  }

  #hasMoreThan(most: number, changes: readonly Change[]): boolean {
    let events = 0;
    for (const { kind, path } of changes) {
      if (kind === "acl" || kind === "children") continue;
      events += this.#watches.at(path)?.size ?? 0;
      if (kind !== "changed") events += this.#watches.at(parentOf(path))?.size ?? 0;
      this.#watches.recursive.visitWay(path, ({ connections }) => {
        events += connections.size;
      });
      if (events > most) return true;
    }
    return false;
  }

  /**
   * Sends one `resync` to persistent watches on a path. One-shot watches are removed when they
   * fire, so each path is processed once.
   */
  #fireOnce(changes: readonly Change[], zxid: number): void {
    const persistent: MissedAcls = new Map();
    const recursive: MissedAcls = new Map();
    const fired = new Set<string>();
    const fire = (path: string, kinds: number, acl: Acl, event: WatchEventKind): void => {
      if (this.#watches.at(path) === undefined) return;
      miss(persistent, path, acl);
      const what = `${kinds} ${path}`;
      if (fired.has(what)) return;
      fired.add(what);
      this.#fireOneShot(path, kinds, acl, event, zxid);
    };
    for (const { kind, path, acl, parentAcl } of changes) {
      if (kind === "acl" || kind === "children") continue;
      fire(path, kind === "deleted" ? bit.data | bit.child : bit.data, acl, kind);
      this.#watches.recursive.visitWay(path, (subtree) => miss(recursive, subtree.path, acl));
      if (kind !== "changed" && parentAcl !== null)
        fire(parentOf(path), bit.child, parentAcl, "childrenChanged");
    }
    for (const path of new Set([...persistent.keys(), ...recursive.keys()]))
      this.#resync(path, persistent.get(path), recursive.get(path), zxid);
  }

  #fireOneShot(path: string, fired: number, acl: Acl, event: WatchEventKind, zxid: number): void {
    const notified = new Set<Connection>();
    for (const [connection, kinds] of this.#watches.at(path)!) {
      if (
        (kinds & fired) === 0 ||
        this.#withholds(connection, path, path, kinds & fired, acl, event, zxid)
      )
        continue;
      notified.add(connection);
      this.#watches.drop(connection, path, kinds & fired);
    }
    sendEvent(notified, event, path, zxid);
  }

  /** True if the connection may not read the changed znode. */
  #withholds(
    connection: Connection,
    watched: string,
    path: string,
    kinds: number,
    acl: Acl,
    event: WatchEventKind,
    zxid: number,
  ): boolean {
    if (this.#visibility.mayRead(path, acl, connection.caller)) return false;
    this.#watches.withheld.add(connection, watched, kindsOf(kinds), event, zxid);
    return true;
  }

  #resync(
    path: string,
    persistent: ReadonlySet<Acl> | undefined,
    recursive: ReadonlySet<Acl> | undefined,
    zxid: number,
  ): void {
    const notified: Connection[] = [];
    for (const [connection, kinds] of this.#watches.at(path) ?? []) {
      const acls = [
        ...(((kinds & bit.persistent) !== 0 && persistent) || []),
        ...(((kinds & bit.recursive) !== 0 && recursive) || []),
      ];
      const isReadable =
        acls.length >= aclsMax || acls.some((acl) => mayDo(acl, "read", connection.caller));
      // It is no secret that the root exists, or that a txn has changed something below it.
      const isShown =
        (path === "/" && (kinds & bit.recursive) !== 0) ||
        this.#visibility.isShown(path, connection.caller);
      if (isReadable && isShown) notified.push(connection);
      else
        this.#watches.withheld.add(
          connection,
          path,
          kindsOf(kinds & (bit.persistent | bit.recursive)),
          "resync",
          zxid,
        );
    }
    sendEvent(notified, "resync", path, zxid);
  }

  #fireOwn(change: Change, event: WatchEventKind, zxid: number): void {
    const { path, acl } = change;
    const watchers = this.#watches.at(path);
    const notified = new Set<Connection>();
    const fired = event === "deleted" ? bit.data | bit.child : bit.data;
    // Otherwise every client would read it again at each election, just when the hub is busiest.
    const spared = path === configPath && this.#areUrlsSame ? bit.data : 0;
    for (const [connection, all] of watchers ?? []) {
      const kinds = connection.watchesUrlsOnly ? all & ~spared : all;
      const concerned = kinds & (fired | bit.persistent | bit.recursive);
      if (concerned === 0 || this.#withholds(connection, path, path, concerned, acl, event, zxid))
        continue;
      notified.add(connection);
      if ((kinds & fired) !== 0) this.#watches.drop(connection, path, kinds & fired);
    }
    if (this.#watches.recursive.size > 0) {
      this.#watches.recursive.visitWay(path, ({ path: top, connections }) => {
        for (const connection of connections) {
          if (
            !notified.has(connection) &&
            !this.#withholds(connection, top, path, bit.recursive, acl, event, zxid)
          )
            notified.add(connection);
        }
      });
    }
    sendEvent(notified, event, path, zxid);
  }

  #fireChildren(parent: string, acl: Acl, zxid: number): void {
    const notified = new Set<Connection>();
    for (const [connection, kinds] of this.#watches.at(parent) ?? []) {
      const concerned = kinds & (bit.child | bit.persistent);
      if (
        concerned === 0 ||
        this.#withholds(connection, parent, parent, concerned, acl, "childrenChanged", zxid)
      )
        continue;
      notified.add(connection);
      if ((kinds & bit.child) !== 0) this.#watches.drop(connection, parent, bit.child);
    }
    sendEvent(notified, "childrenChanged", parent, zxid);
  }
}

function miss(missed: MissedAcls, path: string, acl: Acl): void {
  const acls = missed.get(path);
  if (acls === undefined) missed.set(path, new Set([acl]));
  else if (acls.size < aclsMax) acls.add(acl);
}

function sendEvent(
  connections: Iterable<Connection>,
  event: WatchEventKind | "resync",
  path: string,
  zxid: number,
): void {
  const messages = new Map<Wire, Chunk>();
  for (const connection of connections) {
    const { wire } = connection;
    const message = messages.get(wire) ?? wire.events.watch(event, path, zxid);
    messages.set(wire, message);
    connection.send(message);
  }
}
