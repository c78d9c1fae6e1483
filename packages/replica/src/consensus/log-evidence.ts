/**
 * What members know about each other's logs. Consensus assumes that no disk forgets, so members
 * compare this evidence before they link.
 *
 * Invariants:
 * - Evidence is about committed entries, so it stays true however late it arrives.
 * - A member compares it with its own present log, and never trusts a peer's verdict on the length
 *   of that log: the peer has judged a greeting, which may be outdated.
 * - Acknowledgements belong to a data directory, because a member's id can be used again.
 */
import type { LogMark } from "@copse/log";
import type { Tree } from "@copse/tree";
import { orderedEntry } from "../order/stamp.ts";
import type { AppliedEntry, PeerFacts } from "../peers/peer-facts.ts";
import type { RaftOrder } from "./order-raft.ts";
import { isOnlyVoter } from "./standing.ts";

export interface EvidenceState {
  readonly directory: string;
  readonly tree: Pick<Tree, "index" | "ensemble">;
  readonly applier: { readonly term: number };
  readonly order: Pick<RaftOrder, "raft" | "acknowledged">;
}

export class LogEvidence {
  readonly #state: EvidenceState;
  /** By directory. */
  #acknowledged: ReadonlyMap<string, number> = new Map();

  constructor(state: EvidenceState) {
    this.#state = state;
  }

  /** A leader that loses its quorum can't write to the table, and consensus then forgets. */
  remember(): void {
    const { tree, order } = this.#state;
    const newest = new Map<string, number>();
    for (const { id, directory, acknowledged = 0 } of tree.ensemble.members) {
      if (directory === null) continue;
      const known = this.#acknowledged.get(directory) ?? 0;
      newest.set(directory, Math.max(known, acknowledged, order.acknowledged(Number(id))));
    }
    this.#acknowledged = newest;
  }

  get facts(): Pick<PeerFacts, "applied" | "acknowledged"> {
    const { tree, applier } = this.#state;
    this.remember();
    return {
      applied: this.#entryAt(tree.index) ?? { index: tree.index, term: applier.term },
      acknowledged: Object.fromEntries(this.#acknowledged),
    };
  }

  /** True if the peer, which is of this cluster, has committed other entries than this member. */
  differsFrom({ applied, version }: PeerFacts): boolean {
    const { tree, applier } = this.#state;
    if (applied === undefined || version === 0 || tree.ensemble.version === 0) return false;
    // Along one history, neither the term nor the table's version ever falls.
    const lead = applied.index - tree.index;
    const leads = [applied.term - applier.term, version - tree.ensemble.version];
    if (leads.some((other) => other * lead < 0)) return true;
    const own = lead <= 0 ? this.#entryAt(applied.index) : null;
    // A member that has forgotten a term uses it again, but not at the same times.
    return own !== null && (own.term !== applied.term || own.time !== (applied.time ?? own.time));
  }

  /**
   * Returns what this member has lost, or null.
   * @param facts of a proved member
   * @param hasFoundFork the peer has found that the histories differ
   */
  lossShownBy(facts: PeerFacts, hasFoundFork: boolean): LogMark | null {
    const { directory, tree, order } = this.#state;
    const acknowledged = facts.acknowledged?.[directory];
    if (acknowledged === undefined) return null;
    // Nothing is committed without the only voter, so its log has all that any member has applied.
    const hasAll = facts.version >= tree.ensemble.version && this.#staysOnlyVoter;
    const index = Math.max(acknowledged, hasAll ? (facts.applied?.index ?? 0) : 0);
    const isForked = hasFoundFork || this.differsFrom(facts);
    const isLost = order.raft.log.lastIndex < index || (hasAll && isForked);
    return isLost ? { index, peer: facts.member, ...(isForked && { isForked }) } : null;
  }

  get #staysOnlyVoter(): boolean {
    const { raft } = this.#state.order;
    const { log } = raft;
    if (!isOnlyVoter(raft) || log.hasSnapshot) return false;
    const unapplied = log.slice(Math.max(log.firstIndex, log.applied + 1));
    return unapplied.every(({ change }) => change === null);
  }

  #entryAt(index: number): AppliedEntry | null {
    const { log } = this.#state.order.raft;
    if (index < log.firstIndex || index > log.committed) return null;
    const { term, time } = orderedEntry(log.slice(index, index + 1)[0]!);
    return { index, term, time };
  }
}
