/**
 * The base of a znode: the value that `apply` last gave it. It comes from the applied commit, or
 * else from the history.
 */
import { reconcile } from "@copse/analysis/reconcile";
import { type Copse, isCopseError } from "@copse/client";
import {
  type HistoryChange,
  type HistoryOptions,
  history,
  type PastZnode,
} from "@copse/client/history";
import { UsageError } from "../exit-code.ts";
import { applierName } from "../terminal/terminal.ts";
import { type FileData, valueIn } from "./file-values.ts";
import type { CommittedFile } from "./git-folder.ts";

/** Null for a znode without data, and undefined for a missing znode. */
export type ComparedData = FileData | null | undefined;

/** Null if it is unknown. */
export type KnownBase = { readonly state: ComparedData } | null;

/** The client of a txn that has values of the folder beside changes by hand, so it is no base. */
export const keeperName: string = `${applierName} --on-drift keep`;

export function isByApply({ by }: HistoryChange): boolean {
  return by.name === applierName;
}

/** @param present the file's present value, because git may have converted its line ends */
export function committedBase(
  file: CommittedFile | null | undefined | "unknown",
  present: ComparedData,
): KnownBase {
  if (file === "unknown") return null;
  if (file == null) return { state: file };
  try {
    const { data } = valueIn(file.bytes, file);
    const hasCrlf = typeof present === "string" && present.includes("\r\n");
    const isConverted = hasCrlf && typeof data === "string" && !data.includes("\r");
    return { state: isConverted ? data.replaceAll("\n", "\r\n") : data };
  } catch (error) {
    // A filter, such as that of LFS, stores other content than the file has.
    if (error instanceof UsageError) return null;
    throw error;
  }
}

/** @param changes of this znode, newest first, without data */
export async function historyBase(
  copse: Copse,
  path: string,
  changes: readonly HistoryChange[],
  present: ComparedData,
): Promise<KnownBase> {
  const [last] = changes;
  if (last === undefined ? present === undefined : isByApply(last)) return { state: present };
  const own = await visibleHistory(copse, path, {});
  if (own?.applied === true) return { state: present };
  const all = own?.changes ?? [];
  const applied = all.findIndex(isByApply);
  if (applied < 0 && all.at(-1)?.was !== null) return null;
  let state = applied < 0 ? undefined : stateOf(all[applied]!.is);
  for (const { by, was, is } of all.slice(0, applied < 0 ? undefined : applied).reverse()) {
    if (by.name !== keeperName) continue;
    const [before, after] = [stateOf(was), stateOf(is)];
    const isText = [before, state, after].every((one) => typeof one === "string");
    // Only the keys that this txn has changed came from the folder.
    state = isText ? reconcile(before as string, state as string, after as string).kept : after;
  }
  return { state };
}

/** Null if the znode is missing or hidden. A caller sees only the changes that it might make. */
export function visibleHistory(
  copse: Copse,
  path: string,
  options: HistoryOptions,
): Promise<Awaited<ReturnType<typeof history>> | null> {
  return history(copse, path, { limit: Number.MAX_SAFE_INTEGER, ...options }).catch(
    (error: unknown) => {
      if (isCopseError(error, "NO_NODE") || isCopseError(error, "NO_AUTH")) return null;
      throw error;
    },
  );
}

export function stateOf(znode: PastZnode | null): ComparedData {
  if (znode === null) return undefined;
  return znode.data64 === undefined ? (znode.data ?? null) : Buffer.from(znode.data64, "base64");
}
