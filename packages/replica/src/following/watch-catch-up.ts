/**
 * restoreWatches: sends the events that watches missed while their client was away, then sets them.
 *
 * As in ZooKeeper, a one-shot watch fires if the state has changed after `since`, and is set
 * otherwise. The others get their events from the buffer of changes, or a `resync` if that begins
 * later.
 *
 * Invariant: the events come in the order of zxids, one for each op and path, before the reply.
 */
import {
  type Chunk,
  parentOf,
  type Refusal,
  type RestoreWatches,
  rulesPath,
  type WatchEventKind,
  type WatchKind,
} from "@copse/protocol";
import { type Acl, type Change, mayDo, PathTrie, type Tree, type Znode } from "@copse/tree";
import type { Connection } from "../connections/connection.ts";
import type { ChangeBuffer } from "./change-buffer.ts";
import type { TxnChanges } from "./stored-txns.ts";
import type { VisibilityCheck } from "./visibility.ts";
import type { WatchTable } from "./watch-table.ts";

interface MissedEvent {
  readonly zxid: number;
  readonly event: WatchEventKind | "resync";
  readonly path: string;
  /**
   * Indexes of the ops in a multi, because each has its event. Most have one, stored as a number;
   * -1 if unknown.
   */
  ops: number | Set<number>;
}

/** Events encoded between two reads of the clock. */
const eventsPerLook = 512;

interface CatchUpState {
  readonly tree: Tree;
  readonly buffer: ChangeBuffer;
  readonly watches: WatchTable;
  readonly visibility: VisibilityCheck;
}

/** A refused request sets no watch. */
export function restoreWatches(
  request: RestoreWatches,
  connection: Connection,
  state: CatchUpState,
): Refusal | MissedEvents {
  const pathsByKind: [WatchKind, readonly string[]][] = [
    ["data", [...request.data, ...request.exist]],
    ["child", request.child],
    ["persistent", request.persistent],
    ["recursive", request.recursive],
  ];
  const refusal = state.watches.refusal(
    connection,
    pathsByKind.flatMap(([kind, paths]) => paths.map((path) => [path, kind] as const)),
  );
  if (refusal !== null) return refusal;
  const restored = new RestoredWatches(request.since, connection, state);
  for (const path of request.data) restored.addOneShot(path, "data", "changed");
  for (const path of request.exist) restored.addOneShot(path, "data", "created");
  for (const path of request.child) restored.addOneShot(path, "child", "childrenChanged");
  restored.missed.replay(new Set(request.persistent), new Set(request.recursive));
  for (const path of request.persistent) restored.addLasting(path, "persistent");
  for (const path of request.recursive) restored.addLasting(path, "recursive");
  restored.arm();
  return restored.missed;
}

const zxidFields = { created: "czxid", changed: "mzxid", childrenChanged: "pzxid" } as const;

type AwaitedEvent = keyof typeof zxidFields;

class RestoredWatches {
  readonly missed: MissedEvents;
  readonly #since: number;
  readonly #connection: Connection;
  readonly #state: CatchUpState;
  readonly #hasNewRules: boolean;
  readonly #armed: [string, WatchKind][] = [];
  readonly #withheld: [string, WatchKind, WatchEventKind, number][] = [];

