/** Space on the data directory's disk. */
import { readdirSync, statfsSync, statSync } from "node:fs";
import { join } from "node:path";

export interface DiskUse {
  readonly freeBytes: number;
  readonly totalBytes: number;
  readonly logBytes: number;
  readonly snapshotBytes: number;
}

const lookMs = 500;

/**
 * Returns a function with the newest measurement. One that fails is ignored: connections may use
 * all descriptors for a moment.
 */
export function diskUse(directory: string): () => DiskUse {
  let lookedAt = performance.now();
  let use = measureUse(directory);
  return () => {
    const now = performance.now();
    if (now - lookedAt < lookMs) return use;
    lookedAt = now;
    try {
      use = measureUse(directory);
    } catch {
      // See above.
    }
    return use;
  };
}

function measureUse(directory: string): DiskUse {
  const { bsize, bavail, blocks } = statfsSync(directory);
  const bytes = (suffix: string): number => {
    let sum = 0;
    for (const name of readdirSync(directory)) {
      if (name.endsWith(suffix))
        sum += statSync(join(directory, name), { throwIfNoEntry: false })?.size ?? 0;
    }
    return sum;
  };
  return {
    freeBytes: bsize * bavail,
    totalBytes: bsize * blocks,
    logBytes: bytes(".wal"),
    snapshotBytes: bytes(".snap"),
  };
}
