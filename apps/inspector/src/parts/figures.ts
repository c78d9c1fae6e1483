/** The figures of the last hour. The member keeps them, so they are available after an incident. */
import type { MemberSample, MemberStats } from "@copse/client";
import type { Model } from "../model/model.ts";

const samplesMax = 360;

export class FigurePoller {
  readonly #model: Model;
  #samples: readonly MemberSample[] = [];
  #member = "";

  constructor(model: Model) {
    this.#model = model;
  }

  /** Oldest first. */
  get samples(): readonly MemberSample[] {
    return this.#samples;
  }

  async look(): Promise<MemberStats> {
    const last = this.#samples[this.#samples.length - 1];
    const { stats, history } = await this.#model.copse.recent({ history: last?.time ?? 0 });
    if (stats.member !== this.#member && this.#member !== "") {
      this.#member = "";
      this.#samples = [];
      return this.look();
    }
    this.#member = stats.member;
    const fresh = history?.samples ?? [];
    if (fresh.length > 0) this.#samples = [...this.#samples, ...fresh].slice(-samplesMax);
    return stats;
  }
}
