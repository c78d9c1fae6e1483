/** The reply to `work`: what the workers of a hub are doing, for operators (SPEC.md, L12). */

export interface ShownWork {
  readonly workQueues: readonly ShownWorkQueue[];
  readonly owners: readonly ShownOwners[];
  /** The paths of cron jobs that have a worker, those whose last run has failed first. */
  readonly schedules: readonly string[];
  /** A list is incomplete. */
  readonly more?: true;
}

export interface ShownWorkQueue {
  readonly path: string;
  readonly waiting: number;
  readonly running: number;
  /** Jobs that wait for their next attempt. */
  readonly retrying: number;
  readonly failed: number;
  /** When the oldest waiting job was put. */
  readonly waitingSince?: number;
}

export interface ShownOwners {
  readonly path: string;
  readonly keys: number;
  readonly unowned: number;
  /** The key that has been without an owner for longest, as far as the member has seen. */
  readonly longest?: { readonly key: string; readonly since: number };
  readonly workers: readonly {
    readonly id: string;
    readonly session: string;
    readonly client?: string;
    readonly keys: number;
  }[];
}
