/**
 * Moves the lead to the voter that commits fastest, and away from a disk that hangs.
 *
 * Invariants:
 * - Equal members cause no hand-over. A busy leader is not compared, because its load would move
 *   with the lead.
 * - The whole hub hands over for speed at most once in `calmMs`.
 * - A leader that an operator chose stays, unless its disk hangs or, after `calmMs`, it is remote.
 */
import type { Tree, Txn, TxnResult } from "@copse/tree";
import type { Engine } from "../engine.ts";
import type { Peers } from "../ensemble/peers.ts";
import type { Coordinator } from "../order/coordinator.ts";
import type { StateTime } from "../order/state-time.ts";
import type { Clock } from "../ports.ts";
import type { Trace } from "../trace.ts";
import { diskHangsMs, diskLateMs, lastingMs, remoteMs, roundedMs } from "./pace.ts";
import type { Paces } from "./paces.ts";

/** Another voter is faster only by both of these. */
const gainFactorMin = 2;
const gainMsMin = 10;
const calmMs = 600_000;
/** A hand-over that has not happened within this time has failed. */
const attemptMs = 5_000;

export interface PlacementState {
  readonly member: string;
  readonly toleratesSlowMembers?: boolean;
  readonly tree: Pick<Tree, "ensemble" | "time">;
  readonly time: Pick<StateTime, "peek">;
  readonly clock: Pick<Clock, "now">;
  readonly order: Pick<Engine, "unsynced" | "isCaughtUp" | "handOver">;
  readonly coordinator: Pick<Coordinator, "isHere">;
  readonly peers: Pick<Peers, "handedOverAt">;
  readonly paces: Paces;
  readonly trace: Trace | null;
}

export class Placement {
  readonly #state: PlacementState;
  /** Since when each voter has been faster than this leader, without a break. */
  #fasterSince: Map<string, number> = new Map();
  #triedAt = Number.NEGATIVE_INFINITY;
  /** The member that an operator named, until another one leads. */
  #chosen: string | null = null;

  constructor(state: PlacementState) {
    this.#state = state;
  }

  applied(txn: Txn, { outcome }: TxnResult): void {
    const { tree } = this.#state;
    if (txn.kind === "configure") {
      const { leader, nextLeader = leader } = tree.ensemble;
      if (nextLeader !== this.#chosen) this.#chosen = null;
    } else if (txn.kind === "write" && txn.write.op === "reconfig" && outcome === "done") {
      if (txn.write.lead === null) return;
      this.#chosen = txn.write.lead;
      this.#noteHandOver(tree.time);
    }
  }

  look(): void {
    const { clock, coordinator, order, time } = this.#state;
    const isTrying = clock.now() - this.#triedAt < attemptMs;
    if (isTrying && !coordinator.isHere) this.#noteHandOver(time.peek());
    if (isTrying || !coordinator.isHere || order.unsynced === null)
      return this.#fasterSince.clear();
    const { stalledMs, isFull } = order.unsynced;
    // At the limit of unsynced entries, all writes of the hub wait.
    if (stalledMs >= (isFull ? diskLateMs : diskHangsMs)) this.#leaveDisk(stalledMs);
    else this.#seekSpeed();
  }

  #leaveDisk(stalledMs: number): void {
    const { paces, trace } = this.#state;
    // If all disks are this slow, another may have just answered without being any better.
    const faster = paces.healthy.filter((id) => paces.commitMs(id) <= stalledMs / gainFactorMin);
    const to = this.#handOver(faster);
    if (to !== null) trace?.tell({ kind: "hand-over-for-disk", to, ms: Math.round(stalledMs) });
  }

  #seekSpeed(): void {
    const { member, paces, clock, trace } = this.#state;
    if (!this.#maySeek) return this.#fasterSince.clear();
    const now = clock.now();
    const ownMs = paces.commitMs(member);
    const neededMs = Math.min(ownMs / gainFactorMin, ownMs - gainMsMin);
    const faster = paces.healthy.filter((id) => paces.commitMs(id) <= neededMs);
    this.#fasterSince = new Map(faster.map((id) => [id, this.#fasterSince.get(id) ?? now]));
    const to = this.#handOver(faster.filter((id) => now - this.#fasterSince.get(id)! >= lastingMs));
    if (to === null) return;
    trace?.tell({
      kind: "hand-over-for-speed",
      to,
      commitMs: roundedMs(ownMs),
      expectedMs: roundedMs(paces.commitMs(to)),
    });
  }

  get #maySeek(): boolean {
    const { member, paces, peers, time, tree, toleratesSlowMembers = false } = this.#state;
    const { nextLeader, migration } = tree.ensemble;
    if (toleratesSlowMembers || nextLeader !== undefined || migration !== undefined) return false;
    if (this.#chosen === member && paces.distanceMs(member) < remoteMs) return false;
    return time.peek() - peers.handedOverAt >= calmMs && paces.of(member)?.isBusy === false;
  }

  /** Returns the successor: the fastest of these voters that has caught up. */
  #handOver(among: readonly string[]): string | null {
    const { order, paces, clock } = this.#state;
    const to = among
      .filter((id) => order.isCaughtUp(Number(id)))
      .sort((a, b) => paces.commitMs(a) - paces.commitMs(b))[0];
    if (to === undefined) return null;
    this.#triedAt = clock.now();
    order.handOver([Number(to)]);
    return to;
  }

  #noteHandOver(time: number): void {
    const { peers } = this.#state;
    peers.handedOverAt = Math.max(peers.handedOverAt, Math.floor(time));
  }
}
