/**
 * The figures of work queues, cron jobs and owners, read from the znodes of their recipes.
 *
 * Invariant: any client may have written these znodes, so nothing is assumed about their data.
 */
import {
  folderName,
  jobPrefix,
  type ShownOwners,
  type ShownWork,
  type ShownWorkQueue,
} from "@copse/protocol/internal";
import { pathOf, type Tree, type Znode } from "@copse/tree";
import type { Queue } from "@copse/tree/internal";
import type { OwnedKeys, OwnerCensus } from "./owner-census.ts";
import { queueCounts } from "./queue-counts.ts";
import { firstOf } from "./recipe-znodes.ts";
import { type ScheduleFigures, schedulesOf } from "./schedules.ts";
import { downServicesOf } from "./services.ts";
import { withTroubledGroups } from "./troubled-groups.ts";

/** Of each list in a reply. */
const itemsMax = 100;
/** A key may be without an owner for this long while it moves. */
const unownedMsMax = 60_000;

/** Each is computed when it is read. */
export interface WorkFigures {
  /** Of a client that is waiting for a lock or a permit; 0 if none is. */
  readonly lockWaitMsMax: number;
  readonly failedJobs: number;
  /** Jobs that wait for a worker or for their group, and the longest of their waits. */
  readonly waitingJobs: number;
  readonly jobWaitMsMax: number;
  /** Cron jobs whose last run has failed. */
  readonly failingSchedules: number;
  /** Keys that have had no owner for a minute. */
  readonly unownedKeys: number;
  /** Cron jobs with a run that should have begun a minute ago. */
  readonly overdueSchedules: number;
  /** Keys whose callback keeps throwing, or crashes its workers. */
  readonly failingKeys: number;
  /** Services without a healthy instance. */
  readonly downServices: number;
}

/** @param now the state's time */
export function workFigures(tree: Tree, census: OwnerCensus, now: number): WorkFigures {
  let counted: ShownWorkQueue[] | undefined;
  const queues = (): ShownWorkQueue[] => (counted ??= workQueuesOf(tree, now));
  return {
    get lockWaitMsMax() {
      return tree.queues.waitMsMax(now);
    },
    get failedJobs() {
      return queues().reduce((sum, { failed }) => sum + failed, 0);
    },
    get waitingJobs() {
      return queues().reduce((sum, { waiting }) => sum + waiting, 0);
    },
    get jobWaitMsMax() {
      return queues().reduce(
        (most, { waitingSince = now }) => Math.max(most, now - waitingSince),
        0,
      );
    },
    get failingSchedules() {
      return schedulesOf(tree, now).filter(({ hasFailed }) => hasFailed).length;
    },
    get unownedKeys() {
      const isLong = (since: number = now): boolean => now - since >= unownedMsMax;
      let sum = 0;
      for (const { unowned, named, othersSince } of census.known)
        sum +=
          [...named.values()].filter(isLong).length +
          (isLong(othersSince) ? unowned - named.size : 0);
      return sum;
    },
    get overdueSchedules() {
      return schedulesOf(tree, now).filter(({ isOverdue }) => isOverdue).length;
    },
    get downServices() {
      return downServicesOf(tree).length;
    },
    get failingKeys() {
      return [...census.known].reduce((sum, { failing }) => sum + failing, 0);
    },
  };
}

export function shownWork(
  tree: Tree,
  census: OwnerCensus,
  isShown: (path: string) => boolean,
  nameOf: (session: string) => string,
  now: number,
): ShownWork {
  const shown = <Item extends { readonly path: string }>(items: Iterable<Item>): Item[] =>
    [...items]
      .filter(({ path }) => isShown(path))
      .sort((one, other) => (one.path < other.path ? -1 : 1));
  const queues = shown(workQueuesOf(tree, now));
  const owners = shown(census.known);
  const rank = ({ hasFailed, isOverdue }: ScheduleFigures): number =>
    Number(hasFailed || isOverdue);
  const schedules = shown(schedulesOf(tree, census.lookedAt)).sort(
    (one, other) => rank(other) - rank(one),
  );
  const overdue = schedules.slice(0, itemsMax).filter(({ isOverdue }) => isOverdue);
  const down = downServicesOf(tree).filter(isShown);
  const isCut = Math.max(down.length, queues.length, owners.length, schedules.length) > itemsMax;
  const worst = worstOf(queues, ({ failed, waitingSince = now }) =>
    failed > 0 ? now : now - waitingSince,
  );
  return {
    workQueues: withTroubledGroups(tree, worst, isShown, now),
    owners: worstOf(owners, ({ unowned, failing }) => unowned + failing).map((keys) =>
      shownOwners(tree, keys, nameOf),
    ),
    schedules: schedules.slice(0, itemsMax).map(({ path }) => path),
    ...(overdue.length === 0 ? {} : { overdue: overdue.map(({ path }) => path) }),
    ...(down.length === 0 ? {} : { downServices: down.slice(0, itemsMax) }),
    ...(isCut ? { more: true } : {}),
  };
}

