/** The queues of locks and elections. */

import { leasesAwaitedBy } from "@copse/analysis/diagnosis";
import type { Copse, ShownQueue } from "@copse/client";
import { joinPath, nameOf, parentOf, standingOf } from "@copse/client/path";
import { folderName } from "@copse/protocol/layouts";
import { hubTime } from "../parts/wording.ts";
import { before } from "./child-rows.ts";

export type QueuePlace = ShownQueue["places"][number];

const queuesMax = 100;
const dataCharactersMax = 120;
const placeName = /^(lock|read|write|lease|candidate|job)-\d{10,}$/;

export interface QueueRow extends ShownQueue {
  /** Places that hold or lead. */
  readonly holders: number;
  /** Of its first waiting client; 0 if none waits. */
  readonly waitMs: number;
  readonly isElection: boolean;
}

export interface QueueRows {
  readonly queues: readonly QueueRow[];
  readonly total: number;
  readonly more: boolean;
}

/** @throws CopseError NO_AUTH without admin on `/` */
export async function findQueues(copse: Copse): Promise<QueueRows> {
  const request = { op: "queues", limit: queuesMax, notable: true } as const;
  const { queues, total, more = false } = await copse.calls.read(request, {});
  const found = queues.filter(({ places }) => places.length > 0).map((one) => queueOf(one, queues));
  return { queues: found.sort((a, b) => b.waitMs - a.waitMs), total, more };
}

/** A page in the order of paths, of the queues whose path begins with `prefix`. */
export async function pageOfQueues(copse: Copse, prefix: string, after = ""): Promise<QueueRows> {
  const { queues, total, more } = await copse.queues({
    after: after || before(prefix),
    limit: queuesMax,
  });
  const own = queues.filter(({ path }) => path.startsWith(prefix));
  const found = own.filter(({ places }) => places.length > 0).map((one) => queueOf(one, queues));
  return { queues: found, total, more: more && own.length === queues.length };
}

export async function findQueue(
  copse: Copse,
  path: string,
  names: readonly string[],
): Promise<QueueRow | null> {
  // Only admins may see queues.
  return names.some((name) => placeName.test(name)) ? queueAt(copse, path).catch(() => null) : null;
}

/** The hub lists only the first places of a long queue, so the others are known by their names. */
export function isPlaceOf({ places, size }: QueueRow, name: string): boolean {
  return (size > places.length && placeName.test(name)) || places.some((one) => one.name === name);
}

export async function queueAt(copse: Copse, path: string): Promise<QueueRow | null> {
  const [queue] = (await copse.queues({ after: before(path), limit: 1 })).queues;
  if (queue?.path !== path || queue.places.length === 0) return null;
  if (nameOf(path) !== folderName.turns) return queueOf(queue);
  const leases = await queueAt(copse, joinPath(parentOf(path), folderName.leases));
  return queueOf(queue, leases === null ? [] : [leases]);
}

/** Clients describe themselves in the data of their places. */
export async function describedPlaces(
  copse: Copse,
  paths: readonly string[],
): Promise<ReadonlyMap<string, string>> {
  const found =
    paths.length === 0 ? [] : await copse.read(paths.map((path) => ({ op: "get", path }) as const));
  return new Map(
    found.map((znode, at) => [
      paths[at]!,
      znode instanceof Error ? "" : (znode.data ?? "").slice(0, dataCharactersMax),
    ]),
  );
}

/** By the path of the first place. */
export function describedHolders(
  copse: Copse,
  queues: readonly QueueRow[],
): Promise<ReadonlyMap<string, string>> {
  return describedPlaces(
    copse,
    queues.map(({ path, places }) => joinPath(path, places[0]!.name)),
  );
}

function queueOf(queue: ShownQueue, all: readonly ShownQueue[] = []): QueueRow {
  const names = queue.places.map(({ name }) => name);
  const waiters = leasesAwaitedBy(queue, all)
    ? queue.places
    : queue.places.filter((_, at) => standingOf(names, at) === "waits");
  return {
    ...queue,
    holders: names.length - waiters.length,
    waitMs: waiters.length === 0 ? 0 : Math.max(0, hubTime() - waiters[0]!.ctime),
    isElection: names[0]!.startsWith("candidate-"),
  };
}
