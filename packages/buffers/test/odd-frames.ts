/** Frames with large values, valid or not. */

import { decodeValue, noLimits } from "@copse/protocol";
import * as fc from "fast-check";

export const large = "x".repeat(5_000);

/** The parser's messages, or its error. */
export function parsed(frame: string): unknown {
  try {
    const messages = [JSON.parse(frame)].flat(1) as Record<string, unknown>[];
    return messages.map((message) => shown(message));
  } catch {
    return "not JSON";
  }
}

export function shown(message: Record<string, unknown>): unknown {
  const value = decodeValue(message, noLimits.dataBytes);
  const ops = message["ops"];
  return {
    ...message,
    // As text, because a buffer is compared byte by byte.
    data: value !== null && "json" in value ? [value.json, value.isBase64, value.bytes] : value,
    data64: message["data64"] === undefined ? "none" : "some",
    ops: Array.isArray(ops) ? (ops as Record<string, unknown>[]).map(shown) : ops,
  };
}

const texts = fc.oneof(
  fc.constant(large),
  fc.constant("/+9z".repeat(1_500)),
  fc.constant("AAAA".repeat(1_500)),
  fc.constant(`${large}\\u0041`),
  fc.constant(`é\\n${large}\\"`),
  fc.constantFrom("", "#0", "#1", "\\u00230", "a\\\\", 'q\\"data\\":'),
);
const member = fc
  .tuple(fc.constantFrom("data", "data", "path", "more", "data64", 'x\\"data'), texts)
  .map(([name, text]) => `"${name}":"${text}"`);
const message = fc
  .array(member, { maxLength: 4 })
  .map((members) => `{${['"id":1', '"op":"set"', ...members].join(",")}}`);
export const oddFrames: fc.Arbitrary<string> = fc
  .tuple(
    fc.array(message, { minLength: 1, maxLength: 3 }),
    fc.nat({ max: 20 }),
    fc.constantFrom("", "", "", '"', "\\", "}"),
  )
  .map(([messages, at, odd]) => {
    const whole = `[${messages.join(",")}]`;
    return whole.slice(0, whole.length - at) + odd + whole.slice(whole.length - at);
  });
