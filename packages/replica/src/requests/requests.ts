/**
 * Decodes the requests of a connection after its connect, and passes each to the part that handles
 * it.
 *
 * Invariant: every request gets exactly one reply, unless its connection closes.
 */

import {
  closeCode,
  decodeRequest,
  isQuick,
  type Limits,
  noLimits,
  type RawMessage,
  type Request,
  refuse,
} from "@copse/protocol";
import type { Tree } from "@copse/tree";
import type { Answers } from "../answers/answers.ts";
import type { Budgets } from "../connections/budgets.ts";
import type { Connection } from "../connections/connection.ts";
import type { Turn } from "../connections/turn.ts";
import { isLongList } from "../reads/reads.ts";
import type { Reports } from "../reports/reports.ts";
import type { Tally } from "../tally.ts";
import type { Authentication } from "./authentication.ts";
import type { Follows } from "./follows.ts";
import { followingRefusal } from "./growth.ts";
import type { ReadRequests } from "./read-requests.ts";
import type { SessionRequests } from "./session-requests.ts";
import type { Writes } from "./writes.ts";

export interface RequestsState {
  readonly limits: Limits;
  readonly turn: Turn;
  readonly budgets: Budgets;
  readonly tree: Tree;
  readonly tally: Tally;
  readonly answers: Answers;
  readonly writes: Writes;
  readonly reads: ReadRequests;
  readonly follows: Follows;
  readonly reports: Pick<Reports, "goodbye">;
  readonly authentication: Authentication;
  readonly sessions: SessionRequests;
}

const lightOpsMax = 16;

export class Requests {
  readonly #state: RequestsState;

  constructor(state: RequestsState) {
    this.#state = state;
  }

  /** True if it can't delay others for long. */
  isLight({ op, recursive, ops, path }: Readonly<Record<string, unknown>>): boolean {
    if (op === "delete") return recursive !== true;
    if (op === "multi") return Array.isArray(ops) && ops.length <= lightOpsMax;
    if (op !== "children") return isQuick(op);
    return typeof path !== "string" || !isLongList(this.#state.tree, { op, path });
  }

  throttle(connection: Connection, id: number): void {
    this.#state.answers.refuse(connection, id, tooMany);
  }

  answer(connection: Connection, message: RawMessage): void {
    if (message.members["op"] === "connect")
      return connection.close(closeCode.malformed, "a second connect");
    const { budgets, answers, tally } = this.#state;
    const request = this.#decode(connection, message);
    if (!this.isLight(message.members)) this.#state.turn.heavy();
    tally.requested(opName(request));
    if (tally.listener !== null) connection.traceparent = traceparentOf(message.members);
    const refusal = followingRefusal(request, budgets);
    if (refusal !== null) return answers.refuse(connection, request.id, refusal);
    this.#handOn(connection, request);
  }

  /**
   * Ignores the limits of this build for a repeated write: an older one may have applied it, and
   * the tree compares the two.
   */
  #decode(connection: Connection, { members, id }: RawMessage): Request {
    try {
      const request = decodeRequest(members, id, this.#state.limits);
      if (request.kind !== "refused" || id > connection.lastWriteId) return request;
      const again = decodeRequest(members, id, noLimits);
      return again.kind === "write" ? again : request;
    } catch (error) {
      const refusal = this.#state.answers.failure(connection, "unknown", error);
      return { kind: "refused", id, ack: 0, refusal };
    }
  }

  #handOn(connection: Connection, request: Request): void {
    const { answers, writes, reads, follows, authentication, sessions } = this.#state;
    switch (request.kind) {
      case "write": {
        const { id, write } = request;
        if (write.op === "endSession" && sessions.endReader(connection, id, write.session)) return;
        // Without a session, only this member has the identities.
        return write.op === "logout" && connection.session === null
          ? authentication.logOut(connection, id)
          : writes.answer(connection, request);
      }
      case "read":
        return reads.answer(connection, request);
      case "ping":
        return sessions.ping(connection, request.id);
      case "recall":
        return sessions.recall(connection, request.id);
      case "follow":
        return follows.answer(connection, request);
      case "auth":
        return authentication.begin(connection, request);
      case "close":
        this.#state.reports.goodbye(connection);
        return sessions.close(connection, request.id, request.isOrderly);
      case "refused":
        return answers.refuse(connection, request.id, request.refusal);
    }
  }

  forget(connection: Connection): void {
    this.#state.authentication.forget(connection);
    this.#state.reads.forget(connection);
  }
}

const tooMany = refuse("THROTTLED", "too many requests: nothing was done");

const traceparentPattern = /^00-[\da-f]{32}-[\da-f]{16}-[\da-f]{2}$/;

/** The standard requires that an invalid one is ignored. */
function traceparentOf({ traceparent }: RawMessage["members"]): string {
  return typeof traceparent === "string" && traceparentPattern.test(traceparent) ? traceparent : "";
}

function opName(request: Request): string {
  switch (request.kind) {
    case "write":
      return request.write.op;
    case "read":
      return request.read.op;
    case "follow":
      return request.follow.op;
    default:
      return request.kind;
  }
}
