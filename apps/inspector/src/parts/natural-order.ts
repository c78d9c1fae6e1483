/** The order that people expect: `t-2` comes before `t-1000`. */
const collator = new Intl.Collator("en", { numeric: true });

export function compareNaturally(one: string, other: string): number {
  return collator.compare(one, other);
}
