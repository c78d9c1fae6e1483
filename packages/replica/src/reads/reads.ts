/**
 * Reads of the local state.
 *
 * Invariants:
 * - A read sees one state, that of the zxid in its reply.
 * - A read that fails sets no watch. `exists` on a missing znode does not fail.
 * - A reply over the limit of a frame is refused.
 */

import {
  type Children,
  type Fields,
  isRefusal,
  isReserved,
  type PageWriter,
  type Read,
  type Refusal,
  type Results,
  refuse,
  type ShownQuota,
  type SingleRead,
  serverFrameBytesMax,
} from "@copse/protocol";
import {
  type Caller,
  configPath,
  isQuotaPath,
  mayDo,
  type QuotaUse,
  quotaPath,
  type SortedList,
  shownAcl,
  statOf,
  type Tree,
  type Znode,
} from "@copse/tree";
import { publicValue, statBeside } from "../following/shown-config.ts";
import { ChildrenList, ListBudget, listedMax } from "./children-list.ts";
import { explain } from "./explain.ts";
import { historyPage } from "./history-page.ts";
import { answerInspection } from "./inspection.ts";
import { jobsPage } from "./jobs-page.ts";
import { type BatchResult, ReadBatch } from "./read-batch.ts";
import { mayReadAcl, type Reader, type WatchRequest } from "./reader.ts";
import { searchValues } from "./search.ts";
import { endless, isLargerThanAFrame, SlicedRead, tooLarge } from "./sliced-read.ts";

/** Reads that need only the state. */
export type AnsweredRead = Exclude<
  Read,
  { readonly op: "snapshot" | "read" | "sessions" | "watchers" | "subscribers" | "rejected" }
>;

export function answerRead(tree: Tree, read: AnsweredRead, reader: Reader): Fields | Refusal {
  const wanted: WatchRequest[] = [];
  const fields = answer(tree, read, reader, wanted);
  if (isRefusal(fields)) return fields;
  if (isLargerThanAFrame(fields)) return tooLarge("path" in read ? read.path : undefined);
  return (wanted.length === 0 ? null : reader.watch(wanted)) ?? fields;
}

/** Sets the watches at once, or none of them. The results are encoded later. */
export function beginBatch(
  tree: Tree,
  { ops }: Extract<Read, { readonly op: "read" }>,
  reader: Reader,
): SlicedRead | Refusal {
  const wanted: WatchRequest[] = [];
  const budget = new ListBudget();
  const batch = new ReadBatch(ops, reader, (op) => find(tree, op, reader, wanted, budget));
  const refusal = wanted.length === 0 ? null : reader.watch(wanted);
  return refusal ?? new SlicedRead(batch, reader, tree.zxid);
}

/** Children that are encoded at once. Longer lists are sliced. */
const shortList = 1_024;

export function isLongList(tree: Tree, { op, path }: { op: string; path: string }): boolean {
  return op === "children" && (tree.find(path)?.children?.size ?? 0) > shortList;
}

export function beginList(tree: Tree, read: Children, reader: Reader): SlicedRead | Refusal {
  const wanted: WatchRequest[] = [];
  const znode = tree.find(read.path);
  const hidden = readRefusal(znode, read, reader);
  if (hidden !== null || znode === undefined) return hidden ?? noNode(read.path);
  if (read.watch) noteWatch(read, wanted);
  const stat = reader.replies.stat(statOf(znode));
  const found = new ChildrenList(tree, znode, read, stat, reader, new ListBudget());
  const refusal = wanted.length === 0 ? null : reader.watch(wanted);
  return refusal ?? new SlicedRead(found, reader, tree.zxid);
}

