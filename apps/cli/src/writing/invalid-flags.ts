/** Finds feature flags that programs can't evaluate, by the inspector's rules. */
import { invalidFlagsIn } from "@copse/analysis/flag-faults";
import { halvedFlags, jsonIn } from "@copse/protocol/layouts";
import type { FolderContent } from "../folders/folder-reading.ts";

const faultsMax = 20;

/** @param source the file or path that a message names */
export function flagFaultsOf(
  path: string,
  data: string | Uint8Array | null,
  source: string = path,
  countMax: number = faultsMax,
): readonly string[] {
  const text = typeof data === "string" ? data : Buffer.from(data ?? []).toString();
  return invalidFlagsIn(path, text)
    .slice(0, countMax)
    .map((fault) => `${source}: ${fault}`);
}

/** The name of each znode counts, but not its place in the tree. */
export function flagFaultsInFolder({ values }: FolderContent): readonly string[] {
  return [...values].flatMap(([path, value]) =>
    value === null ? [] : flagFaultsOf(`/${path}`, value.data, value.file),
  );
}

/** A flag that was invalid before must not keep another flag from being switched off. */
export function newFlagFaultsOf(
  path: string,
  before: string | null,
  after: string | Uint8Array,
): readonly string[] {
  const former = new Set(invalidFlagsIn(path, before ?? "").map((fault) => `${path}: ${fault}`));
  const halved = halvedFlags(jsonIn(Buffer.from(after).toString()), jsonIn(before) ?? null);
  return flagFaultsOf(path, after, path, Number.POSITIVE_INFINITY)
    .filter((fault) => !former.has(fault))
    .concat(halved.map((fault) => `${path}: ${fault}`))
    .slice(0, faultsMax);
}
