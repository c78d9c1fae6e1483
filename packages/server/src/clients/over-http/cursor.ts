/**
 * The cursors of `?after` (SPEC.md, N9): the version that a client has, and a slot of time. Clients
 * with one version share a URL, so a cache can merge their requests.
 *
 * Invariant: the next cursor has a later version or a later slot. Otherwise a client could circle
 * between answers that a cache has kept.
 */
import type { Stat } from "@copse/protocol";
import type { Clock } from "@copse/replica";
import { validatorOf } from "./conditions.ts";

const slotMs = 20_000;
/** Longer than a slot, so that a cursor from a clock that is ahead falls back into step. */
const waitMsMax = 25_000;
const form = /^(?:((\d{1,16})-[\da-z]{0,11})\.(\d{1,12})(?:\.\d{1,9})?)?$/;

/** The empty text is a cursor too. */
export function isCursor(text: string): boolean {
  return form.test(text);
}

export function presentSlot(clock: Clock): number {
  return Math.floor(clock.wall() / slotMs);
}

export class ZnodeCursor {
  readonly text: string;
  /** The client has seen this txn. */
  readonly zxid: number;
  readonly #tag: string;
  readonly #slot: number;
  readonly #clock: Clock;

  /** @param text for which `isCursor` holds */
  constructor(text: string, clock: Clock) {
    const parts = form.exec(text)!;
    this.text = text;
    this.#clock = clock;
    this.#tag = parts[1] ?? "";
    this.zxid = Number(parts[2] ?? 0);
    this.#slot = Number(parts[3] ?? 0);
  }

  /** Until the end of its slot. */
  get waitMs(): number {
    return Math.max(0, Math.min(waitMsMax, (this.#slot + 1) * slotMs - this.#clock.wall()));
  }

  /** @param stat null for a missing znode */
  names(stat: Stat | null): boolean {
    return stat === null ? this.#tag.endsWith("-") : this.#tag === validatorOf(stat).tag;
  }

  /** @param zxid of the state that `stat` is from */
  next(stat: Stat | null, zxid: number): string {
    const tag = stat === null ? `${zxid}-` : validatorOf(stat).tag;
    const present = presentSlot(this.#clock);
    if (this.names(stat)) return `${tag}.${Math.max(present, this.#slot + 1)}`;
    const isRestored = this.text !== "" && (stat?.mzxid ?? zxid) <= this.zxid;
    return `${tag}.${Math.max(present, this.#slot) + (isRestored ? 1 : 0)}`;
  }
}
