/**
 * Subscriptions: the state, then every later change in the order of zxids, without a gap (SPEC.md,
 * part U).
 *
 * A subscription is live (changes are sent at once), streaming (its state, of one zxid, is sent in
 * pieces), or dropped (a slow client gets the state again later).
 *
 * Invariants:
 * - The buffer of changes fills the gap between streaming and live.
 * - At most `viewsMax` states are being read, and a client that does not read never delays the
 *   others.
 * - A client that is behind gets no piece of a long state, so its backlog stays near the low mark.
 * - Congestion only pauses a state. One value can cause it, so a restart would never get further.
 */

import {
  encodeNode,
  encodePiece,
  historyRoot,
  type Refusal,
  refuse,
  rulesPath,
  type Subscribe,
  type Text,
  unitsOfChunks,
} from "@copse/protocol";
import { type Change, configPath, statOf, type Tree, type Znode } from "@copse/tree";
import { canaryPaths } from "@copse/tree/internal";
import type { Agenda } from "../agenda.ts";
import type { Budgets } from "../connections/budgets.ts";
import type { Connection } from "../connections/connection.ts";
import type { Answer } from "../connections/slot.ts";
import type { Turn } from "../connections/turn.ts";
import { backlogBytesLow } from "../ports.ts";
import type { ChangeBuffer } from "./change-buffer.ts";
import { ChangeEncoder, changesVisibility, seenData } from "./change-encoder.ts";
import { FormerValues, nothingReplaced } from "./deltas.ts";
import { Followers } from "./followers.ts";
import { publicValue, statBeside } from "./shown-config.ts";
import type { TxnChanges } from "./stored-txns.ts";
import {
  bytesOf,
  canGoOn,
  isInScope,
  isSlow,
  isTooMuch,
  levelsOf,
  mayHaveSeenLess,
  missedBy,
  type Subscription,
  type SubscriptionState,
  wantsData,
} from "./subscription.ts";
import { Unsettled } from "./unsettled.ts";
import type { VisibilityCheck } from "./visibility.ts";

/** UTF-16 units of a piece, and znodes checked for it: one or two ms. */
const pieceUnits = 65_536;
/** About what the path and the stat of a znode take in a piece. */
const znodeUnits = 200;
const pieceLooksMax = 1_024;
/** Limit for all subscriptions. */
const piecesPerTurn = 4;
/** States read at a time. Clients that read slowly give up their place. */
const viewsMax = 64;
/** Znodes that may change before a reader reaches them. With more, the state is read again. */
const asideMax = 100_000;

/** Subscriptions of one connection that the same change can affect. */
const alikeMax = 1_000;

export interface SubscriptionsState {
  readonly agenda: Agenda;
  readonly tree: Tree;
  readonly buffer: ChangeBuffer;
  readonly turn: Turn;
  readonly budgets: Budgets;
  readonly visibility: VisibilityCheck;
  readonly limits: { readonly subscriptions: number };
}

export class Subscriptions {
  readonly #state: SubscriptionsState;
  readonly #followers: Followers = new Followers();
  readonly #formerValues: FormerValues = new FormerValues();
  readonly #unsettled: Unsettled = new Unsettled();
  /** Their state took so long that the changes since were lost. The same pace would fail again. */
  readonly #outrun: WeakSet<Subscription> = new WeakSet();
  readonly #list: () => void;

