/** Any client may have written a value, and `JSON.stringify` may throw on a deep value. */

const nestingMax = 1_000;

export function isNestedTooDeeply(value: unknown): boolean {
  let level = [value];
  for (let depth = 0; depth <= nestingMax && level.length > 0; depth++)
    level = level.flatMap((one) => (typeof one === "object" ? Object.values(one ?? {}) : []));
  return level.length > 0;
}
