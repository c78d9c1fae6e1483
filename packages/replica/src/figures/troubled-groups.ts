/**
 * Finds the groups whose jobs are late or have failed, so that an operator learns which tenants are
 * in trouble (SPEC.md, L12).
 *
 * Invariants:
 * - No index has these figures, so it visits a limited number of jobs, and only in queues that have
 *   late or failed jobs.
 * - A group's name is a part of its jobs' paths, so it is hidden if such a path is hidden.
 */
import { folderName, type ShownWorkQueue } from "@copse/protocol/internal";
import { jobGroupIn } from "@copse/protocol/layouts";
import { pathOf, type Tree, type Znode } from "@copse/tree";

/** As in the alert CopseJobsWaiting. */
const lateMs = 15 * 60_000;
const queuesMax = 10;
/** For each queue. With the default `jobsMax`, a queue has no more unfinished jobs. */
const visitsMax = 20_000;
const namesMax = 5;

/** One job of a group, and the figure by which that group is ranked. */
interface GroupFigure {
  readonly job: Znode;
  figure: number;
}

/** The longest wait in a queue or in one of its groups. */
export interface LateJobs {
  readonly queue: string;
  /** Empty for jobs without a group, and if the queue as a whole is late. */
  readonly group: string;
  readonly waitMs: number;
}

export function withTroubledGroups(
  tree: Tree,
  queues: readonly ShownWorkQueue[],
  isShown: (path: string) => boolean,
  now: number,
): ShownWorkQueue[] {
  const late = new Set(lateQueuesOf(queues, now));
  const failing = queues.filter(({ failed }) => failed > 0).sort((a, b) => b.failed - a.failed);
  const failed = new Set(failing.slice(0, queuesMax));
  const shown = (groups: readonly GroupFigure[]): ShownWorkQueue["lateGroups"] | false => {
    const own = groups.filter(({ job }) => jobGroupIn(job.name) !== undefined);
    const first = own.slice(0, namesMax).filter(({ job }) => isShown(pathOf(job)));
    const names = first.map(({ job }) => jobGroupIn(job.name)!);
    return names.length > 0 && { names, count: own.length };
  };
  return queues.map((queue) => {
    const lateGroups = late.has(queue) && shown(lateGroupsOf(tree, queue.path, now));
    const failedGroups = failed.has(queue) && shown(failedGroupsOf(tree, queue.path));
    return { ...queue, ...(lateGroups && { lateGroups }), ...(failedGroups && { failedGroups }) };
  });
}

/** If many groups are late, their ranks keep changing, and each name would start a time series. */
export function lateJobsOf(
  tree: Tree,
  queues: readonly ShownWorkQueue[],
  mayRead: (path: string) => boolean,
  now: number,
): LateJobs[] {
  const readable = queues.filter(({ path }) => mayRead(`${path}/${folderName.jobs}`));
  return lateQueuesOf(readable, now).flatMap(({ path: queue, waitingSince }) => {
    const groups = lateGroupsOf(tree, queue, now);
    if (groups.length > namesMax || !groups.every(({ job }) => mayRead(pathOf(job))))
      return { queue, group: "", waitMs: now - waitingSince! };
    return groups.map(({ job, figure }) => ({
      queue,
      group: jobGroupIn(job.name) ?? "",
      waitMs: figure,
    }));
  });
}

function lateQueuesOf(queues: readonly ShownWorkQueue[], now: number): ShownWorkQueue[] {
  return queues
    .filter(({ waitingSince = now }) => now - waitingSince >= lateMs)
    .sort((one, other) => one.waitingSince! - other.waitingSince!)
    .slice(0, queuesMax);
}

function lateGroupsOf(tree: Tree, path: string, now: number): GroupFigure[] {
  const jobs = tree.jobs.of(tree.find(path))!;
  const waitMsOf = (job: Znode): number => now - jobs.readySince(job);
  const late = jobs.page("waiting", now, 0, visitsMax).filter((job) => waitMsOf(job) >= lateMs);
  return ranked(late, (longest, job) => Math.max(longest, waitMsOf(job)));
}

function failedGroupsOf(tree: Tree, path: string): GroupFigure[] {
  const failed = tree.find(path)!.child(folderName.failed)!.children!;
  return ranked(failed.slice(0, visitsMax), (count) => count + 1);
}

/** The highest figure comes first. The jobs without a group count as one group. */
function ranked(
  jobs: readonly Znode[],
  add: (figure: number, job: Znode) => number,
): GroupFigure[] {
  const groups = new Map<string, GroupFigure>();
  for (const job of jobs) {
    const encoded = job.name.split("+", 2)[1] ?? "";
    const group = groups.get(encoded) ?? { job, figure: 0 };
    group.figure = add(group.figure, job);
    groups.set(encoded, group);
  }
  return [...groups.values()].sort((one, other) => other.figure - one.figure);
}
