/**
 * Messages between members, and from a member's own host (paper, figure 2; dissertation, chapters 3
 * and 6). All have every field, and so one shape; 0, "" and null mean absent.
 *
 * The types follow etcd-io/raft (Copyright The etcd Authors, Apache-2.0): see
 * THIRD-PARTY-NOTICES.md.
 */
import {
  type Entry,
  type MemberId,
  nobody,
  none,
  type Proposal,
  type SnapshotHead,
} from "./entry.ts";

export type MessageKind =
  | "hup"
  | "beat"
  | "propose"
  | "append"
  | "append-reply"
  | "commit-offer"
  | "vote"
  | "vote-reply"
  | "pre-vote"
  | "pre-vote-reply"
  | "snapshot"
  | "heartbeat"
  | "heartbeat-reply"
  | "unreachable"
  | "snapshot-status"
  | "check-quorum"
  | "transfer-leader"
  | "timeout-now"
  | "read-index"
  | "read-index-reply"
  | "forget-leader";

export interface Message {
  readonly kind: MessageKind;
  readonly from: MemberId;
  readonly to: MemberId;
  readonly term: number;
  /** The index before the entries, or as `kind` defines it. */
  readonly index: number;
  readonly logTerm: number;
  readonly entries: readonly Entry[];
  readonly proposals: readonly Proposal[];
  readonly commit: number;
  readonly isRejected: boolean;
  /** The index at which the logs may agree after a rejection. */
  readonly hint: number;
  readonly snapshot: SnapshotHead | null;
  /** The id of a read, the round of a heartbeat, or "transfer" for a vote in a hand-over. */
  readonly context: string;
}

/** dropped: no leader accepts the proposal now. */
export type StepResult = "done" | "dropped";

export function message(
  kind: MessageKind,
  given: Partial<Message> = {},
  from: MemberId = nobody,
  to: MemberId = nobody,
  term = 0,
): Message {
  return {
    kind,
    from: given.from ?? from,
    to: given.to ?? to,
    term: given.term ?? term,
    index: given.index ?? 0,
    logTerm: given.logTerm ?? 0,
    entries: given.entries ?? none,
    proposals: given.proposals ?? none,
    commit: given.commit ?? 0,
    isRejected: given.isRejected ?? false,
    hint: given.hint ?? 0,
    snapshot: given.snapshot ?? null,
    context: given.context ?? "",
  };
}

/** Marks a vote that the leader requested: voters then ignore that there is a leader. */
export const transferContext = "transfer";

/** True for the kinds by which a member learns who leads its term. */
export function isFromLeader(kind: MessageKind): boolean {
  return kind === "append" || kind === "heartbeat" || kind === "snapshot";
}

export function isReply(kind: MessageKind): boolean {
  return kind.endsWith("-reply") || isReport(kind);
}

/** True for the kinds that stand for calls of the host. No member sends or accepts them. */
export function isLocal(kind: MessageKind): boolean {
  return kind === "hup" || kind === "beat" || kind === "check-quorum" || isReport(kind);
}

function isReport(kind: MessageKind): boolean {
  return kind === "unreachable" || kind === "snapshot-status";
}
