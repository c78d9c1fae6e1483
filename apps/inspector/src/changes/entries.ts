/** A change as a list shows it: one txn, from the history or from the recent changes. */

import { isOfAccess } from "@copse/analysis/change-lines";
import type { HistoryChange } from "@copse/client/history";
import { parentOf } from "@copse/client/path";
import type { LoggedChange } from "../model/change-log.ts";
import { identityOf, identityText, pageName, personOf } from "../parts/people.ts";
import { shortId } from "../parts/wording.ts";

export interface ChangeAuthor {
  /** "" if the hub does not name the author to this user. */
  readonly person: string;
  /** All that is known of the author. */
  readonly details: string;
  readonly usedPage: boolean;
}

export interface ChangeEntry {
  readonly zxid: number;
  readonly time: number;
  readonly by: ChangeAuthor;
  readonly why: string;
  readonly parts: readonly Pick<LoggedChange, "path" | "kind" | "isCut">[];
  /** Without data. Empty if no history has the change, so it has neither difference nor undo. */
  readonly kept: readonly HistoryChange[];
}

export interface ListedChange {
  readonly entry: ChangeEntry;
  /** It and the earlier changes of its path that are not listed. */
  readonly count: number;
  /** The other changes of its burst. */
  readonly similar?: number;
}

/** @param changes newest first */
export function entriesOfHistory(changes: readonly HistoryChange[]): readonly ChangeEntry[] {
  return byTxn(changes).map((kept) => {
    const { zxid, time, by, why = "" } = kept[0]!;
    const parts = kept.map((change) => ({ path: change.path, kind: kindOf(change) }));
    const author = authorOf(by.identities.map(identityOf), by.name, by.address);
    return { zxid, time, by: author, why, parts, kept };
  });
}

export function entriesOfLog(changes: readonly LoggedChange[]): readonly ChangeEntry[] {
  return byTxn(changes).map((parts) => {
    const { zxid, at, report } = parts[0]!;
    return { zxid, time: at, by: authorIn(report), why: report?.why ?? "", parts, kept: [] };
  });
}

/** Without the parents that were created on the way to another znode. */
export function mainPartsOf({ parts }: ChangeEntry): ChangeEntry["parts"] {
  if (parts.length === 1) return parts;
  const parents = new Set(parts.map(({ path }) => parentOf(path)));
  return parts.filter(({ path, kind }) => kind !== "created" || !parents.has(path));
}

/** The deepest path that all of these are at or below. */
export function commonPathOf(paths: readonly string[]): string {
  const [first = [], ...others] = paths.map((path) => path.split("/"));
  const end = first.findIndex((name, at) => others.some((names) => names[at] !== name));
  return (end < 0 ? first : first.slice(0, end)).join("/") || "/";
}

export function authorIn(report: LoggedChange["report"]): ChangeAuthor {
  if (report === undefined) return { person: "", details: "", usedPage: false };
  const { session, identities, name, address, op } = report;
  if (session === null) return { person: "the ensemble", details: op, usedPage: false };
  const author = authorOf(identities, name, address);
  return {
    ...author,
    person: author.person + (op === "expire" ? " (session expired)" : ""),
    details: `${author.details}, session ${shortId(session)}`,
  };
}

function authorOf(
  identities: Parameters<typeof personOf>[0],
  name: string | undefined,
  address: string | null | undefined,
): ChangeAuthor {
  const usedPage = name === pageName;
  const person = personOf(identities) ?? (usedPage ? undefined : name) ?? "anonymous";
  const known = [
    ...identities.map(identityText),
    name && `client ${name}`,
    address && `from ${address}`,
  ];
  return { person, details: known.filter(Boolean).join(", ") || person, usedPage };
}

function kindOf(change: HistoryChange): LoggedChange["kind"] {
  const { was, is } = change;
  if (was === null || is === null) return is === null ? "deleted" : "created";
  return isOfAccess(change) ? "acl" : "changed";
}

function byTxn<Change extends { readonly zxid: number }>(changes: readonly Change[]): Change[][] {
  const txns: Change[][] = [];
  for (const change of changes) {
    const newest = txns.at(-1);
    if (newest?.[0]?.zxid === change.zxid) newest.push(change);
    else txns.push([change]);
  }
  return txns;
}
