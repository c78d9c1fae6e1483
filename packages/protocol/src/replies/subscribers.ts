/** Who has a value (SPEC.md, part Y). */

/** One reason for which subscribers have rejected a value. */
export interface ShownReason {
  /** The message. It comes from a client, so treat it as untrusted. */
  readonly reason: string;
  /** How many subscribers gave it. */
  readonly count: number;
  /** Names or addresses of some of them; empty unless the caller is an admin. */
  readonly clients: readonly string[];
  /** How many of `count` are anonymous visitors of an exposed hub; absent if none is. */
  readonly anonymous?: number;
}

/** Participants of one group that were seen in this hold, and their trouble. */
export interface GroupCounts {
  /** The size of the group. */
  readonly total: number;
  /** How many have rejected their value. */
  readonly rejected: number;
  /** How many have had an uncaught error. */
  readonly failed: number;
  /** How many have vanished without closing. */
  readonly lost: number;
}

/** The participants that try a new value in a rollout. */
export interface ShownCanary extends Omit<GroupCounts, "total"> {
  /** Their share of all participants, in percent. */
  readonly share: number;
  /** How many show the new value. */
  readonly showing: number;
  /** The participants that keep the stable value. */
  readonly control: GroupCounts;
}

/** The subscribers of a znode, by their state. Each is in exactly one state. */
export interface SubscriberCounts {
  /** The number of subscribers. */
  readonly total: number;
  /** Those whose listeners have run with the current value, or with the canary. */
  readonly current: number;
  /** Those that have an older value. */
  readonly behind: number;
  /** Those that have the current value and can't use it. */
  readonly rejected: number;
  /** Those that did not answer in time. */
  readonly silent: number;
  /** Those whose client can't report. */
  readonly unknown: number;
}

/** Who has the value of a znode. */
export interface ShownSubscribers extends SubscriberCounts {
  /** The znode's path. */
  readonly path: string;
  /** The znode's current data version. */
  readonly version: number;
  /** The reasons for rejections, the most frequent first. */
  readonly reasons: readonly ShownReason[];
  /** The members and edges that did not answer. */
  readonly missing: readonly string[];
  /** The state of the znode's rollout; null without a rollout. */
  readonly canary: ShownCanary | null;
  /**
   * `current`, and all that can report, with the anonymous visitors of one address as one. Absent
   * if there are no such visitors.
   */
  readonly votes?: {
    /** Those that have the current value. */
    readonly current: number;
    /** Those that can report. */
    readonly reporting: number;
  };
  /** The znode's latest rollout, if the question had `shownMs` and a member remembers it. */
  readonly story?: RolloutStory;
  /** With `shownMs`, while no rollout runs: the subscribers that can't take part, if any. */
  readonly outside?: number;
}

/** Who has begun or withdrawn a rollout. */
export interface RolloutAuthor {
  /** The identities of that client. */
  readonly identities: readonly string[];
  /** The name that its client gave itself, or "". */
  readonly name: string;
  /** The reason that its author gave. */
  readonly why: string;
}

/** The authors and the progress of a rollout. */
export interface RolloutStory {
  /** The czxid of its znodes. */
  readonly rollout: number;
  /** Who has begun it. */
  readonly begun: RolloutAuthor;
  /** The driver's `why` for the present hold, such as "step 1 of 3". */
  readonly step?: string;
  /** Who has withdrawn it. */
  readonly withdrawn?: RolloutAuthor;
}

/** A visitor is anonymous on an exposed hub, and those of one address count as one. */
export type ParticipantKind = "process" | "page" | "visitor";

/** The participants of one kind that have had one trouble, in the whole rollout. */
export interface ShownCause {
  /** Identifies the cause across answers. */
  readonly id: string;
  /** The kind of trouble. */
  readonly kind: "rejected" | "failed" | "lost";
  /** For `failed`, one of the messages, which is a stranger's text; else "". */
  readonly message: string;
  /** How many have had it with the new value. */
  readonly canary: number;
  /** How many have had it with the stable value. */
  readonly control: number;
  /** Those that are present and have not had it. */
  readonly spared: {
    /** With the new value. */
    readonly canary: number;
    /** With the stable value. */
    readonly control: number;
  };
}

/** What one kind of participant has reported in a rollout. */
export interface ShownEvidence {
  /** The kind of participant. */
  readonly kind: ParticipantKind;
  /** The size of the canary group: those that are present, or were lost in this hold. */
  readonly canary: number;
  /** The size of the control group, counted in the same way. */
  readonly control: number;
  /** How many have taken part in the whole rollout. */
  readonly seen: number;
  /** How many of those were in the canary group. */
  readonly tried: number;
  /** The pages that have said goodbye, and let that count. Absent if there are none. */
  readonly left?: {
    /** In the canary group. */
    readonly canary: number;
    /** In the control group. */
    readonly control: number;
  };
  /** How many are here, including those that may be reconnecting or loading a page. */
  readonly present: number;
  /** Those of the canary group that will count as lost unless they reconnect within 1.5 s. */
  readonly moving: number;
  /** The sum of the times for which healthy participants have shown the canary in this hold. */
  readonly healthyMs: number;
  /** The lowest buckets of those present, in rising order. */
  readonly lowest: readonly number[];
  /** The highest bucket of those present; null if there is none. */
  readonly highest: number | null;
  /** Their trouble, by cause. */
  readonly causes: readonly ShownCause[];
}

/** What the driver of a rollout needs beside `ShownCanary`. */
export interface ShownTrial {
  /** The participants that have the new value. */
  readonly canary: GroupCounts;
  /** The canary group's reasons for rejections. */
  readonly reasons: readonly ShownReason[];
  /** The members and edges that answered, each with a mark of its present run. */
  readonly answered: readonly string[];
  /** For each kind that has had participants. */
  readonly evidence: readonly ShownEvidence[];
  /** Subscribers that were asked and do not take part. */
  readonly outside: number;
}

/** A value that subscribers of the answering members and edges reject. */
export interface RejectedValue {
  /** The znode's path. */
  readonly path: string;
  /** The change that wrote it. */
  readonly mzxid: number;
  /** How many subscribers reject it. The anonymous visitors of one address count as one. */
  readonly count: number;
  /** How many of `count` are such addresses; absent if none is. */
  readonly anonymous?: number;
  /** Connections, on the members that count them. Only for the paths in the request's `shares`. */
  readonly share?: {
    /** How many subscribe to the value. */
    readonly subscribers: number;
    /** How many of these reject it. */
    readonly rejecting: number;
    /** How many of those are the hub's own programs, with a token or a certificate. */
    readonly programs: number;
  };
  /** The first that was reported, by others than anonymous visitors if there are any. */
  readonly reason: string;
}
