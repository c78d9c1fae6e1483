/** An ordering engine for a member's loop: raft, or an edge's feeder. */
import type { SnapshotPlace } from "@copse/log";
import type { MemberId, Payload } from "@copse/raft";
import type { Consensus } from "./ensemble/ensemble-options.ts";
import type { Order } from "./order/order.ts";
import type { SyncTimes } from "./order/sync-times.ts";
import type { PeerFacts } from "./peers/peer-facts.ts";
import type { PeerMessage } from "./peers/peer-message.ts";

export interface OrderHost {
  /** Marks sessions as active. Returns false if one is being expired. */
  touch(sessions: readonly string[]): boolean;
  /** True if this member coordinates in that term, and its state has all these sessions. */
  areAlive?(sessions: readonly string[], term: number): boolean;
  /** Proposals of other members are checked before they are appended. */
  isReadable(payload: Payload): boolean;
  /** Writes a snapshot for a member that the newest one lacks. */
  writeSnapshot(): void;
  /** True while the only voter may not lead yet. */
  isWaiting?(): boolean;
  /** A hand-over prefers the voter with the lowest cost. */
  costAsLeader?(voter: MemberId): number;
}

/** The writes of the log that the disk has not confirmed. */
export interface Unsynced {
  /** Milliseconds for which they have been waiting without any answer; 0 if there are none. */
  readonly stalledMs: number;
  /** True while so many wait that the member accepts no more entries. */
  readonly isFull: boolean;
}

export interface Engine extends Order, Consensus {
  connect(host: OrderHost): void;
  readonly term: number;
  readonly committed: number;
  readonly coordinates: boolean;
  /**
   * True if the last contact with a leader or a quorum is at least an election timeout ago.
   * Absent if the engine has no heartbeats that are frequent enough to tell.
   */
  readonly isCutOff?: boolean;
  readonly unreadable: number;
  readonly syncTimes: SyncTimes;
  /** Null without a log. */
  readonly unsynced: Unsynced | null;
  /** These voters get notices of commits instead, until the next call. */
  withholdOffers(voters: readonly MemberId[]): void;
  found(place: SnapshotPlace): void;
  linked(facts: PeerFacts): void;
  lost(peer: string): void;
  receive(peer: string, message: PeerMessage): void;
  /** Tells the feeder that this server stops in order. */
  sayStop?(): void;
  tick(): void;
  /** Must be called at the end of each turn. */
  flush(): void;
}
