/**
 * The stalls of the last minute: this member's own pauses, and the silences of its peers. A member
 * that stalls can't answer for itself at that moment, and looks healthy in between.
 *
 * Invariants: a restart is no stall, and no peer is blamed for a time in which this member paused.
 */
import type { ShownStalls } from "@copse/protocol";
import type { Peer } from "../peers/peer-facts.ts";

/** Ticks and statuses come four times a second. */
const gapMsMin = 750;
const rememberedMs = 60_000;
/** Fewer or shorter stalls are normal, as for a garbage collection or a snapshot. */
const countMin = 3;
const totalMsMin = 5_000;

interface SignOfLife {
  /** On its sender's clock, which begins again at a restart. */
  readonly sent: number;
  readonly at: number;
}

export class Stalls {
  readonly #member: string;
  readonly #lastSigns: Map<string, SignOfLife> = new Map();
  #stalls: { readonly member: string; readonly ms: number; readonly endedAt: number }[] = [];
  #resumedAt = 0;

  constructor(member: string) {
    this.#member = member;
  }

  get shown(): readonly ShownStalls[] {
    return [...this.#lastSigns.keys()].flatMap((member) => {
      const times = this.#stalls.filter((stall) => stall.member === member).map(({ ms }) => ms);
      if (times.length < countMin || times.reduce((sum, ms) => sum + ms) < totalMsMin) return [];
      return [{ member, count: times.length, longestMs: Math.round(Math.max(...times)) }];
    });
  }

  tick(now: number, linked: ReadonlyMap<string, Peer>): void {
    if (this.#note(this.#member, { sent: now, at: now })) this.#resumedAt = now;
    for (const [member, { sent, heardAt, pace }] of linked)
      if (pace !== null) this.#note(member, { sent, at: heardAt / 1_000 });
    this.#stalls = this.#stalls.filter(({ endedAt }) => now - endedAt < rememberedMs);
    for (const [member, { at }] of this.#lastSigns)
      if (now - at > rememberedMs) this.#lastSigns.delete(member);
  }

  /** Returns true if the sign ends a stall. */
  #note(member: string, sign: SignOfLife): boolean {
    const last = this.#lastSigns.get(member);
    this.#lastSigns.set(member, sign);
    if (last === undefined || sign.sent < last.sent) return false;
    const ms = sign.at - Math.max(last.at, this.#resumedAt);
    if (ms >= gapMsMin) this.#stalls.push({ member, ms, endedAt: sign.at });
    return ms >= gapMsMin;
  }
}
