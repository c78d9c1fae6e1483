/** Remembers the results of a pure function of addresses or origins, which each request needs. */
const resultsMax = 1_024;

export function memoized<T extends boolean | string | null>(
  compute: (text: string) => T,
): (text: string) => T {
  const results = new Map<string, T>();
  return (text) => {
    const known = results.get(text);
    if (known !== undefined) return known;
    if (results.size >= resultsMax) results.clear();
    const result = compute(text);
    results.set(text, result);
    return result;
  };
}
