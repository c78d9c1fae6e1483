/**
 * The requests that keep a session alive, recall its replies, or end it.
 *
 * Invariant: a ping is answered only after the coordinator has marked the session as active. A
 * client counts its session's life from that answer.
 */

import { closeCode, type Refusal, refuse } from "@copse/protocol";
import type { Tree } from "@copse/tree";
import type { Answers } from "../answers/answers.ts";
import { type Audit, readerEnded } from "../answers/audit.ts";
import type { Waits } from "../answers/waits.ts";
import type { Connection } from "../connections/connection.ts";
import type { Slot } from "../connections/slot.ts";
import type { Surveys } from "../ensemble/surveys.ts";
import type { VisibilityCheck } from "../following/visibility.ts";
import { answerMs, type Question } from "../reads/gathered-reads.ts";
import { isReaderId } from "../reads/inspection.ts";
import type { Sessions } from "../sessions/sessions.ts";

export interface SessionRequestsState {
  readonly surveys: Pick<Surveys, "ask">;
  readonly tree: Tree;
  readonly waits: Waits;
  readonly sessions: Sessions;
  readonly answers: Answers;
  readonly visibility: VisibilityCheck;
  readonly audit: Audit | null;
}

export class SessionRequests {
  readonly #state: SessionRequestsState;

  constructor(state: SessionRequestsState) {
    this.#state = state;
  }

  ping(connection: Connection, id: number): void {
    const { sessions, waits, tree, answers } = this.#state;
    if (connection.session === null) return connection.reply(id, answers.done(connection));
    if (!sessions.touch(connection)) return;
    const arrival = { heardAt: connection.heardAt, traceparent: connection.traceparent };
    const barrier = waits.ping(connection.session.id);
    waits.until(
      connection,
      () => barrier.isConfirmed,
      tree.zxid,
      answers.deadline(connection),
      () => {
        answers.answered("ping", arrival);
        connection.reply(id, answers.done(connection));
      },
      () => connection.reply(id, answers.refusal(connection, uncounted)),
    );
  }

  /** This member has applied the session's resume, and so all writes of its earlier connections. */
  recall(connection: Connection, id: number): void {
    const { tree, answers } = this.#state;
    const kept = connection.session && tree.sessions.get(connection.session.id)?.reply(id);
    if (!kept) return answers.refuse(connection, id, notKept);
    connection.enqueue(id, () => ({ body: connection.replies.written(kept.reply) }));
  }

  close(connection: Connection, id: number, isOrderly: boolean): void {
    const { sessions, answers } = this.#state;
    connection.finish();
    const close = { code: closeCode.sessionClosed, reason: "closed" };
    const run = (slot: Slot): null => {
      sessions.end(connection, isOrderly, (applied) => {
        // An earlier copy of the txn may have ended it already.
        const isDone = applied === null || applied.code === "SESSION_EXPIRED";
        const body = isDone ? answers.done(connection) : connection.replies.written(applied.reply!);
        connection.answer(slot, { body, close });
      });
      return null;
    };
    connection.enqueue(id, run);
  }

  /**
   * Ends a connection without a session by its id (`readerId`). Returns false for a real session's.
   */
  endReader(connection: Connection, id: number, session: string): boolean {
    const { answers, visibility, audit, tree, surveys } = this.#state;
    if (!isReaderId(session)) return false;
    answers.later(connection, id, "endSession", { atLeast: 0, barrier: null }, (give) => {
      const end = (refusal: Refusal | null): void => {
        audit?.(readerEnded(connection, refusal?.code ?? "done", tree.zxid));
        give(() =>
          refusal === null ? answers.done(connection) : answers.refusal(connection, refusal),
        );
      };
      if (!visibility.isAdmin(connection.caller)) return end(notAdmin);
      const question: Question = { about: "end", reader: session };
      surveys.ask<boolean>(question, answerMs, (survey) =>
        end([...survey.answers.values()].includes(true) ? null : noReader),
      );
    });
    return true;
  }
}

const notAdmin = refuse("NO_AUTH", "needs the permission to administer the root", "/");
const noReader = refuse("BAD_ARGUMENTS", "no member or edge has such a connection");
const notKept = refuse("OUTCOME_UNKNOWN", "no reply to this id is kept");
const uncounted = refuse("UNAVAILABLE", "no coordinator has confirmed the ping");
