/** The sessions of the ensemble, with their locks. */
import type { Copse, ShownSession } from "@copse/client";
import { standingOf } from "@copse/client/path";
import { shortId } from "../parts/wording.ts";

const sessionsMax = 1_000;
const queuesMax = 1_000;

export interface SessionRow extends ShownSession {
  readonly client: string;
  /** Locks, and elections that it has won. */
  readonly holds: readonly string[];
  readonly silentMs: number | null;
  readonly isSilent: boolean;
  /** No member has a connection of it. */
  readonly isGone: boolean;
}

export interface SessionRows {
  readonly sessions: readonly SessionRow[];
  readonly total: number;
  readonly more: boolean;
}

/** @throws CopseError NO_AUTH without admin on `/` */
export async function findSessions(copse: Copse, after: string | null): Promise<SessionRows> {
  const [page, held] = await Promise.all([
    copse.sessions({ limit: sessionsMax, ...(after === null ? {} : { after }) }),
    lockPathsBySession(copse),
  ]);
  const sessions = page.sessions.map((session) => toSessionRow(session, held));
  return { sessions, total: page.total, more: page.more };
}

function toSessionRow(
  session: ShownSession,
  lockPaths: ReadonlyMap<string, readonly string[]>,
): SessionRow {
  const { id, name, timeout, endsInMs, connection, lost = false } = session;
  const silentMs = connection?.silentMs ?? (endsInMs === undefined ? null : timeout - endsInMs);
  // A connected client sends something in each third of its timeout.
  const isSilent = silentMs !== null && silentMs > timeout / 2;
  return {
    ...session,
    client: name ?? connection?.name ?? shortId(id),
    holds: lockPaths.get(id) ?? [],
    silentMs,
    isSilent,
    isGone: lost,
  };
}

async function lockPathsBySession(copse: Copse): Promise<ReadonlyMap<string, readonly string[]>> {
  const lockPaths = new Map<string, string[]>();
  for (const { path, places } of (await copse.queues({ limit: queuesMax })).queues) {
    const names = places.map(({ name }) => name);
    for (const [at, { session }] of places.entries())
      if (standingOf(names, at) !== "waits")
        lockPaths.set(session, [...(lockPaths.get(session) ?? []), path]);
  }
  return lockPaths;
}
