/**
 * Plans the undo of a change, or the return to a version.
 *
 * Invariant: a plan writes only what it has shown. It names the versions that it was made for, so
 * the hub refuses it after any other change, and also a second time.
 */
import { type Copse, isCopseError } from "@copse/client";
import { type HistoryChange, history, undo } from "@copse/client/history";
import { merge } from "../values/merge.ts";
import { aclOf, textOf, withData } from "./past-data.ts";

/** Znodes of one txn that are shown with their difference. */
const shownMax = 10;

export interface ReversalWrite {
  readonly path: string;
  /** Null without a znode. */
  readonly was: string | null;
  readonly is: string | null;
}

export interface Reversal {
  readonly title: string;
  readonly note: string | null;
  readonly writes: readonly ReversalWrite[];
  /** Znodes that change too, and are not shown. */
  readonly others: number;
  /** Null if there is nothing to do. */
  readonly action: {
    readonly title: string;
    readonly why: string;
    /** Returns the outcome in words. */
    readonly run: (why: string) => Promise<string>;
  } | null;
}

/** @param listed changes of one txn */
export async function planUndo(copse: Copse, listed: readonly HistoryChange[]): Promise<Reversal> {
  // The hub undoes all that the txn changed below this path, which may be more than a list has.
  const top = commonPathOf(listed);
  const until = listed[0]!.zxid;
  const txn = {
    scope: "tree",
    since: until - 1,
    until,
    data: false,
    limit: Number.MAX_SAFE_INTEGER,
  } as const;
  const { changes } = await history(copse, top, txn);
  if (changes.length === 0) throw "The history no longer has this change.";
  const full = await Promise.all(changes.slice(0, shownMax).map((one) => withData(copse, one)));
  const first = full[0]!;
  const { path, zxid, was, is } = first;
  const isOne = changes.length === 1;
  const name =
    isOne && was && is && was.version !== is.version ? `version ${is.version}` : `change ${zxid}`;
  const title = isOne ? `Undo this change of ${path}?` : "Undo this change?";
  if (full.some((one) => one.was?.forgotten))
    return {
      title,
      note: "The data before this change was forgotten.",
      writes: [],
      others: 0,
      action: null,
    };
  const newest = isOne ? await newestOf(copse, path) : first;
  if (isOne && textOf(newest.is) !== textOf(is)) return planLateUndo(copse, first, newest, title);
  const run = async (why: string): Promise<string> => {
    const { znodes } = await undo(copse, zxid, { path: top, why });
    return znodes === 1 ? "The change was undone." : `Undone: ${znodes} znodes have been reverted.`;
  };
  const action = { title: "Undo the change", why: `undid ${name}`, run };
  const withAcl = full.filter(hidesAcl).map((one) => one.path);
  return {
    title,
    note: withAcl.length === 0 ? null : `The ACL of ${withAcl.join(", ")} is restored, too.`,
    writes: full.map(reversed),
    others: changes.length - full.length,
    action,
  };
}

/** Later changes stay if they concern other keys or lines. */
async function planLateUndo(
  copse: Copse,
  change: HistoryChange,
  newest: HistoryChange,
  title: string,
): Promise<Reversal> {
  const { path, was, is } = change;
  const present = newest.is?.data;
  const merged =
    was?.data === undefined || is?.data === undefined || present === undefined
      ? null
      : merge(is.data, was.data, present);
  const isDataBack =
    (newest.is && textOf(newest.is)) === (was && textOf(was)) ||
    (merged && merged.text === present);
  const isAclLeft = was && is && aclOf(was) !== aclOf(is) && aclOf(was) !== aclOf(newest.is);
  if (isDataBack && !isAclLeft)
    return { title, note: "This change is undone already.", writes: [], others: 0, action: null };
  if (merged === null || merged.hasConflict || isAclLeft) {
    const note =
      "A later change concerns the same place, so this one can't be undone alone. You can go back to the state before it, which also undoes all later changes.";
    const plan = await planRestore(copse, change, "was");
    return { ...plan, note: plan.note === null ? note : `${note} ${plan.note}` };
  }
  const { stat } = await copse.get(path);
  const guard = { path, czxid: stat.czxid };
  const run = async (why: string): Promise<string> => {
    await copse.set(path, merged.text, { version: newest.is!.version, guard, why });
    return "The change was undone.";
  };
  const action = { title: "Undo the change", why: `undid version ${is!.version}`, run };
  const writes = [{ path, was: present!, is: merged.text }];
  return { title, note: "The later changes stay.", writes, others: 0, action };
}

/** Returns to the state before or after a change. */
export async function planRestore(
  copse: Copse,
  change: HistoryChange,
  side: "was" | "is",
): Promise<Reversal> {
  const { path, zxid } = change;
  const [{ [side]: wanted }, newest] = await Promise.all([
    withData(copse, change),
    newestOf(copse, path),
  ]);
  const name = wanted === null ? "the state without a znode" : `version ${wanted.version}`;
  const title = `Restore ${name} of ${path}?`;
  const write = reversed({ ...newest, was: wanted });
  if (write.was === write.is)
    return { title, note: "It has this value already.", writes: [], others: 0, action: null };
  const run = async (why: string): Promise<string> => {
    const since = side === "was" ? zxid - 1 : zxid;
    await copse.calls.write(
      { op: "undo", path, scope: "node", since, until: newest.zxid },
      { why },
    );
    return `Restored: ${name}.`;
  };
  const note = hidesAcl({ ...newest, was: wanted }) ? "Its ACL is restored, too." : null;
  return {
    title,
    note,
    writes: [write],
    others: 0,
    action: { title: "Restore", why: `restored ${name}`, run },
  };
}

export function refusalOf(error: unknown): unknown {
  return isCopseError(error, "BAD_VERSION")
    ? `Not undone: ${error.path} has changed since. Look at its history.`
    : error;
}

async function newestOf(copse: Copse, path: string): Promise<HistoryChange> {
  const [newest] = (await history(copse, path, { limit: 1 })).changes;
  if (newest === undefined) throw "The history no longer has this change.";
  return newest;
}

/** If both differ, a write shows only the data. */
function hidesAcl({ was, is }: HistoryChange): boolean {
  return was !== null && is !== null && textOf(was) !== textOf(is) && aclOf(was) !== aclOf(is);
}

function reversed({ path, was, is }: HistoryChange): ReversalWrite {
  const show = was && is && textOf(was) === textOf(is) ? aclOf : textOf;
  return { path, was: is && show(is), is: was && show(was) };
}

/** The rules may deny a user the root, and allow an undo below it. */
function commonPathOf(changes: readonly HistoryChange[]): string {
  const [first = [], ...others] = changes.map(({ path }) => path.split("/"));
  const end = first.findIndex((name, at) => others.some((names) => names[at] !== name));
  return (end < 0 ? first : first.slice(0, end)).join("/") || "/";
}
