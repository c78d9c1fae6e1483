/**
 * The state of cron jobs, with or without workers. The hub evaluates no cron expression: the
 * workers store the next time.
 *
 * Invariant: a state is parsed once, and one read parses a limited number of bytes.
 */

import { cronStateBytesMax, cronStateIn, lastRunOf, nextRunInMs } from "@copse/protocol/layouts";
import { pathOf, type Tree, type Znode } from "@copse/tree";
import { fieldsIn, firstOf } from "./recipe-znodes.ts";

export interface ScheduleFigures {
  readonly path: string;
  readonly hasFailed: boolean;
  readonly isOverdue: boolean;
}

interface StoredRuns {
  readonly hasFailed: boolean;
  /** The time of the run that should come next, or NaN. */
  readonly nextAt: number;
  /** The time of a run that has not ended, or NaN. */
  readonly openAt: number;
}

const parsedBytesMax = 2_097_152;
const lateMsMax = 60_000;

const parsed: WeakMap<Znode, { readonly mzxid: number; readonly runs: StoredRuns | null }> =
  new WeakMap();

/** @param now the state's time */
export function schedulesOf({ queues }: Tree, now: number): ScheduleFigures[] {
  const elected = firstOf(queues.elections).map(({ folder }) => folder);
  let bytes = 0;
  return [...new Set([...elected, ...firstOf(queues.cronFolders)])].flatMap((folder) => {
    if (parsed.get(folder)?.mzxid !== folder.mzxid && bytes < parsedBytesMax) {
      bytes += Math.min(folder.dataLength, cronStateBytesMax);
      parsed.set(folder, { mzxid: folder.mzxid, runs: runsIn(folder) });
    }
    const runs = parsed.get(folder)?.runs;
    if (!runs) return [];
    const isAbandoned = folder.numChildren === 0 && now - runs.openAt > lateMsMax;
    const isOverdue = isAbandoned || now - runs.nextAt > lateMsMax;
    return [{ path: pathOf(folder), hasFailed: runs.hasFailed, isOverdue }];
  });
}

function runsIn(folder: Znode): StoredRuns | null {
  const state = cronStateIn(fieldsIn(folder, cronStateBytesMax));
  if (state === null) return null;
  return {
    hasFailed: lastRunOf(state)?.outcome === "failed",
    nextAt: folder.mtime + (nextRunInMs(state) ?? Number.NaN),
    openAt: state.begun === state.ended ? Number.NaN : folder.mtime,
  };
}
