/** A member's figures, for metrics and operators. */
import type { MemberStats } from "@copse/protocol";
import type { Tree } from "@copse/tree";
import type { Budgets } from "../connections/budgets.ts";
import type { Holders } from "../connections/holders.ts";
import type { StateTime } from "../order/state-time.ts";
import type { Tally } from "../tally.ts";

export interface Figures {
  readonly connections: number;
  readonly sessions: number;
  readonly znodes: number;
  readonly watches: number;
  readonly subscriptions: number;
  readonly zxid: number;
  readonly index: number;
  readonly pending: number;
  readonly proposedAgain: number;
  /** Milliseconds for which the same txn has been the oldest. */
  readonly stalledMs: number;
  /** It keeps stalling, or sends its clients elsewhere because of its links or its disk. */
  readonly isSlow?: boolean;
  /** The state's time, in ms since the epoch, and this machine's offset from it. */
  readonly time: number;
  readonly wallOffsetMs: number;
  /** Quotas over a soft limit. */
  readonly quotasOverSoftBound: number;
  readonly snapshots: number;
  /** The state's time, in ms since the epoch; 0 for none. */
  readonly snapshotTime: number;
  readonly requests: ReadonlyMap<string, number>;
  readonly refusals: ReadonlyMap<string, number>;
  /** Bytes of unanswered requests, and of unsent messages. */
  readonly receivedBytes: number;
  readonly unsentBytes: number;
  /** Bytes of watches and subscriptions. */
  readonly followedBytes: number;
  readonly dataBytes: number;
  readonly quotas: number;
  readonly connectionsByClass: ReadonlyMap<string, number>;
  /** Copies for readers of an older state. */
  readonly asideBytes: number;
  readonly aclBytes: number;
  readonly historyChanges: number;
  readonly historyBytes: number;
  /** Refused requests and closed connections, by budget. */
  readonly overBudget: ReadonlyMap<string, number>;
  readonly pressures: readonly string[];
  readonly warnings: readonly string[];
}

export interface OrderFigures {
  readonly coordinates: boolean;
  readonly term: number;
  readonly committed: number;
  readonly unreadable: number;
}

export interface FigureSources {
  readonly tree: Tree;
  readonly time: StateTime;
  readonly snapshots: { readonly snapshots: number; readonly newestTime: number };
  readonly connections: { readonly size: number };
  readonly watches: { readonly size: number };
  readonly subscriptions: { readonly size: number };
  readonly proposals: {
    readonly size: number;
    readonly proposedAgain: number;
    readonly stalledMs: number;
  };
  readonly tally: Tally;
  readonly budgets: Budgets;
  readonly holders: Pick<Holders, "connectionsByClass">;
}

export function figuresOf(counted: FigureSources): Figures {
  const { tree, time, snapshots, connections, watches, subscriptions, proposals } = counted;
  const { tally, budgets, holders } = counted;
  return {
    connections: connections.size,
    sessions: tree.sessions.size,
    znodes: tree.root.descendants + 1,
    watches: watches.size,
    subscriptions: subscriptions.size,
    zxid: tree.zxid,
    index: tree.index,
    pending: proposals.size,
    proposedAgain: proposals.proposedAgain,
    stalledMs: proposals.stalledMs,
    time: Math.floor(time.peek()),
    wallOffsetMs: Math.round(time.wallOffsetMs),
    get quotasOverSoftBound() {
      return tree.quotas.overSoftBound;
    },
    snapshots: snapshots.snapshots,
    snapshotTime: snapshots.newestTime,
    requests: tally.requestCounts,
    refusals: tally.refusalCounts,
    receivedBytes: budgets.total.receivedBytes,
    unsentBytes: budgets.total.unsentBytes,
    followedBytes: budgets.total.followedBytes,
    dataBytes: tree.root.subtreeBytes,
    get quotas() {
      return tree.quotas.size;
    },
    connectionsByClass: holders.connectionsByClass,
    asideBytes: tree.asideBytes,
    aclBytes: tree.acls.bytes,
    historyChanges: tree.history.count,
    historyBytes: tree.history.bytes,
    overBudget: budgets.refusals,
    pressures: [...budgets.pressures],
    warnings: [...tally.warnings, ...tally.expiringTokens.warnings],
  };
}

/** The result of `stats` (SPEC I5). */
export function statsOf(
  figures: Figures,
  own: Pick<MemberStats, "member" | "role" | "leader" | "term">,
  log: Pick<MemberStats, "committed" | "syncMsP99"> & { readonly snapshotTime: number },
): MemberStats {
  const {
    zxid,
    index,
    time,
    wallOffsetMs,
    connections,
    sessions,
    znodes,
    watches,
    subscriptions,
    pending,
    snapshots,
  } = figures;
  const { receivedBytes, unsentBytes, followedBytes, asideBytes, aclBytes } = figures;
  return {
    ...own,
    zxid,
    index,
    committed: log.committed,
    time,
    wallOffsetMs,
    connections,
    sessions,
    znodes,
    watches,
    subscriptions,
    pendingTxns: pending,
    receivedBytes,
    unsentBytes,
    followedBytes,
    asideBytes,
    aclBytes,
    snapshots,
    snapshotAgeMs: log.snapshotTime === 0 ? null : Math.max(0, time - log.snapshotTime),
    syncMsP99: log.syncMsP99,
    pressures: figures.pressures,
    ...(figures.warnings.length === 0 ? {} : { warnings: figures.warnings }),
    requests: Object.fromEntries(figures.requests),
    refusals: Object.fromEntries(figures.refusals),
    overBudget: Object.fromEntries(figures.overBudget),
  };
}
