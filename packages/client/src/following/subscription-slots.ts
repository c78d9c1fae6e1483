/**
 * Shares the subscriptions that a hub allows one connection among more paths than that. The hub
 * announces no limit for anonymous clients, so the first refusal teaches it.
 *
 * Invariants:
 * - The path that was used longest ago gives up its slot, but only after the hub has answered it.
 * - No slot changes hands without a connection, because the requests would pile up.
 */
import type { CopseError } from "../errors.ts";

export interface SlotClaim {
  /** Returns the functions that unsubscribe. */
  readonly subscribe: () => readonly (() => void)[];
  /** Its slot has gone to another path. */
  readonly displaced: () => void;
}

interface TakenSlot {
  /** The slots that were taken when it was requested. */
  readonly others: number;
  stops: readonly (() => void)[];
  isAnswered: boolean;
}

export class SubscriptionSlots {
  readonly #isConnected: () => boolean;
  /** In the order of their last use. */
  readonly #taken: Map<SlotClaim, TakenSlot> = new Map();
  readonly #waiting: Set<SlotClaim> = new Set();
  #slots: number = Number.POSITIVE_INFINITY;

  constructor(isConnected: () => boolean) {
    this.#isConnected = isConnected;
  }

  /** Subscribes as soon as there is a slot, or marks the claim's slot as the newest. */
  use(claim: SlotClaim): void {
    const slot = this.#taken.get(claim);
    this.#taken.delete(claim);
    if (slot === undefined) this.#waiting.add(claim);
    else this.#taken.set(claim, slot);
    this.assign();
  }

  release(claim: SlotClaim): void {
    this.#waiting.delete(claim);
    for (const stop of this.#taken.get(claim)?.stops ?? []) stop();
    this.#taken.delete(claim);
  }

  answered(claim: SlotClaim): void {
    const slot = this.#taken.get(claim);
    if (slot !== undefined) slot.isAnswered = true;
    this.assign();
  }

  /** Returns true if the connection's limit is the cause. The claim then waits for a slot. */
  refused(claim: SlotClaim, { message }: CopseError): boolean {
    const limit = /^\w+: the connection may have at most (\d+) subscriptions/.exec(message)?.[1];
    // The program may have subscriptions of its own on this connection.
    const slots = Math.min(Number(limit ?? 0), this.#taken.get(claim)?.others ?? 0);
    if (slots === 0) return false;
    this.#slots = Math.min(this.#slots, slots);
    this.release(claim);
    this.use(claim);
    return true;
  }

  assign(): void {
    for (const claim of this.#waiting) {
      if (!this.#makeRoom()) return;
      this.#waiting.delete(claim);
      const slot: TakenSlot = { others: this.#taken.size, stops: [], isAnswered: false };
      this.#taken.set(claim, slot);
      slot.stops = claim.subscribe();
    }
  }

  #makeRoom(): boolean {
    for (const [claim, { isAnswered }] of this.#taken) {
      if (this.#taken.size < this.#slots || !this.#isConnected()) break;
      if (!isAnswered) continue;
      this.release(claim);
      claim.displaced();
    }
    return this.#taken.size < this.#slots;
  }
}
