export const shards: readonly string[];
