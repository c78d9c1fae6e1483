/** Clients with the same version must get the same cursor, so that a cache can merge their GETs. */
import { expect, it } from "vitest";
import { ZnodeCursor } from "../src/clients/over-http/cursor.ts";

const inSlotTen = { now: () => 0, wall: () => 200_000 };

it.each([
  ["7-.3", "7-.10"],
  ["7-.9", "7-.10"],
  ["7-.10", "7-.11"],
])("[N9] without a change, the cursor %s is followed by %s in slot 10", (text, next) => {
  expect(new ZnodeCursor(text, inSlotTen).next(null, 7)).toBe(next);
});
