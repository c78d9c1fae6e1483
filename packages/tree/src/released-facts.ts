/** Facts about writes that released builds exported one by one. `write-ops.ts` has them all. */
import type { Undo, Value } from "@copse/protocol";
import type { Caller } from "./access/acl.ts";
import { txnFormat } from "./formats.ts";
import type { ZnodeChange } from "./history/change.ts";
import { HistoryVisibility, type VisibilitySources } from "./history/visibility.ts";
import type { Tree } from "./tree.ts";
import { type AnyWrite, opOf, singleWritesOf } from "./write-ops.ts";

export const writtenFormats = { 1: 5, 3: 5, 4: 5, 5: 5, 6: 6, 7: 7, 9: 5, 10: 10, 11: 11 } as const;

export function formatNeeded(write: AnyWrite): keyof typeof writtenFormats {
  return opOf(write).formatNeeded(write) as keyof typeof writtenFormats;
}

export function isJudgedAnew(write: AnyWrite): boolean {
  return opOf(write).formatWanted(write) > txnFormat.first;
}

export function asksForAdmin(write: AnyWrite): boolean {
  return opOf(write).asksForAdmin(write);
}

export function undoneData(
  tree: Tree,
  write: Undo,
  caller: Caller,
): readonly (readonly [path: string, value: Value | null])[] {
  return singleWritesOf(write, tree, caller).flatMap((one) =>
    one.op === "setAcl" ? [] : [[one.path, "value" in one ? one.value : null]],
  );
}

export function mayShow(tree: VisibilitySources, change: ZnodeChange, caller: Caller): boolean {
  return new HistoryVisibility(tree, caller).shows(change);
}
