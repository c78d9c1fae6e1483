/**
 * Base64 (RFC 4648, with padding, unused bits zero). Pages load the core too, so it has no Buffer.
 */

declare function atob(base64: string): string;
declare function btoa(latin1: string): string;

const noDigit = /[^A-Za-z0-9+/]/;
/** The last digits whose unused bits are zero, by the length of the padding. */
const lastDigits = ["", "AEIMQUYcgkosw048", "AQgw"];
/** More arguments could exceed the stack. */
const bytesAtOnce = 4_096;

/** Each value has one valid text. */
export function isBase64(text: string): boolean {
  const padding = paddingOf(text);
  const digits = padding === 0 ? text : text.slice(0, -padding);
  if (text.length % 4 !== 0 || noDigit.test(digits)) return false;
  return padding === 0 || lastDigits[padding]!.includes(digits.at(-1)!);
}

export function bytesIn(base64: string): number {
  return (base64.length / 4) * 3 - paddingOf(base64);
}

function paddingOf(base64: string): number {
  return base64.endsWith("==") ? 2 : base64.endsWith("=") ? 1 : 0;
}

/** @param base64 valid (`isBase64`) */
export function base64Decode(base64: string): Uint8Array {
  const latin1 = atob(base64);
  const bytes = new Uint8Array(latin1.length);
  for (let at = 0; at < bytes.length; at++) bytes[at] = latin1.charCodeAt(at);
  return bytes;
}

export function base64Encode(bytes: Uint8Array): string {
  let latin1 = "";
  for (let at = 0; at < bytes.length; at += bytesAtOnce)
    latin1 += Reflect.apply(String.fromCharCode, null, bytes.subarray(at, at + bytesAtOnce));
  return btoa(latin1);
}
