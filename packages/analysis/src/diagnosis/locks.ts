/**
 * The problems of locks. Candidates of an election wait by design, so they are no problem.
 *
 * Invariant: a deadlock is only reported, because one client may run independent tasks.
 */
import type { ShownQueue } from "@copse/client";
import { joinPath, nameOf, parentOf, standingOf } from "@copse/client/path";
import { folderName } from "@copse/protocol/internal";
import { isSilentSession } from "@copse/protocol/layouts";
import type { SilentSessions } from "./facts.ts";
import { longWaitMs, type Problem } from "./problem.ts";
import { commandOf, countOf, shortId, spanOf, told } from "./wording.ts";

type ShownPlace = ShownQueue["places"][number];

interface ExaminedLock extends ShownQueue {
  readonly holders: readonly ShownPlace[];
  readonly waiters: readonly ShownPlace[];
  readonly heldMs: number;
}

interface LongWait {
  readonly lock: ExaminedLock;
  readonly waiter: ShownPlace;
}

export function lockProblems(queues: readonly ShownQueue[], now: number): Problem[] {
  const all = queues
    .filter(({ places: [first] }) => first && standingOf([first.name], 0) !== "leads")
    .map((queue) => examinedSemaphore(queue, queues, now) ?? examined(queue, now));
  // A semaphore is two queues. The one with its waiters stands for both.
  const awaited = new Set(all.flatMap(({ path, waiters }) => (waiters.length > 0 ? path : [])));
  const locks = all
    .filter(({ path, waiters }) => waiters.length > 0 || !awaited.has(path))
    // A long queue whose holders change is slow, but not stuck.
    .filter(({ heldMs }) => heldMs >= longWaitMs);
  let waits = locks
    .flatMap((lock) => lock.waiters.map((waiter) => ({ lock, waiter })))
    .filter(({ waiter }) => now - waiter.ctime >= longWaitMs);
  const deadlocks: Problem[] = [];
  const explained = new Set<ExaminedLock>();
  for (let cycle = cycleIn(waits); cycle !== null; cycle = cycleIn(waits)) {
    deadlocks.push(deadlockOf(cycle));
    for (const { lock } of cycle) explained.add(lock);
    waits = waits.filter(({ lock }) => !explained.has(lock));
  }
  const others = locks.filter((lock) => !explained.has(lock));
  return [...deadlocks, ...others.flatMap((lock) => slowLock(lock, now) ?? [])];
}

function examined(queue: ShownQueue, now: number): ExaminedLock {
  const { places, heldSince = places[0]!.ctime } = queue;
  const holders = holdersOf(queue);
  const waiters = places.filter((place) => !holders.includes(place));
  // A semaphore moves as long as any of its permits changes hands.
  const since = places[0]!.name.startsWith("lease-") ? places.at(-1)!.ctime : heldSince;
  return { ...queue, holders, waiters, heldMs: now - since };
}

/** Everyone in the lock in front of a semaphore waits for a permit, including its head. */
export function leasesAwaitedBy(
  { path }: ShownQueue,
  queues: readonly ShownQueue[],
): ShownQueue | undefined {
  if (nameOf(path) !== folderName.turns) return undefined;
  const leases = joinPath(parentOf(path), folderName.leases);
  return queues.find((one) => one.path === leases && one.places[0]?.name.startsWith("lease-"));
}

function examinedSemaphore(
  turns: ShownQueue,
  queues: readonly ShownQueue[],
  now: number,
): ExaminedLock | null {
  const { size, places: waiters } = turns;
  const leases = leasesAwaitedBy(turns, queues);
  if (leases === undefined) return null;
  const holders = leases.places;
  const heldMs = now - holders.at(-1)!.ctime;
  return { ...leases, size: holders.length + size, holders, waiters, heldMs };
}

