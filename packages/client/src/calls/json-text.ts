/** Turns a typed value into JSON. Invariant: no part of the value is lost without an error. */
import { CopseError } from "../errors.ts";

/** @throws CopseError SCHEMA for a value that JSON would store as `null` or `{}` */
export function checkStorable(path: string, value: unknown): void {
  const kind = {}.toString.call(value).slice(8, -1);
  const lost =
    kind === "Number" || kind === "Date"
      ? !Number.isFinite(+(value as number)) && `${value}: pass a valid value, or null`
      : typeof (value as PromiseLike<unknown> | null)?.then === "function"
        ? "a promise: await it first"
        : kind !== "Object" &&
          kind !== "Array" &&
          JSON.stringify(value) === "{}" &&
          `this ${kind}: pass an object or array`;
  if (lost) throw new CopseError("SCHEMA", `JSON can't hold ${lost}`, { path });
}

/** @throws CopseError SCHEMA */
export function jsonTextOf(path: string, value: unknown): string {
  const text = JSON.stringify(value);
  // A replacer is slow, so it runs only if the text has the trace of a loss.
  if (/null|\{\}/.test(text))
    JSON.stringify(value, function (this: Record<string, unknown>, key, json: unknown) {
      // A Map may have a `toJSON` of its own, and that of an invalid Date returns null.
      checkStorable(path, json ?? this[key]);
      return json;
    });
  return text;
}
