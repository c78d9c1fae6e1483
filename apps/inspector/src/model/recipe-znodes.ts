/** The znodes that look like values, but that the overview's lists leave out. */
import type { Stat } from "@copse/client";
import { nameOf } from "@copse/client/path";
import { folderName, isFields, isReservation } from "@copse/protocol/layouts";

/** True for a persistent znode that a recipe keeps for itself: that of `own`, or a reservation. */
export function isOfRecipe(path: string, stat: Stat, value: unknown): boolean {
  return (
    (nameOf(path) === folderName.workers && isFields(value) && value["recipe"] === "own") ||
    isReservation(path, stat)
  );
}
