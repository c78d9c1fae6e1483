/**
 * The paces of all members: this member's own, and those in the last status of its peers.
 *
 * Invariant: a member without a recent pace is never healthy, so nothing moves to a member that is
 * silent.
 */
import type { MemberPace, ShownPace } from "@copse/protocol";
import type { Tree } from "@copse/tree";
import type { DataLoss } from "../data-loss.ts";
import type { Engine } from "../engine.ts";
import type { Peers } from "../ensemble/peers.ts";
import type { Clock } from "../ports.ts";
import type { Trace } from "../trace.ts";
import { diskLateMs, majorityMs, roundedMs, samplesKept } from "./pace.ts";
import { Starvation } from "./starvation.ts";

/** A pace is outdated after this time. Members send theirs four times a second. */
const outdatedMs = 2_000;
/** Above this share of time in turns, or this rate of the log, queues may explain a slow link. */
const busyShare = 1 / 3;
const busyBytesPerMs = 2_000;
/** Smaller differences between disks are noise. */
const diskNoiseMs = 1;
const never = Number.POSITIVE_INFINITY;

export interface PacesState {
  readonly member: string;
  readonly tree: Pick<Tree, "ensemble">;
  readonly dataLoss: Pick<DataLoss, "hasHappened">;
  readonly clock: Pick<Clock, "now" | "cpu">;
  readonly times: { readonly tickMs: number };
  readonly order: Pick<Engine, "members" | "syncTimes" | "unsynced" | "withholdOffers">;
  readonly peers: Pick<Peers, "linked" | "ownPace">;
  /** Totals since the start. */
  readonly load: () => { readonly busyMs: number; readonly logBytes: number };
  readonly trace: Trace | null;
}

export class Paces {
  readonly #state: PacesState;
  readonly #loads: (ReturnType<PacesState["load"]> & { readonly at: number })[] = [];
  readonly #starvation: Starvation;

  constructor(state: PacesState) {
    this.#state = state;
    this.#starvation = new Starvation(state.times.tickMs);
  }

  tick(now: number): void {
    const { clock, load } = this.#state;
    this.#starvation.tick(now, clock.cpu?.() ?? load().busyMs);
  }

  look(): void {
    const { member, order, peers, clock, trace } = this.#state;
    if (order.unsynced === null) return;
    const diskMs = order.syncTimes.recentMedian(clock.now());
    const diskStalledMs = Math.round(order.unsynced.stalledMs);
    const hasLostData = this.#state.dataLoss.hasHappened;
    if (diskStalledMs >= diskLateMs && !hasLostData)
      trace?.tell({ kind: "disk-stalled", ms: diskStalledMs });
    const pauseMs = this.#starvation.endPeriod();
    // A burst only ever adds time, so the shortest round trip is that of the link. A starved member
    // delays each round trip by its pause, so all members judge it as if its links were slow.
    const linksMs: Record<string, number> = {};
    for (const [id, { recentRttsUs }] of peers.linked)
      if (recentRttsUs.length > 0)
        linksMs[id] = roundedMs(Math.min(...recentRttsUs) / 1_000 + pauseMs);
    peers.ownPace = {
      diskMs: diskMs === null ? null : roundedMs(diskMs),
      // A lost disk counts for no majority, even while no write waits for it.
      diskStalledMs: Math.max(diskStalledMs, hasLostData ? diskLateMs : 0),
      linksMs,
      // A pause within a turn looks like work.
      isBusy: this.#noteLoad() && pauseMs === 0,
      ...(pauseMs > 0 && { pauseMs }),
    };
    // With an offer, a voter waits for its own disk. If that is slow, a notice is sooner.
    const slowMs = 2 * this.commitMs(member) + diskNoiseMs;
    order.withholdOffers(this.voters.filter((id) => this.#diskMs(id) > slowMs).map(Number));
  }

  get voters(): readonly string[] {
    return this.#state.order.members.voters.map(String);
  }

  of(id: string): MemberPace | null {
    const { member, peers } = this.#state;
    if (id === member) return peers.ownPace;
    return this.#ageMs(id) < outdatedMs ? (peers.linked.get(id)?.pace ?? null) : null;
  }

  /** The time of a commit if this voter led; infinite if it could not commit. */
  commitMs(leader: string): number {
    return majorityMs(this.voters.map((id) => this.#linkMs(leader, id) + this.#diskMs(id)));
  }

  /** The round trip from this voter to a majority. */
  distanceMs(from: string): number {
    return majorityMs(this.voters.map((id) => this.#linkMs(from, id)));
  }

  /** The other voters that could lead and serve clients. */
  get healthy(): readonly string[] {
    const { peers, tree } = this.#state;
    return this.voters.filter((id) => {
      const row = tree.ensemble.members.find((one) => one.id === id);
      const isInService = row?.role === "voter" && row.isDrained !== true;
      const canStore = peers.linked.get(id)?.isPressed === false && this.#diskMs(id) < never;
      return isInService && canStore && this.commitMs(id) < never;
    });
  }

  /** Lower is better. A voter that is not healthy is the last resort. */
  costAsLeader(id: string): number {
    return this.healthy.includes(id) ? this.commitMs(id) : Number.MAX_VALUE;
  }

  get shown(): readonly ShownPace[] {
    const { member, peers } = this.#state;
    return [member, ...peers.linked.keys()].flatMap((id) => {
      const pace = id === member ? peers.ownPace : peers.linked.get(id)!.pace;
      if (pace === null) return [];
      const ms = this.voters.includes(id) && this.#diskMs(id) < never ? this.commitMs(id) : never;
      const ageMs = id === member ? 0 : Math.round(this.#ageMs(id));
      return [{ member: id, ...pace, commitMs: ms < never ? roundedMs(ms) : null, ageMs }];
    });
  }

  #ageMs(id: string): number {
    const { peers, clock } = this.#state;
    return clock.now() - (peers.linked.get(id)?.heardAt ?? 0) / 1_000;
  }

  #linkMs(from: string, to: string): number {
    return from === to ? 0 : (this.of(from)?.linksMs[to] ?? never);
  }

  /** A disk that nobody has measured counts alike for every leader, as no time. */
  #diskMs(id: string): number {
    const pace = this.of(id);
    return (pace?.diskStalledMs ?? 0) >= diskLateMs ? never : (pace?.diskMs ?? 0);
  }

  /** Returns true if this member was busy while it measured its links. */
  #noteLoad(): boolean {
    const newest = { ...this.#state.load(), at: this.#state.clock.now() };
    if (this.#loads.push(newest) > samplesKept) this.#loads.shift();
    const oldest = this.#loads[0]!;
    const ms = newest.at - oldest.at;
    return (
      newest.busyMs - oldest.busyMs > ms * busyShare ||
      newest.logBytes - oldest.logBytes > ms * busyBytesPerMs
    );
  }
}
