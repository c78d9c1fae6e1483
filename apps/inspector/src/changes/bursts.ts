/**
 * A burst is many changes of one kind by one author in one folder, such as an import. A pause ends
 * it, except in a numbered series, such as the hourly reports of a cron job.
 */
import { parentOf } from "@copse/client/path";
import { type ChangeEntry, type ListedChange, mainPartsOf } from "./entries.ts";

const burstMin = 5;
const gapMsMax = 10_000;

/** @param entries newest first */
function burstsOf(
  entries: readonly ChangeEntry[],
): ReadonlyMap<ChangeEntry, readonly ChangeEntry[]> {
  const open = new Map<string, ChangeEntry[]>();
  return new Map(
    entries.map((entry) => {
      const { path, kind } = mainPartsOf(entry)[0]!;
      const key = [entry.by.person, entry.why, kind, withoutDigits(parentOf(path))].join("\n");
      const known = open.get(key);
      const burst = known && continues(known.at(-1)!, entry) ? known : [];
      burst.push(entry);
      open.set(key, burst);
      return [entry, burst];
    }),
  );
}

function continues(newer: ChangeEntry, older: ChangeEntry): boolean {
  if (newer.time - older.time <= gapMsMax) return true;
  const { path } = mainPartsOf(newer)[0]!;
  const olderPath = mainPartsOf(older)[0]!.path;
  return (
    createsOrDeletes(newer) &&
    path !== olderPath &&
    withoutDigits(path) === withoutDigits(olderPath)
  );
}

function withoutDigits(path: string): string {
  return path.replace(/\d+/g, "");
}

export function createsOrDeletes(entry: ChangeEntry): boolean {
  return mainPartsOf(entry).every(({ kind }) => kind === "created" || kind === "deleted");
}

/** How the paths in its burst begin. Their folders may differ in a number. */
export function burstPrefixOf(entry: ChangeEntry): string {
  const { path } = mainPartsOf(entry)[0]!;
  return path.slice(0, path.lastIndexOf("/") + 1).replace(/\d.*/, "");
}

/** Puts large bursts last, so that they don't crowd out older changes. */
export function burstsLast(entries: readonly ChangeEntry[]): readonly ChangeEntry[] {
  const bursts = burstsOf(entries);
  const sizeOf = (burst: readonly ChangeEntry[]): number =>
    burst.reduce((sum, { parts }) => sum + parts.length, 0);
  return [...new Set(bursts.values())].sort((one, other) => sizeOf(one) - sizeOf(other)).flat();
}

export function withBurstsFolded(
  listed: readonly ListedChange[],
  mayFold: (entry: ChangeEntry) => boolean = () => true,
): readonly ListedChange[] {
  const bursts = burstsOf(listed.map(({ entry }) => entry).filter(mayFold));
  return listed.flatMap((change) => {
    const burst = bursts.get(change.entry) ?? [];
    if (burst.length < burstMin) return change;
    return burst[0] === change.entry ? { ...change, similar: burst.length - 1 } : [];
  });
}
