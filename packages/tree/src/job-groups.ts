/**
 * Keeps all but one job of each group out of the lists from which a take chooses (SPEC.md, L25). So
 * a take never visits a job that waits for its group.
 *
 * Invariants:
 * - A group's *head* is its job with a lease, or else its oldest job that has had an attempt, or
 *   else its oldest job. That follows from the jobs alone, never from the order of changes.
 * - A head, and any job with a lease, is in the list of its state. The others are in `blocked`.
 * - A group without jobs takes no memory.
 */
import { SortedList } from "./collections/sorted-list.ts";
import { compareText } from "./queues.ts";
import type { Znode } from "./znode.ts";

export type JobList = SortedList<Znode, Znode>;

/** Within a group, jobs are sorted by this first. */
export const jobRank = { leased: 1, begun: 2, fresh: 3 } as const;

interface GroupPlace {
  readonly group: string;
  /** 0 is before each job of the group. */
  readonly rank: number;
  readonly job?: Znode;
}

interface GroupedJob extends GroupPlace {
  readonly job: Znode;
  /** The list of its state. */
  readonly own: JobList;
}

export class JobGroups {
  readonly blocked: JobList;
  readonly #sorted: SortedList<GroupedJob, GroupPlace>;
  readonly #byJob: Map<Znode, GroupedJob> = new Map();

  /** @param compare the order of puts */
  constructor(compare: (one: Znode, other: Znode) => number) {
    this.blocked = new SortedList(compare);
    this.#sorted = new SortedList(
      (place, { group, rank, job }) =>
        compareText(place.group, group) || place.rank - rank || compare(place.job!, job),
    );
  }

  add(added: GroupedJob): void {
    const head = this.#headOf(added.group);
    this.#sorted.insert(added, added);
    this.#byJob.set(added.job, added);
    const isHead = head === undefined || this.#headOf(added.group) === added;
    if (isHead && head !== undefined) move(head.job, head.own, this.#listBehind(head));
    (isHead ? added.own : this.#listBehind(added)).insert(added.job, added.job);
  }

  /** Returns false if the job is in no group. */
  remove(job: Znode): boolean {
    const removed = this.#byJob.get(job);
    if (removed === undefined) return false;
    const wasHead = this.#headOf(removed.group) === removed;
    (wasHead ? removed.own : this.#listBehind(removed)).delete(job);
    this.#sorted.delete(removed);
    this.#byJob.delete(job);
    const next = wasHead ? this.#headOf(removed.group) : undefined;
    if (next !== undefined) move(next.job, this.#listBehind(next), next.own);
    return true;
  }

  /** The other jobs of this job's group, without those whose delay has not ended. */
  countBeside(job: Znode): number {
    const own = this.#byJob.get(job)?.group;
    if (own === undefined) return 0;
    const before = this.#sorted.countWhile(({ group }) => group < own);
    return this.#sorted.countWhile(({ group }) => group <= own) - before - 1;
  }

  #headOf(group: string): GroupedJob | undefined {
    const [first] = this.#sorted.copyAfter({ group, rank: 0 }, 1);
    return first?.group === group ? first : undefined;
  }

  #listBehind({ rank, own }: GroupedJob): JobList {
    return rank === jobRank.leased ? own : this.blocked;
  }
}

function move(job: Znode, from: JobList, to: JobList): void {
  from.delete(job);
  to.insert(job, job);
}
