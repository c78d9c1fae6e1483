/**
 * The unanswered frames of a connection, and their requests.
 *
 * Invariant: a frame counts for its connection until all its messages are handled and all its
 * requests are answered.
 */
import { type CloseCode, closeCode } from "@copse/protocol";
import type { Account } from "./ledger.ts";
import type { ReceivedFrame } from "./received-frame.ts";

export interface CloseReason {
  readonly code: CloseCode;
  readonly reason: string;
}

const tooMany: CloseReason = { code: closeCode.tooMuch, reason: "too many unanswered requests" };
const repeated: CloseReason = {
  code: closeCode.malformed,
  reason: "the id is in use by an unanswered request",
};

const placesMin = 64;

export class UnansweredRequests {
  readonly #account: Account;
  readonly #most: number;
  /** Frames that are not completely processed. */
  inbox: ReceivedFrame[] = [];
  /**
   * Ids, oldest first, each with its frame, or with its size if it was alone; 0 when answered.
   * Arrays, because a busy Map's old tables keep their content in memory. Two places are enough
   * for most pages.
   */
  #ids: number[] = [0, 0];
  #brought: (ReceivedFrame | number)[] = [0, 0];
  #head = 0;
  #end = 0;
  #size = 0;
  #highest = 0;
  /** Bytes of incomplete frames. */
  #arriving = 0;

  constructor(account: Account, most: number) {
    this.#account = account;
    this.#most = most;
  }

  get bytes(): number {
    return this.#account.receivedBytes;
  }

  get ids(): readonly number[] {
    return this.#ids.slice(this.#head, this.#end).filter((id) => id !== 0);
  }

  get size(): number {
    return this.#size;
  }

  receive(frame: ReceivedFrame): void {
    // `push` reserves 17 places, which an idle connection would keep.
    if (this.inbox.length === 0) this.inbox = [frame];
    else this.inbox.push(frame);
    this.#account.addReceived(frame.bytes);
  }

  arriving(bytes: number): void {
    this.#release(this.#arriving - bytes);
    this.#arriving = bytes;
  }

  /** Checks a frame that must wait: its writes alone may exceed the limit. */
  tooManyWith(frame: ReceivedFrame): CloseReason | null {
    return this.size + frame.writesLeft > this.#most ? tooMany : null;
  }

  /** @param isAll false for the messages returned so far */
  count(frame: ReceivedFrame, isAll: boolean): CloseReason | null {
    for (let message = frame.uncounted(isAll); message !== null; message = frame.uncounted(isAll)) {
      const { id } = message;
      if (id <= this.#highest && this.#placeOf(id) >= 0) return repeated;
      if (this.#size >= this.#most) return tooMany;
      if (frame.isSingle) {
        this.#add(id, frame.bytes);
        frame.handOver();
      } else {
        this.#add(id, frame);
        frame.count();
      }
    }
    return null;
  }

  answered(id: number): void {
    const at = this.#placeOf(id);
    if (at < 0) return;
    const brought = this.#brought[at]!;
    this.#ids[at] = 0;
    this.#brought[at] = 0;
    if (--this.#size === 0) this.#empty();
    else while (this.#ids[this.#head] === 0) this.#head++;
    if (typeof brought === "number") this.#release(brought);
    else this.settle(brought);
  }

  /** Called for each answered request, and after the frame's last message. */
  settle(frame: ReceivedFrame): void {
    if (frame.settle()) this.#release(frame.bytes);
  }

  end(): void {
    this.inbox.length = 0;
    this.#ids = [];
    this.#brought = [];
    this.#size = 0;
    this.#empty();
    this.#release(this.bytes);
  }

  #placeOf(id: number): number {
    return this.#ids[this.#head] === id ? this.#head : this.#ids.indexOf(id, this.#head);
  }

  #add(id: number, brought: ReceivedFrame | number): void {
    if (this.#end >= placesMin && this.#size * 2 < this.#end) this.#compact();
    this.#ids[this.#end] = id;
    this.#brought[this.#end++] = brought;
    this.#size++;
    this.#highest = Math.max(this.#highest, id);
  }

  #compact(): void {
    const ids: number[] = [];
    const brought: (ReceivedFrame | number)[] = [];
    for (let at = this.#head; at < this.#end; at++) {
      if (this.#ids[at] === 0) continue;
      ids.push(this.#ids[at]!);
      brought.push(this.#brought[at]!);
    }
    this.#ids = ids;
    this.#brought = brought;
    this.#head = 0;
    this.#end = this.#size;
  }

  #empty(): void {
    if (this.#ids.length > placesMin) {
      this.#ids = [];
      this.#brought = [];
    }
    this.#head = 0;
    this.#end = 0;
    this.#highest = 0;
  }

  #release(bytes: number): void {
    this.#account.addReceived(-bytes);
  }
}
