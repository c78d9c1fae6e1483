/**
 * Counts the unfinished jobs of each group, so that a full queue refuses its large group first
 * (SPEC.md, L6 and L16).
 *
 * Invariant: delayed jobs count too, and a job with only a key has no group here.
 */
import type { Znode } from "./znode.ts";

export interface JobAmount {
  jobs: number;
  bytes: number;
}

export const noJobs: Readonly<JobAmount> = { jobs: 0, bytes: 0 };

export class GroupAmounts {
  /** By `+GROUP`. */
  readonly #byGroup: Map<string, JobAmount> = new Map();
  readonly #total: JobAmount = { ...noJobs };
  /** The counted bytes are kept, because a job's data changes before the index hears of it. */
  readonly #counted: Map<Znode, readonly [group: string, bytes: number]> = new Map();

  add(job: Znode, group: string): void {
    this.#counted.set(job, [group, job.dataLength]);
    this.#count(group, job.dataLength, 1);
  }

  remove(job: Znode): void {
    const counted = this.#counted.get(job);
    if (counted === undefined) return;
    this.#counted.delete(job);
    this.#count(...counted, -1);
  }

  jobsOf(group: string): number {
    return this.#byGroup.get(group)?.jobs ?? 0;
  }

  /** The jobs of all other groups. The jobs without a group count as the group "". */
  beside(group: string, folder: Znode): Readonly<JobAmount> {
    if (group === "") return this.#total;
    const { jobs, bytes } = this.#byGroup.get(group) ?? noJobs;
    // The folder's own data must not count, because a member may have no index of an empty queue.
    if (jobs === folder.numChildren) return noJobs;
    return { jobs: folder.numChildren - jobs, bytes: folder.subtreeBytes - bytes };
  }

  #count(group: string, bytes: number, sign: 1 | -1): void {
    const own = this.#byGroup.get(group) ?? { ...noJobs };
    if (own.jobs === 0) this.#byGroup.set(group, own);
    for (const amount of [own, this.#total]) {
      amount.jobs += sign;
      amount.bytes += sign * bytes;
    }
    if (own.jobs === 0) this.#byGroup.delete(group);
  }
}
