/** Deep equality for the values that schemas return. */

/** The order of keys doesn't count, and an undefined member counts as missing. */
export function isSame(one: unknown, other: unknown): boolean {
  if (one === other || Object.is(one, other)) return true;
  if (!isObject(one) || !isObject(other)) return false;
  const [a, b] = [membersOf(one), membersOf(other)];
  return (
    isSame(one.constructor ?? Object, other.constructor ?? Object) &&
    Object.keys(a).every((name) => isSame(a[name], b[name])) &&
    Object.keys(b).every((name) => Object.hasOwn(a, name) || isSame(a[name], b[name]))
  );
}

/** A Date, a `Temporal` value, a URL and a RegExp have no members that hold their state. */
function membersOf(value: Record<string, unknown>): Record<string, unknown> {
  if (Symbol.iterator in value) return [...(value as unknown as Iterable<unknown>)] as never;
  return typeof value["toJSON"] === "function" || value instanceof RegExp
    ? ([JSON.stringify(value) + String(value)] as never)
    : value;
}

export function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null;
}
