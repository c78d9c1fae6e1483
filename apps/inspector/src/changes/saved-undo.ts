/** The undo in the message after a save. It needs no history, because the page has both values. */
import { lateUndoOf } from "@copse/analysis/late-undo";
import { type Copse, isCopseError } from "@copse/client";
import type { PastZnode } from "@copse/client/history";
import type { SavedEdit } from "../model/edit.ts";

const conflict = "Not undone: another client has changed the same place since. See its history.";

/** Returns the outcome in words. */
export async function undoSave(copse: Copse, saved: SavedEdit): Promise<string> {
  const { path, stat, replaced, written } = saved;
  const terms = { guard: { path, czxid: stat.czxid }, why: `undid version ${stat.version}` };
  const wasSet = (data: SavedEdit["replaced"], version: number): Promise<boolean> =>
    copse.set(path, data, { ...terms, version }).then(
      () => true,
      (error: unknown) => {
        if (isCopseError(error, "GUARD_FAILED")) throw conflict;
        if (!isCopseError(error, "BAD_VERSION")) throw error;
        return false;
      },
    );
  if (await wasSet(replaced, stat.version)) return "The change was undone.";
  const { data } = await copse.get(path);
  if (typeof replaced !== "string" || typeof written !== "string" || data === null) throw conflict;
  const stateOf = (text: string): PastZnode => ({ version: 0, acl: [], data: text });
  const change = { path, was: stateOf(replaced), is: stateOf(written) };
  const late = await lateUndoOf(copse, change, stateOf(data));
  if (late.kind === "undone") return "The change was undone already.";
  if (late.kind !== "merged" || !(await wasSet(late.data, late.version))) throw conflict;
  return "The change was undone. The later changes stay.";
}
