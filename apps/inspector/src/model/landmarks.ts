/** The values and cron jobs near the root, for the overview. A large tree is not walked. */

import type { Stat } from "@copse/client";
import { joinPath } from "@copse/client/path";
import { type CronState, hasFlags, isCronState, isJobPath, parsed } from "../parts/kinds.ts";
import type { Model } from "./model.ts";
import { isOfRecipe } from "./recipe-znodes.ts";

const foldersMax = 30;
const childrenMax = 30;
/** Siblings whose names differ only in a number. */
const seriesMin = 3;
const readMax = 100;
const valueBytesMax = 65_536;

export interface Landmark {
  readonly path: string;
  readonly stat: Stat;
  readonly kind: "flag" | "value";
  readonly flags?: readonly string[];
  readonly cron: CronState | null;
  /** The folder that stands for it, because it is one of many alike, such as tenants. */
  readonly series?: Pick<Landmark, "path" | "stat"> | undefined;
}

type NearZnode = Pick<Landmark, "path" | "stat" | "series">;

/**
 * Flags come first, then the rest of `/config`.
 * @param known the last result; its unchanged values are not read again
 */
export async function findLandmarks(
  model: Model,
  known: readonly Landmark[],
): Promise<readonly Landmark[]> {
  const { copse } = model;
  await model.listed;
  const isOwn = ({ path, stat }: Pick<Landmark, "path" | "stat">): boolean =>
    path !== "/copse" && !isJobPath(path) && stat.ephemeralOwner === null && stat.ttl === undefined;
  const rankOf = ({ path }: { path: string }): number =>
    /^\/(config|flags|cron)(\/|$)/.test(path) ? 0 : 1;
  const found: NearZnode[] = [];
  let level: typeof found = model.childrenOf("/").slice(0, readMax).filter(isOwn);
  for (let left = foldersMax; level.length > 0;) {
    level.sort((one, other) => rankOf(one) - rankOf(other));
    found.push(...level.filter(({ stat }) => stat.dataLength > 0));
    const folders = level
      .filter(({ stat }) => stat.numChildren > 0 && !stat.container)
      .slice(0, left);
    left -= folders.length;
    const lists = folders.map(async (folder) => {
      const { path } = folder;
      // A folder that may not be listed has no landmarks.
      const listed = await copse.childrenWithStats(path, { limit: childrenMax }).catch(() => null);
      const children = listed?.children ?? [];
      const stems = children.map(({ name }) => name.replace(/\d+/g, "0"));
      const isCrowded = folder.stat.numChildren > childrenMax;
      return children.map(({ name, stat }, at) => {
        const isAlike = isCrowded || stems.filter((stem) => stem === stems[at]).length >= seriesMin;
        const series = folder.series ?? (isAlike && path !== "/config" ? folder : undefined);
        return { path: joinPath(path, name), stat, series };
      });
    });
    level = (await Promise.all(lists)).flat().filter(isOwn);
  }
  const nearest = found.sort((one, other) => rankOf(one) - rankOf(other)).slice(0, readMax);
  const described = async (one: NearZnode): Promise<Landmark[]> => {
    const { path, stat } = one;
    const same = known.find((old) => old.path === path && old.stat.mzxid === stat.mzxid);
    if (same !== undefined) return [{ ...same, ...one }];
    if (stat.dataLength > valueBytesMax) return [{ ...one, kind: "value", cron: null }];
    // A value that may not be read is no landmark.
    const znode = await copse.get(path).catch(() => null);
    if (znode === null) return [];
    const value = parsed(znode.data);
    if (isOfRecipe(path, stat, value)) return [];
    const kind = hasFlags(path, value) ? "flag" : "value";
    return [
      {
        ...one,
        kind,
        flags: kind === "flag" ? Object.keys(value!) : [],
        cron: isCronState(value) ? value : null,
      },
    ];
  };
  return (await Promise.all(nearest.map(described)))
    .flat()
    .sort((one, other) => Number(other.kind === "flag") - Number(one.kind === "flag"));
}
