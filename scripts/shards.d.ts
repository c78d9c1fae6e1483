export const shards: readonly string[];
export function pathsOf(shard: string): string[];
