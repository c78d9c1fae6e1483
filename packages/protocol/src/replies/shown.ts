/** Replies for operators (SPEC I). Times are in ms. */
import type { AclItem, Identity } from "../acl.ts";
import type { EngineName } from "../requests/reconfig.ts";

export interface ShownMember {
  readonly id: string;
  readonly role: "leader" | "follower" | "observer";
  readonly url: string;
  readonly state: "up" | "down";
  /** The newest zxid that it is known to have applied; 0 if unknown. */
  readonly zxid: number;
  /** HOST:PORT for other members; for admins only. */
  readonly peer?: string;
  readonly drained?: true;
  /** Of its tree at `comparedAt`; null if it did not answer in time. */
  readonly hash?: string | null;
  /** With `stats`; absent if it did not answer. */
  readonly stats?: MemberStats;
  /** With `stats`: where its identity file differs from most: issuers, keys, admins, anonymous. */
  readonly differs?: readonly string[];
}

/** A process that serves clients from a copy, without vote or disk. */
export interface ShownEdge {
  readonly id: string;
  readonly url: string;
  readonly of: string;
  readonly zxid: number;
  /** With `compare`; null if it did not answer. */
  readonly hash?: string | null;
  /** With `stats`; absent if it did not answer. */
  readonly floods?: readonly ShownFlood[];
}

export type ShownEnsemble = {
  readonly edges?: readonly ShownEdge[];
  readonly members: readonly ShownMember[];
  readonly leader: string;
  /** `reconfig` compares it. */
  readonly version: number;
  /** ACLs with `scrypt` identities fit only clusters with the same salt. */
  readonly salt?: string;
  readonly order?: EngineName;
  /** Writes wait until the move ends. */
  readonly movingTo?: EngineName;
  readonly comparedAt?: number;
};

export interface ShownSession {
  readonly id: string;
  /** The client's own name for itself, which is not verified. */
  readonly name?: string;
  /** Absent if an older build opened the session. */
  readonly member?: string;
  /** Until it expires if its client is silent. */
  readonly endsInMs?: number;
  /** No member has a connection of it. */
  readonly lost?: true;
  readonly timeout: number;
  readonly ephemerals: number;
  readonly identities: readonly Pick<Identity, "scheme" | "id">[];
  readonly connection: ShownConnection | null;
}

export interface ShownConnection {
  readonly address: string;
  /** Not verified. */
  readonly name?: string;
  readonly ageMs: number;
  readonly silentMs: number;
  readonly watches: number;
  readonly subscriptions: number;
  readonly queueBytes: number;
  /** Since it was opened. Members of older builds lack both. */
  readonly requests?: number;
  readonly refusals?: number;
}

/** A connection without a session; `endSession` accepts its id. */
export interface ShownReader extends ShownConnection {
  readonly id: string;
  readonly identities: readonly Pick<Identity, "scheme" | "id">[];
}

export interface ShownQueue {
  readonly path: string;
  readonly size: number;
  /** Since when the first place is the first. */
  readonly heldSince?: number;
  /** Waiters that have left since then: when the first began to wait, and when the last left. */
  readonly gaveUp?: { readonly count: number; readonly since: number; readonly until: number };
  /** In order. `czxid` is the fencing token, `ctime` the time of entry. */
  readonly places: readonly {
    readonly name: string;
    readonly session: string;
    readonly client?: string;
    readonly czxid: number;
    readonly ctime: number;
  }[];
}

export interface ShownWatcher {
  readonly session: string | null;
  readonly address: string;
  readonly kinds: readonly string[];
  /** The member or edge, unless it is the one that answers. */
  readonly member?: string;
}

