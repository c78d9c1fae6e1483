/** An external engine that orders for members, and feeds them as members feed edges. */
import type { EngineName } from "@copse/protocol";
import type { FedMember, Mesh } from "@copse/replica";
import type { MemberFault } from "../fault.ts";

export interface OutsideOrder extends Mesh {
  readonly name: EngineName;
  /** Names the cluster in this engine, whatever the engine's addresses. */
  readonly place: string;
  /** The flags with which a command reaches that cluster. */
  readonly recoverFlags: string;
  readonly compactionFailure?: string | null;
  /** Resolves once the log has been accepted, or an attempt to read it has failed. */
  readonly firstRead?: Promise<void>;
  /** @param accepts resolves with false if a log that ends at this index is too old */
  start(member: FedMember, accepts: (index: number) => Promise<boolean>): void;
  stop(): Promise<void>;
}

export const ownCompaction =
  "Remove --etcd-compact, and start etcd with --auto-compaction-retention=1h";

export function outsideFaults(outside: OutsideOrder | null): readonly MemberFault[] {
  const why = outside?.compactionFailure ?? null;
  if (why === null) return [];
  const text = `etcd can't be compacted, so it grows until all writes stop: ${why}`;
  return [{ subject: "etcd is not compacted", text, remedy: `${ownCompaction}.` }];
}