  constructor(state: SubscriptionsState) {
    this.#state = state;
    this.#list = state.agenda.register("subscriptions", {
      run: () => {
        this.#sendPieces();
        if (!this.#unsettled.isEmpty) this.#list();
      },
      isReady: () => this.#next() !== null,
    });
  }

  get size(): number {
    return this.#followers.size;
  }

  get followers(): Pick<Followers, "at" | "followsNode"> {
    return this.#followers;
  }

  /** Returns the subscription that gets the next piece. */
  #next(): Subscription | null {
    if (this.#unsettled.isEmpty) return null;
    const hasRoom = this.#hasRoom || this.#slowest() !== null;
    return this.#unsettled.find((one) => canGoOn(one, this.#state.tree, hasRoom));
  }

  get #hasRoom(): boolean {
    return this.#state.tree.views < viewsMax;
  }

  /** Returns a streaming subscription of a client that does not receive. */
  #slowest(): Subscription | null {
    const { tree } = this.#state;
    return this.#unsettled.find((one) => one.state.kind === "streaming" && isSlow(one, tree));
  }

  #makeRoom(): boolean {
    const slowest = this.#slowest();
    if (slowest !== null) this.#settle(slowest, { kind: "dropped" });
    return slowest !== null;
  }

  refusal(connection: Connection, subscribed: Pick<Subscribe, "path" | "scope">): Refusal | null {
    const { budgets, limits } = this.#state;
    const { path } = subscribed;
    if (this.#followers.alike(connection, subscribed) >= alikeMax)
      return refuse(
        "QUOTA_EXCEEDED",
        `a connection may have at most ${alikeMax} subscriptions to trees, or with the same path and scope`,
        path,
      );
    const most =
      connection.holder?.kind === "anonymous"
        ? Math.min(limits.subscriptions, budgets.limits.subscriptionsAnonymous)
        : limits.subscriptions;
    const beyond = connection.holder?.refusal("subscriptions", 1) ?? null;
    if (beyond !== null) budgets.refused("subscriptionsPerIdentity");
    if (beyond !== null || connection.subscriptions < most)
      return beyond ?? budgets.refusalToFollow(connection.addressAccount, bytesOf(path));
    if (most < limits.subscriptions) budgets.refused("subscriptionsAnonymous");
    return refuse("QUOTA_EXCEEDED", `the connection may have at most ${most} subscriptions`);
  }

  /**
   * Needs `refusal` to return null first.
   * @returns the reply, and the messages directly after it
   */
  subscribe(request: Subscribe, connection: Connection): Answer {
    const { since } = request;
    const subscription = this.#followers.add(connection, request);
    const { number } = subscription;
    const missed = since === null ? null : this.#missedSince(subscription, since);
    const { replies } = connection;
    const { zxid } = this.#state.tree;
    const body = replies.body(zxid, replies.subscribed(number, null));
    if (missed !== null) {
      // Tabs that never had this data may share the subscription when it is reset.
      subscription.known = null;
      return { body, after: () => this.#replay(subscription, missed) };
    }
    const isHidden = this.#isHidden(subscription);
    const isForbidden = this.#isForbidden(subscription);
    if (this.#mustWait(subscription)) {
      this.#settle(subscription, { kind: "dropped" });
      const none = { nodes: [], isHidden, isForbidden, isLast: false };
      return { body: replies.body(zxid, replies.subscribed(number, none)) };
    }
    this.#stream(subscription, false);
    return {
      kind: "subscription",
      body: replies.body(
        zxid,
        replies.subscribed(number, { ...this.#piece(subscription), isHidden, isForbidden }),
      ),
    };
  }

  #mustWait(subscription: Subscription): boolean {
    return isTooMuch(subscription, this.#state.tree) || this.#mustWaitForTurn(subscription);
  }

  /** True for a state of several pieces, if its client is busy with earlier messages or states. */
  #mustWaitForTurn({ connection, path, scope, state }: Subscription): boolean {
    const hasPlace = state.kind === "streaming" || this.#unsettled.mayStream(connection);
    if (scope === "node" || (hasPlace && connection.unsentBytes <= backlogBytesLow)) return false;
    const top = this.#state.tree.find(path);
    if (top === undefined) return false;
    const znodes = scope === "tree" ? top.descendants : top.numChildren;
    return znodes * znodeUnits + top.subtreeBytes > pieceUnits;
  }

  #missedSince(subscription: Subscription, since: number): readonly TxnChanges[] | null {
    const sawLess = mayHaveSeenLess(subscription.connection, since, this.#state.tree);
    return missedBy(subscription, since, sawLess, this.#state);
  }

  unsubscribe(connection: Connection, number: number): boolean {
    const subscription = this.#followers.find(connection, number);
    if (subscription === null) return false;
    this.#settle(subscription, { kind: "live" });
    this.#followers.remove(subscription);
    return true;
  }

  forget(connection: Connection): void {
    for (const { number } of [...this.#followers.of(connection)])
      this.unsubscribe(connection, number);
  }

  identitiesChanged(connection: Connection): void {
    if (!this.#state.tree.hides) return;
    for (const subscription of this.#followers.of(connection)) this.#reset(subscription);
  }

  publish(changes: readonly Change[], zxid: number): void {
    if (this.size === 0 || changes.length === 0) return;
    if (changes.some(({ path }) => path === rulesPath)) this.#resetAll();
    const replaced = this.#formerValues.replaced(changes, zxid);
    const encoder = this.#encoder(zxid, changes, replaced);
    for (const [sharing, shown] of this.#followers.concernedBy(changes))
      for (const subscription of sharing) this.#sendChanges(subscription, shown, encoder);
    for (const change of changes) if (change.kind === "acl") this.#resetDependents(change);
  }

  /** Drops all subscriptions at once; they restart in slices. */
  #resetAll(): void {
    // Other reserved znodes, such as policies, are as visible as the path that they concern.
    for (const subscription of this.#followers)
      if (subscription.path !== rulesPath && subscription.path !== configPath)
        this.#drop(subscription);
  }

  /** An ACL also hides children, a canary and a policy, whose subscribers don't get its change. */
  #resetDependents(change: Change): void {
    const { path } = change;
    const policy = path === "/" ? historyRoot : historyRoot + path;
    const reserved = [...Object.values(canaryPaths(path)), policy];
    const beside = reserved.flatMap((one) => [...this.#followers.at(one)]);
    for (const subscription of [...this.#followers.below(path), ...beside]) {
      if (
        subscription.state.kind === "live" &&
        changesVisibility(change, subscription.connection.caller)
      )
        this.#reset(subscription);
    }
  }

  #sendPieces(): void {
    for (let pieces = 0; pieces < piecesPerTurn; pieces++) {
      const subscription = pieces > 0 && this.#state.turn.isOver ? null : this.#next();
      if (subscription === null) return;
      const { state } = subscription;
      if (state.kind === "dropped" && !this.#hasRoom) this.#makeRoom();
      if (state.kind !== "streaming" || state.reader.isOverrun) this.#stream(subscription, true);
      this.#sendPiece(subscription);
      // Replies leave only after this pass, so a client that wants many states gets one full piece.
      const wantsMany = this.#unsettled.wantsMany(subscription.connection);
      // A short state is complete with its first piece, and costs little.
      if (wantsMany && subscription.state.kind !== "live" && !this.#outrun.has(subscription))
        return;
    }
  }

  /**
   * Restarts a subscription. Its first message is sent at once, because a later reply would make
   * the client believe that it saw the dropped changes.
   */
  #reset(subscription: Subscription): void {
    const isBehind = subscription.connection.isCongested || this.#mustWaitForTurn(subscription);
    if (isBehind) this.#drop(subscription);
    else {
      this.#stream(subscription, true);
      this.#sendPiece(subscription);
    }
  }

  /** Notifies the client; the state is sent later. */
  #drop(subscription: Subscription): void {
    this.#settle(subscription, { kind: "dropped" });
    const { connection, number } = subscription;
    const { zxid } = this.#state.tree;
    const piece = { nodes: [], isHidden: false, isLast: false };
    connection.sendMessage(encodePiece({ sub: number, isReset: true, zxid, ...piece }));
  }

  #sendPiece(subscription: Subscription): void {
    const { state } = subscription;
    if (state.kind !== "streaming") return;
    const isReset = state.isReset && state.isFirstPiece;
    const { zxid } = state.reader;
    const isHidden = this.#isHidden(subscription);
    const isForbidden = this.#isForbidden(subscription);
    const { nodes, isLast } = this.#piece(subscription);
    const { connection, number: sub } = subscription;
    const piece = encodePiece({ sub, isReset, zxid, nodes, isHidden, isForbidden, isLast });
    connection.sendMessage(piece, "subscription");
    if (isLast) this.#catchUp(subscription, zxid);
    this.#unsettled.endTurnOf(subscription);
  }

  /** True if its own znode exists but is hidden: an empty state would mean that there is none. */
  #isHidden({ path, scope, connection }: Subscription): boolean {
    // Rules keep even its existence secret, although znodes below may be visible.
    if (!this.#state.visibility.isShown(path, connection.caller)) return scope === "node";
    const znode = this.#state.tree.find(path);
    return (
      znode !== undefined &&
      this.#state.visibility.of(path, znode.acl, znode.parent?.acl ?? null, connection.caller) ===
        "nothing"
    );
  }

  /** True if the rules can show nothing of a folder. It does not depend on which znodes exist. */
  #isForbidden({ path, scope, connection: { caller } }: Subscription): boolean {
    const { rules } = this.#state.tree;
    if (rules === null || scope === "node" || rules.grants(path, "read", caller)) return false;
    return !rules.grantsAnyReadBelow(path, levelsOf[scope], caller);
  }

  /** Returns false if the subscription gets the resulting state instead. */
  #sendChanges(
    subscription: Subscription,
    changes: readonly Change[],
    encoder: ChangeEncoder,
  ): boolean {
    const { connection } = subscription;
    if (subscription.state.kind !== "live") return false;
    const messages = connection.isCongested ? null : encoder.encode(subscription, changes);
    if (messages === null) this.#reset(subscription);
    else if (!connection.hasRoomFor(unitsOfChunks(messages))) this.#drop(subscription);
    else for (const message of messages) connection.send(message);
    return messages !== null && subscription.state.kind === "live";
  }

  #settle(subscription: Subscription, state: SubscriptionState): void {
    if (subscription.state.kind === "streaming") subscription.state.reader.close();
    const wasDropped = subscription.state.kind === "dropped";
    if (wasDropped !== (state.kind === "dropped"))
      this.#followers.suspend(subscription, !wasDropped);
    subscription.state = state;
    this.#unsettled.place(subscription);
    if (state.kind !== "live") this.#list();
  }

  #stream(subscription: Subscription, isReset: boolean): void {
    const reader = this.#state.tree.read(subscription.path, levelsOf[subscription.scope], asideMax);
    this.#settle(subscription, { kind: "streaming", reader, isFirstPiece: true, isReset });
  }

  #piece(subscription: Subscription): {
    readonly nodes: readonly Text[];
    readonly isLast: boolean;
  } {
    const { state } = subscription;
    if (state.kind !== "streaming") throw new Error("only a streaming subscription has pieces");
    state.isFirstPiece = false;
    const nodes: Text[] = [];
    let units = 0;
    let looked = 0;
    for (const { path, znode } of state.reader.rest()) {
      const text = this.#encode(path, znode, subscription);
      // A long ACL takes as long as several znodes.
      looked += 1 + (znode.acl.items.length >> 3);
      if (text !== null) {
        nodes.push(text);
        units += text.length;
      }
      if (units > pieceUnits || looked > pieceLooksMax) {
        if (this.#state.tree.views > viewsMax && !this.#makeRoom())
          this.#settle(subscription, { kind: "dropped" });
        return { nodes, isLast: false };
      }
    }
    this.#settle(subscription, { kind: "live" });
    subscription.known = null;
    return { nodes, isLast: true };
  }

  #encode(path: string, znode: Znode, subscription: Subscription): Text | null {
    const { caller } = subscription.connection;
    const seen = this.#state.visibility.of(path, znode.acl, znode.parent?.acl ?? null, caller);
    if (seen === "nothing") return null;
    const isPublic = path === configPath && !this.#state.visibility.isAdmin(caller);
    const value = isPublic ? publicValue(path, znode.value) : znode.value;
    const stat = isPublic ? statBeside(statOf(znode), value) : statOf(znode);
    const withData = seen === "name" ? subscription.withData : wantsData(subscription, path, stat);
    return encodeNode(path, seenData(value, seen, withData), stat, subscription.isBrief);
  }

  /** Restarts the subscription if the buffer lacks the changes made meanwhile. */
  #catchUp(subscription: Subscription, zxid: number): void {
    if (zxid === this.#state.tree.zxid) return;
    // A change of identities would have restarted it.
    const missed = missedBy(subscription, zxid, false, this.#state);
    if (missed !== null) return this.#replay(subscription, missed);
    this.#outrun.add(subscription);
    this.#reset(subscription);
  }

  #replay(subscription: Subscription, missed: readonly TxnChanges[]): void {
    for (const { zxid, changes } of missed) {
      const shown = changes.filter((change) => isInScope(subscription, change.path));
      // The new state includes the remaining changes.
      if (shown.length > 0 && !this.#sendChanges(subscription, shown, this.#encoder(zxid, shown)))
        return;
    }
  }

  #encoder(zxid: number, changes: readonly Change[], replaced = nothingReplaced): ChangeEncoder {
    const { visibility, tree } = this.#state;
    return new ChangeEncoder(zxid, changes, visibility, replaced, tree.texts);
  }
}
