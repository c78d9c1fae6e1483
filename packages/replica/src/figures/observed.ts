/** A member's figures now and in the last hour. */

import type { MemberSample, MemberStats } from "@copse/protocol";
import { type DataLoss, dataLossText } from "../data-loss.ts";
import type { Engine } from "../engine.ts";
import type { Peers } from "../ensemble/peers.ts";
import type { Replacements } from "../ensemble/replacements.ts";
import type { Coordinator } from "../order/coordinator.ts";
import { behindMsMax } from "../order/lag.ts";
import type { Paces } from "../pace/paces.ts";
import type { VanishedServers } from "../peers/vanished.ts";
import type { Clock } from "../ports.ts";
import { BudgetCensus } from "./budget-census.ts";
import type { BudgetSources } from "./budget-uses.ts";
import { FigureHistory, sampleEveryMs } from "./figure-history.ts";
import { type FigureSources, type Figures, figuresOf, statsOf } from "./figures.ts";
import { OwnerCensus } from "./owner-census.ts";
import { Stalls } from "./stalls.ts";
import { type LateJobs, lateJobsOf } from "./troubled-groups.ts";
import { type WorkFigures, workFigures, workQueuesOf } from "./work.ts";

export interface ObservedState {
  readonly counted: FigureSources & BudgetSources;
  readonly dataLoss: Pick<DataLoss, "hasHappened">;
  readonly clock: Clock;
  readonly order: Pick<Engine, "committed" | "lastIndex" | "syncTimes" | "relayed">;
  readonly member: string;
  readonly coordinator: Coordinator;
  readonly peers: Pick<Peers, "linked">;
  readonly paces: Pick<Paces, "shown">;
  readonly ensemble: { readonly limping: string | null };
  readonly outside?: string | undefined;
  readonly vanished: Pick<VanishedServers, "alerts">;
  readonly replacements: Pick<Replacements, "alerts"> | null;
  readonly comparison: { readonly hashedPercent: number | null };
  readonly roster: { readonly role: string; readonly cluster: string };
}

export class Observations {
  readonly budgets: BudgetCensus;
  readonly #state: ObservedState;
  readonly #history: FigureHistory;
  readonly #census: OwnerCensus;
  readonly #stalls: Stalls;
  #behindMs = 0;
  #firstTickAt: number | undefined;
  #committed: { readonly index: number; readonly at: number } = { index: 0, at: 0 };

  constructor(state: ObservedState) {
    this.#state = state;
    this.budgets = new BudgetCensus(state.counted);
    this.#stalls = new Stalls(state.member);
    this.#history = new FigureHistory(state.counted.tally);
    this.#census = new OwnerCensus(state.counted.tree);
  }

  /** The state's time. */
  get time(): number {
    const { tree, time } = this.#state.counted;
    return Math.max(tree.time, time.peek());
  }

  /** Up to date. */
  owners(): OwnerCensus {
    this.#census.look(this.#state.counted.time.peek());
    return this.#census;
  }

  /** Apart from `figures`, because it visits queues. */
  get work(): WorkFigures {
    const { tree, time } = this.#state.counted;
    return workFigures(tree, this.#census, time.peek());
  }

  lateJobs(mayRead: (path: string) => boolean): readonly LateJobs[] {
    const [{ tree }, now] = [this.#state.counted, this.time];
    return lateJobsOf(tree, workQueuesOf(tree, now), mayRead, now);
  }

  stats(): MemberStats {
    const { member, coordinator, roster, order, counted } = this.#state;
    const own = { member, role: roster.role, leader: coordinator.member, term: coordinator.term };
    const stats = statsOf(this.figures, own, {
      committed: order.committed,
      snapshotTime: counted.snapshots.newestTime,
      syncMsP99: order.syncTimes.p99(),
    });
    const follows = order.relayed.stats;
    const paces = this.#state.paces.shown;
    const { limping } = this.#state.ensemble;
    const { hashedPercent } = this.#state.comparison;
    const stalls = this.#stalls.shown;
    const { refusedClients } = counted.tally;
    const alerts = [
      ...counted.tally.faults(),
      ...counted.tally.alerts,
      ...this.#state.vanished.alerts,
      ...(this.#state.replacements?.alerts ?? []),
    ];
    const orderFault = this.#state.outside === undefined ? null : order.relayed.waitsFor;
    refusedClients.findFolder(counted.tree);
    const nearlyFull = this.budgets.nearlyFull();
    const behindMs = Math.round(this.#behindMs);
    return {
      ...stats,
      cluster: roster.cluster,
      ...(stalls.length === 0 ? {} : { stalls }),
      floods: refusedClients.floods,
      refused: refusedClients.shown,
      ...(nearlyFull.length === 0 ? {} : { nearlyFull }),
      ...(alerts.length === 0 ? {} : { alerts }),
      ...(behindMs > behindMsMax ? { behindMs } : {}),
      ...(paces.length === 0 ? {} : { paces }),
      ...(limping === null ? {} : { limping }),
      ...(this.#state.dataLoss.hasHappened && { dataLoss: dataLossText }),
      ...(hashedPercent === null ? {} : { hashedPercent }),
      ...(orderFault === null ? {} : { orderFault }),
      ...(follows === null ? {} : { follows }),
    };
  }

  get figures(): Figures {
    const { counted, ensemble, member } = this.#state;
    const isSlow =
      ensemble.limping !== null || this.#stalls.shown.some((one) => one.member === member);
    return { ...figuresOf(counted), stalledMs: this.stalledMs, isSlow };
  }

  /**
   * Milliseconds for which writes have been unconfirmed: those with a waiting client and, on the
   * leader, all in its log.
   */
  get stalledMs(): number {
    const { order, coordinator, clock, counted } = this.#state;
    const isStuck = coordinator.isHere && order.lastIndex > order.committed;
    const uncommittedMs = isStuck ? clock.now() - this.#committed.at : 0;
    return Math.max(counted.proposals.stalledMs, uncommittedMs, order.relayed.stalledMs);
  }

  history(after: number): { readonly everyMs: number; readonly samples: readonly MemberSample[] } {
    return { everyMs: sampleEveryMs, samples: this.#history.after(after) };
  }

  /** @param behindMs infinite until this member has caught up once */
  tick(behindMs: number): void {
    const { clock, order, counted } = this.#state;
    this.#firstTickAt ??= clock.now();
    this.#behindMs = Math.min(behindMs, clock.now() - this.#firstTickAt);
    const { committed: index, lastIndex } = order;
    if (index !== this.#committed.index || lastIndex === index)
      this.#committed = { index, at: clock.now() };
    this.#stalls.tick(clock.now(), this.#state.peers.linked);
    counted.tally.refusedClients.tick(clock.now());
    counted.tally.refusedClients.findFolder(counted.tree);
    this.budgets.tick(clock.now());
    this.#census.tick(this.#state.counted.time.peek());
    if (this.#history.isDue(clock.now()))
      this.#history.note(this.figures, clock.now(), clock.wall());
  }
}