function answer(
  tree: Tree,
  read: AnsweredRead,
  reader: Reader,
  wanted: WatchRequest[],
): Fields | Refusal {
  const { replies } = reader;
  switch (read.op) {
    case "get":
    case "exists":
    case "children":
      return answerSingle(tree, read, reader, wanted);
    case "getAcl": {
      const znode = tree.find(read.path);
      const isShown = reader.visibility.isShown(read.path, reader.caller);
      // The rules grant everything at the reserved paths that they do not judge.
      const isJudged = !isReserved(read.path) || isQuotaPath(read.path);
      if (!isShown && !(isJudged && tree.rules?.grants(read.path, "admin", reader.caller)))
        return noAuth(read.path);
      if (znode === undefined) return noNode(read.path);
      if (!mayReadAcl(tree, znode, read.path, reader)) return noAuth(read.path);
      return replies.result("getAcl", aclResult(tree, read.path, znode, reader.caller));
    }
    case "count": {
      if (tree.rules?.grantsReadBelow(read.path, reader.caller) === false) return noAuth(read.path);
      const znode = readable(tree, read.path, reader);
      return isRefusal(znode) ? znode : replies.result("count", { count: znode.descendants });
    }
    case "ephemerals": {
      const session = reader.session === null ? undefined : tree.sessions.get(reader.session);
      return page(
        replies.page("paths"),
        read,
        ownEphemerals(session?.ephemerals ?? null, read),
        (path) => path,
      );
    }
    case "whoami": {
      const { identities, address } = reader.caller;
      const all = address === "" ? identities : [...identities, { scheme: "ip", id: address }];
      const exposed = reader.isRootExposed ? ({ rootOpen: true } as const) : {};
      const ends = reader.expiresAt === null ? {} : { expiresAt: reader.expiresAt };
      return replies.result("whoami", {
        identities: all,
        admin: reader.isAdmin,
        ...exposed,
        ...(reader.inspected.sessions.isForDevelopment && { development: true as const }),
        ...ends,
      });
    }
    case "quotas":
      return page(replies.page("quotas"), read, tree.quotas.after(read.after), (use) =>
        mayRead(tree, quotaPath(use.path), reader) ? shownQuota(use) : null,
      );
    case "ensemble":
      return replies.result("ensemble", reader.ensemble());
    case "queues":
    case "work":
    case "search":
    case "stats":
    case "revoked":
      if (read.op === "search" && read.isInValues) return searchValues(tree, read, reader);
      return reader.isAdmin
        ? answerInspection(tree, read, reader, replies)
        : refuse("NO_AUTH", "needs the permission to administer the root", "/");
    case "jobs":
      return jobsPage(tree, read, reader);
    case "explain":
      return explain(tree, read, reader);
    case "history":
      return historyPage(tree, read, reader);
    case "sync":
      return replies.result("sync", {});
  }
}

/** Adds the watch of a successful read to `wanted`. */
function answerSingle(
  tree: Tree,
  read: SingleRead,
  reader: Reader,
  wanted: WatchRequest[],
): Fields | Refusal {
  const { path } = read;
  const { replies } = reader;
  const znode = tree.find(path);
  const refusal = readRefusal(znode, read, reader);
  if (refusal !== null) return refusal;
  if (read.watch) noteWatch(read, wanted);
  if (znode === undefined) return replies.exists(null);
  if (path === configPath) return answerConfig(znode, read, reader);
  const stat = reader.stats.of(path, znode, replies);
  if (read.op === "exists") return replies.exists(stat);
  if (read.op === "get") return replies.get(znode.value, stat);
  return new ChildrenList(tree, znode, read, stat, reader, new ListBudget()).write(endless)!;
}

/** Reads the znode now; it is encoded later. */
function find(
  tree: Tree,
  read: SingleRead,
  reader: Reader,
  wanted: WatchRequest[],
  budget: ListBudget,
): BatchResult {
  const znode = tree.find(read.path);
  const refusal = readRefusal(znode, read, reader);
  if (refusal !== null) return refusal;
  if (read.watch) noteWatch(read, wanted);
  if (znode === undefined) return reader.replies.exists(null);
  if (read.path === configPath) return answerConfig(znode, read, reader);
  const stat = statOf(znode);
  if (read.op === "children")
    return new ChildrenList(tree, znode, read, reader.replies.stat(stat), reader, budget);
  return read.op === "get" ? { op: "get", value: znode.value, stat } : { op: "exists", stat };
}

