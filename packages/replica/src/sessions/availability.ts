/**
 * Decides whether this member serves clients. If not, it refuses them, so that they connect
 * elsewhere.
 */
import { closeCode, type Refusal, refuse } from "@copse/protocol";
import type { Tree } from "@copse/tree";
import type { Connection } from "../connections/connection.ts";
import type { Ensemble } from "../ensemble/ensemble.ts";
import type { EngineMove } from "../ensemble/migration.ts";
import type { Coordinator } from "../order/coordinator.ts";
import type { Proposals } from "../order/proposals.ts";
import type { Clock } from "../ports.ts";

/** Instructions to return a member to service, or "". */
export interface Advice {
  readonly drained: string;
  readonly removed: string;
}

export interface AvailabilityState {
  readonly advice: Advice;
  readonly tree: Tree;
  readonly clock: Clock;
  readonly coordinator: Coordinator;
  readonly proposals: Pick<Proposals, "forget">;
  readonly connections: Iterable<Connection>;
  readonly ensemble: Pick<Ensemble, "isRemoved" | "isDrained" | "waitsFor">;
  readonly migration: Pick<EngineMove, "hasLeft">;
}

/** Milliseconds of an election, after which clients with sessions are refused (SPEC.md, part S). */
const orphanMs = 2_000;
/**
 * Connections that a drained member closes in one tick, so that the others do not get all clients
 * at once.
 */
const drainedAtOnce = 200;
export const noCoordinator: Refusal = refuse("UNAVAILABLE", "no quorum: there is no coordinator");
const moving = refuse("UNAVAILABLE", "the ensemble is moving to another engine: connect again");

export class Availability {
  readonly drained: Refusal;
  readonly removed: Refusal;
  readonly #state: AvailabilityState;
  /** True if readers were notified that the state may be old. */
  hasStaleReaders = false;
  #orphanedAt: number | null;

  constructor(state: AvailabilityState) {
    this.#state = state;
    const { advice, clock } = state;
    this.drained = refuse("UNAVAILABLE", `this member is drained${advice.drained}`);
    this.removed = refuse("UNAVAILABLE", `this member was removed${advice.removed}`);
    this.#orphanedAt = clock.now();
  }

  coordinated(): void {
    const { clock, coordinator } = this.#state;
    this.#orphanedAt = coordinator.member === null ? (this.#orphanedAt ?? clock.now()) : null;
  }

  /** True if this member can report that a session does not exist. */
  knowsOf(session: string): boolean {
    const { tree, coordinator } = this.#state;
    return tree.sessions.get(session) !== undefined || coordinator.member !== null;
  }

  /**
   * Returns why clients must connect elsewhere: the state is old for good, or there was no
   * coordinator for a while.
   */
  refusal(isReadOnly: boolean): Refusal | null {
    const { ensemble, migration } = this.#state;
    if (migration.hasLeft) return moving;
    const { waitsFor } = ensemble;
    if (ensemble.isRemoved)
      return waitsFor === null ? this.removed : refuse("UNAVAILABLE", waitsFor);
    if (ensemble.isDrained) return this.drained;
    if (!this.isStale || isReadOnly) return null;
    return waitsFor === null ? noCoordinator : refuse("UNAVAILABLE", `no quorum: ${waitsFor}`);
  }

  /**
   * True after so long without a quorum that the state may be old. Readers may stay if there is no
   * better member.
   */
  get isStale(): boolean {
    return this.#orphanedAt !== null && this.#state.clock.now() - this.#orphanedAt >= orphanMs;
  }

  /** Notifies readers that there is a quorum again. */
  #refresh(): void {
    if (!this.hasStaleReaders) return;
    this.hasStaleReaders = false;
    for (const connection of this.#state.connections) {
      if (!connection.isStale) continue;
      connection.isStale = false;
      connection.sendEvent((events) => events.fresh());
    }
  }

  look(): void {
    const why = this.refusal(false);
    if (why === null) return this.#refresh();
    let most = why === this.drained ? drainedAtOnce : Number.POSITIVE_INFINITY;
    const { zxid } = this.#state.tree;
    for (const connection of this.#state.connections) {
      // Admission refuses a connect, because only that reply has the cluster's id.
      if (connection.isConnecting) continue;
      const isReader = connection.session === null;
      const refusal =
        this.refusal(isReader) ?? (isReader && !connection.isStale ? noCoordinator : null);
      if (refusal === null || connection.isClosed) continue;
      if (most-- <= 0) return;
      connection.refuseAll(
        connection.replies.refused(zxid, refusal),
        closeCode.unavailable,
        refusal.message,
      );
    }
    if (why !== this.drained) this.#state.proposals.forget();
  }
}