  constructor(since: number, connection: Connection, state: CatchUpState) {
    const { tree, buffer, visibility } = state;
    this.#since = since;
    this.#connection = connection;
    this.#state = state;
    const happened = buffer.since(since);
    this.#hasNewRules =
      tree.rulesZxid > since &&
      !visibility.isAdmin(connection.caller) &&
      (happened === null || happened.some(({ changes }) => changes.some(isOfRules)));
    this.missed = new MissedEvents(connection, happened, tree.zxid, visibility, this.#hasNewRules);
  }

  /** @param awaited an earlier connection may have withheld it before `since` */
  addOneShot(path: string, kind: WatchKind, awaited: AwaitedEvent): void {
    const { missed } = this;
    const znode = this.#state.tree.find(path);
    const known = this.#eventOf(znode, awaited);
    const isHidden =
      this.#isUnreadable(path, znode) || (known === "deleted" && missed.hidesDeletion(path));
    const event = known ?? (!isHidden && missed.wasHidden(path, znode) ? awaited : null);
    if (isHidden)
      this.#withheld.push([path, kind, event ?? awaited, event === null ? 0 : this.#since + 1]);
    if (event === null || isHidden) this.#armed.push([path, kind]);
    else if (event === "deleted") missed.addDeletion(path);
    else missed.add(znode![zxidFields[event]], event, path, znode!.acl);
  }

  addLasting(path: string, kind: WatchKind): void {
    const { tree } = this.#state;
    this.#armed.push([path, kind]);
    if (this.#isUnreadable(path, tree.find(path))) this.#withheld.push([path, kind, "changed", 0]);
    else if (this.#hasNewRules) this.missed.add(tree.zxid, "resync", path, null);
  }

  arm(): void {
    const { watches } = this.#state;
    for (const [path, kind] of this.#armed) watches.add(this.#connection, path, kind);
    for (const [path, kind, event, zxid] of this.#withheld)
      watches.withhold(this.#connection, path, kind, event, zxid);
  }

  #eventOf(znode: Znode | undefined, awaited: AwaitedEvent): AwaitedEvent | "deleted" | null {
    if (awaited === "created") return znode === undefined ? null : awaited;
    if (znode === undefined) return "deleted";
    return znode[zxidFields[awaited]] > this.#since ? awaited : null;
  }

  #isUnreadable(path: string, znode: Znode | undefined): boolean {
    const { visibility } = this.#state;
    const { caller } = this.#connection;
    return znode === undefined
      ? !visibility.isShown(path, caller)
      : !visibility.mayRead(path, znode.acl, caller);
  }
}

interface Deletion {
  readonly zxid: number;
  readonly op: number;
  readonly acl: Acl;
}

function isOfRules({ path }: Change): boolean {
  return path === rulesPath;
}

function formerAcls(happened: readonly TxnChanges[]): Map<string, Acl> {
  const acls = new Map<string, Acl>();
  for (const { changes } of happened) {
    for (const { path, before } of changes)
      if (before !== null && !acls.has(path)) acls.set(path, before);
  }
  return acls;
}

function newestDeletions(happened: readonly TxnChanges[]): Map<string, Deletion> {
  const deletions = new Map<string, Deletion>();
  for (const { zxid, changes } of happened) {
    for (const [op, { kind, path, acl }] of changes.entries())
      if (kind === "deleted") deletions.set(path, { zxid, op, acl });
  }
  return deletions;
}

export class MissedEvents {
  readonly #connection: Connection;
  readonly #happened: readonly TxnChanges[] | null;
  readonly #newest: number;
  readonly #visibility: VisibilityCheck;
  readonly #events: Map<string, MissedEvent> = new Map();
  readonly #hasNewRules: boolean;
  #deletions: Map<string, Deletion> | null = null;
  #formerAcls: Map<string, Acl> | null = null;
  #messages: Chunk[] = [];
  #left: Iterator<Pick<MissedEvent, "zxid" | "event" | "path">> | null = null;

  constructor(
    connection: Connection,
    happened: readonly TxnChanges[] | null,
    newest: number,
    visibility: VisibilityCheck,
    hasNewRules: boolean,
  ) {
    this.#visibility = visibility;
    this.#hasNewRules = hasNewRules;
    this.#connection = connection;
    this.#happened = happened;
    this.#newest = newest;
  }

  add(zxid: number, event: MissedEvent["event"], path: string, acl: Acl | null, op = -1): void {
    const { caller } = this.#connection;
    if (
      acl === null
        ? !this.#visibility.isShown(path, caller)
        : !this.#visibility.mayRead(path, acl, caller)
    )
      return;
    const what = `${zxid} ${event} ${path}`;
    const known = this.#events.get(what);
    if (known === undefined) this.#events.set(what, { zxid, event, path, ops: op });
    else if (op < 0 || known.ops === op) return;
    else if (known.ops === -1) known.ops = op;
    else if (typeof known.ops === "number") known.ops = new Set([known.ops, op]);
    else known.ops.add(op);
  }

  /** True if an earlier connection may have withheld events of a znode that is readable now. */
  wasHidden(path: string, znode: Znode | undefined): boolean {
    if (znode === undefined || this.#hasNewRules) return znode !== undefined;
    if (znode.aversion === 0 || this.#happened === null) return znode.aversion > 0;
    this.#formerAcls ??= formerAcls(this.#happened);
    const former = this.#formerAcls.get(path);
    return former !== undefined && !this.#visibility.mayRead(path, former, this.#connection.caller);
  }

  #addReturned(zxid: number, path: string, acl: Acl, hasChildren: boolean, op: number): void {
    this.add(zxid, "changed", path, acl, op);
    if (hasChildren) this.add(zxid, "childrenChanged", path, acl, op);
  }

  /** True if the caller could not read the znode when it was deleted. */
  hidesDeletion(path: string): boolean {
    const known = this.#deletionOf(path);
    return (
      known !== undefined && !this.#visibility.mayRead(path, known.acl, this.#connection.caller)
    );
  }

  #deletionOf(path: string): Deletion | undefined {
    this.#deletions ??= newestDeletions(this.#happened ?? []);
    return this.#deletions.get(path);
  }

  addDeletion(path: string): void {
    const known = this.#deletionOf(path);
    if (known === undefined) this.add(this.#newest, "deleted", path, null);
    else this.add(known.zxid, "deleted", path, known.acl, known.op);
  }

  replay(persistent: ReadonlySet<string>, recursive: ReadonlySet<string>): void {
    if (this.#happened === null) {
      const zxid = this.#newest;
      for (const path of persistent) this.add(zxid, "resync", path, null);
      // Znodes below a hidden path may be visible. Every path gets this, so it reveals nothing.
      for (const path of recursive)
        this.#events.set(`${zxid} resync ${path}`, { zxid, event: "resync", path, ops: -1 });
      return;
    }
    if (persistent.size + recursive.size === 0) return;
    const { caller } = this.#connection;
    const tops = new PathTrie<true>();
    for (const path of recursive) tops.set(path, true);
    for (const { zxid, changes } of this.#happened) {
      for (const [op, { kind, path, acl, before, parentAcl }] of changes.entries()) {
        if (kind === "children" || (before !== null && mayDo(before, "read", caller))) continue;
        const isWatched = persistent.has(path) || tops.hasOnWay(path);
        if (kind === "acl") {
          if (isWatched) this.#addReturned(zxid, path, acl, persistent.has(path), op);
          continue;
        }
        if (isWatched) this.add(zxid, kind, path, acl, op);
        const parent = parentOf(path);
        if (kind !== "changed" && parentAcl !== null && persistent.has(parent))
          this.add(zxid, "childrenChanged", parent, parentAcl, op);
      }
    }
  }

  write(turn: { readonly isOver: boolean }): readonly Chunk[] | null {
    this.#left ??= this.#sortedEvents().values();
    for (let next = this.#left.next(); !next.done; next = this.#left.next()) {
      const { event, path, zxid } = next.value;
      this.#messages.push(this.#connection.wire.events.watch(event, path, zxid));
      if (this.#messages.length % eventsPerLook === 0 && turn.isOver) return null;
    }
    return this.#messages;
  }

  #sortedEvents(): readonly MissedEvent[] {
    const events: (MissedEvent & { readonly ops: number })[] = [];
    for (const missed of this.#events.values()) {
      if (typeof missed.ops === "number") events.push(missed as (typeof events)[number]);
      else for (const op of missed.ops) events.push({ ...missed, ops: op });
    }
    return events.sort(
      (left, right) =>
        left.zxid - right.zxid || left.ops - right.ops || rankOf(left.event) - rankOf(right.event),
    );
  }
}

/** An op's event for the znode comes before that for its parent. */
function rankOf(event: MissedEvent["event"]): number {
  return event === "childrenChanged" ? 1 : 0;
}
