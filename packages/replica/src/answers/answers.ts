/**
 * Answers requests at the head of their connection's queue, after their waits have ended, and
 * counts them.
 *
 * Invariant: a wait ends after a third of the connection's timeout, with UNAVAILABLE.
 */

import { type Body, isQuick, type Op, type Refusal, refuse } from "@copse/protocol";
import type { Tree } from "@copse/tree";
import type { Connection } from "../connections/connection.ts";
import type { WrongCredential } from "../connections/proof.ts";
import {
  type Answer,
  crowded,
  type Later,
  postponed,
  type Slot,
  type SlotRun,
  separately,
  unfinished,
} from "../connections/slot.ts";
import type { Clock } from "../ports.ts";
import type { Tally } from "../tally.ts";
import type { Trace } from "../trace.ts";
import { failureOf } from "./failure.ts";
import type { ReadBarrier, Waits } from "./waits.ts";

export interface AnswersState {
  readonly tree: Tree;
  readonly waits: Waits;
  readonly clock: Clock;
  readonly tally: Tally;
  readonly trace: Trace | null;
}

export type Arrival = Pick<Connection, "heardAt" | "traceparent">;

export interface AnswerConditions {
  readonly atLeast: number;
  readonly barrier: ReadBarrier | null;
  /** True if its answer had no room. */
  readonly isCrowded?: boolean;
  /** It may take minutes on a healthy hub, so it holds back no writes, and isn't timed. */
  readonly isLong?: boolean;
}

/** The answer comes by `Connection.answer`. */
const promised: unique symbol = Symbol("promised");

export class Answers {
  readonly #state: AnswersState;

  constructor(state: AnswersState) {
    this.#state = state;
  }

  done(connection: Connection): Body {
    return connection.replies.body(this.#state.tree.zxid, "");
  }

  /** @param wrong the details for operators, which the client may not learn */
  refusal(connection: Connection, refusal: Refusal, wrong?: WrongCredential): Body {
    const { tally, tree, trace } = this.#state;
    const { code, path } = refusal;
    tally.refused(code);
    connection.refusals++;
    const message = wrong?.why ?? refusal.message;
    if (wrong?.signed !== undefined) tally.refusedClients.token(connection, wrong.signed, message);
    else tally.refusedClients.request(connection, wrong ? { ...refusal, message } : refusal, trace);
    if (trace?.follows === true)
      trace.tell({
        kind: "refused",
        ...connection.who,
        code,
        ...(path === undefined ? {} : { path }),
      });
    return connection.replies.refused(tree.zxid, refusal);
  }

  refuse(connection: Connection, id: number, refusal: Refusal): void {
    connection.enqueue(id, () => ({ body: this.refusal(connection, refusal) }));
  }

  /** Logs an exception, and returns the refusal of the request that caused it. */
  failure(connection: Connection, op: string, error: unknown): Refusal {
    return failureOf(error, op, connection, this.#state.trace);
  }

  answered(op: Op, { heardAt, traceparent }: Arrival): void {
    this.#state.tally.answered(op, this.#state.clock.now() - heardAt, traceparent);
  }

  /**
   * Answers a request in its turn, after the zxid is applied and the barrier confirmed.
   * @param give is called until it returns an answer. Later writes may not be applied meanwhile,
   * because it would see them
   */
  inTurn(
    connection: Connection,
    id: number,
    op: Op,
    { atLeast, barrier, isCrowded = false, isLong = false }: AnswerConditions,
    give: (mayWait: boolean, slot: Slot) => Answer | Later | typeof crowded | typeof promised,
  ): void {
    const { waits, tree } = this.#state;
    const { heardAt, traceparent } = connection;
    const isOver = (zxid: number): boolean =>
      zxid >= atLeast && (barrier === null || barrier.isConfirmed);
    const hasRoom = (): boolean => connection.hasRoomFor(Number.POSITIVE_INFINITY);
    const holdsWrites = isCrowded || atLeast > 0 || barrier !== null || !(isLong || isQuick(op));
    let deadline: number | null = null;
    const run = (slot: Slot): ReturnType<SlotRun> => {
      let answer: ReturnType<typeof give> | null;
      try {
        answer = isOver(tree.zxid) ? give(holdsWrites, slot) : null;
      } catch (error) {
        answer = { body: this.refusal(connection, this.failure(connection, op, error)) };
      }
      if (answer !== null && typeof answer !== "symbol") {
        this.answered(op, { heardAt, traceparent });
        return answer;
      }
      if (answer === unfinished) return answer;
      if (answer === promised) return null;
      deadline ??= this.deadline(connection);
      if (answer === postponed)
        return this.#state.clock.now() < deadline
          ? answer
          : { body: this.refusal(connection, tooLong) };
      waits.until(
        connection,
        answer === crowded ? hasRoom : isOver,
        tree.zxid,
        deadline,
        () => connection.resume(slot, run),
        () => connection.answer(slot, { body: this.refusal(connection, tooLong) }),
      );
      return null;
    };
    connection.enqueue(id, run, holdsWrites);
  }

  /**
   * As `inTurn`, for an answer that comes from elsewhere.
   * @param begin must call `give` once, now or later, with the function that makes the answer
   * @param isOvertaken true lets the replies to later requests go first
   */
  later(
    connection: Connection,
    id: number,
    op: Op,
    conditions: AnswerConditions,
    begin: (give: (make: () => Body) => void) => void,
    isOvertaken = false,
  ): void {
    const { heardAt, traceparent } = connection;
    this.inTurn(connection, id, op, conditions, (_mayWait, slot) => {
      begin((make) => {
        if (connection.isClosed) return;
        let body: Body;
        try {
          body = make();
        } catch (error) {
          body = this.refusal(connection, this.failure(connection, op, error));
        }
        if (conditions.isLong !== true) this.answered(op, { heardAt, traceparent });
        if (isOvertaken) connection.reply(id, body);
        else connection.answer(slot, { body });
      });
      if (isOvertaken) connection.answer(slot, separately);
      return promised;
    });
  }

  deadline(connection: Connection): number {
    return this.#state.clock.now() + connection.timeoutMs / 3;
  }
}

const tooLong: Refusal = refuse(
  "UNAVAILABLE",
  "the request timed out while it waited; nothing was done",
);
