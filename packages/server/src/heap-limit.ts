/**
 * Node's own limit includes the space for new objects: 48 to 192 MiB, even with a small
 * `--max-old-space-size`.
 */
import { getHeapStatistics } from "node:v8";

const sizeFlag = /--max[-_]old[-_]space[-_]size[= ](\d+)/g;
/** The young generation's share, without a flag. */
const youngShare = 0.05;

/** @param total Node's own limit */
export function heapLimitOf(flags: string, total: number): number {
  const kept = Number([...flags.matchAll(sizeFlag)].at(-1)?.[1] ?? 0) * 1_048_576;
  return kept > 0 && kept < total ? kept : Math.floor(total * (1 - youngShare));
}

export const heapLimit: number = heapLimitOf(
  [process.env["NODE_OPTIONS"] ?? "", ...process.execArgv].join(" "),
  getHeapStatistics().heap_size_limit,
);
