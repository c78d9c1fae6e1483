/**
 * Early commit (SPEC.md, R12 to R14). The leader tells a voter which entries lack only that voter's
 * copy. The voter then counts the majority itself, a round trip before the leader could tell it.
 *
 * Invariants:
 * - An offer counts only durable copies, and the voter adds only its own durable copy.
 * - An offer is valid in one term, and for an entry of that term.
 * - No member commits beyond its leader's `readableIndex`.
 */
import type { Core } from "../core.ts";
import type { Message } from "../message.ts";
import { jointCommitted } from "../quorum/quorum.ts";

/** @param synced the newest entry on the leader's own disk */
export function sendOffers(core: Core, synced: number): void {
  const { log, members, options } = core;
  if (options.offersTo === undefined || core.isJoint || core.pendingChangeIndex > log.applied)
    return;
  for (const voter of members.voters[0]) {
    const progress = core.progress(voter)!;
    if (voter === core.id || progress.state !== "replicate" || !options.offersTo(voter)) continue;
    const index = jointCommitted(members.voters, (member) =>
      member === voter ? synced : core.progress(member)?.match,
    );
    const isNew = index > Math.max(log.committed, progress.offered);
    if (!isNew || log.term(index) !== core.term) continue;
    progress.offered = index;
    core.sentOffer = Math.max(core.sentOffer, index);
    core.send("commit-offer", voter, { index });
  }
}

/** The highest index that any member may have committed, which a read must wait for. */
export function readableIndex(core: Core): number {
  return Math.max(core.log.committed, core.sentOffer);
}

export function receiveOffer(core: Core, { index }: Message): void {
  core.receivedOffer = Math.max(core.receivedOffer, index);
  commitOffered(core);
}

/**
 * A follower counts its own copy by the acknowledgement that the leader would count.
 * @param reply a message whose promise has become durable
 */
export function countOwnCopy(core: Core, { kind, term, index, isRejected }: Message): void {
  if (kind !== "append-reply" || isRejected || term !== core.term) return;
  core.acknowledged = Math.max(core.acknowledged, index);
  commitOffered(core);
}

function commitOffered(core: Core): void {
  const index = Math.min(core.receivedOffer, core.acknowledged);
  if (core.log.term(index) === core.term) core.log.commitTo(index);
}
