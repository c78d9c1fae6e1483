/**
 * Reads for admins that take longer than a turn: the chunks of a snapshot, and all members' figures
 * or the comparison of their trees. Later requests of the connection wait for the answer.
 */

import { type Op, type Refusal, type Results, refuse } from "@copse/protocol";
import type { Tree } from "@copse/tree";
import type { AnswerConditions, Answers } from "../answers/answers.ts";
import { type DenialSink, denialOf } from "../answers/audit.ts";
import type { Connection } from "../connections/connection.ts";
import type { Ensemble } from "../ensemble/ensemble.ts";
import type { Surveys } from "../ensemble/surveys.ts";
import { withoutHiddenPaths } from "../figures/refused-clients.ts";
import type { VisibilityCheck } from "../following/visibility.ts";
import { isLocalEdge } from "../peers/known-edges.ts";
import type { Downloads } from "../snapshots/downloads.ts";
import { answerMs, type Question } from "./gathered-reads.ts";
import { type MemberAnswer, withAnswers } from "./member-answers.ts";

export interface LongReadsState {
  readonly tree: Tree;
  readonly visibility: VisibilityCheck;
  readonly downloads: Downloads;
  readonly ensemble: Pick<Ensemble, "shown" | "compare">;
  readonly surveys: Pick<Surveys, "ask">;
  readonly denied: DenialSink | null;
  readonly answers: Pick<Answers, "refusal" | "later">;
}

/** Milliseconds for which an edge may hash longer than the members. */
const edgeHashMs = 10_000;

export class LongReads {
  readonly #state: LongReadsState;

  constructor(state: LongReadsState) {
    this.#state = state;
  }

  download(connection: Connection, id: number, offset: number, waits: AnswerConditions): void {
    this.#begin(connection, id, "snapshot", waits, (answer) =>
      this.#state.downloads.read(connection, offset, answer),
    );
  }

  compare(connection: Connection, id: number, waits: AnswerConditions): void {
    const { ensemble, surveys } = this.#state;
    this.#begin(connection, id, "ensemble", waits, (answer) =>
      ensemble.compare((result) => {
        if ("code" in result) return answer(result);
        const show = (others: ReadonlyMap<string, string>): void => {
          const { members, edges, ...rest } = ensemble.shown(true);
          const hashed = <T extends { readonly id: string }>(one: T): T => ({
            ...one,
            hash: result.hashes.get(one.id) ?? others.get(one.id) ?? null,
          });
          const below = edges === undefined ? {} : { edges: edges.map(hashed) };
          answer({ ...rest, members: members.map(hashed), ...below, comparedAt: result.zxid });
        };
        // Members send each other their hashes without being asked, for their alarm. Edges do not.
        if (ensemble.shown(true).edges === undefined) return show(new Map());
        const question: Question = { about: "hash", index: result.index };
        surveys.ask<string>(question, edgeHashMs, ({ answers }) => show(answers));
      }),
    );
  }

  stats(connection: Connection, id: number, waits: AnswerConditions): void {
    const { ensemble, surveys } = this.#state;
    const question: Question = { about: "stats" };
    this.#begin(connection, id, "ensemble", waits, (answer) =>
      surveys.ask<MemberAnswer>(question, answerMs, (survey) => {
        const isShown = (path: string): boolean =>
          this.#state.visibility.isShown(path, connection.caller);
        const answers = new Map(
          [...survey.answers].map(([of, one]) => [
            of,
            { ...one, stats: withoutHiddenPaths(one.stats, isShown) },
          ]),
        );
        const shown = ensemble.shown(true);
        const edges = shown.edges?.map((edge) => {
          const stats = answers.get(edge.id)?.stats;
          if (stats === undefined) return edge;
          const { floods = [], refused, nearlyFull, alerts, behindMs, connections } = stats;
          return {
            ...edge,
            connections,
            floods,
            ...(refused && { refused }),
            ...(nearlyFull && { nearlyFull }),
            ...(alerts && { alerts }),
            ...(behindMs && { behindMs }),
          };
        });
        for (const { of, connections = 0 } of edges?.filter(isLocalEdge) ?? []) {
          const own = answers.get(of);
          if (own) own.stats = { ...own.stats, connections: own.stats.connections + connections };
        }
        answer({ ...shown, members: withAnswers(shown.members, answers), ...(edges && { edges }) });
      }),
    );
  }

  forget(connection: Connection): void {
    this.#state.downloads.forget(connection);
  }

  #begin<O extends Op & ("snapshot" | "ensemble")>(
    connection: Connection,
    id: number,
    op: O,
    waits: AnswerConditions,
    start: (answer: (result: Results[O] | Refusal) => void) => void,
  ): void {
    const { visibility, denied, tree, answers } = this.#state;
    answers.later(connection, id, op, { ...waits, isLong: true }, (give) => {
      const { replies } = connection;
      const answer = (result: Results[O] | Refusal): void =>
        give(() =>
          "code" in result
            ? answers.refusal(connection, result)
            : replies.body(tree.zxid, replies.result(op, result)),
        );
      if (visibility.isAdmin(connection.caller)) return start(answer);
      denied?.(() => denialOf(connection, op, "/", "admin", false, tree));
      answer(refuse("NO_AUTH", "needs the permission to administer the root", "/"));
    });
  }
}
