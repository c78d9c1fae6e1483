/**
 * An incoming snapshot. Its pieces are written to the disk, if there is one, and given to a
 * restorer.
 *
 * Invariants: pieces are handled in order, each once. The present state stays until the whole file
 * is stored. An unreadable piece ends the transfer, not the member.
 */
import type { SnapshotFile, SnapshotPlace } from "@copse/log";
import type { PeerMessage } from "../peers/peer-message.ts";

export interface Restorer {
  /** True if `install` needs the memory of the current state. */
  readonly dropsStateFirst?: boolean;
  /** @throws Error if this build can't read the piece */
  add(piece: string): void;
  /** Replaces the current state. @throws Error if this one is incomplete */
  install(): void;
}

/** Pieces that wait while one is being written. */
const heldPiecesMax = 64;

export interface SnapshotKeeper {
  create(place: SnapshotPlace): Pick<SnapshotFile, "add" | "finish" | "abandon">;
}

export class SnapshotReceiving<From = number> {
  readonly from: From;
  readonly place: SnapshotPlace;
  readonly restorer: Restorer;
  readonly #file: ReturnType<SnapshotKeeper["create"]>;
  readonly #send: (message: PeerMessage) => void;
  readonly #defer: (run: () => void) => void;
  readonly #held: Map<number, string> = new Map();
  #next = 0;
  #isWriting = false;
  #isOver = false;
  /** The sender may have restarted since, and may now have only an older snapshot. */
  wasInterrupted = false;

  constructor(
    from: From,
    place: SnapshotPlace,
    ports: {
      readonly store: SnapshotKeeper;
      readonly restorer: Restorer;
      readonly send: (message: PeerMessage) => void;
      readonly defer: (run: () => void) => void;
    },
  ) {
    this.from = from;
    this.place = place;
    this.restorer = ports.restorer;
    this.#file = ports.store.create(place);
    this.#send = ports.send;
    this.#defer = ports.defer;
  }

  ask(): void {
    this.#send({ kind: "wanted", index: this.place.index, number: this.#next });
  }

  /** True if it is complete or cancelled. */
  get isOver(): boolean {
    return this.#isOver;
  }

  /**
   * True for a late offer: on one link, a sender's snapshots only get newer. To accept it would
   * lose the pieces of this one, which the sender can't read again.
   */
  outdates(from: From, index: number): boolean {
    return !this.#isOver && !this.wasInterrupted && from === this.from && index < this.place.index;
  }

  add(number: number, text: string): void {
    if (this.#isOver || number < this.#next || number > this.#next + heldPiecesMax) return;
    this.#held.set(number, text);
    this.#write();
  }

  end(total: number, done: () => void): void {
    if (this.#isOver || this.#isWriting || total !== this.#next) return;
    this.#isOver = true;
    this.#file.finish(() => this.#defer(done));
  }

  abandon(): void {
    this.#isOver = true;
    this.#file.abandon();
  }

  #write(): void {
    const text = this.#held.get(this.#next);
    if (this.#isWriting || text === undefined) return;
    this.#held.delete(this.#next);
    try {
      this.restorer.add(text);
    } catch {
      // The sender then cancels the transfer too, and consensus starts another.
      return this.abandon();
    }
    this.#isWriting = true;
    this.#file.add(text, () =>
      this.#defer(() => {
        this.#isWriting = false;
        if (this.#isOver) return;
        this.#next++;
        this.ask();
        this.#write();
      }),
    );
  }
}
