/**
 * The counts for the inspector's overview. They leave out the locks and elections that work queues,
 * owners and cron jobs use inside.
 *
 * Invariant: it visits a limited number of places, and says so if that was not all.
 */
import { folderName, type ShownWork } from "@copse/protocol/internal";
import type { Tree } from "@copse/tree";
import { schedulesOf } from "./schedules.ts";
import { servicesOf } from "./services.ts";
import { isOfWork } from "./work.ts";

const placesMax = 20_000;

export function totalsOf(
  tree: Tree,
  isShown: (path: string) => boolean,
  now: number,
): NonNullable<ShownWork["totals"]> {
  const totals = { locks: 0, waiters: 0, elections: 0, instances: 0, healthyInstances: 0 };
  const schedules = new Set(schedulesOf(tree, now).map(({ path }) => path));
  let left = placesMax;
  for (const queue of tree.queues.after(null)) {
    left -= queue.size;
    if (left < 0) break;
    if (isOfWork(queue) || schedules.has(queue.path) || !isShown(queue.path)) continue;
    const { name, parent } = queue.folder;
    if (queue.count("candidate") > 0) totals.elections++;
    else if (name === folderName.turns && parent?.child(folderName.leases))
      totals.waiters += queue.size;
    else {
      totals.locks++;
      if (queue.size > 1)
        totals.waiters += queue.places(queue.size).filter((one) => queue.isBlocked(one)).length;
    }
  }
  const services = servicesOf(tree);
  for (const service of services) {
    if (service === null || !isShown(service.path)) continue;
    totals.instances += service.instances;
    totals.healthyInstances += service.healthy;
  }
  return left < 0 || services.includes(null) ? { ...totals, more: true } : totals;
}
