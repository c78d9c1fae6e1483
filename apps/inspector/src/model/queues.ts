/** The queues of locks and elections. */
import type { Copse, ShownQueue } from "@copse/client";
import { joinPath, standingOf } from "@copse/client/path";
import { shortId } from "../parts/wording.ts";
import { before } from "./child-list.ts";

export type QueuePlace = ShownQueue["places"][number];

export const longWaitMs = 60_000;
const queuesMax = 100;
const placeName = /^(lock|read|write|lease|candidate)-\d{10,}$/;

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
  const { queues, total, more } = await copse.queues({ limit: queuesMax });
  const found = queues.filter(({ places }) => places.length > 0).map(queueOf);
  return { queues: found.sort((a, b) => b.waitMs - a.waitMs), total, more };
}

export async function findQueue(
  copse: Copse,
  path: string,
  [first = ""]: readonly string[],
): Promise<QueueRow | null> {
  if (!placeName.test(first)) return null;
  // Only admins may see queues.
  const found = await copse.queues({ after: before(path), limit: 1 }).catch(() => null);
  const queue = found?.queues[0];
  return queue?.path === path && queue.places.length > 0 ? queueOf(queue) : null;
}

/** Clients describe themselves in the data of their places. */
export async function describedHolders(
  copse: Copse,
  queues: readonly QueueRow[],
): Promise<ReadonlyMap<string, string>> {
  const ops = queues.map(
    ({ path, places }) => ({ op: "get", path: joinPath(path, places[0]!.name) }) as const,
  );
  const found = ops.length === 0 ? [] : await copse.read(ops);
  return new Map(
    found.map((znode, at) => [queues[at]!.path, znode instanceof Error ? "" : (znode.data ?? "")]),
  );
}

function queueOf(queue: ShownQueue): QueueRow {
  const names = queue.places.map(({ name }) => name);
  const waiting = queue.places.findIndex((_, at) => standingOf(names, at) === "waits");
  return {
    ...queue,
    holders: waiting < 0 ? names.length : waiting,
    waitMs: waiting < 0 ? 0 : Math.max(0, Date.now() - queue.places[waiting]!.ctime),
    isElection: names[0]!.startsWith("candidate-"),
  };
}

export function clientOf({ client, session }: QueuePlace): string {
  return client ?? shortId(session);
}
