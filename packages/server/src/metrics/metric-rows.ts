/**
 * All metrics of a member. Names get the prefix `copse_`, counters the suffix `_total`. Of data
 * from clients, only the names of known ops appear, and a few names of late queues and groups.
 */
import { errorCodes, opNames } from "@copse/protocol";
import type { Histogram, Member } from "@copse/replica";
import { type HeapWatch, heapUse } from "../alarms/heap-watch.ts";
import type { SpaceWatch } from "../alarms/space-watch.ts";
import type { AuditLog } from "../audit-log.ts";
import type { ScheduledSnapshots } from "../backup/scheduled-snapshots.ts";
import type { Carrier } from "../clients/client-socket.ts";
import { type Entrance, upgradeRefusals } from "../clients/entrance.ts";
import type { CertificateTerm } from "../credentials/certificate-ends.ts";
import type { CredentialProver } from "../credentials/prover.ts";
import type { DiskUse } from "../disk/disk-use.ts";

export interface MetricSources {
  readonly member: Member;
  readonly figures: Member["figures"];
  readonly entrance: Entrance;
  readonly prover: CredentialProver;
  readonly heap: HeapWatch;
  readonly audit: AuditLog | null;
  readonly scheduled: ScheduledSnapshots | null;
  readonly space: SpaceWatch;
  readonly disk: DiskUse;
  readonly diskStalledMs: number;
  /** By use. */
  readonly certificates: ReadonlyMap<string, CertificateTerm>;
  readonly transport: "ws" | "uws";
  readonly sockets: Readonly<Record<Carrier, number>>;
  readonly namesHidden: number;
  /** False if the clients' port serves the metrics, where anyone can read them. */
  readonly isPrivate: boolean;
  readonly limits: Readonly<Record<string, number>>;
  readonly budgets: Readonly<Record<string, number>>;
}

export type MetricKind = "gauge" | "counter";
/**
 * What a member with `--edges` shows. "summed" adds the figures of its edge processes: right for
 * whatever clients cause. "own" is for what is absent in an edge, or the same in every process.
 * "highest" is for limits that each process has for itself.
 */
export type MetricScope = "summed" | "highest" | "own";
export type NumberRow = readonly [
  kind: MetricKind,
  name: string,
  scope: MetricScope,
  help: string,
  read: (from: MetricSources) => number,
];
type OneOrMore = string | readonly string[];
export type LabelledRow = readonly [
  kind: MetricKind,
  name: string,
  scope: MetricScope,
  help: string,
  labels: OneOrMore,
  read: (from: MetricSources) => Iterable<readonly [values: OneOrMore, count: number]>,
];
export type HistogramRow = readonly [
  name: string,
  scope: MetricScope,
  help: string,
  read: (
    from: MetricSources,
  ) => readonly (readonly [labels: Readonly<Record<string, string>>, histogram: Histogram])[],
];

export function fullName(kind: MetricKind | "histogram", name: string): string {
  return kind === "counter" ? `copse_${name}_total` : `copse_${name}`;
}

const flag = (isSet: boolean): number => (isSet ? 1 : 0);

