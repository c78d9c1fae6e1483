/** The op that a client has probably meant, if it uses a name of ZooKeeper or of a shell. */
import type { Op } from "../replies/result.ts";
import { kindOf, opNames } from "./ops.ts";

const synonyms: ReadonlyMap<string, Op> = new Map<string, Op>([
  ...opNames.map((op) => [op.toLowerCase(), op] as const),
  ["getdata", "get"],
  ["setdata", "set"],
  ["put", "set"],
  ["getchildren", "children"],
  ["getchildren2", "children"],
  ["ls", "children"],
  ["list", "children"],
  ["create2", "create"],
  ["stat", "exists"],
  ["rm", "delete"],
  ["remove", "delete"],
  ["watch", "subscribe"],
  ["transaction", "multi"],
  ["addauth", "auth"],
  ["getephemerals", "ephemerals"],
  ["getallchildrennumber", "count"],
  ["removewatches", "removeWatch"],
  ["setwatches", "restoreWatches"],
  ["closesession", "close"],
]);
const nameLengthMax = 32;

/** The end of a refusal's message, which is empty if nothing fits. */
export function adviceForOp(typed: string): string {
  if (typed.length > nameLengthMax || kindOf(typed) !== undefined) return "";
  const meant = synonyms.get(typed.toLowerCase().replaceAll("_", ""));
  return meant === undefined ? "" : `: did you mean ${meant}?`;
}
