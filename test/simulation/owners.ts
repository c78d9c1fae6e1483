/** Workers own keys while faults happen: no key has two owners, and in the end each has one. */
import { type Copse, isCopseError } from "@copse/client";
import { own } from "@copse/recipes/own";
import { violate } from "./checkers/invariants.ts";

export interface OwnersHost {
  isOver(): boolean;
  now(): number;
  pause(least: number, most: number): Promise<void>;
  chance(share: number): boolean;
  /** Returns a function that ends the holding. */
  grant(name: string, held: { signal: AbortSignal; token: number }): () => void;
  fail(error: unknown): void;
}

const partitions = 7;
/** Sessions of lost workers expire first, which a new coordinator counts from its start. */
const settledMsMax = 40_000;

export class Owners {
  readonly #host: OwnersHost;
  readonly #running: Map<string, AbortSignal> = new Map();
  #workers = 0;
  #settled: Promise<void> | undefined;
  #hasLeft = false;

  constructor(host: OwnersHost) {
    this.#host = host;
  }

  async work(copse: Copse): Promise<void> {
    const host = this.#host;
    const isLeaving = this.#workers++ === 0;
    const onError = (error: unknown): void => void (isCopseError(error) || host.fail(error));
    const start = () =>
      own(copse, "/owned", { partitions, onError }, async (key, held) => {
        const leave = host.grant(`the key ${key}`, held);
        this.#running.set(key, held.signal);
        await new Promise((resolve) => held.signal.addEventListener("abort", resolve));
        await host.pause(1, 100);
        leave();
      });
    let worker = start();
    while (!host.isOver()) {
      await host.pause(500, 3_000);
      if (!host.chance(0.2)) continue;
      await worker.close();
      worker = start();
    }
    // One leaves for good when all is calm, and the others must take its keys.
    await this.#allOwned(() => !isLeaving || worker.keys.get().length > 0);
    if (isLeaving) {
      await worker.close();
      this.#hasLeft = true;
    }
    this.#settled ??= this.#allOwned(() => this.#hasLeft);
    await this.#settled;
    await worker.close();
  }

  async #allOwned(isReady: () => boolean): Promise<void> {
    const until = this.#host.now() + settledMsMax;
    const owned = (): number =>
      [...this.#running.values()].filter(({ aborted }) => !aborted).length;
    while (!isReady() || owned() < partitions) {
      if (this.#host.now() > until)
        violate("owners", `${owned()} of ${partitions} keys have an owner`);
      await this.#host.pause(200, 200);
    }
  }
}
