/**
 * undo --merge: reverts a txn after later changes, as the inspector does.
 *
 * Invariant: it reverts all of the txn's changes or none, and only the versions that it has read.
 */

import { lateUndoOf } from "@copse/analysis/late-undo";
import { type Copse, CopseError, type Guard } from "@copse/client";
import { type HistoryChange, history, type UndoResult } from "@copse/client/history";
import { shellWord } from "../terminal/terminal.ts";
import { rehearse } from "../writing/dry-run.ts";

/** The most guards that every hub accepts on one write. */
const znodesMax = 16;

/**
 * Returns the changes as if the txn had come last: `is` is the present state, and `was` the result.
 * @throws CopseError BAD_VERSION if a later change concerns the same place
 */
export async function undoByMerge(
  copse: Copse,
  zxid: number,
  top: string,
  isDryRun: boolean,
): Promise<UndoResult> {
  const range = { scope: "tree", since: zxid - 1, until: zxid, limit: znodesMax + 1 } as const;
  const { changes } = await history(copse, top, range);
  if (changes.length > znodesMax)
    throw new CopseError("TOO_LARGE", `--merge reverts at most ${znodesMax} znodes: name a path`);
  const merged: HistoryChange[] = [];
  const guard: Guard[] = [];
  for (const change of changes) {
    const { path } = change;
    const newest = (await history(copse, path, { limit: 1 })).changes[0]?.is ?? null;
    const late = await lateUndoOf(copse, change, newest);
    if (late.kind === "undone") continue;
    if (change.was === null || change.is === null) {
      const message = `nothing was undone, because --merge reverts only changed values, and this znode was ${change.was === null ? "created" : "deleted"}. Undo each path separately: copse undo ${zxid} PATH, with --merge for a value`;
      throw new CopseError("BAD_VERSION", message, { path });
    }
    if (late.kind !== "merged") throw conflictOf(change);
    const is = { ...newest!, version: late.version };
    merged.push({ ...change, is, was: { ...is, version: is.version + 1, data: late.data } });
    guard.push(late.guard);
  }
  const ops = merged.map(
    ({ path, was, is }) => ({ op: "set", path, data: was!.data!, version: is!.version }) as const,
  );
  if (isDryRun) await rehearse(copse, ops);
  else if (ops.length > 0) await copse.multi(ops, { guard });
  return { znodes: ops.length, changes: merged };
}

function conflictOf({ path, zxid }: HistoryChange): CopseError {
  const restore = `copse restore ${shellWord(path)} --at ${zxid - 1}`;
  const message = `nothing was undone, because a later change concerns the same place. To undo the later changes too: ${restore}`;
  return new CopseError("BAD_VERSION", message, { path });
}