export interface MemberStats {
  readonly member: string;
  readonly role: string;
  readonly leader: string | null;
  readonly term: number;
  readonly zxid: number;
  /** The newest log entries that this member has applied, and that it knows as committed. */
  readonly index: number;
  readonly committed: number;
  /** The state's time, in ms since the epoch, and how far the member's wall clock is ahead. */
  readonly time: number;
  readonly wallOffsetMs: number;
  readonly connections: number;
  readonly sessions: number;
  readonly znodes: number;
  readonly watches: number;
  readonly subscriptions: number;
  readonly pendingTxns: number;
  /** Of unanswered requests, of unsent data, and of watches and subscriptions. */
  readonly receivedBytes: number;
  readonly unsentBytes: number;
  readonly followedBytes: number;
  /** Kept for readers of an older state, and for all distinct ACLs. */
  readonly asideBytes: number;
  readonly aclBytes: number;
  readonly snapshots: number;
  readonly snapshotAgeMs: number | null;
  readonly syncMsP99: number | null;
  /** Of this member and of each linked member that reports one. Absent on edges and with etcd. */
  readonly paces?: readonly ShownPace[];
  /** Why this member sends its clients elsewhere, although it is not drained. */
  readonly limping?: string;
  readonly stalls?: readonly ShownStalls[];
  readonly floods?: readonly ShownFlood[];
  /** Resources that are nearly full: heap, disk. */
  readonly pressures: readonly string[];
  readonly warnings?: readonly string[];
  readonly requests: Readonly<Record<string, number>>;
  readonly refusals: Readonly<Record<string, number>>;
  readonly overBudget: Readonly<Record<string, number>>;
  /** Of an edge: the stats of the member that it follows, some seconds old. */
  readonly follows?: MemberStats;
}

/** A member that has stalled repeatedly in the last minute: the one that reports, or its peer. */
export interface ShownStalls {
  readonly member: string;
  readonly count: number;
  readonly longestMs: number;
}

/** A client with 100 or more THROTTLED requests a minute. */
export interface ShownFlood {
  readonly session: string | null;
  /** Not verified; "" if it gave none. */
  readonly name: string;
  readonly address: string;
  /** Such as `token hub:billing`; "" without a token or certificate. */
  readonly identity: string;
  readonly refusals: number;
}

/** What a member has measured of its disk and its links. */
export interface MemberPace {
  /** The median of its newest writes of the log; null if it had none in the last minute. */
  readonly diskMs: number | null;
  /** For how long a write of the log has been waiting without any answer from the disk. */
  readonly diskStalledMs: number;
  /** The shortest round trip to each linked member in the last five seconds, by id. */
  readonly linksMs: Readonly<Record<string, number>>;
  /** True if its load may explain these times. */
  readonly isBusy: boolean;
}

export interface ShownPace extends MemberPace {
  readonly member: string;
  /** The time of a commit if that member led; null if it could not lead. */
  readonly commitMs: number | null;
  /** Since its report arrived. */
  readonly ageMs: number;
}

/** Over ten seconds. `time` is their end on the member's wall clock, in ms since the epoch. */
export interface MemberSample {
  readonly time: number;
  /** Per second; txns are those of the ensemble. */
  readonly requests: number;
  readonly txns: number;
  /** Means: from a request's arrival to its answer, and of one write of the log with its sync. */
  readonly answerMs: number;
  readonly syncMs: number;
  readonly connections: number;
  readonly sessions: number;
  readonly pending: number;
}

/** `time` is the state's. */
export interface ShownChange {
  readonly zxid: number;
  readonly time: number;
  readonly kind: "created" | "changed" | "deleted" | "acl";
  readonly path: string;
  readonly ephemeral?: true;
  /** The request, or an action of the ensemble: expire, reap, close, configure. */
  readonly op: string;
  readonly session: string | null;
  readonly address: string | null;
  readonly name?: string;
  readonly identities: readonly Pick<Identity, "scheme" | "id">[];
  readonly why?: string;
}

export interface PastZnode {
  readonly version: number;
  readonly data?: string;
  readonly data64?: string;
  readonly acl: readonly AclItem[];
  readonly forgotten?: true;
}

export interface HistoryChange {
  readonly zxid: number;
  readonly time: number;
  readonly path: string;
  readonly op: string;
  readonly by: {
    readonly identities: readonly string[];
    readonly name?: string;
    /** For admins only. */
    readonly address?: string;
  };
  readonly why?: string;
  readonly was: PastZnode | null;
  readonly is: PastZnode | null;
}

export interface ShownHistory {
  readonly changes: readonly HistoryChange[];
  /** The path of the nearest policy. */
  readonly policy: string | null;
  /** No change after this zxid is missing; null without a policy. */
  readonly complete: number | null;
  readonly time: number;
  /** With `sinceTime`: the zxid at that time, or null if changes since then may be missing. */
  readonly since?: number | null;
  /** For one znode: `copse apply` wrote its present data, even if that change is not kept. */
  readonly applied?: true;
  readonly after?: string;
}

/** Soft limits only warn. */
export interface ShownQuota {
  readonly path: string;
  readonly count?: number;
  readonly bytes?: number;
  readonly softCount?: number;
  readonly softBytes?: number;
  readonly used: { readonly count: number; readonly bytes: number };
}
