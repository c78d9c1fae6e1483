/** Moments as people type them. */
import type { Copse } from "@copse/client";
import { history, type When } from "@copse/client/history";
import { UsageError } from "../exit-code.ts";

const unitMs: Readonly<Record<string, number>> = {
  s: 1_000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
};

const wanted = "a zxid, a time such as 2026-12-31T18:00, how long ago (10m, 2h, 3d), or v3";

/** "Ago" is by the state's time; `v3` is the newest state with version 3. */
export async function momentOf(copse: Copse, path: string, text: string): Promise<When> {
  if (/^\d+$/.test(text)) return Number(text);
  const [, count, unit = ""] = /^(\d+)([smhd])$/.exec(text) ?? [];
  if (count !== undefined) {
    const { time } = await history(copse, path, { limit: 1, data: false });
    return new Date(time - Number(count) * unitMs[unit]!);
  }
  const version = /^v(\d+)$/.exec(text)?.[1];
  if (version !== undefined) return zxidOfVersion(copse, path, Number(version));
  const time = new Date(text);
  if (Number.isNaN(time.getTime()))
    throw new UsageError(`${text} is not a point in history: expected ${wanted}`);
  return time;
}

async function zxidOfVersion(copse: Copse, path: string, version: number): Promise<number> {
  const { changes } = await history(copse, path, { data: false, limit: Number.MAX_SAFE_INTEGER });
  const made = changes.find(({ is }) => is?.version === version);
  if (made !== undefined) return made.zxid;
  const replaced = changes.findLast(({ was }) => was?.version === version);
  if (replaced !== undefined) return replaced.zxid - 1;
  throw new UsageError(`${path} has no version ${version} in its history`);
}
