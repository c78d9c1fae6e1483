/** One subscription, and the conditions to continue it. */
import {
  isReserved,
  isWithin,
  parentOf,
  type Scope,
  type Stat,
  type Subscribe,
} from "@copse/protocol";
import { type Change, configPath, type Tree, type TreeReader } from "@copse/tree";
import type { Connection } from "../connections/connection.ts";
import { backlogBytesLow } from "../ports.ts";
import type { ChangeBuffer } from "./change-buffer.ts";
import { changesVisibility, wasOpen } from "./change-encoder.ts";
import type { TxnChanges } from "./stored-txns.ts";

export type SubscriptionState =
  | { readonly kind: "live" }
  | {
      readonly kind: "streaming";
      readonly reader: TreeReader;
      isFirstPiece: boolean;
      readonly isReset: boolean;
    }
  | { readonly kind: "dropped" };

export interface Subscription {
  readonly number: number;
  readonly connection: Connection;
  readonly path: string;
  readonly scope: Scope;
  readonly withData: boolean;
  readonly isBrief: boolean;
  /** Data that the client has already, until its first state is sent or it has resumed. */
  known: Subscribe["known"];
  state: SubscriptionState;
}

export const levelsOf: Record<Scope, number> = {
  node: 0,
  children: 1,
  tree: Number.POSITIVE_INFINITY,
};

/** ACLs that a resume checks in one turn. A larger scope gets its state, which comes in pieces. */
const searchedZnodesMax = 50_000;

export function isInScope({ path, scope }: Subscription, changed: string): boolean {
  if (scope === "tree") return isWithin(changed, path);
  return (
    changed === path || (scope === "children" && changed !== "/" && parentOf(changed) === path)
  );
}

/** True if the ACL of the znode at `changed` affects the subscription's view. */
function decidesVisibility(subscription: Subscription, changed: string): boolean {
  const { path } = subscription;
  return isInScope(subscription, changed) || (path !== "/" && changed === parentOf(path));
}

/** False if the client has the data with this stat. */
export function wantsData(
  { withData, known, path: own }: Subscription,
  path: string,
  stat: Stat,
): boolean {
  // Each caller may see another configuration.
  if (known === null || path !== own || path === configPath) return withData;
  return withData && (stat.mzxid !== known.mzxid || stat.mtime !== known.mtime);
}

/** True if a long state must wait: too many bytes are unsent. */
export function isTooMuch(
  { connection, withData, path, scope }: Subscription,
  tree: Tree,
): boolean {
  if (!withData || connection.hasRoomFor(Number.POSITIVE_INFINITY)) return false;
  const top = tree.find(path);
  return !connection.hasRoomFor((scope === "node" ? top?.dataLength : top?.subtreeBytes) ?? 0);
}

/** True if the client has not received earlier data, or has no room for more. */
export function isSlow(subscription: Subscription, tree: Tree): boolean {
  const { connection } = subscription;
  return (
    // It has no unsent bytes, and keeps its subscriptions until the gateway reports the close.
    connection.isClosed ||
    connection.isCongested ||
    connection.unsentBytes > backlogBytesLow ||
    isTooMuch(subscription, tree)
  );
}

/** True if the client has received the earlier pieces or, for a new state, has room. */
export function canGoOn(subscription: Subscription, tree: Tree, hasRoom: boolean): boolean {
  const { state } = subscription;
  if (state.kind === "streaming" && state.reader.isOverrun)
    return !subscription.connection.isCongested;
  return !isSlow(subscription, tree) && (state.kind === "streaming" || hasRoom);
}

/**
 * True if the client may have had other identities at `since`, and so may have seen less. Changes
 * must not show it those znodes.
 */
export function mayHaveSeenLess({ session }: Connection, since: number, tree: Tree): boolean {
  const storedSession = session === null ? undefined : tree.sessions.get(session.id);
  return storedSession === undefined || storedSession.identitiesZxid > since;
}

/**
 * Returns null if only the complete state is correct.
 * @param sawLess true if the client may have seen less at `since`
 */
export function missedBy(
  subscription: Subscription,
  since: number,
  sawLess: boolean,
  { tree, buffer }: { readonly tree: Tree; readonly buffer: ChangeBuffer },
): readonly TxnChanges[] | null {
  const { caller, routeZxid } = subscription.connection;
  const happened = buffer.since(since);
  if (happened === null || since < tree.rulesZxid) return null;
  const concerns = ({ path }: Change): boolean => decidesVisibility(subscription, path);
  const wereAllOpen = (): boolean =>
    happened.every(({ changes }) =>
      changes.every((change) => !concerns(change) || wasOpen(change)),
    );
  if (sawLess && (tree.hides || !wereAllOpen())) return null;
  // Another address or certificate may have seen other znodes.
  const wasByConnection = ({ acl, before }: Change): boolean => (before ?? acl).dependsOnConnection;
  if (
    routeZxid > since &&
    (isSeenByConnection(subscription, tree) ||
      happened.some(({ changes }) => changes.some((one) => concerns(one) && wasByConnection(one))))
  )
    return null;
  const hides = happened.some(({ changes }) =>
    changes.some((change) => concerns(change) && changesVisibility(change, caller)),
  );
  return hides ? null : happened;
}

/** True if an address or a certificate may decide what the subscription sees of this tree. */
function isSeenByConnection({ path, scope }: Subscription, tree: Tree): boolean {
  const { acls, rules } = tree;
  // Reserved znodes are as visible as other paths, or only to admins.
  if (isReserved(path) || (path === "/" && scope === "tree"))
    return acls.dependsOnConnection || rules?.dependsOnConnection === true;
  const levels = levelsOf[scope];
  if (rules?.dependsOnConnectionAt(path, levels)) return true;
  if (!acls.dependsOnConnection) return false;
  if (path !== "/" && tree.find(parentOf(path))?.acl.dependsOnConnection) return true;
  const top = tree.find(path);
  const znodes = top === undefined ? [] : [top];
  for (const znode of znodes) {
    if (znode.acl.dependsOnConnection) return true;
    if (znode.numChildren === 0 || levels < (znode === top ? 1 : 2)) continue;
    if (znodes.length + znode.numChildren > searchedZnodesMax) return true;
    for (const child of znode.children!.after(null)) znodes.push(child);
  }
  return false;
}

/** Bytes besides the path. */
const subscriptionBytes = 1_000;

/** More for one that waits for its state: a reader of the tree, and its place in the queues. */
export const waitingBytes = 2_000;

export function bytesOf(path: string): number {
  return subscriptionBytes + 2 * path.length;
}