function readRefusal(
  znode: Znode | undefined,
  { op, path }: SingleRead,
  { visibility, caller }: Reader,
): Refusal | null {
  if (!visibility.isShown(path, caller)) return noAuth(path);
  if (znode === undefined) return op === "exists" ? null : noNode(path);
  return mayDo(znode.acl, "read", caller) ? null : noAuth(path);
}

function noteWatch({ op, path }: SingleRead, wanted: WatchRequest[]): void {
  wanted.push([path, op === "children" ? "child" : "data"]);
}

/** The URLs of edges are in no znode. */
function answerConfig(znode: Znode, read: SingleRead, reader: Reader): Fields | Refusal {
  const { replies } = reader;
  const value = reader.isAdmin ? znode.value : publicValue(configPath, znode.value);
  const stat = replies.stat(statBeside(statOf(znode), value));
  if (read.op === "children") return replies.children().end(stat, false);
  return read.op === "get" ? replies.get(value, stat, reader.edgeUrls) : replies.exists(stat);
}

function aclResult({ rules }: Tree, path: string, znode: Znode, caller: Caller): Results["getAcl"] {
  const { items, defaultItems } = shownAcl(znode.acl, caller, rules?.grants(path, "admin", caller));
  const counted = znode.creations > 0 ? { counter: znode.creations } : {};
  const handedOn = defaultItems === null ? {} : { default: defaultItems };
  return { acl: items, ...handedOn, ...counted, stat: statOf(znode) };
}

function* ownEphemerals(
  paths: SortedList<string> | null,
  { prefix, after }: { prefix: string; after: string | null },
): Generator<string> {
  if (paths === null) return;
  if ((after === null || after < prefix) && paths.get(prefix) !== undefined) yield prefix;
  for (const path of paths.after(after !== null && after > prefix ? after : prefix)) {
    if (!path.startsWith(prefix)) return;
    yield path;
  }
}

/** UTF-16 units: some ms to encode. */
const pageUnits = 1_048_576;

/**
 * Ends the list at its limit or at the page, and shows if there is more. Without a limit, a list
 * over one reply is refused.
 * @param shown returns null to omit an item
 */
function page<T>(
  items: PageWriter,
  { op, limit }: { readonly op: string; readonly limit: number | null },
  all: Iterable<T>,
  shown: (item: T) => unknown,
): Fields | Refusal {
  let looked = 0;
  for (const item of all) {
    const one = shown(item);
    // `more` must not tell of a hidden item.
    if (one === null) continue;
    if (limit !== null && (items.count >= limit || items.units > pageUnits)) return items.end(true);
    if (++looked > listedMax || items.units > serverFrameBytesMax)
      return refuse("TOO_LARGE", `${op}: too much for one reply; ask for pages`);
    items.add(one);
  }
  return items.end(false);
}

function readable(tree: Tree, path: string, { visibility, caller }: Reader): Znode | Refusal {
  if (!visibility.isShown(path, caller)) return noAuth(path);
  const znode = tree.find(path);
  if (znode === undefined) return noNode(path);
  return mayDo(znode.acl, "read", caller) ? znode : noAuth(path);
}

function mayRead(tree: Tree, path: string, { visibility, caller }: Reader): boolean {
  const znode = tree.find(path);
  return znode !== undefined && visibility.mayRead(path, znode.acl, caller);
}

function shownQuota({ path, quota, used }: QuotaUse): ShownQuota {
  return {
    path,
    ...Object.fromEntries(Object.entries(quota).filter(([, bound]) => bound !== null)),
    used,
  };
}

function noNode(path: string): Refusal {
  return refuse("NO_NODE", "the znode does not exist", path);
}

function noAuth(path: string): Refusal {
  return refuse("NO_AUTH", "needs the permission to read", path);
}
