/**
 * Moves the running ensemble to another ordering engine. After the entry of `reconfig`, no txn
 * changes the state, and the coordinator copies it to the other engine. A second entry confirms the
 * copy, and each member that applies it switches; or that entry cancels the move.
 *
 * Invariants:
 * - Only the log of this engine decides, so all members switch or none does.
 * - This engine acknowledges no write after the switch.
 * - A copy counts only for the move that it was made for, because writes may come between two
 *   moves.
 */

import type { SnapshotReading } from "@copse/log";
import { type EngineName, type Reconfig, type Refusal, refuse } from "@copse/protocol";
import { isStaying, type Migration as Moving, type Tree } from "@copse/tree";
import { txnFormat } from "@copse/tree/internal";
import type { Coordinator } from "../order/coordinator.ts";
import type { Proposals } from "../order/proposals.ts";
import type { Migrator } from "../ports.ts";
import type { Trace } from "../trace.ts";
import type { Roster } from "./roster.ts";

export interface MigrationState {
  readonly tree: Tree;
  readonly coordinator: Coordinator;
  readonly proposals: Proposals;
  readonly roster: Pick<Roster, "factsOf">;
  readonly live: { open(): SnapshotReading };
  readonly trace: Trace | null;
  readonly migrator: Migrator | null;
  /** Runs a function in a turn of the loop. */
  readonly defer: (run: () => void) => void;
  /** Absent if the members order themselves. */
  readonly outside?: EngineName;
  readonly isEdge?: boolean;
}

/** A copy for one move: writes may come between two. */
interface Copy {
  readonly term: number;
  readonly version: number;
}

export class EngineMove {
  readonly #state: MigrationState;
  #seen: Moving | undefined;
  #copy: Copy | null = null;

  constructor(state: MigrationState) {
    this.#state = state;
  }

  get #moving(): Moving | undefined {
    const { tree, outside = "raft" } = this.#state;
    const { migration } = tree.ensemble;
    return migration?.to === outside ? undefined : migration;
  }

  /** True if the ensemble has left for good: this member's state is old. */
  get hasLeft(): boolean {
    return this.#moving?.ticket !== undefined;
  }

  refusal({ order, add, remove, drain, undrain, lead }: Reconfig): Refusal | null {
    if (order !== null) return this.#moveRefusal(order);
    const { outside, roster, tree } = this.#state;
    // The table keeps a stopped member of an older build until it is removed.
    const isStopped = (id: string): boolean =>
      roster.factsOf(id) === undefined && tree.ensemble.members.some((row) => row.id === id);
    const hasOthers = add.length + drain.length + undrain.length > 0 || lead !== null;
    const onlyForgets = !hasOthers && remove.length > 0 && remove.every(isStopped);
    return outside === undefined || onlyForgets ? null : fixedByEngine;
  }

  #moveRefusal(to: EngineName): Refusal | null {
    const { tree, roster, migrator, outside = "raft" } = this.#state;
    if (to === outside) return refuse("BAD_ARGUMENTS", `order: the ensemble already uses ${to}`);
    const ids = tree.ensemble.members.filter(isStaying).map(({ id }) => id);
    const known = migrator?.members ?? ids;
    // An external engine lists only running members; the setting `peers` has all that must move.
    const requiredIds = outside === "raft" ? ids : [...ids, ...known];
    const unable = requiredIds.find((id) => roster.factsOf(id)?.canMoveTo !== to);
    if (unable !== undefined && this.#state.isEdge === true)
      return refuse("BAD_ARGUMENTS", "order: an edge can't check the members: connect to a member");
    if (unable !== undefined)
      return refuse(
        "BAD_ARGUMENTS",
        `order: member ${unable} is down, or was not started with the settings of both engines`,
      );
    if (known.length === ids.length && ids.every((id) => known.includes(id))) return null;
    return refuse(
      "BAD_ARGUMENTS",
      `order: \`peers\` names ${known.join(", ")}, and the members are ${ids.join(", ")}`,
    );
  }

  look(): void {
    const moving = this.#moving;
    const { trace, migrator, live } = this.#state;
    const isNews = moving !== this.#seen;
    const before = this.#seen;
    this.#seen = moving;
    if (moving === undefined) {
      if (isNews) trace?.tell({ kind: "move-failed", to: before!.to });
      this.#copy = null;
      return;
    }
    const { to, ticket } = moving;
    if (ticket === undefined) {
      if (isNews) trace?.tell({ kind: "moving", to });
      return this.#prepare(to);
    }
    if (!isNews) return;
    trace?.tell({ kind: "moved", to });
    migrator?.leave(ticket, live.open());
  }

  #prepare(to: EngineName): void {
    const { tree, coordinator, migrator, live, defer } = this.#state;
    const { term } = coordinator;
    const { version } = tree.ensemble;
    const isBegun = this.#copy?.term === term && this.#copy.version === version;
    if (!coordinator.isHere || isBegun) return;
    const copy = { term, version };
    this.#copy = copy;
    if (migrator?.to !== to) return this.#decide(copy, null);
    migrator.prepare(live.open(), (ticket) => defer(() => this.#decide(copy, ticket)));
  }

  #decide(copy: Copy, ticket: string | null): void {
    const { tree, proposals, coordinator } = this.#state;
    const { migration, ...table } = tree.ensemble;
    const { term } = coordinator;
    if (migration === undefined || migration.ticket !== undefined) return;
    if (copy.term !== term || copy.version !== table.version) return;
    // Members with a log of their own will have new data directories.
    const members = migration.to === "raft" ? [] : table.members;
    const decided =
      ticket === null ? table : { ...table, members, migration: { ...migration, ticket } };
    proposals.add(
      { kind: "configure", table: decided, limits: tree.limits, format: txnFormat.migrations },
      () => {},
      () => coordinator.isHereIn(term),
    );
  }
}

const fixedByEngine = refuse(
  "UNIMPLEMENTED",
  "with etcd, the members are the running processes: start or stop one instead",
);
