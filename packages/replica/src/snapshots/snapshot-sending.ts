/**
 * A snapshot on its way to a member that is too far behind.
 *
 * Invariants: at most `windowPieces` are unacknowledged. The receiver requests the next piece, so a
 * transfer continues after an interruption. The owner is told of its end exactly once.
 */
import type { SnapshotReading } from "@copse/log";
import type { Message } from "@copse/raft";
import type { PeerMessage } from "../peers/peer-message.ts";
import type { Clock } from "../ports.ts";

const windowPieces = 8;
/** Milliseconds of silence before the offer is repeated, and before the transfer is cancelled. */
const repeatMs = 1_000;
const silenceMsMax = 10_000;
/** Of a link. One frame may hold all pieces in flight. */
const slowestUnitsPerMs = 16;

export interface SnapshotSendingOptions {
  readonly reading: SnapshotReading;
  /** Consensus message that adds the snapshot to the receiver's log; null for an edge. */
  readonly message: Message | null;
  readonly clock: Clock;
  readonly send: (message: PeerMessage) => void;
  /** Runs a function in a turn of the loop. */
  readonly defer: (run: () => void) => void;
  readonly onEnd: (isTaken: boolean) => void;
  /** Called before `onEnd` if the file is damaged or gone. */
  readonly onUnreadable?: () => void;
}

export class SnapshotSending {
  readonly #options: SnapshotSendingOptions;
  /** Unacknowledged pieces by number. */
  readonly #pieces: Map<number, string> = new Map();
  #read = 0;
  #wanted = 0;
  #isReading = false;
  #total: number | null = null;
  #heardAt: number;
  #saidAt: number;
  #isOver = false;

  constructor(options: SnapshotSendingOptions) {
    this.#options = options;
    this.#heardAt = options.clock.now();
    this.#saidAt = this.#heardAt;
    this.#offer();
  }

  get index(): number {
    return this.#options.reading.place.index;
  }

  wanted(number: number): void {
    if (this.#isOver) return;
    if (number === -1) return this.end(true);
    // Pieces are read forward only. If the receiver lost earlier ones, silence ends the transfer
    // and another begins.
    if (number < this.#wanted) return;
    this.#heardAt = this.#options.clock.now();
    for (let done = this.#wanted; done < number; done++) this.#pieces.delete(done);
    this.#wanted = number;
    this.#sendEnd();
    this.#fill();
  }

  tick(): void {
    const now = this.#options.clock.now();
    let units = 0;
    for (const piece of this.#pieces.values()) units += piece.length;
    const sendMs = units / slowestUnitsPerMs;
    if (now - this.#heardAt >= silenceMsMax + sendMs) return this.end(false);
    if (now - Math.max(this.#heardAt, this.#saidAt) < repeatMs + sendMs) return;
    this.#saidAt = now;
    this.#offer();
    for (const [number, text] of this.#pieces)
      this.#options.send({ kind: "piece", index: this.index, number, text });
    this.#sendEnd();
  }

  end(isTaken: boolean): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#options.reading.close();
    this.#options.onEnd(isTaken);
  }

  #offer(): void {
    const { index, term, configuration } = this.#options.reading.place;
    this.#options.send({ kind: "offer", index, term, configuration });
  }

  #sendEnd(): void {
    const { message, send } = this.#options;
    if (this.#total !== null && this.#wanted >= this.#total)
      send({ kind: "end", index: this.index, number: this.#total, message });
  }

  #fill(): void {
    if (
      this.#isReading ||
      this.#isOver ||
      this.#total !== null ||
      this.#read - this.#wanted >= windowPieces
    )
      return;
    this.#isReading = true;
    const { reading, defer, send } = this.#options;
    reading.next((error, piece) =>
      defer(() => {
        this.#isReading = false;
        if (this.#isOver) return;
        if (error !== null) {
          this.#options.onUnreadable?.();
          return this.end(false);
        }
        if (piece === null) {
          this.#total = this.#read;
          return this.#sendEnd();
        }
        const number = this.#read++;
        if (number >= this.#wanted) {
          this.#pieces.set(number, piece);
          send({ kind: "piece", index: this.index, number, text: piece });
        }
        this.#fill();
      }),
    );
  }
}
