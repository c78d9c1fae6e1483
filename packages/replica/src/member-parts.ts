/**
 * Creates the parts of a member, each after those that it needs. The `…State` type of a part names
 * what it takes from the bag that it is given. Only the intake and the requests need each other:
 * they are connected at the end.
 */

import { Answers } from "./answers/answers.ts";
import { Waits } from "./answers/waits.ts";
import { Reaper } from "./chores/reaper.ts";
import { Shedding } from "./chores/shedding.ts";
import { Budgets } from "./connections/budgets.ts";
import { Connections } from "./connections/connections.ts";
import { Holders } from "./connections/holders.ts";
import { Intake } from "./connections/intake.ts";
import { Turn } from "./connections/turn.ts";
import { Comparison } from "./ensemble/comparison.ts";
import { Ensemble } from "./ensemble/ensemble.ts";
import { Founding } from "./ensemble/founding.ts";
import { EngineMove } from "./ensemble/migration.ts";
import { Peers } from "./ensemble/peers.ts";
import { Roster } from "./ensemble/roster.ts";
import { Surveys } from "./ensemble/surveys.ts";
import { Upkeep } from "./ensemble/upkeep.ts";
import { Observations } from "./figures/observed.ts";
import { Readiness } from "./figures/readiness.ts";
import { QueueNotices } from "./following/queue-notices.ts";
import { RecentChanges } from "./following/recent-changes.ts";
import { Sight } from "./following/sight.ts";
import { Subscriptions } from "./following/subscriptions.ts";
import { WatchEvents } from "./following/watch-events.ts";
import { WatchTable } from "./following/watch-table.ts";
import { Coordinator } from "./order/coordinator.ts";
import { Proposals } from "./order/proposals.ts";
import { changesIn } from "./order/txn-cost.ts";
import type { PartHost, PartOptions, PartState } from "./part-options.ts";
import { GatheredReads } from "./reads/gathered-reads.ts";
import { LongReads } from "./reads/long-reads.ts";
import { Reports } from "./reports/reports.ts";
import { Authentication } from "./requests/authentication.ts";
import { Follows } from "./requests/follows.ts";
import { ReadRequests } from "./requests/read-requests.ts";
import { Requests } from "./requests/requests.ts";
import { SchemaChecks } from "./requests/schema-checks.ts";
import { SessionRequests } from "./requests/session-requests.ts";
import { WriteTxns } from "./requests/write-txns.ts";
import { Writes } from "./requests/writes.ts";
import { Admission } from "./sessions/admission.ts";
import { AliveEvents } from "./sessions/alive-events.ts";
import { Applicants } from "./sessions/applicant.ts";
import { Availability } from "./sessions/availability.ts";
import { Lapses } from "./sessions/lapses.ts";
import { Openings } from "./sessions/openings.ts";
import { AccessPolicy } from "./sessions/policy.ts";
import { Sessions } from "./sessions/sessions.ts";
import { clientOf, Timing } from "./sessions/timing.ts";

export interface MemberParts {
  readonly turn: Turn;
  readonly budgets: Budgets;
  readonly coordinator: Coordinator;
  readonly policy: AccessPolicy;
  readonly proposals: Proposals;
  readonly waits: Waits;
  readonly notices: QueueNotices;
  readonly intake: Intake;
  readonly connections: Connections;
  readonly watches: WatchTable;
  readonly watchEvents: WatchEvents;
  readonly subscriptions: Subscriptions;
  readonly lapses: Lapses;
  readonly peers: Peers;
  readonly roster: Roster;
  readonly ensemble: Ensemble;
  readonly migration: EngineMove;
  readonly sessions: Sessions;
  readonly availability: Availability;
  readonly admission: Admission;
  readonly aliveEvents: AliveEvents;
  readonly requests: Requests;
  readonly authentication: Authentication;
  readonly recent: RecentChanges;
  readonly observed: Observations;
  readonly reaper: Reaper;
  readonly shedding: Shedding;
  readonly readiness: Readiness;
  readonly surveys: Surveys;
  readonly reports: Reports;
}

export function connectedParts(
  options: PartOptions,
  state: PartState,
  host: PartHost,
): MemberParts {
  const { clock, limits, trace, member, boot } = options;
  const { tree, order } = state;
  const policy = new AccessPolicy(options.policy);
  const sight = new Sight(tree, policy);
  const turn = new Turn(clock);
  const base = {
    ...options,
    ...state,
    ...host,
    policy,
    sight,
    coordinator: new Coordinator(),
    turn,
    budgets: new Budgets(options.budgets, trace),
    holders: new Holders(options.classes, clock),
    proposals: new Proposals(order, clock, `${member}.${boot}`, host.agenda, {
      trace,
      texts: tree.texts,
      commits: host.tally.commits,
      isHeld: () => tree.ensemble.migration !== undefined,
      changesIn: (txn) => changesIn(txn, tree),
    }),
    schemaChecks: new SchemaChecks({ tree, turn, sight, policy, trace, schemas: options.schemas }),
    waits: new Waits(order, host.agenda),
    lost: new Set<string>(),
  };
  const intake = new Intake(base);
  const watches = new WatchTable(base);
  const following = {
    ...base,
    intake,
    connections: new Connections({ ...base, intake }),
    watches,
    watchEvents: new WatchEvents({ ...base, watches }),
    subscriptions: new Subscriptions(base),
    aliveEvents: new AliveEvents(base),
  };
  const { ephemerals, recursiveDeletes, identities } = limits;
  const table = { ...options, limits: { ephemerals, recursiveDeletes, identities } };
  const linked = { ...following, consensus: order, pressures: base.budgets.pressures };
  const peers = new Peers(linked);
  const founding = new Founding(table, { ...linked, peers });
  const roster = new Roster(table, { ...linked, peers, founding });
  const known = { ...linked, peers, founding, roster };
  const upkeep = new Upkeep(table, known);
  const comparison = new Comparison(table, known);
  const ensemble = new Ensemble(table, { ...known, upkeep, comparison });
  const migration = new EngineMove(known);
  const surveys = new Surveys(known);
  const members = {
    ...known,
    comparison,
    ensemble,
    migration,
    surveys,
    reports: new Reports(following),
  };
  const answers = new Answers(base);
  const lapses = new Lapses(following);
  const timing = new Timing(members);
  const sessions = new Sessions({ ...members, lapses, timing });
  const availability = new Availability(members);
  const recent = new RecentChanges(tree.time, ({ connection }) => clientOf(connection));
  const observed = new Observations({ ...members, counted: members });
  const serving = { ...members, answers, lapses, sessions, availability, recent, observed };
  const admission = new Admission(options, {
    ...serving,
    applicants: new Applicants(serving),
    openings: new Openings(serving),
  });
  const notices = new QueueNotices({ tree, watches, sessions });
  const writes = new Writes({
    ...serving,
    txns: new WriteTxns(serving),
    host: { ...base, notices },
  });
  const authentication = new Authentication({ ...serving, writes });
  const requests = new Requests({
    ...serving,
    writes,
    reads: new ReadRequests({
      ...serving,
      longReads: new LongReads(serving),
      gathered: new GatheredReads(serving),
      reads: { ...serving, inspected: serving },
    }),
    follows: new Follows(serving),
    authentication,
    sessions: new SessionRequests(serving),
  });
  intake.connect({ admission, requests });
  const [reaper, shedding] = [new Reaper(base), new Shedding(serving)];
  const readiness = new Readiness(serving);
  return { ...serving, authentication, admission, requests, reaper, shedding, readiness, notices };
}
