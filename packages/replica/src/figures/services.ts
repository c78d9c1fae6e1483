/**
 * The services below `/services` that have no healthy instance.
 *
 * Invariant: in doubt a service counts as healthy. Other programs keep their own formats there,
 * and one look reads only a limited amount.
 */

import {
  addressOf,
  markedAddress,
  type RegisteredInstance,
  serviceInstanceIn,
  servicesRoot,
  withStates,
} from "@copse/protocol/layouts";
import type { Tree, Znode } from "@copse/tree";
import { fieldsIn, firstOf } from "./recipe-znodes.ts";

const instanceBytesMax = 16_384;
/** Of one look at all services. */
const [visitsMax, bytesMax] = [10_000, 2_097_152];
/** One service must not use up the look. */
const shareMax = 0.25;

export function downServicesOf(tree: Tree): string[] {
  let [visits, bytes] = [0, 0];
  return firstOf(tree.find(servicesRoot)?.children?.after(null) ?? [], visitsMax).flatMap(
    (folder) => {
      const { numChildren, subtreeBytes, creations, name } = folder;
      const isLarge = numChildren > visitsMax * shareMax || subtreeBytes > bytesMax * shareMax;
      if (creations === 0 || isLarge || visits > visitsMax || bytes > bytesMax) return [];
      visits += numChildren;
      bytes += subtreeBytes;
      return isDown(folder) ? [`${servicesRoot}/${name}`] : [];
    },
  );
}

function isDown(folder: Znode): boolean {
  const drained = new Set<string>();
  const found: RegisteredInstance[] = [];
  let [own, foreign] = [0, 0];
  for (const child of firstOf(folder.children?.after(null) ?? [])) {
    if (child.dataLength > instanceBytesMax) return false;
    const fields = fieldsIn(child, instanceBytesMax);
    const instance = serviceInstanceIn(fields, child.name);
    const marked = markedAddress(child.name);
    if (instance !== null) found.push({ address: addressOf(instance.url), instance, stat: child });
    if (typeof fields["url"] === "string") own++;
    else if (marked !== null) drained.add(marked);
    else foreign++;
  }
  if (own === 0 && foreign > 0) return false;
  return withStates(found, drained).every(({ state }) => state !== "healthy");
}
