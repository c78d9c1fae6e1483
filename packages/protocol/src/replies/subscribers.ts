/** Who has a value (SPEC.md, part Y). */

export interface ShownReason {
  /** A stranger's text. */
  readonly reason: string;
  readonly count: number;
  /** Names or addresses of some of them; empty unless the caller is an admin. */
  readonly clients: readonly string[];
  /** How many of `count` are anonymous visitors of an exposed hub; absent if none is. */
  readonly anonymous?: number;
}

/** Participants of one group that were seen in this hold, and their trouble. */
export interface GroupCounts {
  readonly total: number;
  readonly rejected: number;
  readonly failed: number;
  readonly lost: number;
}

export interface ShownCanary extends Omit<GroupCounts, "total"> {
  /** In percent. */
  readonly share: number;
  readonly showing: number;
  readonly control: GroupCounts;
}

/** Each subscriber is in exactly one count. */
export interface SubscriberCounts {
  readonly total: number;
  /** Its listeners have run with the present value, or it shows the canary. */
  readonly current: number;
  readonly behind: number;
  /** It has the present value and can't use it. */
  readonly rejected: number;
  /** It can report, and did not answer in time. */
  readonly silent: number;
  /** It can't report. */
  readonly unknown: number;
}

export interface ShownSubscribers extends SubscriberCounts {
  readonly path: string;
  readonly version: number;
  /** The most frequent first. */
  readonly reasons: readonly ShownReason[];
  /** The members and edges that did not answer. */
  readonly missing: readonly string[];
  readonly canary: ShownCanary | null;
  /**
   * `current`, and all that can report, with the anonymous visitors of one address as one. Absent
   * if there are no such visitors.
   */
  readonly votes?: { readonly current: number; readonly reporting: number };
  /** The znode's latest rollout, if the question had `shownMs` and a member remembers it. */
  readonly story?: RolloutStory;
}

export interface RolloutAuthor {
  /** As in the history. */
  readonly identities: readonly string[];
  /** The name that its client gave itself, or "". */
  readonly name: string;
  readonly why: string;
}

export interface RolloutStory {
  /** The czxid of its znodes. */
  readonly rollout: number;
  readonly begun: RolloutAuthor;
  /** The driver's `why` for the present hold, such as "step 1 of 3". */
  readonly step?: string;
  readonly withdrawn?: RolloutAuthor;
}

/** A visitor is anonymous on an exposed hub, and those of one address count as one. */
export type ParticipantKind = "process" | "page" | "visitor";

/** The participants of one kind that have had one trouble, in the whole rollout. */
export interface ShownCause {
  /** The same in each answer. */
  readonly id: string;
  readonly kind: "rejected" | "failed" | "lost";
  /** For `failed`, one of the messages, which is a stranger's text; else "". */
  readonly message: string;
  readonly canary: number;
  readonly control: number;
  /** Those that are present and have not had it. */
  readonly spared: { readonly canary: number; readonly control: number };
}

export interface ShownEvidence {
  readonly kind: ParticipantKind;
  /** The sizes of the groups: those that are present, or were lost in this hold. */
  readonly canary: number;
  readonly control: number;
  /** All in the whole rollout, and those of them that were in the canary group. */
  readonly seen: number;
  readonly tried: number;
  /** Including those that may be reconnecting, or loading their next page. */
  readonly present: number;
  /** Those of the canary group that will count as lost unless they reconnect within 1.5 s. */
  readonly moving: number;
  /** The sum of the times for which healthy participants have shown the canary in this hold. */
  readonly healthyMs: number;
  /** The lowest buckets of those present, rising, and the highest; null if there is none. */
  readonly lowest: readonly number[];
  readonly highest: number | null;
  readonly causes: readonly ShownCause[];
}

/** What the driver of a rollout needs beside `ShownCanary`. */
export interface ShownTrial {
  readonly canary: GroupCounts;
  /** Participants that are here now, in both groups. */
  readonly present: number;
  /** Those of the canary group that have shown it long enough, and never had trouble with it. */
  readonly content: number;
  /** The lowest buckets of those present, rising, and the highest; null if there is none. */
  readonly lowest: readonly number[];
  readonly highest: number | null;
  /** Those of the canary group alone. */
  readonly reasons: readonly ShownReason[];
  /** The members and edges that answered, each with a mark of its present run. */
  readonly answered: readonly string[];
  /** For each kind that has had participants. Hubs of older builds lack this and `outside`. */
  readonly evidence?: readonly ShownEvidence[];
  /** Subscribers that were asked and do not take part. */
  readonly outside?: number;
}

/** A value that subscribers of the answering members and edges reject. */
export interface RejectedValue {
  readonly path: string;
  /** The change that wrote it. */
  readonly mzxid: number;
  /** The anonymous visitors of one address count as one. */
  readonly count: number;
  /** How many of `count` are such addresses; absent if none is. */
  readonly anonymous?: number;
  /** The first that was reported, by others than anonymous visitors if there are any. */
  readonly reason: string;
}
