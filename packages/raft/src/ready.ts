/**
 * The outstanding work of a member. `messages` may be sent at once, `messagesAfterStore` once this
 * Ready is durable. `committed` may be applied after the Readys before.
 *
 * Adapted from etcd-io/raft (Copyright The etcd Authors, Apache-2.0): see THIRD-PARTY-NOTICES.md.
 */
import type { ReadState, RoleName } from "./core.ts";
import type { Entry, HardState, MemberId, SnapshotHead } from "./entry.ts";
import type { Message } from "./message.ts";

export interface Ready {
  readonly number: number;
  readonly soft: { readonly lead: MemberId; readonly role: RoleName } | null;
  readonly hardState: HardState | null;
  readonly reads: readonly ReadState[];
  readonly entries: readonly Entry[];
  readonly snapshot: SnapshotHead | null;
  readonly committed: readonly Entry[];
  readonly messages: readonly Message[];
  readonly messagesAfterStore: readonly Message[];
  /** True if something must be durable; a commit index alone need not be. */
  readonly mustStore: boolean;
}

export function mustStore(now: HardState, before: HardState, entries: number): boolean {
  return entries > 0 || now.vote !== before.vote || now.term !== before.term;
}
