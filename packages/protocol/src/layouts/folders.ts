/** The folders of a work queue, a semaphore and the recipe `own`. */
export const folderName = {
  jobs: "jobs",
  leases: "leases",
  failed: "failed",
  /** The lock that workers without `takeJob` hold while they take a job. */
  takers: "takers",
  /** The lock in front of a semaphore. */
  turns: "queue",
  workers: "workers",
  keys: "keys",
  owners: "owners",
  crashes: "crashes",
} as const;