function holdersOf({ places }: ShownQueue): readonly ShownPlace[] {
  const names = places.map(({ name }) => name);
  return places.filter((_, at) => standingOf(names, at) !== "waits");
}

/** Each wait of the result is for a lock that the next waiter holds. */
function cycleIn(waits: readonly LongWait[]): readonly LongWait[] | null {
  const visited = new Set<string>();
  const visit = (session: string, trail: readonly LongWait[]): readonly LongWait[] | null => {
    const start = trail.findIndex(({ waiter }) => waiter.session === session);
    if (start >= 0) return trail.slice(start);
    if (visited.has(session)) return null;
    visited.add(session);
    for (const wait of waits.filter(({ waiter }) => waiter.session === session))
      for (const holder of wait.lock.holders) {
        const cycle = holder.session === session ? null : visit(holder.session, [...trail, wait]);
        if (cycle !== null) return cycle;
      }
    return null;
  };
  for (const { waiter } of waits) {
    const cycle = visit(waiter.session, []);
    if (cycle !== null) return cycle;
  }
  return null;
}

function deadlockOf(cycle: readonly LongWait[]): Problem {
  const steps = cycle.map(
    ({ waiter, lock }, at) =>
      `${clientOf(waiter)} holds ${cycle.at(at - 1)!.lock.path} and waits for ${lock.path}`,
  );
  return {
    kind: "deadlock",
    severity: "error",
    ...told("Probable deadlock", steps.join("; ")),
    remedy: "If they hang, restart one of these clients. multiLock takes several locks safely.",
    commands: [commandOf("locks")],
    path: cycle[0]!.lock.path,
  };
}

function slowLock(
  { path, size, holders, waiters, heldMs, gaveUp }: ExaminedLock,
  now: number,
): Problem | null {
  const waitMs = now - (waiters[0]?.ctime ?? now);
  if (Math.max(waitMs, gaveUp ? gaveUp.until - gaveUp.since : 0) < longWaitMs) return null;
  const holder = clientOf(holders[0]!);
  const text =
    gaveUp === undefined
      ? `${path}: ${countOf(size - holders.length, "client")} waiting for ${holder}, for ${spanOf(waitMs)}`
      : `${path}: ${holder} has held it for ${spanOf(heldMs)}, and ${countOf(gaveUp.count, "waiter")} gave up`;
  const { session, czxid } = holders[0]!;
  return {
    kind: "lock",
    severity: "warning",
    text,
    remedy:
      "If it hangs, stop its process. Break the lock only after that, because a holder that still works would overlap with the next holder.",
    commands: [commandOf("locks", path), commandOf("unlock", path, "--token", czxid)],
    path,
    session,
  };
}

export function clientOf({ client, session }: ShownPlace): string {
  return client ?? shortId(session);
}

/** The locks that each session holds, and the elections that it has won. */
export function holdingsOf(queues: readonly ShownQueue[]): ReadonlyMap<string, readonly string[]> {
  const paths = new Map<string, string[]>();
  for (const queue of queues.filter((one) => leasesAwaitedBy(one, queues) === undefined))
    for (const { session } of holdersOf(queue))
      paths.set(session, [...(paths.get(session) ?? []), queue.path]);
  return paths;
}

/** Sessions that hold nothing end without harm. */
export function silentHolders({ sessions, queues }: SilentSessions): Problem[] {
  const holdings = holdingsOf(queues);
  return sessions.flatMap((session) => {
    const { id, name = shortId(id), lost, endsInMs } = session;
    const [path] = holdings.get(id) ?? [];
    if (path === undefined || !(lost || isSilentSession(session))) return [];
    const end = endsInMs === undefined ? "" : `, ends in ${spanOf(endsInMs)}`;
    return {
      kind: "session",
      severity: "warning",
      text: `${name} holds ${path} and ${lost ? "is not connected anywhere" : "is silent"}${end}`,
      remedy: "Its locks are released when its session expires.",
      session: id,
    };
  });
}
