/**
 * Notices that this member's data directory has vanished. The member then keeps running, because
 * its memory may have the only copy of the tree.
 *
 * Invariant: until the files are back, it serves only readers, and takes its snapshots from memory.
 */
import type { Disk } from "@copse/log";
import type { Trace } from "./trace.ts";

/** Anyone may read it, so it has no path. */
export const dataLossText =
  "the data directory was deleted or replaced, so this member accepts no writes";

export class DataLoss {
  readonly #disk: Pick<Disk, "isLost">;
  readonly #trace: Trace | null;
  /** As of the last look. */
  hasHappened = false;

  constructor(disk: Pick<Disk, "isLost">, trace: Trace | null) {
    this.#disk = disk;
    this.#trace = trace;
  }

  look(): boolean {
    const isLost = this.#disk.isLost?.() === true;
    if (isLost !== this.hasHappened) {
      this.hasHappened = isLost;
      this.#trace?.tell({ kind: isLost ? "data-lost" : "data-back" });
    }
    return this.hasHappened;
  }
}
