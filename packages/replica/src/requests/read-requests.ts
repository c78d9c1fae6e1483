/**
 * Read requests. They are answered at once if possible, and in slices if they are long.
 *
 * Invariant: a read sees all earlier writes of its connection, and none of the later ones.
 */

import {
  type Body,
  type Fields,
  isRefusal,
  type Op,
  type Refusal,
  type Request,
} from "@copse/protocol";
import type { Tree } from "@copse/tree";
import type { Answers } from "../answers/answers.ts";
import { type DenialSink, denialOf } from "../answers/audit.ts";
import type { Waits } from "../answers/waits.ts";
import type { Connection } from "../connections/connection.ts";
import { crowded, postponed, unfinished } from "../connections/slot.ts";
import type { Turn } from "../connections/turn.ts";
import { ConnectionReader, type ReadsState } from "../reads/connection-reader.ts";
import { type GatheredReads, isGathered } from "../reads/gathered-reads.ts";
import type { LongReads } from "../reads/long-reads.ts";
import {
  type AnsweredRead,
  answerRead,
  beginBatch,
  beginList,
  isLongList,
} from "../reads/reads.ts";
import type { SlicedRead } from "../reads/sliced-read.ts";
import { StatTexts } from "../reads/stat-texts.ts";
import type { Tally } from "../tally.ts";

export interface ReadRequestsState {
  readonly turn: Turn;
  readonly tree: Tree;
  readonly waits: Waits;
  readonly tally: Tally;
  readonly answers: Answers;
  readonly longReads: LongReads;
  readonly gathered: GatheredReads;
  readonly reads: ReadsState;
  readonly denied: DenialSink | null;
}

type ReadRequest = Extract<Request, { readonly kind: "read" }>;

type LongReadRequest = Pick<ReadRequest, "id" | "atLeast" | "isLinearizable"> & { readonly op: Op };

/**
 * Parallel long reads, in all and from one address. Others wait as requests, because each keeps its
 * data in memory.
 */
const longReadsMax = 8;
const longReadsPerAddressMax = 4;
const shortBatch = 64;

export class ReadRequests {
  readonly #state: ReadRequestsState;
  readonly #reading: Set<Connection> = new Set();
  readonly #stats: StatTexts = new StatTexts();

  constructor(state: ReadRequestsState) {
    this.#state = state;
  }

  forget(connection: Connection): void {
    this.#reading.delete(connection);
    this.#state.longReads.forget(connection);
  }

  answer(connection: Connection, { id, read, atLeast, isLinearizable }: ReadRequest): void {
    const { waits, tree, answers, longReads, tally } = this.#state;
    const pendingRead = { id, op: read.op, atLeast, isLinearizable };
    if (read.op === "read") {
      const { ops } = read;
      const isShort = ops.length <= shortBatch && !ops.some((op) => isLongList(tree, op));
      const begin = (reader: ConnectionReader): SlicedRead | Refusal =>
        beginBatch(tree, read, reader);
      return this.#readInSlices(connection, pendingRead, isShort, begin);
    }
    if (read.op === "children" && isLongList(tree, read))
      return this.#readInSlices(connection, pendingRead, false, (reader) =>
        beginList(tree, read, reader),
      );
    const barrier = isLinearizable || read.op === "sync" ? waits.barrier() : null;
    if (read.op === "snapshot")
      return longReads.download(connection, id, read.offset, { atLeast, barrier });
    if (read.op === "ensemble" && read.compares)
      return longReads.compare(connection, id, { atLeast, barrier });
    if (read.op === "ensemble" && read.stats === true)
      return longReads.stats(connection, id, { atLeast, barrier });
    if (isGathered(read))
      return this.#state.gathered.answer(connection, id, read, { atLeast, barrier });
    // Most reads wait for nothing, and need no slot in the queue.
    const isFree = barrier === null && atLeast <= tree.zxid && connection.isFree;
    const atOnce = isFree ? this.#answer(connection, read, true) : null;
    if (atOnce !== null && atOnce !== crowded) {
      connection.reply(id, atOnce);
      // The time is below the clock's resolution, and reading the clock takes a thirtieth of a
      // read.
      return tally.answered(read.op, 0, connection.traceparent);
    }
    const awaited = { atLeast, barrier, isCrowded: atOnce === crowded };
    answers.inTurn(connection, id, read.op, awaited, (mayWait) => {
      const body = this.#answer(connection, read, mayWait);
      return body === crowded ? crowded : { body };
    });
  }

  /** @param isShort does not count for `longReadsMax` */
  #readInSlices(
    connection: Connection,
    { id, op, atLeast, isLinearizable }: LongReadRequest,
    isShort: boolean,
    begin: (reader: ConnectionReader) => SlicedRead | Refusal,
  ): void {
    const { waits, answers, reads, turn } = this.#state;
    const barrier = isLinearizable ? waits.barrier() : null;
    const reader = new ConnectionReader(connection, this.#stats, reads);
    let read: SlicedRead | Refusal | null = null;
    answers.inTurn(connection, id, op, { atLeast, barrier }, () => {
      if (read === null && !isShort) {
        if (!connection.hasRoomFor(Number.POSITIVE_INFINITY)) return crowded;
        if (!this.#hasPlaceFor(connection)) return postponed;
        this.#reading.add(connection);
      }
      let fields: Fields | Refusal | null;
      try {
        read ??= begin(reader);
        fields = isRefusal(read) ? read : read.write(turn);
      } catch (error) {
        // Caught here, so that the read gives up its place below.
        read = answers.failure(connection, op, error);
        fields = read;
      }
      if (fields === null) return unfinished;
      this.#reading.delete(connection);
      if (isRefusal(read) || isRefusal(fields))
        return { body: this.#refusal(connection, op, fields as Refusal) };
      if (isShort && !connection.hasRoomFor(fields.length)) {
        read = null;
        reader.unwatch();
        return crowded;
      }
      return { body: connection.replies.body(read.zxid, fields) };
    });
  }

  #hasPlaceFor({ addressAccount }: Connection): boolean {
    let own = 0;
    for (const connection of this.#reading) {
      // The transport may report a closed connection late.
      if (connection.isClosed) this.#reading.delete(connection);
      else if (connection.addressAccount === addressAccount) own++;
    }
    return this.#reading.size < longReadsMax && own < longReadsPerAddressMax;
  }

  /** @param mayWait false if the reply must be sent even without room */
  #answer(connection: Connection, read: AnsweredRead, mayWait: boolean): Body | typeof crowded {
    const { tree, reads, answers } = this.#state;
    const reader = new ConnectionReader(connection, this.#stats, reads);
    let fields: Fields | Refusal;
    try {
      fields = answerRead(tree, read, reader);
    } catch (error) {
      fields = answers.failure(connection, read.op, error);
    }
    if (isRefusal(fields)) return this.#refusal(connection, read.op, fields);
    if (!mayWait || connection.hasRoomFor(fields.length))
      return connection.replies.body(tree.zxid, fields);
    reader.unwatch();
    return crowded;
  }

  #refusal(connection: Connection, op: Op, refusal: Refusal): Body {
    const { tree, denied, answers } = this.#state;
    if (refusal.code === "NO_AUTH")
      denied?.(() => denialOf(connection, op, refusal.path ?? "/", "read", false, tree));
    return answers.refusal(connection, refusal);
  }
}
