/** The names of places in a queue. */

import type { Copse } from "@copse/client";
import type { PlaceKind } from "./place.ts";
import { randomOf } from "./random.ts";

/**
 * How a lock names its znodes. `curator` shares a queue with Curator, and with a kazoo lock class
 * that has `_NODE_NAME = "-lock-"` and `_EXCLUDE_NAMES = ["lock-"]`.
 */
export type Naming = "copse" | "curator";

export function exclusive(
  own: string,
  curators: string = own,
): (copse: Copse, naming?: Naming) => PlaceKind {
  const name = new RegExp(`(^|-)(${own}|${curators})-\\d+$`);
  const waitsFor = (other: string): boolean => name.test(other);
  return (copse, naming) => ({
    prefix: naming === "curator" ? `_c_${uuid(randomOf(copse))}-${curators}-` : `${own}-`,
    waitsFor,
  });
}

/** Only the format matters. */
function uuid(random: () => number): string {
  return "xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx".replace(/x/g, () =>
    Math.floor(random() * 16).toString(16),
  );
}
