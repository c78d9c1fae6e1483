/** Work queues, cron jobs and owners, as an admin sees them. */
import { type Copse, isCopseError, type Stat } from "@copse/client";
import { type CronState, isCronState, parsed } from "../parts/kinds.ts";

type WorkReply = Awaited<ReturnType<typeof askForWork>>;
export type WorkQueueRow = WorkReply["workQueues"][number];
export type OwnersRow = WorkReply["owners"][number];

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
  readonly more: boolean;
}

const noWork: WorkRows = { workQueues: [], schedules: [], owners: [], more: false };

function askForWork(copse: Copse) {
  return copse.calls.read({ op: "work" }, {});
}

/** @throws CopseError NO_AUTH without admin on `/` */
export async function findWork(copse: Copse): Promise<WorkRows> {
  try {
    const {
      workQueues,
      schedules: paths,
      overdue = [],
      downServices = [],
      owners,
      more = false,
    } = await askForWork(copse);
    const ops = paths.map((path) => ({ op: "get", path }) as const);
    const schedules = (ops.length === 0 ? [] : await copse.read(ops)).flatMap((znode, at) => {
      const state = znode instanceof Error ? null : parsed(znode.data);
      const path = paths[at]!;
      return isCronState(state)
        ? [{ path, state, stat: znode.stat!, isOverdue: overdue.includes(path) }]
        : [];
    });
    return { workQueues, schedules, owners, downServices, more };
  } catch (error) {
    // An older member does not know the op.
    if (isCopseError(error, "UNIMPLEMENTED")) return noWork;
    throw error;
  }
}
