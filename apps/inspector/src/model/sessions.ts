/** The sessions of the ensemble, with their locks. */

import { holdingsOf } from "@copse/analysis/diagnosis";
import type { Copse, ShownSession } from "@copse/client";
import { isSilentSession, silentMsOf } from "@copse/protocol/layouts";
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
    copse.queues({ limit: queuesMax }).then(({ queues }) => holdingsOf(queues)),
  ]);
  const sessions = page.sessions.map((session) => toSessionRow(session, held));
  return { sessions, total: page.total, more: page.more };
}

function toSessionRow(
  session: ShownSession,
  lockPaths: ReadonlyMap<string, readonly string[]>,
): SessionRow {
  const { id, name, connection, lost = false } = session;
  return {
    ...session,
    client: name ?? connection?.name ?? shortId(id),
    holds: lockPaths.get(id) ?? [],
    silentMs: silentMsOf(session),
    isSilent: isSilentSession(session),
    isGone: lost,
  };
}
