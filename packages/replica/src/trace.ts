/**
 * The events of a member, for its log, for tests and for the simulator. They never affect its
 * behaviour.
 */
import type { ErrorCode } from "@copse/protocol";

export interface Who {
  readonly session: string | null;
  /** The client's own name for itself, or "". */
  readonly name: string;
  readonly address: string;
}

export type TraceEvent =
  | { readonly kind: "elected" | "stepped-down" | "quorum-lost"; readonly term: number }
  | { readonly kind: "following"; readonly term: number; readonly leader: string }
  | { readonly kind: "peer-up"; readonly peer: string }
  | { readonly kind: "peer-down"; readonly peer: string; readonly why: string }
  | { readonly kind: "founded"; readonly voters: readonly string[] }
  | { readonly kind: "moving" | "move-failed" | "moved"; readonly to: string }
  | {
      readonly kind: "member-added" | "member-removed";
      readonly id: string;
      readonly version: number;
    }
  /** `count`: how often that member has been replaced. */
  | { readonly kind: "member-replaced"; readonly id: string; readonly count: number }
  | { readonly kind: "rejoining"; readonly why: string }
  | {
      readonly kind: "session-opened" | "session-expired" | "session-closed";
      readonly session: string;
      readonly name?: string;
      readonly zxid: number;
    }
  | (Who & { readonly kind: "client-connected"; readonly isResumed: boolean })
  | (Who & { readonly kind: "not-let-in" | "forwarded" })
  /** An exception ended a request. */
  | (Who & { readonly kind: "request-failed"; readonly op: string; readonly cause: string })
  /** A slow client: its subscriptions restart, its requests wait. */
  | (Who & { readonly kind: "congested"; readonly bytes: number })
  | (Who & { readonly kind: "flooding"; readonly identity: string })
  /** Traced only if `follows`. */
  | (Who & { readonly kind: "refused"; readonly code: ErrorCode; readonly path?: string })
  | { readonly kind: "snapshot-taken" | "snapshot-installed"; readonly index: number }
  | { readonly kind: "snapshot-sent" | "snapshot-lost"; readonly peer: string }
  | { readonly kind: "format-raised"; readonly format: number; readonly zxid: number }
  | ({
      readonly kind: "over-limit";
      readonly setting: string | null;
      readonly reason: string;
    } & Who)
  | { readonly kind: "over-budget"; readonly budget: string }
  /** A peer's tree has another hash at this zxid. */
  | { readonly kind: "members-differ"; readonly peer: string; readonly zxid: number }
  | { readonly kind: "proposed-again"; readonly txns: number }
  | { readonly kind: "slow-sync" | "slow-turn" | "disk-stalled"; readonly ms: number }
  | { readonly kind: "hand-over-for-disk"; readonly to: string; readonly ms: number }
  /** The time of a commit here, and with that member as the leader. */
  | {
      readonly kind: "hand-over-for-speed";
      readonly to: string;
      readonly commitMs: number;
      readonly expectedMs: number;
    }
  | { readonly kind: "limping"; readonly why: string }
  | { readonly kind: "limping-ended" | "data-lost" | "data-back" }
  /** Traced only if `follows`. */
  | {
      readonly kind: "proposed";
      readonly session: string;
      readonly id: number;
      readonly op: string;
    }
  | {
      readonly kind: "applied";
      readonly session: string;
      readonly id: number;
      readonly op: string;
      readonly zxid: number;
      readonly outcome: string;
    };

export interface Trace {
  /** True to trace each write, which costs time. */
  readonly follows: boolean;
  readonly tell: (event: TraceEvent) => void;
}

/** Milliseconds. */
export const slowSyncMs = 500;
export const slowTurnMs = 200;
