/** locks and unlock: who holds and who waits, and breaking a lock. */

import { leasesAwaitedBy } from "@copse/analysis/diagnosis";
import { type Copse, CopseError, type ShownQueue } from "@copse/client";
import { inBatches } from "@copse/client/internal";
import { joinPath, standingOf } from "@copse/client/path";
import { withCurrentReader } from "../reading/current-reads.ts";
import { print, printTable, type SharedFlags, withClient } from "../terminal/terminal.ts";
import { breakReservation } from "./reservations.ts";

const dataCharactersMax = 60;

export async function listLocks(path: string, shared: SharedFlags): Promise<void> {
  await withCurrentReader(shared, async (copse) => {
    const below = path === "/" ? "/" : `${path}/`;
    const all = await queuesOf(copse);
    const queues = await withData(
      copse,
      all.filter((one) => one.path === path || one.path.startsWith(below)),
    );
    if (shared.output === "json") return print(JSON.stringify(queues));
    const rows = queues.flatMap((queue) => {
      const { path: at, places } = queue;
      const awaitsPermit = leasesAwaitedBy(queue, all) !== undefined;
      const names = places.map(({ name }) => name);
      return places.map(({ name, session, client, czxid, ctime, data }, place) => {
        const state = awaitsPermit ? "waits" : standingOf(names, place);
        const heldSince = state === "waits" ? undefined : heldSinceOf(queue, place);
        return [
          at,
          name,
          state,
          String(czxid),
          client ?? "–",
          session,
          localTime(ctime),
          localTime(heldSince),
          data?.slice(0, dataCharactersMax) ?? "",
        ];
      });
    });
    printTable([
      ["path", "place", "state", "token", "name", "session", "queued", "holds since", "data"],
      ...rows,
    ]);
  });
}

/**
 * A lease is held from its creation. Otherwise the hub knows only since when the first place is
 * the first, and a reader may have held the lock before that.
 */
function heldSinceOf({ places, heldSince }: ShownQueue, at: number): number | undefined {
  const { name, ctime } = places[at]!;
  if (/^(lease|job)-/.test(name)) return ctime;
  return at === 0 && !/read|rlock/i.test(name) ? heldSince : undefined;
}

function localTime(time: number | undefined): string {
  return time === undefined ? "–" : new Date(time).toLocaleString("sv");
}

type DescribedQueue = Omit<ShownQueue, "places"> & {
  readonly places: readonly (ShownQueue["places"][number] & { readonly data?: string })[];
};

/** Clients describe themselves in the data of their places. */
async function withData(copse: Copse, queues: readonly ShownQueue[]): Promise<DescribedQueue[]> {
  const paths = queues.flatMap(({ path, places }) =>
    places.map(({ name }) => joinPath(path, name)),
  );
  // A place may be gone, or may not be read.
  const read = (path: string): Promise<string | null> =>
    copse.get(path).then(
      ({ data }) => data,
      () => null,
    );
  const texts = (await inBatches(paths, read)).values();
  return queues.map((queue) => ({
    ...queue,
    places: queue.places.map((place) => {
      const data = texts.next().value;
      return data ? { ...place, data } : place;
    }),
  }));
}

/** @param path of a lock or reservation, or of the work queue or semaphore that has the lease */
export async function unlock(path: string, token: number, shared: SharedFlags): Promise<void> {
  await withClient(shared, {}, async (copse) => {
    const queues = (await queuesOf(copse)).filter((one) =>
      [path, joinPath(path, "leases")].includes(one.path),
    );
    const places = queues.flatMap((queue) =>
      queue.places.map((one) => ({ ...one, at: joinPath(queue.path, one.name) })),
    );
    const reserved = places.length === 0 ? await breakReservation(copse, path, token) : null;
    if (reserved !== null)
      return print(
        shared.output === "json"
          ? JSON.stringify({ path, token })
          : `freed the reservation ${path}: its owner is not told`,
      );
    const place = places.find(({ czxid }) => czxid === token);
    if (place === undefined) {
      const [first] = places;
      const now =
        first === undefined ? "nobody holds it" : `the first in the queue has token ${first.czxid}`;
      throw new CopseError("GUARD_FAILED", `nobody has token ${token} there: ${now}`, { path });
    }
    const { at, session } = place;
    // The guard fails if another client holds the lock.
    await copse.delete(at, { guard: { path: at, czxid: token } });
    print(
      shared.output === "json"
        ? JSON.stringify({ path: at, token })
        : `broke ${at}: session ${session} is told`,
    );
  });
}

async function queuesOf(copse: Copse): Promise<readonly ShownQueue[]> {
  const queues: ShownQueue[] = [];
  for (let after: string | undefined, more = true; more; after = queues.at(-1)?.path) {
    const page = await copse.queues(after === undefined ? {} : { after });
    // The queues of a page share its room for places, so one that was cut begins the next page.
    const cut = page.queues.findIndex(({ size, places }, at) => at > 0 && places.length < size);
    queues.push(...(cut < 0 ? page.queues : page.queues.slice(0, cut)));
    more = cut >= 0 || (page.more && page.queues.length > 0);
  }
  return queues;
}
