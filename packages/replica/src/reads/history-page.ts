/**
 * A page of the history, newest first.
 *
 * Invariants: one request looks at a limited number of changes and returns a limited amount of
 * data, so none blocks the loop for long. A change that the caller may not see is omitted.
 */

import {
  type Fields,
  type HistoryChange,
  type HistoryRead,
  isWithin,
  type PastZnode,
  type Refusal,
  refuse,
  textOf,
} from "@copse/protocol";
import {
  type HistoryTxn,
  mayFollow,
  shownAcl,
  type Tree,
  type ZnodeChange,
  type ZnodeState,
  zxidAt,
} from "@copse/tree";
import { completeAt, HistoryVisibility } from "@copse/tree/internal";
import type { Reader } from "./reader.ts";
import { folded, spellingsOf } from "./value-match.ts";

/** Changes that one request checks, and returns. */
const looksMax = 10_000;
const changesMax = 1_000;
/** Bytes of data after which a page ends. */
const dataBytesMax = 1_048_576;

export function historyPage(tree: Tree, read: HistoryRead, reader: Reader): Fields | Refusal {
  const { path, scope, until, sinceTime, hasData } = read;
  const { caller, replies } = reader;
  const { history } = tree;
  if (tree.rules?.grants(path, "read", caller) === false) return noAuth(path);
  if (reader.visibility.isAboutHidden(path, caller)) return noAuth(path);
  const znode = tree.find(path);
  if (znode === undefined && history.newestOf(path) === undefined)
    return refuse("NO_NODE", "the znode does not exist and has no history", path);
  const isTree = scope === "tree";
  if (!isTree && !mayFollow(tree, path, caller)) return noAuth(path);
  const moment = sinceTime === null ? undefined : zxidAt(tree, path, isTree, sinceTime);
  const last = read.after === null ? null : placeOf(read.after);
  const newest = Math.min(until ?? Number.POSITIVE_INFINITY, last?.zxid ?? tree.zxid, tree.zxid);
  const since = Math.max(read.since, moment ?? 0);
  const visibility = new HistoryVisibility(tree, caller);
  const isWanted = filterOf(read.contains);
  const size = Math.min(read.limit ?? changesMax, changesMax);
  const changes: HistoryChange[] = [];
  let after = read.after ?? "";
  let looked = 0;
  let bytes = 0;
  let place: ChangePosition = { zxid: 0, at: 0 };
  let isFull = false;
  history.visit({ path, isTree, since, until: newest }, (change, txn) => {
    const { zxid } = txn;
    place = { zxid, at: zxid === place.zxid ? place.at + 1 : 0 };
    if (zxid === last?.zxid && place.at <= last.at) return true;
    isFull = looked >= looksMax || changes.length >= size || bytes >= dataBytesMax;
    if (isFull) return false;
    looked++;
    after = `${zxid}.${place.at}`;
    const isSelected = change.isKept && isWithin(change.path, path);
    if (!isSelected || !visibility.shows(change)) return true;
    if (isWanted(change, txn)) changes.push(shownChange(tree, txn, change, hasData, reader));
    if (hasData || read.contains !== null)
      bytes += (change.was?.value?.bytes ?? 0) + (change.is?.value?.bytes ?? 0);
    return true;
  });
  const isApplied = !isTree && znode !== undefined && tree.appliedTxns?.has(znode.mzxid) === true;
  const shown = {
    ...(moment !== undefined && { since: moment }),
    ...(isApplied && { applied: true as const }),
  };
  return replies.result("history", { changes, ...rest(), ...shown, ...(isFull ? { after } : {}) });

  function rest(): { policy: string | null; complete: number | null; time: number } {
    const policy = history.covering(path)?.path ?? null;
    return { policy, complete: completeAt(tree, path, isTree), time: tree.time };
  }
}

/** Finds a text in path, author, reason or data. */
function filterOf(contains: string | null): (change: ZnodeChange, txn: HistoryTxn) => boolean {
  if (contains === null) return () => true;
  const wanted = spellingsOf(contains);
  const has = (text: string | null): boolean =>
    text !== null && wanted.some((one) => folded(text).includes(one));
  const hasData = (state: ZnodeState | null): boolean =>
    state !== null && state.value !== null && has(textOf(state.value));
  return ({ path, was, is }, { by, why }) =>
    has(path) ||
    has(why) ||
    has(by.name) ||
    by.identities.some(has) ||
    hasData(was) ||
    (is?.value !== was?.value && hasData(is));
}

interface ChangePosition {
  readonly zxid: number;
  readonly at: number;
}

/** A position has no path, because the caller may not see its change. */
function placeOf(after: string): ChangePosition {
  const [zxid, at] = after.split(".", 2).map(Number);
  return { zxid: zxid || 0, at: at || 0 };
}

function shownChange(
  { rules }: Tree,
  txn: HistoryTxn,
  { path, was, is }: ZnodeChange,
  hasData: boolean,
  { caller, isAdmin }: Reader,
): HistoryChange {
  const { zxid, time, op, by, why } = txn;
  const { identities, name, address } = by;
  const isAdminByRules = rules?.grants(path, "admin", caller) !== false;
  const shown = (state: ZnodeState | null): PastZnode | null =>
    state === null ? null : shownState(state, hasData, caller, isAdminByRules);
  return {
    zxid,
    time,
    path,
    op,
    by: {
      identities,
      ...(name === "" ? {} : { name }),
      ...(isAdmin ? { address } : {}),
    },
    ...(why === null ? {} : { why }),
    was: shown(was),
    is: shown(is),
  };
}

function shownState(
  { version, value, acl, isForgotten }: ZnodeState,
  hasData: boolean,
  caller: Reader["caller"],
  isAdminByRules: boolean,
): PastZnode {
  const text = value === null || !hasData ? null : textOf(value);
  const data =
    value === null || !hasData ? {} : text === null ? bytesOf(value.json) : { data: text };
  const forgotten = isForgotten ? { forgotten: true as const } : {};
  return { version, ...data, acl: shownAcl(acl, caller, isAdminByRules).items, ...forgotten };
}

function bytesOf(json: string): { readonly data64: string } {
  return { data64: json.slice(1, -1) };
}

function noAuth(path: string): Refusal {
  return refuse("NO_AUTH", "needs the permissions to read and to write", path);
}
