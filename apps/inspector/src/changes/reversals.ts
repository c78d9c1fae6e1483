/**
 * Plans the undo of a change, or the return to a version.
 *
 * Invariants:
 * - A plan writes only what it has shown. It names the versions that it was made for, so the hub
 *   refuses it after any other change, and also a second time.
 * - An undo reverts its whole txn or nothing, whichever part of the txn a list has.
 */

import { aclOf, textOf } from "@copse/analysis/change-lines";
import { commandOf } from "@copse/analysis/diagnosis";
import { lateUndoOf } from "@copse/analysis/late-undo";
import { type Copse, isCopseError } from "@copse/client";
import { type HistoryChange, history } from "@copse/client/history";
import { commonPathOf } from "./entries.ts";
import { changesOfTxn, rangeOf, withData } from "./past-data.ts";

/** Znodes of one txn that are shown with their difference. */
const shownMax = 10;
const dryRunMsMax = 10_000;

export interface ReversalWrite {
  readonly path: string;
  /** Null without a znode. */
  readonly was: string | null;
  readonly is: string | null;
}

export interface Reversal {
  readonly title: string;
  readonly note: string | null;
  /** True if the hub would refuse the action at present, so that the note is a warning. */
  readonly isPrevented?: boolean;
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
  const changes = await readTxn(copse, listed);
  if (changes.length === 0) throw "The history no longer has this change.";
  const full = await Promise.all(changes.slice(0, shownMax).map((one) => withData(copse, one)));
  const first = full[0]!;
  const { path, zxid, was, is } = first;
  // Only the hub knows the parts that the user may not see, or that no history keeps.
  const verdict = await tryUndoTxn(copse, zxid).catch((error: unknown) => error);
  const count = typeof verdict === "number" ? verdict : changes.length;
  const isOne = count === 1;
  const name =
    isOne && was && is && was.version !== is.version ? `version ${is.version}` : `change ${zxid}`;
  const title = isOne ? `Undo this change of ${path}?` : "Undo this change?";
  const obstacle = full.some((one) => one.was?.forgotten)
    ? "The data before this change was forgotten."
    : isCopseError(verdict, "NO_AUTH")
      ? "You may not undo all of this change, so nothing is undone. Ask an admin."
      : isCopseError(verdict, "NO_HISTORY") &&
        `The history has only a part of this change, so nothing is undone. To revert that part, run: ${commandOf("undo", zxid, commonPathOf(changes.map((one) => one.path)))}`;
  if (obstacle) return { title, note: obstacle, writes: [], others: 0, action: null };
  const newest = isOne ? await newestOf(copse, path) : first;
  if (isOne && textOf(newest.is) !== textOf(is)) return planLateUndo(copse, first, newest, title);
  const run = (why: string): Promise<string> => undoTxn(copse, zxid, why);
  const action = { title: "Undo the change", why: `undid ${name}`, run };
  const withAcl = full.filter(hidesAcl).map((one) => one.path);
  const notes = [
    // The action stays, because it works as soon as someone has reverted that change.
    isCopseError(verdict, "BAD_VERSION") &&
      `A later change of ${verdict.path} prevents this undo. Undo that change first.`,
    withAcl.length > 0 && `The ACL of ${withAcl.join(", ")} is restored, too.`,
  ];
  return {
    title,
    note: notes.filter(Boolean).join(" ") || null,
    isPrevented: isCopseError(verdict, "BAD_VERSION"),
    writes: full.map(reversed),
    others: count - full.length,
    action,
  };
}

/** The rules may hide the root and the top folders from a user who sees changes below them. */
async function readTxn(
  copse: Copse,
  listed: readonly HistoryChange[],
): Promise<readonly HistoryChange[]> {
  const paths = listed.map(({ path }) => path);
  const folders = new Set(paths.map((path) => path.split("/", 2).join("/")));
  for (const tops of [["/"], [...folders], [commonPathOf(paths)]]) {
    const pages = await Promise.all(tops.map((top) => changesOfTxn(copse, top, listed[0]!.zxid)));
    if (pages.every(({ length }) => length > 0)) return pages.flat();
  }
  return [];
}

/** Returns the outcome in words. For one txn, the hub accepts even a hidden root. */
export async function undoTxn(copse: Copse, zxid: number, why: string): Promise<string> {
  const { znodes } = await copse.calls.write({ op: "undo", path: "/", ...rangeOf(zxid) }, { why });
  return znodes === 1 ? "The change was undone." : `Undone: ${znodes} znodes have been reverted.`;
}

/** Returns the number of znodes that `undoTxn` would revert, or throws what it would throw. */
export async function tryUndoTxn(copse: Copse, zxid: number): Promise<number> {
  const request = { op: "tryUndo", path: "/", ...rangeOf(zxid) } as const;
  return (await copse.calls.write(request, { timeoutMs: dryRunMsMax })).znodes;
}

/** Later changes stay if they concern other keys or lines. */
async function planLateUndo(
  copse: Copse,
  change: HistoryChange,
  newest: HistoryChange,
  title: string,
): Promise<Reversal> {
  const { path, is } = change;
  const late = await lateUndoOf(copse, change, newest.is);
  if (late.kind === "undone")
    return { title, note: "This change is undone already.", writes: [], others: 0, action: null };
  if (late.kind !== "merged") {
    const note =
      "A later change concerns the same place, so this one can't be undone alone. You can go back to the state before it, which also undoes all later changes.";
    const plan = await planRestore(copse, change, "was");
    return { ...plan, note: plan.note === null ? note : `${note} ${plan.note}` };
  }
  const run = async (why: string): Promise<string> => {
    await copse.set(path, late.data, { version: late.version, guard: late.guard, why });
    return "The change was undone.";
  };
  const action = { title: "Undo the change", why: `undid version ${is!.version}`, run };
  const writes = [{ path, was: newest.is!.data!, is: late.data }];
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
