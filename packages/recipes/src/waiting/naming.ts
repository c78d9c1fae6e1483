/** The names of places in a queue. */
import type { PlaceKind } from "./place.ts";

/**
 * `curator` is for queues with clients of ZooKeeper: Curator unchanged, kazoo with a lock class
 * that has `_NODE_NAME = "-lock-"` and `_EXCLUDE_NAMES = ["-lock-"]`.
 */
export type Naming = "copse" | "curator";

export function exclusive(own: string, curators: string = own): (naming?: Naming) => PlaceKind {
  const name = new RegExp(`(^|-)(${own}|${curators})-\\d+$`);
  const waitsFor = (other: string): boolean => name.test(other);
  return (naming) => ({
    prefix: naming === "curator" ? `_c_${uuid()}-${curators}-` : `${own}-`,
    waitsFor,
  });
}

/** Only the format matters. */
function uuid(): string {
  return "xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx".replace(/x/g, () =>
    Math.floor(Math.random() * 16).toString(16),
  );
}
