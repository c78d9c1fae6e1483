/**
 * The holders of locks and the leaders that a deletion would remove.
 *
 * Invariant: the answer is empty only if all that the caller may see there was examined.
 */
import type { Copse, ShownQueue } from "@copse/client";
import { joinPath, nameOf, parentOf, standingOf } from "@copse/client/path";
import { readSubtree } from "@copse/client/subtree";
import { leasesAwaitedBy } from "./locks.ts";
import { countOf, shortId } from "./wording.ts";

const shownMax = 5;
const pagesMax = 20;
const readZnodesMax = 10_000;
/** The names of our recipes' places, and those of Curator and kazoo. */
const placeName = /(?:lock|read|write|candidate|latch|lease|job)(?:-|__)\d{10,}(?:@.*)?$/i;

/** Lines such as "billing-1 holds /locks/a"; null if the caller can't find out. */
export async function holdersWithin(copse: Copse, path: string): Promise<string[] | null> {
  const folder = placeName.test(nameOf(path)) ? parentOf(path) : path;
  const queues = await queuesAround(copse, folder).catch(() => null);
  if (queues === null) return null;
  const lines = queues.flatMap((queue) => {
    if (leasesAwaitedBy(queue, queues) !== undefined) return [];
    const names = queue.places.map(({ name }) => name);
    return queue.places.flatMap((place, at) => {
      if (!`${joinPath(queue.path, place.name)}/`.startsWith(joinPath(path, ""))) return [];
      const standing = standingOf(names, at);
      const who = place.client ?? `session ${shortId(place.session)}`;
      return standing === "waits" ? [] : `${who} ${standing} ${queue.path}`;
    });
  });
  const others = lines.splice(shownMax).length;
  return others === 0 ? lines : [...lines, `and at least ${countOf(others, "other")}`];
}

/** Asks for its rights first, because a refused read would be in the audit log. */
async function queuesAround(copse: Copse, folder: string): Promise<ShownQueue[] | null> {
  if ((await copse.explain("/", "admin")).allowed) return listedQueues(copse, folder);
  if (!(await mayCount(copse, folder))) return null;
  return (await copse.count(folder)) > readZnodesMax ? null : readQueues(copse, folder);
}

/** `count` needs a rule that ends in `**`, and only such a rule also matches a child. */
async function mayCount(copse: Copse, folder: string): Promise<boolean> {
  const { allowed, rules = [] } = await copse.explain(folder, "read");
  if (!allowed || rules.length === 0) return allowed;
  const { rules: below = [] } = await copse.explain(joinPath(folder, "child"), "read");
  return rules.some(({ index, granted }) => granted && below.some((one) => one.index === index));
}

async function listedQueues(copse: Copse, folder: string): Promise<ShownQueue[] | null> {
  // It sorts just before the folder.
  const prefix = folder.replace(/.$/su, "");
  const found: ShownQueue[] = [];
  for (let pages = 0; pages < pagesMax; pages++) {
    const { queues, more } = await copse.queues({ after: found.at(-1)?.path ?? prefix });
    found.push(...queues);
    if (!more || !found.at(-1)?.path.startsWith(prefix)) return found;
  }
  return null;
}

/** Only an admin may list queues and the names of clients, but others can see the places. */
async function readQueues(copse: Copse, folder: string): Promise<ShownQueue[]> {
  const queues = new Map<string, ShownQueue["places"][number][]>();
  for (const { path, stat } of await readSubtree(copse, folder, { data: false })) {
    const { ephemeralOwner: session, czxid, ctime } = stat;
    const name = nameOf(path);
    if (session === null || !placeName.test(name)) continue;
    const places = queues.get(parentOf(path)) ?? [];
    places.push({ name, session, czxid, ctime });
    queues.set(parentOf(path), places);
  }
  return [...queues].map(([path, places]) => ({
    path,
    size: places.length,
    places: places.sort((one, other) => one.czxid - other.czxid),
  }));
}
