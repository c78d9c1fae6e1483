export type ClientBuild = Pick<typeof import("@copse/client"), "Copse" | "connect"> &
  typeof import("@copse/recipes/lock") &
  typeof import("@copse/recipes/read-write-lock") &
  typeof import("@copse/recipes/semaphore") &
  typeof import("@copse/recipes/election") &
  Pick<typeof import("@copse/recipes/work-queue"), "workQueue">;

export const releasedCommit: string;
export function releasedClient(): Promise<ClientBuild | null>;
