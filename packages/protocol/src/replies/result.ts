/** The result of each op, without id and zxid. */

import type { AclItem, Identity } from "../acl.ts";
import type { Limits } from "../limits.ts";
import type { WriteResults } from "../requests/write.ts";
import type { Refusal } from "./error-code.ts";
import type { SubscribedZnode } from "./event.ts";
import type {
  MemberSample,
  MemberStats,
  ShownChange,
  ShownEnsemble,
  ShownHistory,
  ShownQueue,
  ShownQuota,
  ShownReader,
  ShownSession,
  ShownWatcher,
} from "./shown.ts";
import type { ShownJobs, ShownWork } from "./shown-work.ts";
import type { Stat } from "./stat.ts";
import type { RejectedValue, ShownSubscribers, ShownTrial } from "./subscribers.ts";

/** Text, bytes as base64, or neither for no data. */
export interface ShownData {
  readonly data?: string;
  readonly data64?: string;
}

export interface NamedStat {
  readonly name: string;
  readonly stat: Stat;
}

export interface PageFields {
  readonly total: number;
  readonly more?: true;
}

/** Whether and why an operation is allowed. */
export interface Explanation {
  /** True if the operation is allowed. */
  readonly allowed: boolean;
  /** The rules that match the path, by their place in the document. */
  readonly rules?: readonly {
    /** The rule's position in the document. */
    readonly index: number;
    /** True if the rule grants the permission. */
    readonly granted: boolean;
  }[];
  /** The ACL that applies. */
  readonly acl?: readonly AclItem[];
  /** For `read` without `as`: true if every visitor may read the znode, without a token. */
  readonly public?: true;
  /** The reason, for people. */
  readonly because: string;
}

/** A revoked identity: the hub refuses its credentials from before a certain time. */
export interface Revocation {
  /** The identity, such as `token hub:billing`. */
  readonly identity: string;
  /** Credentials that were issued before this time are refused, in ms since the epoch. */
  readonly before: number;
  /** When it was revoked, in ms since the epoch. */
  readonly at: number;
}

type Nothing = Readonly<Record<never, never>>;

/** The members and edges that did not answer; absent if all did. */
interface Missing {
  readonly missing?: readonly string[];
}

export interface Results extends WriteResults {
  connect: {
    readonly session: {
      readonly id: string;
      readonly secret: string;
      readonly timeout: number;
    } | null;
    readonly resumed: boolean;
    readonly lastId: number;
    /** The connect has asked, and the member knows the op `recall`. */
    readonly recalls?: true;
    readonly cluster: string;
    readonly member: string;
    readonly role: string;
    readonly limits: Limits;
    readonly readOnly?: true;
    /** The member has no quorum, so its state may be old. */
    readonly stale?: true;
    readonly identities?: readonly Identity[];
    /** The earliest expiry of an identity, and the member's time. */
    readonly expiresAt?: number;
    readonly time?: number;
  };
  check: Nothing;
  auth: { readonly identities?: readonly Identity[]; readonly expiresAt?: number };
  /** `edges`: with `/copse/config` only. */
  get: ShownData & { readonly stat: Stat; readonly edges?: readonly string[] };
  exists: { readonly stat: Stat | null };
  children: {
    readonly children: readonly (string | NamedStat)[];
    readonly stat: Stat;
    readonly more?: true;
    readonly after?: string;
    /** With `offset`: the position of the page among the children that the caller may see. */
    readonly offset?: number;
    readonly total?: number;
  };
  snapshot: {
    readonly index: number;
    readonly offset: number;
    readonly data64: string;
    readonly more?: true;
  };
  read: { readonly results: readonly (Nothing | { readonly error: Refusal })[] };
  getAcl: {
    readonly acl: readonly AclItem[];
    readonly default?: readonly AclItem[];
    readonly counter?: number;
    readonly stat: Stat;
  };
  count: { readonly count: number };
  ephemerals: { readonly paths: readonly string[]; readonly more?: true };
  whoami: {
    readonly identities: readonly { readonly scheme: string; readonly id: string }[];
    readonly admin: boolean;
    readonly rootOpen?: true;
    /** The hub of `copse dev`, where workers are killed at each save. */
    readonly development?: true;
    readonly expiresAt?: number;
  };
  explain: Explanation;
  revoked: { readonly list: readonly Revocation[] };
  quotas: { readonly quotas: readonly ShownQuota[]; readonly more?: true };
  ensemble: ShownEnsemble;
  sync: Nothing;
  sessions: PageFields &
    Missing & {
      readonly sessions: readonly ShownSession[];
      readonly readers?: readonly ShownReader[];
      /** With `notable` and `more`: where the next page begins. */
      readonly after?: string;
    };
  queues: PageFields & { readonly queues: readonly ShownQueue[] };
  work: ShownWork;
  jobs: ShownJobs;
  watchers: { readonly watchers: readonly ShownWatcher[] } & Missing;
  search: {
    readonly paths: readonly string[];
    readonly looked: number;
    readonly after?: string;
    /** With `values`: the first match in each of `paths`. */
    readonly lines?: readonly {
      /** The number of the line, from 1. */
      readonly line: number;
      /** The line, shortened around the match. */
      readonly text: string;
    }[];
  };
  stats: {
    /** The member's current figures. */
    readonly stats: MemberStats;
    /** Its earlier figures. */
    readonly history?: {
      /** The time between two samples. */
      readonly everyMs: number;
      /** The samples, oldest first. */
      readonly samples: readonly MemberSample[];
    };
    /** The recent changes of znodes. */
    readonly changes?: readonly ShownChange[];
    /** With `changes`: the member remembers all since this time. */
    readonly changesSince?: number;
  };
  history: ShownHistory;
  subscribers: ShownSubscribers & { readonly trial?: ShownTrial };
  rejected: { readonly values: readonly RejectedValue[] } & Missing;
  report: Nothing;
  participate: Nothing;
  awaitTurn: { readonly state: "waiting" | "granted" | "removed" | "missing" };
  subscribe: {
    readonly sub: number;
    readonly resumed: boolean;
    readonly nodes?: readonly SubscribedZnode[];
    readonly denied?: true;
    readonly forbidden?: true;
    readonly more?: true;
  };
  addWatch: Nothing;
  removeWatch: Nothing;
  restoreWatches: Nothing;
  unsubscribe: Nothing;
  ping: Nothing;
  /** Its reply is that of the write with the same id. */
  recall: Nothing;
  close: Nothing;
}

export type Op = keyof Results;

export type ReplyOf<O extends Op> = {
  readonly id: number;
  readonly zxid: number;
  readonly error?: undefined;
} & Results[O];

export interface Reply {
  readonly id: number;
  readonly zxid: number;
  readonly error?: Refusal | undefined;
}
