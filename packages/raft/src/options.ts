/** What a host gives to a member: its settings and ports, and the state from its disk. */
import {
  type Configuration,
  type Entry,
  emptyConfiguration,
  type HardState,
  type MemberId,
  nobody,
  type SnapshotHead,
} from "./entry.ts";

/** How far a leader may run ahead of one follower's acknowledgements (R11). */
export interface Window {
  /** Appends with entries. */
  readonly countMax: number;
  /** Bytes of payloads, which the last append may exceed. 0 means no limit. */
  readonly bytesMax: number;
}

export interface RaftOptions {
  readonly id: MemberId;
  /** A voter stands after one to two times as many ticks without a leader. */
  readonly electionTicks: number;
  readonly heartbeatTicks: number;
  /** The limit of one append. One entry always fits. */
  readonly appendBytesMax: number;
  /** The limit of the entries that the host is applying. One entry always fits. */
  readonly applyBytesMax: number;
  /** Bytes of proposed entries that are not applied; further proposals are dropped. */
  readonly uncommittedBytesMax: number;
  readonly window: Window;
  /** A leader steps down without a majority, and so its followers can ignore candidates (R6). */
  readonly checksQuorum: boolean;
  /** A member asks whether it could win before it raises its term (R6). */
  readonly preVotes: boolean;
  /**
   * safe: a quorum confirms each batch of reads. lease: the leader trusts its clock, which needs
   * checksQuorum.
   */
  readonly reads: "safe" | "lease";
  readonly stepsDownOnRemoval: boolean;
  /** The host prevents overlapping membership changes. */
  readonly skipsChangeValidation: boolean;
  /** True for the voters that may commit early (R12). Without it, a leader makes no offers. */
  readonly offersTo?: (voter: MemberId) => boolean;
  /** A random integer in [0, below). */
  readonly random: (below: number) => number;
  /** The host's newest snapshot. */
  readonly snapshot: () => SnapshotHead;
}

export interface RaftStart {
  readonly hardState: HardState;
  /** The last compacted entry; zeros for an empty log. */
  readonly base: { readonly index: number; readonly term: number };
  /** The snapshot's; later changes are applied again. */
  readonly configuration: Configuration;
  readonly entries: readonly Entry[];
}

export const emptyStart: RaftStart = {
  hardState: { term: 0, vote: nobody, commit: 0 },
  base: { index: 0, term: 0 },
  configuration: emptyConfiguration,
  entries: [],
};
