/**
 * The time that a blocked worker gets to renew its expired or retired credentials. Until
 * it ends, side pings keep the session (SPEC.md, S18), although the session can do nothing else.
 *
 * Invariant: a period is kept only while its session lives, and only new credentials restart it.
 */
import { type Identities, type Proof, proofRefusal, type Session, type Tree } from "@copse/tree";
import type { Clock } from "../ports.ts";
import type { AccessPolicy } from "./policy.ts";

export interface GracePeriodsState {
  readonly tree: Tree;
  readonly clock: Pick<Clock, "wall">;
  readonly policy: AccessPolicy;
}

interface GracePeriod {
  /** On the wall clock. */
  readonly endsAt: number;
  /** The lost credentials, because a revocation can't find them in the session. */
  readonly proofs: readonly Proof[];
}

const graceMs = 300_000;

export class GracePeriods {
  readonly #state: GracePeriodsState;
  readonly #periods: Map<string, GracePeriod> = new Map();

  constructor(state: GracePeriodsState) {
    this.#state = state;
  }

  /** True if the session's credentials are good, or its period runs. */
  covers({ id, held }: Session, certificate: Proof | null): boolean {
    // A certificate belongs to a connection, so no session has it.
    if (this.#isAccepted(certificate === null ? held : held.renewedBy([], [certificate])))
      return true;
    const { tree, clock } = this.#state;
    const period = this.#periods.get(id);
    if (period === undefined || clock.wall() >= period.endsAt) return false;
    return proofRefusal(tree, null, { identities: [], proofs: period.proofs }) === null;
  }

  /** Call it when a session has ended, or has other identities than `before`. */
  review(id: string, before?: Identities): void {
    const { tree, clock, policy } = this.#state;
    const held = tree.sessions.get(id)?.held;
    if (held === undefined || this.#isAccepted(held)) return void this.#periods.delete(id);
    const lost = policy.disowns(held.proofs) ? held : before;
    if (lost === undefined || this.#periods.has(id)) return;
    const endsAt = Math.min(lost.endsAt, clock.wall()) + graceMs;
    this.#periods.set(id, { endsAt, proofs: lost.proofs });
  }

  /** Call it when the policy or the whole state is replaced. */
  reviewAll(): void {
    for (const id of this.#periods.keys()) this.review(id);
    for (const { id } of this.#state.tree.sessions.values()) this.review(id);
  }

  #isAccepted({ proofs, all }: Identities): boolean {
    const { policy } = this.#state;
    return !policy.disowns(proofs) && policy.admits(all, false);
  }
}