/** Keeps the order. A list that is cut must not lose the items that need attention. */
function worstOf<Item>(items: readonly Item[], troubleOf: (item: Item) => number): Item[] {
  const ranked = [...items].sort((one, other) => troubleOf(other) - troubleOf(one));
  const worst = new Set(ranked.slice(0, itemsMax));
  return items.filter((item) => worst.has(item));
}

/** True for a queue that a work queue or an owner uses inside. */
export function isOfWork(queue: Queue): boolean {
  const { name, parent } = queue.folder;
  if (queue.count("job") > 0 || name === folderName.takers) return true;
  return (
    queue.size === 1 &&
    parent?.name === folderName.owners &&
    !!parent.parent?.child(folderName.workers)
  );
}

/** Queues with waiters first, and without those that `work` describes. */
export function* notableQueues({ queues }: Tree, now: number): Generator<Queue, undefined> {
  // The holders of a semaphore are in another queue than its waiters.
  const permitsOf = ({ folder }: Queue): Queue[] => {
    const leases = folder.name === folderName.turns && folder.parent?.child(folderName.leases);
    const permits = leases ? queues.at(pathOf(leases)) : undefined;
    return permits === undefined ? [] : [permits];
  };
  const waited = firstOf(queues.contended)
    .map((queue) => ({ queue, ms: queue.waitMs(now) }))
    .filter(({ queue, ms }) => ms > 0 || queue.longestWaiter !== undefined);
  const first = new Set(
    waited
      .sort((one, other) => other.ms - one.ms)
      .flatMap(({ queue }) => [queue, ...permitsOf(queue)]),
  );
  yield* first;
  for (const queue of firstOf(queues.after(null)))
    if (!first.has(queue) && !isOfWork(queue)) yield queue;
}

export function workQueuesOf(tree: Tree, now: number): ShownWorkQueue[] {
  const { queues, root } = tree;
  const isQueue = ({ parent, children }: Znode): boolean =>
    parent !== root &&
    (children?.first?.name.startsWith(jobPrefix) ?? parent!.child(folderName.leases) !== undefined);
  return firstOf(queues.jobFolders)
    .filter(isQueue)
    .map(({ parent }) => ({ path: pathOf(parent!), ...queueCounts(tree, parent!, now) }));
}

function shownOwners(
  tree: Tree,
  { path, top, keys, unowned, named, failing, failure }: OwnedKeys,
  nameOf: (session: string) => string,
): ShownOwners {
  const held = new Map<string | null, number>();
  for (const lock of firstOf(top.child(folderName.owners)?.children?.after(null) ?? [])) {
    const holder = lock.children?.first;
    if (holder !== undefined && tree.queues.placeOf(holder) !== undefined)
      held.set(holder.kind.owner, (held.get(holder.kind.owner) ?? 0) + 1);
  }
  const members = top.child(folderName.workers)?.children?.copyAfter(null, itemsMax) ?? [];
  const workers = members.flatMap(({ name: id, kind: { owner: session } }) => {
    if (session === null) return [];
    const client = nameOf(session);
    return [{ id, session, ...(client === "" ? {} : { client }), keys: held.get(session) ?? 0 }];
  });
  const [first] = named;
  const longest =
    first === undefined ? {} : { longest: { key: first[0], since: Math.floor(first[1]) } };
  const failures = failure && failing > 0 ? { failing: { count: failing, ...failure } } : {};
  return { path, keys, unowned, ...longest, ...failures, workers };
}
