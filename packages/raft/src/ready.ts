/**
 * The outstanding work of a member. `messages` may be sent at once, `messagesAfterStore` once this
 * Ready is durable. `committed` may be applied after the Readys before.
 *
 * The interface follows etcd-io/raft (Copyright The etcd Authors, Apache-2.0): see
 * THIRD-PARTY-NOTICES.md.
 */
import type { Entry, HardState, MemberId, SnapshotHead } from "./entry.ts";
import type { Message } from "./message.ts";

export type RoleName = "follower" | "pre-candidate" | "candidate" | "leader";

/** The host may serve this read once it has applied `index`. */
export interface ReadState {
  readonly index: number;
  readonly context: string;
}

export interface Ready {
  readonly number: number;
  /** Null if it has not changed, like `hardState`. */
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
