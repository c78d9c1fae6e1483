/**
 * The health of the services below `/services`.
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

interface ServiceHealth {
  readonly path: string;
  readonly instances: number;
  readonly healthy: number;
}

export function downServicesOf(tree: Tree): string[] {
  return servicesOf(tree).flatMap((one) => (one?.healthy === 0 ? one.path : []));
}

/** Null stands for a service that is too large for this look. */
export function servicesOf(tree: Tree): (ServiceHealth | null)[] {
  let [visits, bytes] = [0, 0];
  return firstOf(tree.find(servicesRoot)?.children?.after(null) ?? [], visitsMax).flatMap(
    (folder) => {
      const { numChildren, subtreeBytes, creations } = folder;
      const isLarge = numChildren > visitsMax * shareMax || subtreeBytes > bytesMax * shareMax;
      if (creations === 0) return [];
      if (isLarge || visits > visitsMax || bytes > bytesMax) return [null];
      visits += numChildren;
      bytes += subtreeBytes;
      return healthOf(folder);
    },
  );
}

function healthOf(folder: Znode): (ServiceHealth | null)[] {
  const drained = new Set<string>();
  const found: RegisteredInstance[] = [];
  let [own, foreign] = [0, 0];
  for (const child of firstOf(folder.children?.after(null) ?? [])) {
    if (child.dataLength > instanceBytesMax) return [null];
    const fields = fieldsIn(child, instanceBytesMax);
    const instance = serviceInstanceIn(fields, child.name);
    const marked = markedAddress(child.name);
    if (instance !== null) found.push({ address: addressOf(instance.url), instance, stat: child });
    if (typeof fields["url"] === "string") own++;
    else if (marked !== null) drained.add(marked);
    else foreign++;
  }
  if (own === 0 && foreign > 0) return [];
  const all = withStates(found, drained);
  const healthy = all.filter(({ state }) => state === "healthy").length;
  return [{ path: `${servicesRoot}/${folder.name}`, instances: all.length, healthy }];
}
