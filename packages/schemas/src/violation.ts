/** Why a value is invalid: as fields for programs, and as a sentence for people. */
import { type NumberBound, pointerSegment } from "./part.ts";

export interface Violation {
  /** The keys and indexes that lead to the invalid part. Empty for the whole value. */
  readonly place: readonly (string | number)[];
  /** The rest of a sentence about that part, such as "must be integer". */
  readonly problem: string;
  /** Present if a number is out of range. */
  readonly bound?: NumberBound;
}

/** UTF-16 units of a place in a message. The reason must survive when the message is cut. */
const placeUnitsMax = 160;

/** For example, "/port must be <= 65535". */
export function sentenceOf({ place, problem }: Violation): string {
  let pointer = "";
  for (const key of place) {
    pointer += pointerSegment(String(key).slice(0, placeUnitsMax));
    if (pointer.length > placeUnitsMax) return `${pointer.slice(0, placeUnitsMax)}… ${problem}`;
  }
  return `${pointer === "" ? "the value" : pointer} ${problem}`;
}
