/** Reads JSON that any client may have written. */

export type JsonFields = Readonly<Record<string, unknown>>;

export function isFields(value: unknown): value is JsonFields {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Empty unless the value is an object. */
export function fieldsOf(value: unknown): JsonFields {
  return isFields(value) ? value : {};
}

/** Undefined unless the data is JSON. */
export function jsonIn(data: string | null): unknown {
  try {
    return JSON.parse(data ?? "");
  } catch {
    return undefined;
  }
}

/** Undefined unless the value is an integer from 0 on. */
export function countIn(value: unknown): number | undefined {
  return Number.isSafeInteger(value) && (value as number) >= 0 ? (value as number) : undefined;
}