export const numberRows: readonly NumberRow[] = [
  // Clients.
  ["gauge", "connections", "summed", "Open client connections", (from) => from.figures.connections],
  [
    "gauge",
    "watches",
    "summed",
    "Watches of this member's connections",
    (from) => from.figures.watches,
  ],
  [
    "gauge",
    "subscriptions",
    "summed",
    "Subscriptions of this member's connections",
    (from) => from.figures.subscriptions,
  ],
  [
    "gauge",
    "rejected_values",
    "summed",
    "Present values that subscribers can't use, once for each subscriber",
    ({ member }) => member.rejectedValues,
  ],
  [
    "gauge",
    "received_bytes",
    "summed",
    "Bytes of unanswered requests",
    (from) => from.figures.receivedBytes,
  ],
  [
    "gauge",
    "unsent_bytes",
    "summed",
    "Unsent bytes to clients",
    (from) => from.figures.unsentBytes,
  ],
  [
    "gauge",
    "followed_bytes",
    "summed",
    "Bytes of watches and subscriptions",
    (from) => from.figures.followedBytes,
  ],
  [
    "gauge",
    "aside_bytes",
    "summed",
    "Bytes kept for subscriptions that read an older state in pieces",
    (from) => from.figures.asideBytes,
  ],
  [
    "counter",
    "derivations",
    "summed",
    "Password hashes computed since start",
    ({ prover }) => prover.passwords.derived,
  ],
  [
    "gauge",
    "derivations_waiting",
    "summed",
    "Passwords waiting to be hashed",
    ({ prover }) => prover.passwords.waiting,
  ],
  [
    "counter",
    "handshakes_refused",
    "summed",
    "New connections refused because of their rate",
    ({ entrance }) => entrance.refusals.get("handshakes") ?? 0,
  ],
  [
    "counter",
    "sessions_opened",
    "own",
    "Sessions of the ensemble opened since this member started",
    ({ member }) => member.tally.sessionsOpened,
  ],
  [
    "counter",
    "sessions_expired",
    "own",
    "Sessions of the ensemble expired since this member started",
    ({ member }) => member.tally.sessionsExpired,
  ],
  [
    "counter",
    "logins_refused",
    "summed",
    "Logins refused because a credential was missing, wrong, expired or could not be checked",
    ({ member }) => member.tally.refusedClients.logins,
  ],
  // The tree.
  [
    "gauge",
    "znodes",
    "own",
    "Znodes in the tree, including the root",
    (from) => from.figures.znodes,
  ],
  ["gauge", "data_bytes", "own", "Bytes of data of all znodes", (from) => from.figures.dataBytes],
  ["gauge", "acl_bytes", "own", "Bytes of all distinct ACLs", (from) => from.figures.aclBytes],
  ["gauge", "sessions", "own", "Live sessions", (from) => from.figures.sessions],
  ["gauge", "quotas", "own", "Quotas", (from) => from.figures.quotas],
  [
    "gauge",
    "lock_wait_max_seconds",
    "own",
    "Longest wait for a lock or a permit, including successive waiters that gave up",
    ({ member }) => member.work.lockWaitMsMax / 1_000,
  ],
  [
    "gauge",
    "failed_jobs",
    "own",
    "Jobs that have failed their last attempt",
    ({ member }) => member.work.failedJobs,
  ],
  [
    "gauge",
    "services_down",
    "own",
    "Services without a healthy instance",
    ({ member }) => member.work.downServices,
  ],
  [
    "gauge",
    "waiting_jobs",
    "own",
    "Jobs that wait for a worker or for their group",
    ({ member }) => member.work.waitingJobs,
  ],
  [
    "gauge",
    "job_wait_seconds_max",
    "own",
    "How long the oldest job has waited for a worker or for its group",
    ({ member }) => member.work.jobWaitMsMax / 1_000,
  ],
  [
    "gauge",
    "cron_failing",
    "own",
    "Cron jobs whose last run has failed",
    ({ member }) => member.work.failingSchedules,
  ],
  [
    "gauge",
    "unowned_keys",
    "own",
    "Keys that have had no owner for a minute",
    ({ member }) => member.work.unownedKeys,
  ],
  [
    "gauge",
    "failing_keys",
    "own",
    "Keys whose callback keeps throwing, or crashes its workers",
    ({ member }) => member.work.failingKeys,
  ],
  [
    "gauge",
    "cron_overdue",
    "own",
    "Cron jobs with a run that should have begun a minute ago",
    ({ member }) => member.work.overdueSchedules,
  ],
  [
    "gauge",
    "expiring_tokens",
    "summed",
    "Long-lived tokens that are in use and expire soon",
    ({ member }) => member.tally.expiringTokens.size,
  ],
  [
    "gauge",
    "quotas_over_soft_bound",
    "own",
    "Quotas above one of their soft limits",
    (from) => from.figures.quotasOverSoftBound,
  ],
  [
    "gauge",
    "history_changes",
    "own",
    "Changes in the history of znodes",
    (from) => from.figures.historyChanges,
  ],
  [
    "gauge",
    "history_bytes",
    "own",
    "Bytes of the history of znodes",
    (from) => from.figures.historyBytes,
  ],
  [
    "gauge",
    "root_open",
    "own",
    "1 if everyone may change znodes below the root",
    ({ member }) => flag(member.isRootOpen),
  ],
  // Order.
  ["gauge", "zxid", "own", "Newest applied zxid", (from) => from.figures.zxid],
  ["gauge", "log_index", "own", "Newest applied log entry", (from) => from.figures.index],
  [
    "gauge",
    "committed_index",
    "own",
    "Newest log entry known to be committed",
    (from) => from.figures.committed,
  ],
  ["gauge", "term", "own", "Newest known term", (from) => from.figures.term],
  [
    "gauge",
    "coordinates",
    "own",
    "1 if this member coordinates",
    (from) => flag(from.figures.coordinates),
  ],
  [
    "gauge",
    "has_quorum",
    "own",
    "1 if this member has a quorum",
    ({ member }) => flag(member.isServing),
  ],
  [
    "gauge",
    "pending_txns",
    "summed",
    "Txns proposed by this member that are not applied yet",
    (from) => from.figures.pending,
  ],
  [
    "gauge",
    "pending_oldest_seconds",
    "own",
    "Time since the oldest pending txn last changed",
    (from) => from.figures.stalledMs / 1_000,
  ],
  [
    "counter",
    "proposals_repeated",
    "own",
    "Txns proposed again because they seemed lost",
    (from) => from.figures.proposedAgain,
  ],
  [
    "counter",
    "proposals_unreadable",
    "own",
    "Undecodable proposals of other members",
    (from) => from.figures.unreadable,
  ],
  [
    "counter",
    "leader_changes",
    "own",
    "Leader changes seen by this member",
    ({ member }) => member.tally.leaderChanges,
  ],
  [
    "counter",
    "elections",
    "own",
    "Elections in which this member was a candidate",
    ({ member }) => member.tally.elections,
  ],
  [
    "counter",
    "hash_mismatches",
    "own",
    "Comparisons in which another member's tree differed at the same zxid",
    ({ member }) => member.tally.hashMismatches,
  ],
  [
    "counter",
    "zookeeper_names_hidden",
    "own",
    "Znode names hidden from ZooKeeper clients, which can't process them",
    (from) => from.namesHidden,
  ],
  // The disk.
  ["counter", "log_commits", "own", "Writes of the log", (from) => from.figures.wal.commits],
  [
    "counter",
    "log_entries",
    "own",
    "Entries appended to the log",
    (from) => from.figures.wal.entries,
  ],
  ["counter", "log_bytes", "own", "Bytes appended to the log", (from) => from.figures.wal.bytes],
  ["gauge", "log_disk_bytes", "own", "Bytes of the log's files", ({ disk }) => disk.logBytes],
  [
    "gauge",
    "snapshot_disk_bytes",
    "own",
    "Bytes of the snapshots' files",
    ({ disk }) => disk.snapshotBytes,
  ],
  [
    "gauge",
    "disk_free_bytes",
    "own",
    "Free bytes on the disk of the data directory",
    ({ disk }) => disk.freeBytes,
  ],
  [
    "gauge",
    "disk_bytes",
    "own",
    "Size of the disk of the data directory",
    ({ disk }) => disk.totalBytes,
  ],
  [
    "gauge",
    "disk_pressed",
    "own",
    "1 if the disk is nearly full and writes that add data are refused",
    ({ space }) => flag(space.isPressed),
  ],
  [
    "gauge",
    "disk_stalled_seconds",
    "own",
    "Time since the disk last completed a request, if one is pending",
    (from) => from.diskStalledMs / 1_000,
  ],
  [
    "counter",
    "snapshots",
    "own",
    "Snapshots written since start",
    (from) => from.figures.snapshots,
  ],
  [
    "gauge",
    "snapshot_age_seconds",
    "own",
    "Age of the newest snapshot by the state's time, 0 without one",
    ({ figures: { snapshotTime, time } }) =>
      snapshotTime === 0 ? 0 : Math.max(0, time - snapshotTime) / 1_000,
  ],
  [
    "counter",
    "scheduled_snapshots_failed",
    "own",
    "Failed scheduled snapshots",
    ({ scheduled }) => scheduled?.failures ?? 0,
  ],
  [
    "gauge",
    "scheduled_snapshot_time_seconds",
    "own",
    "Time of the newest scheduled snapshot, 0 if there was none since start",
    ({ scheduled }) => (scheduled?.savedAt ?? 0) / 1_000,
  ],
  [
    "counter",
    "audit_dropped",
    "summed",
    "Lost lines of the audit log",
    ({ audit }) => audit?.dropped ?? 0,
  ],
  // The process.
  [
    "gauge",
    "member_slow",
    "own",
    "1 if this member keeps stalling, or sends clients away because of its links or disk",
    (from) => flag(from.figures.isSlow === true),
  ],
  [
    "gauge",
    "turn_max_seconds",
    "own",
    "Longest turn of the event loop since the last scrape",
    ({ member }) => member.resetLongestTurnMs() / 1_000,
  ],
  [
    "gauge",
    "heap_pressed",
    "highest",
    "1 if the heap is nearly full and requests that need memory are refused",
    ({ heap }) => flag(heap.isPressed),
  ],
  [
    "gauge",
    "vanished_servers",
    "own",
    "Edges, and members on etcd, that went without stopping in the last 15 minutes and are not back",
    ({ member }) => member.vanishedServers,
  ],
  [
    "gauge",
    "heap_limit_bytes",
    "own",
    "Size of the heap at which the process would end",
    () => heapUse().limit,
  ],
  [
    "gauge",
    "wall_offset_seconds",
    "own",
    "Difference between the wall clock and the state's time",
    (from) => from.figures.wallOffsetMs / 1_000,
  ],
];

