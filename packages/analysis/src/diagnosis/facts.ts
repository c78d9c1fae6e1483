/**
 * Asks the hub for the facts of a diagnosis.
 *
 * Invariant: a question that fails is listed as unanswered, so it can't pass for good news.
 */
import { type Copse, isCopseError, type ShownQueue, type ShownSession } from "@copse/client";
import type { RejectedValue } from "@copse/client/subscribers";
import { findWork, type WorkRows } from "./work-rows.ts";

/** Queues that are searched for the locks of silent sessions. */
const silentQueuesMax = 20_000;
/** A page covers 1 000 sessions that have ephemerals. */
const sessionPagesMax = 20;

export type MembersAndEdges = Pick<Awaited<ReturnType<Copse["ensemble"]>>, "members" | "edges">;

export interface HubFacts extends MembersAndEdges {
  /** Others learn only which members are up. */
  readonly isAdmin: boolean;
  /** The state's time. */
  readonly time: number;
  readonly unanswered: readonly string[];
  /** The queues with the longest waits. */
  readonly queues?: readonly ShownQueue[] | undefined;
  readonly silent?: SilentSessions | undefined;
  readonly rejected?: readonly RejectedValue[] | undefined;
  /** The members at whose URL another cluster answers. A page can't find that out. */
  readonly secondHubs?: readonly string[];
  readonly work?: WorkRows | undefined;
}

export interface SilentSessions {
  readonly sessions: readonly ShownSession[];
  /** They show what those sessions hold. */
  readonly queues: readonly ShownQueue[];
}

const queuesMax = 50;

export async function gatherFacts(copse: Copse): Promise<HubFacts> {
  const { isAdmin } = await copse.standing();
  if (!isAdmin) return { ...(await copse.ensemble()), isAdmin, time: 0, unanswered: [] };
  const unanswered: string[] = [];
  const noted = <Answer>(what: string, asked: Promise<Answer>): Promise<Answer | undefined> =>
    asked.catch((error: unknown) => {
      if (!isCopseError(error) || error.code === "CLOSED") throw error;
      unanswered.push(`${what}: ${(error as Error).message}`);
      return undefined;
    });
  const [{ time }, locks, work, ensemble, rejected, silent] = await Promise.all([
    copse.stats(),
    noted("locks", copse.calls.read({ op: "queues", limit: queuesMax, notable: true }, {})),
    noted("jobs and services", findWork(copse, true)),
    copse.ensemble({ stats: true }),
    noted("values", findRejected(copse)),
    noted("sessions", findSilent(copse)),
  ]);
  return {
    ...ensemble,
    isAdmin,
    time,
    unanswered,
    queues: locks?.queues,
    rejected,
    silent,
    work,
  };
}

async function findSilent(copse: Copse): Promise<SilentSessions> {
  const sessions: ShownSession[] = [];
  let after: string | undefined;
  for (let pages = 0; pages < sessionPagesMax; pages++) {
    const page = await copse.calls.read({ op: "sessions", notable: true, after }, {});
    sessions.push(...page.sessions);
    after = page.after;
    if (after === undefined) break;
  }
  const queues: ShownQueue[] = [];
  for (let more = sessions.some(({ ephemerals }) => ephemerals > 0); more;) {
    const page = await copse.queues(queues.length === 0 ? {} : { after: queues.at(-1)!.path });
    queues.push(...page.queues);
    more = page.more && page.queues.length > 0 && queues.length < silentQueuesMax;
  }
  return { sessions, queues };
}

/** Asks twice, because a member whose subscribers all accept a value doesn't know to count them. */
async function findRejected(copse: Copse): Promise<readonly RejectedValue[]> {
  const { values } = await copse.calls.read({ op: "rejected" }, {});
  if (values.length === 0) return values;
  const shares = values.map(({ path }) => path);
  return (await copse.calls.read({ op: "rejected", shares }, {})).values;
}
