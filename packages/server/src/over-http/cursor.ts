/**
 * The cursors of `?after` (SPEC.md, N9): the version that a client has, and a slot of time. Clients
 * with one version share a URL, so a cache can merge their requests.
 *
 * Invariant: the next cursor has a later version or a later slot. Otherwise a client could circle
 * between answers that a cache has kept.
 */
import type { Stat } from "@copse/protocol";
import { validatorOf } from "./conditions.ts";

const slotMs = 20_000;
/** Longer than a slot, so that a cursor from a clock that is ahead falls back into step. */
const waitMsMax = 25_000;
const form = /^(?:((\d{1,16})-[\da-z]{0,11})\.(\d{1,12})(?:\.\d{1,9})?)?$/;

/** The empty text is a cursor too. */
export function isCursor(text: string): boolean {
  return form.test(text);
}

export function presentSlot(): number {
  return Math.floor(Date.now() / slotMs);
}

export class ZnodeCursor {
  readonly text: string;
  /** The client has seen this txn. */
  readonly zxid: number;
  readonly #tag: string;
  readonly #slot: number;

  /** @param text for which `isCursor` holds */
  constructor(text: string) {
    const parts = form.exec(text)!;
    this.text = text;
    this.#tag = parts[1] ?? "";
    this.zxid = Number(parts[2] ?? 0);
    this.#slot = Number(parts[3] ?? 0);
  }

  /** Until the end of its slot. */
  get waitMs(): number {
    return Math.max(0, Math.min(waitMsMax, (this.#slot + 1) * slotMs - Date.now()));
  }

  /** @param stat null for a missing znode */
  names(stat: Stat | null): boolean {
    return stat === null ? this.#tag.endsWith("-") : this.#tag === validatorOf(stat).tag;
  }

  /** @param zxid of the state that `stat` is from */
  next(stat: Stat | null, zxid: number): string {
    const tag = stat === null ? `${zxid}-` : validatorOf(stat).tag;
    if (this.names(stat)) return `${tag}.${Math.max(presentSlot(), this.#slot + 1)}`;
    const isRestored = this.text !== "" && (stat?.mzxid ?? zxid) <= this.zxid;
    return `${tag}.${Math.max(presentSlot(), this.#slot) + (isRestored ? 1 : 0)}`;
  }
}
