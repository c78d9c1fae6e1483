/** Work queues, cron jobs and owners, as an admin sees them. */
import type { Copse, Stat } from "@copse/client";
import type { ShownOwners, ShownWork, ShownWorkQueue } from "@copse/protocol/internal";
import { type CronState, cronStateIn } from "@copse/protocol/layouts";

export type WorkQueueRow = ShownWorkQueue;
export type OwnersRow = ShownOwners;

export interface ScheduleRow {
  readonly path: string;
  readonly state: CronState;
  readonly stat: Stat;
  readonly isOverdue: boolean;
}

export interface WorkRows {
  readonly workQueues: readonly WorkQueueRow[];
  readonly schedules: readonly ScheduleRow[];
  readonly owners: readonly OwnersRow[];
  readonly downServices?: readonly string[];
  readonly totals?: ShownWork["totals"];
  readonly more?: boolean;
}

/** @throws CopseError NO_AUTH without admin on `/` */
export async function findWork(copse: Copse, totals = false): Promise<WorkRows> {
  const {
    schedules: paths,
    overdue = [],
    ...work
  } = await copse.calls.read({ op: "work", totals }, {});
  const ops = paths.map((path) => ({ op: "get", path }) as const);
  const schedules = (ops.length === 0 ? [] : await copse.read(ops)).flatMap((znode, at) => {
    if (znode instanceof Error) return [];
    const state = stateIn(znode.data);
    const path = paths[at]!;
    return state === null
      ? []
      : [{ path, state, stat: znode.stat, isOverdue: overdue.includes(path) }];
  });
  return { ...work, schedules };
}

function stateIn(data: string | null): CronState | null {
  try {
    return cronStateIn(JSON.parse(data ?? ""));
  } catch {
    return null;
  }
}
