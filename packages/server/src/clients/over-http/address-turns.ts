/**
 * Lets addresses take turns at the GETs that no budget counts (SPEC.md, N11).
 *
 * Node accepts one connection in each turn of its event loop. If every turn answered hundreds of
 * connections of one address, new visitors would wait seconds in the kernel's backlog.
 *
 * Invariant: a request is only delayed, never refused, so a large office gets all its answers.
 */
import { accountKey } from "@copse/replica";
import type { RequestClock } from "./ports.ts";

/** Requests of one address in a turn of the event loop. */
const perTurnMax = 8;
/** Waiting requests of all addresses. Further requests are answered at once. */
const waitingMax = 16_384;

interface AddressLane {
  /** In this turn. */
  admitted: number;
  readonly waiting: (() => void)[];
}

export class AddressTurns {
  readonly #clock: Pick<RequestClock, "afterTurn">;
  /** The next turn is scheduled exactly while this is not empty. */
  readonly #lanes: Map<string, AddressLane> = new Map();
  #waiting = 0;

  constructor(clock: Pick<RequestClock, "afterTurn">) {
    this.#clock = clock;
  }

  /** Returns null if the request may be answered now, and otherwise a promise for its turn. */
  enter(address: string): Promise<void> | null {
    if (this.#lanes.size === 0) this.#clock.afterTurn(() => this.#beginTurn());
    const key = accountKey(address);
    const lane = this.#lanes.get(key) ?? { admitted: 0, waiting: [] };
    this.#lanes.set(key, lane);
    if (lane.admitted < perTurnMax || this.#waiting >= waitingMax) {
      lane.admitted++;
      return null;
    }
    this.#waiting++;
    return new Promise((resolve) => lane.waiting.push(resolve));
  }

  #beginTurn(): void {
    for (const [key, lane] of this.#lanes) {
      const due = lane.waiting.splice(0, perTurnMax);
      lane.admitted = due.length;
      this.#waiting -= due.length;
      if (due.length === 0) this.#lanes.delete(key);
      for (const admit of due) admit();
    }
    if (this.#lanes.size > 0) this.#clock.afterTurn(() => this.#beginTurn());
  }
}
