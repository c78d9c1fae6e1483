/**
 * A fingerprint of the whole state, to compare members.
 *
 * Invariant: it is computed from the lines of the snapshot. So it covers exactly what a snapshot
 * contains, and a state that was loaded from one has the digest of the original.
 */
import { fingerprint } from "@copse/protocol";
import { SnapshotWriter } from "./snapshot.ts";
import type { Tree } from "./tree.ts";

/** UTF-16 units, for about a millisecond. */
const stepUnits = 65_536;

export class DigestReader {
  readonly #writer: SnapshotWriter;
  readonly #linesAbout: number;
  #lines = 0;
  #chain = 0;

  constructor(tree: Tree) {
    this.#writer = new SnapshotWriter(tree);
    this.#linesAbout = 1 + tree.root.descendants + tree.sessions.size + tree.history.count;
  }

  /** An estimate of the progress, from 0 to 99. */
  get percent(): number {
    return Math.min(99, Math.floor((100 * this.#lines) / this.#linesAbout));
  }

  /** Returns null until the last step. */
  step(): string | null {
    const piece = this.#writer.piece(stepUnits);
    if (piece === null) {
      this.close();
      return this.#chain.toString(36);
    }
    const lines = piece.split("\n");
    this.#lines += lines.length;
    for (const line of lines) this.#chain = fingerprint(`${this.#chain} ${line}`);
    return null;
  }

  close(): void {
    this.#writer.close();
  }
}

export function digestOf(tree: Tree): string {
  const reader = new DigestReader(tree);
  for (;;) {
    const digest = reader.step();
    if (digest !== null) return digest;
  }
}