export const labelledRows: readonly LabelledRow[] = [
  [
    "counter",
    "requests",
    "summed",
    "Requests, by op",
    "op",
    (from) => withZeros(opNames, from.figures.requests),
  ],
  [
    "counter",
    "refusals",
    "summed",
    "Refused requests, by error code",
    "code",
    (from) => withZeros(errorCodes, from.figures.refusals),
  ],
  [
    "counter",
    "upgrades_refused",
    "summed",
    "Refused connections, by reason",
    "reason",
    ({ entrance }) => withZeros(upgradeRefusals, entrance.refusals),
  ],
  [
    "counter",
    "over_budget",
    "summed",
    "Requests and connections refused because of a budget, by budget",
    "budget",
    ({ budgets, figures, prover }) =>
      withZeros(
        [...Object.keys(budgets), "heap", "disk", "leader"],
        [
          ...figures.overBudget,
          ...prover.passwords.refusals,
          ["tokenFailuresPerMinute", prover.throttled],
        ],
      ),
  ],
  [
    "gauge",
    "class_connections",
    "summed",
    "Open client connections, by class: anonymous, authenticated, admin",
    "class",
    (from) => from.figures.connectionsByClass,
  ],
  [
    "gauge",
    "sockets",
    "summed",
    "Open client connections, by carrier",
    "carrier",
    (from) => Object.entries(from.sockets),
  ],
  [
    "gauge",
    "peer_up",
    "own",
    "1 if the link to a member is open",
    "peer",
    ({ member }) => member.peers.map(({ id, isUp }) => [id, flag(isUp)]),
  ],
  [
    "counter",
    "member_replacements",
    "own",
    "Times that the hub has replaced a member that started without its data",
    "peer",
    ({ member }) =>
      member.tree.ensemble.members.map(({ id, replaced }) => [id, replaced?.count ?? 0]),
  ],
  [
    "gauge",
    "peer_lag_txns",
    "own",
    "Txns that this member has applied and a peer has not",
    "peer",
    ({ member, figures }) =>
      member.peers.map(({ id, isUp, zxid }) => [id, isUp ? Math.max(0, figures.zxid - zxid) : 0]),
  ],
  [
    "gauge",
    "peer_rtt_seconds",
    "own",
    "Latest round trip to a peer, including its event loop; NaN before the first",
    "peer",
    ({ member }) => {
      const ms = member.roundTripsMs;
      return member.peers.map(({ id }) => [id, (ms.get(id) ?? Number.NaN) / 1_000]);
    },
  ],
  [
    "gauge",
    "certificate_expires_seconds",
    "own",
    "Expiry of a certificate, in seconds since the epoch",
    "use",
    (from) => [...from.certificates].map(([use, { endsAt }]) => [use, endsAt / 1_000]),
  ],
  [
    "gauge",
    "certificate_lifetime_seconds",
    "own",
    "Lifetime of a certificate",
    "use",
    (from) => [...from.certificates].map(([use, { lifetimeMs }]) => [use, lifetimeMs / 1_000]),
  ],
  [
    "gauge",
    "late_jobs_wait_seconds",
    "own",
    "Waits of 15 minutes or more, for up to ten queues, and by group if at most five are late. The client port shows only public queues",
    ["queue", "group"],
    ({ member, isPrivate }) =>
      member
        .lateJobs((path) => isPrivate || member.anonymousRead(path, "0.0.0.0")?.isPublic === true)
        .map(({ queue, group, waitMs }) => [[queue, group], waitMs / 1_000]),
  ],
  [
    "gauge",
    "limit",
    "own",
    "Limits announced to clients",
    "limit",
    (from) => Object.entries(from.limits),
  ],
  [
    "gauge",
    "budget",
    "own",
    "Configured budgets; +Inf if there is no limit",
    "budget",
    (from) => Object.entries(from.budgets),
  ],
  [
    "gauge",
    "budget_used_ratio",
    "highest",
    "The largest share of a budget or quota that one of its users has",
    "budget",
    ({ member }) => member.budgetShares(),
  ],
  [
    "gauge",
    "transport",
    "own",
    "The WebSocket library for clients",
    "transport",
    ({ transport }) => [[transport, 1]],
  ],
];

