/**
 * 53 bits over UTF-16 units, without protection against an adversary.
 *
 * A variant of bryc's cyrb53 (public domain): see THIRD-PARTY-NOTICES.md.
 */
import { copied } from "./text.ts";

/** Long texts are read from copies, of `copiedUnits` each. */
const copiedUnitsMin = 1_024;
const copiedUnits = 16_384;
/** With a double, the loops take twice as long. */
const [lowSeed, highSeed] = [0x9e3779b9 | 0, 0x41c6ce57 | 0];
const [lowFactor, highFactor] = [0x85ebca6b | 0, 0xc2b2ae35 | 0];

export function fingerprint(joined: string): number {
  let low = lowSeed;
  let high = highSeed;
  for (let from = 0; from < joined.length; from += copiedUnits) {
    // A joined string takes three times as long to read.
    const text =
      joined.length < copiedUnitsMin ? joined : copied(joined.slice(from, from + copiedUnits));
    for (let at = 0; at < text.length; at++) {
      const unit = text.charCodeAt(at);
      low = Math.imul(low ^ unit, lowFactor);
      high = Math.imul(high ^ unit, highFactor);
    }
  }
  return mixed(low, high);
}

/** @param bytes valid UTF-8 up to `end` */
export function fingerprintOfUtf8(bytes: Uint8Array, end: number): number {
  let low = lowSeed;
  let high = highSeed;
  for (let at = 0; at < end;) {
    let unit = bytes[at++]!;
    if (unit >= 0x80) {
      const more = unit < 0xe0 ? 1 : unit < 0xf0 ? 2 : 3;
      unit &= 0x3f >> more;
      for (const next = at + more; at < next; at++) unit = (unit << 6) | (bytes[at]! & 0x3f);
      if (more === 3) {
        const surrogate = 0xd7c0 + (unit >> 10);
        low = Math.imul(low ^ surrogate, lowFactor);
        high = Math.imul(high ^ surrogate, highFactor);
        unit = 0xdc00 | (unit & 0x3ff);
      }
    }
    low = Math.imul(low ^ unit, lowFactor);
    high = Math.imul(high ^ unit, highFactor);
  }
  return mixed(low, high);
}

function mixed(low: number, high: number): number {
  const lower = Math.imul(low ^ (low >>> 15), 0x27d4eb2f) ^ high;
  const upper = Math.imul(high ^ (high >>> 13), 0x165667b1) ^ lower;
  return (upper & 0x1fffff) * 0x1_0000_0000 + (lower >>> 0);
}
