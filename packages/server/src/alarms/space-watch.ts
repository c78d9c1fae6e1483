/**
 * Below a reserve of disk space, the member refuses writes that grow, because it would have to end
 * on a full disk.
 */
import type { DiskUse } from "../disk/disk-use.ts";

const reserveBytes = 268_435_456;
const reserveShare = 0.05;
/** Refusal ends at this multiple of the reserve, so that it does not flicker. */
const relief = 1.1;
const lookMs = 1_000;

export class SpaceWatch {
  readonly #use: () => DiskUse;
  readonly #reserve: number | null;
  readonly #onChange: (
    isPressed: boolean,
    use: DiskUse & { readonly reserveBytes: number },
  ) => void;
  readonly #timer: NodeJS.Timeout;
  isPressed = false;

  constructor(
    use: () => DiskUse,
    reserve: number | null,
    onChange: (isPressed: boolean, use: DiskUse & { reserveBytes: number }) => void,
  ) {
    this.#use = use;
    this.#reserve = reserve;
    this.#onChange = onChange;
    this.#timer = setInterval(() => this.#checkSpace(), lookMs);
    this.#timer.unref();
    this.#checkSpace();
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  #checkSpace(): void {
    const use = this.#use();
    const reserve = this.#reserve ?? Math.min(reserveBytes, use.totalBytes * reserveShare);
    const isPressed = use.freeBytes < (this.isPressed ? reserve * relief : reserve);
    if (isPressed === this.isPressed) return;
    this.isPressed = isPressed;
    this.#onChange(isPressed, { ...use, reserveBytes: Math.round(reserve) });
  }
}
