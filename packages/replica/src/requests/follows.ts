/**
 * Requests that set or remove watches and subscriptions, and the reports of subscribers.
 *
 * Invariant: they run on a state that is at least as new as the client's `since`, so a client never
 * follows from the future of its member.
 */

import {
  type Body,
  type Follow,
  isRefusal,
  type Request,
  type RestoreWatches,
  refuse,
  type Subscribe,
} from "@copse/protocol";
import type { Tree } from "@copse/tree";
import type { Answers } from "../answers/answers.ts";
import type { Connection } from "../connections/connection.ts";
import { type Answer, unfinished } from "../connections/slot.ts";
import type { Turn } from "../connections/turn.ts";
import type { ChangeBuffer } from "../following/change-buffer.ts";
import type { QueueNotices } from "../following/queue-notices.ts";
import type { Subscriptions } from "../following/subscriptions.ts";
import type { VisibilityCheck } from "../following/visibility.ts";
import { type MissedEvents, restoreWatches } from "../following/watch-catch-up.ts";
import type { WatchTable } from "../following/watch-table.ts";
import type { Reports } from "../reports/reports.ts";

export interface FollowsState {
  readonly turn: Turn;
  readonly tree: Tree;
  readonly buffer: ChangeBuffer;
  readonly visibility: VisibilityCheck;
  readonly watches: WatchTable;
  readonly subscriptions: Subscriptions;
  readonly answers: Answers;
  readonly reports: Reports;
  readonly notices: Pick<QueueNotices, "awaitTurn">;
}

type FollowRequest = Extract<Request, { readonly kind: "follow" }>;

type AnyReport = Extract<Follow, { readonly op: "report" | "participate" }>;

export class Follows {
  readonly #state: FollowsState;

  constructor(state: FollowsState) {
    this.#state = state;
  }

  /** Answers from a state as new as the client's. */
  answer(connection: Connection, { id, follow, atLeast }: FollowRequest): void {
    const since =
      follow.op === "subscribe" || follow.op === "restoreWatches" ? (follow.since ?? 0) : 0;
    const awaited = { atLeast: Math.max(atLeast, since), barrier: null };
    this.#state.answers.inTurn(
      connection,
      id,
      follow.op,
      awaited,
      this.#answer(connection, follow),
    );
  }

  #answer(connection: Connection, follow: Follow): () => Answer | typeof unfinished {
    switch (follow.op) {
      case "subscribe":
        return () => this.#subscribe(connection, follow);
      case "restoreWatches":
        return this.#restoring(connection, follow);
      case "report":
      case "participate":
        return this.#report(connection, follow);
      default:
        return () => ({ body: this.#change(connection, follow) });
    }
  }

  /** A report counts at once, so that a slow request before it does not make its client silent. */
  #report(connection: Connection, report: AnyReport): () => Answer {
    const { reports, answers } = this.#state;
    if (report.op === "report") reports.heard(connection, report);
    const refusal = report.op === "report" ? null : reports.participate(connection, report);
    return () => {
      if (report.op === "report") reports.keep(connection, report);
      return {
        body: refusal === null ? answers.done(connection) : answers.refusal(connection, refusal),
      };
    };
  }

  /** Sets the watches at once, and encodes missed events in slices. */
  #restoring(connection: Connection, follow: RestoreWatches): () => Answer | typeof unfinished {
    const { answers, turn } = this.#state;
    let missed: MissedEvents | null = null;
    let body: Body = "";
    return () => {
      if (missed === null) {
        const restored = restoreWatches(follow, connection, this.#state);
        if (isRefusal(restored)) return { body: answers.refusal(connection, restored) };
        missed = restored;
        body = answers.done(connection);
        if (turn.isOver) return unfinished;
      }
      const before = missed.write(turn);
      return before === null ? unfinished : { before, body };
    };
  }

  #change(
    connection: Connection,
    follow: Exclude<Follow, Subscribe | RestoreWatches | AnyReport>,
  ): Body {
    const { watches, subscriptions, answers, notices, tree } = this.#state;
    switch (follow.op) {
      case "awaitTurn": {
        const { replies } = connection;
        const state = notices.awaitTurn(connection, follow);
        return replies.body(tree.zxid, replies.result("awaitTurn", { state }));
      }
      case "addWatch": {
        const { path, mode } = follow;
        const refusal = watches.refusal(connection, [[path, mode]]);
        if (refusal !== null) return answers.refusal(connection, { ...refusal, path });
        watches.add(connection, path, mode);
        return answers.done(connection);
      }
      case "removeWatch":
        return watches[follow.isCheck ? "has" : "remove"](connection, follow.path, follow.mode)
          ? answers.done(connection)
          : answers.refusal(
              connection,
              refuse("NO_WATCHER", "the connection has no such watch on the path", follow.path),
            );
      case "unsubscribe":
        return subscriptions.unsubscribe(connection, follow.sub)
          ? answers.done(connection)
          : answers.refusal(
              connection,
              refuse("BAD_ARGUMENTS", "the connection has no subscription with this number"),
            );
    }
  }

  #subscribe(connection: Connection, follow: Subscribe): Answer {
    const { subscriptions, answers } = this.#state;
    const { path } = follow;
    const refusal = subscriptions.refusal(connection, follow);
    return refusal === null
      ? subscriptions.subscribe(follow, connection)
      : { body: answers.refusal(connection, { ...refusal, path }) };
  }
}