export const histogramRows: readonly HistogramRow[] = [
  [
    "request_seconds",
    "summed",
    "Time from a request's arrival to its answer, by op",
    ({ member }) => [...member.tally.requests].map(([op, histogram]) => [{ op }, histogram]),
  ],
  [
    "sync_seconds",
    "own",
    "Duration of one log write, including its sync",
    ({ member }) => [[{}, member.tally.syncs]],
  ],
  [
    "apply_seconds",
    "own",
    "Time to apply one entry and notify its watches and subscriptions",
    ({ member }) => [[{}, member.tally.applies]],
  ],
  [
    "commit_seconds",
    "own",
    "Time from the proposal of an entry to its commit",
    ({ member }) => [[{}, member.tally.commits]],
  ],
  [
    "snapshot_seconds",
    "own",
    "Time to write one snapshot",
    ({ member }) => [[{}, member.tally.writtenSnapshots]],
  ],
  [
    "turn_seconds",
    "own",
    "Duration of one turn of the event loop",
    ({ member }) => [[{}, member.tally.turns]],
  ],
];

/** With zeros, a rate includes the first event. */
function withZeros(
  values: readonly string[],
  counted: Iterable<readonly [string, number]>,
): ReadonlyMap<string, number> {
  return new Map([...values.map((value) => [value, 0] as const), ...counted]);
}
