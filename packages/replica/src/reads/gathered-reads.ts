/**
 * The reads about connections, which no member knows all of. Each is a survey: this file has the
 * question, what one member answers, and how the answers become the result.
 *
 * Invariants: the permission is checked before anyone is asked, and a result names the members and
 * edges that it lacks.
 */

import {
  type Body,
  isReserved,
  type Read,
  type Refusal,
  type RejectedValue,
  type Results,
  refuse,
  type ShownWatcher,
} from "@copse/protocol";
import { isSilentSession } from "@copse/protocol/layouts";
import type { Tree } from "@copse/tree";
import { canaryOf, driverRefusal } from "@copse/tree/internal";
import type { AnswerConditions, Answers } from "../answers/answers.ts";
import { type DenialSink, denialOf } from "../answers/audit.ts";
import type { Connection } from "../connections/connection.ts";
import type { Comparison } from "../ensemble/comparison.ts";
import type { SurveyResult, Surveys } from "../ensemble/surveys.ts";
import type { VisibilityCheck } from "../following/visibility.ts";
import { summed } from "../reports/rejections.ts";
import {
  type Reports,
  reportMs,
  type SubscribersAnswer,
  type SubscribersQuestion,
} from "../reports/reports.ts";
import { countSubscribers } from "../reports/subscriber-counts.ts";
import type { AccessPolicy } from "../sessions/policy.ts";
import { inSteps, type Steps } from "../steps.ts";
import {
  type ConnectionsAnswer,
  connectionsOf,
  endReader,
  type InspectionSources,
  pageItemsMax,
  sessionsPage,
  watchersOf,
} from "./inspection.ts";

export interface GatheredReadsState extends InspectionSources {
  readonly defer: (run: () => void) => void;
  readonly tree: Tree;
  readonly visibility: VisibilityCheck;
  readonly policy: Pick<AccessPolicy, "digests">;
  readonly surveys: Surveys;
  readonly reports: Reports;
  readonly comparison: Pick<Comparison, "hashAt">;
  readonly answers: Answers;
  readonly denied: DenialSink | null;
}

const gatheredOps = ["subscribers", "rejected", "sessions", "watchers"] as const;

export type GatheredRead = Read & { readonly op: (typeof gatheredOps)[number] };

export function isGathered(read: Read): read is GatheredRead {
  return (gatheredOps as readonly string[]).includes(read.op);
}

export type Question =
  | ({ readonly about: "subscribers" } & SubscribersQuestion)
  | { readonly about: "stats" }
  | { readonly about: "rejected"; readonly shares?: readonly string[] }
  /** Closes a connection without a session, wherever it is. */
  | { readonly about: "end"; readonly reader: string }
  | { readonly about: "hash"; readonly index: number }
  | { readonly about: "sessions"; readonly ids: readonly string[]; readonly withReaders: boolean }
  | { readonly about: "watchers"; readonly path: string; readonly limit: number };

type GatheredResult = Results[GatheredRead["op"]];

interface Gathering {
  readonly question: Question;
  readonly resultOf: (survey: SurveyResult<never>) => GatheredResult | Steps<GatheredResult>;
}

/** Milliseconds for the way to all members and back. Deadlines are checked four times a second. */
const wayMs = 500;
export const answerMs = 1_500;

/** Open questions on this member. Beyond that, each caller may still have `openMin`. */
const openMax = 256;
const openMin = 16;

const busy = refuse("THROTTLED", "too many questions to all members are open");

export class GatheredReads {
  readonly #state: GatheredReadsState;
  /** Numbers of open questions, by the owner of their connections. */
  readonly #open: Map<object, number> = new Map();
  #openInAll = 0;

  constructor(state: GatheredReadsState) {
    this.#state = state;
    state.surveys.connect((question, give) => this.#answerHere(question as Question, give));
  }

  answer(connection: Connection, id: number, read: GatheredRead, waits: AnswerConditions): void {
    const { answers, surveys, tree, denied } = this.#state;
    const begin = (give: (make: () => Body) => void): void => {
      const { owner } = connection;
      const hasRoom = this.#openInAll < openMax || (this.#open.get(owner) ?? 0) < openMin;
      const refusal = this.#refusal(connection, read) ?? (hasRoom ? null : busy);
      if (refusal?.code === "NO_AUTH")
        denied?.(() => denialOf(connection, read.op, refusal.path ?? "/", "read", false, tree));
      if (refusal !== null) return give(() => answers.refusal(connection, refusal));
      const { question, resultOf } = this.#gathering(connection, read);
      const withinMs = question.about === "subscribers" ? reportMs + wayMs : answerMs;
      const { replies } = connection;
      this.#count(owner, 1);
      surveys.ask<never>(question, withinMs, (survey) => {
        this.#count(owner, -1);
        const steps = (function* (): Steps<GatheredResult> {
          const result = resultOf(survey);
          return Symbol.iterator in result ? yield* result : result;
        })();
        inSteps(steps, this.#state.defer, (result) =>
          give(() => replies.body(tree.zxid, replies.result(read.op, result()))),
        );
      });
    };
    // One frozen page makes it take two seconds, for which no other request should wait.
    answers.later(connection, id, read.op, waits, begin, read.op === "subscribers");
  }

  #count(owner: object, delta: 1 | -1): void {
    const open = (this.#open.get(owner) ?? 0) + delta;
    if (open === 0) this.#open.delete(owner);
    else this.#open.set(owner, open);
    this.#openInAll += delta;
  }

  #refusal({ caller }: Connection, read: GatheredRead): Refusal | null {
    const { tree, visibility } = this.#state;
    // The ACL of a reserved znode may let everyone write, although only admins or nobody can.
    if (read.op === "subscribers" && !isReserved(read.path))
      return visibility.isShown(read.path, caller)
        ? driverRefusal(tree, read.path, caller)
        : refuse("NO_AUTH", "needs the permission to read", read.path);
    if (!visibility.isAdmin(caller))
      return refuse("NO_AUTH", "needs the permission to administer the root", "/");
    return read.op === "subscribers" ? driverRefusal(tree, read.path, caller) : null;
  }

  #gathering(connection: Connection, read: GatheredRead): Gathering {
    const { tree, visibility, member } = this.#state;
    switch (read.op) {
      case "subscribers": {
        const { path, asks } = read;
        const { mzxid, version } = tree.find(path)!;
        const asked = { version, share: canaryOf(tree, path)?.share ?? null };
        return {
          question: { about: "subscribers", path, zxid: tree.zxid, mzxid, asks },
          resultOf: (survey: SurveyResult<SubscribersAnswer>) =>
            countSubscribers(read, asked, survey, visibility.isAdmin(connection.caller)),
        };
      }
      case "rejected":
        return {
          question: { about: "rejected", shares: read.shares ?? [] },
          resultOf: ({ answers, missing }: SurveyResult<readonly RejectedValue[]>) => {
            const isPresent = ({ path, mzxid }: RejectedValue): boolean =>
              tree.find(path)?.mzxid === mzxid && visibility.isShown(path, connection.caller);
            return {
              values: summed([...answers.values()].flat().filter(isPresent)),
              ...named(missing),
            };
          },
        };
      case "sessions": {
        const { items, ...more } = sessionsPage(tree, read, this.#state);
        const total = tree.sessions.size;
        return {
          question: {
            about: "sessions",
            ids: items.map(({ id }) => id),
            withReaders: read.after === null && read.isNotable !== true,
          },
          resultOf: ({ answers, missing }: SurveyResult<ConnectionsAnswer>) => {
            const all = [...answers.values()];
            const found = new Map(all.flatMap(({ connections }) => connections));
            const readers = all.flatMap((answer) => answer.readers).slice(0, pageItemsMax);
            const sessions = items.map((item) => ({
              ...item,
              connection: found.get(item.id) ?? null,
            }));
            return {
              sessions: read.isNotable
                ? sessions.filter((one) => one.lost || isSilentSession(one))
                : sessions,
              ...(readers.length === 0 ? {} : { readers }),
              total,
              ...more,
              ...(read.isNotable && more.more ? { after: items.at(-1)!.id } : {}),
              ...named(missing),
            };
          },
        };
      }
      case "watchers": {
        const limit = Math.min(read.limit ?? pageItemsMax, pageItemsMax);
        return {
          question: { about: "watchers", path: read.path, limit },
          resultOf: ({ answers, missing }: SurveyResult<readonly ShownWatcher[]>) => {
            const watchers = [...answers].flatMap(([of, list]) =>
              of === member ? list : list.map((watcher) => ({ ...watcher, member: of })),
            );
            return { watchers: watchers.slice(0, limit), ...named(missing) };
          },
        };
      }
    }
  }

  /** A question of a newer build gets no answer. */
  #answerHere(question: Question, give: (answer: unknown) => void): void {
    const { reports, tree } = this.#state;
    switch (question.about) {
      case "subscribers":
        return reports.answer(question, give);
      case "end":
        return give(endReader(question.reader, this.#state));
      case "hash":
        return this.#state.comparison.hashAt(question.index, give);
      case "stats":
        return give({
          stats: this.#state.observed.stats(),
          digests: this.#state.policy.digests ?? {},
        });
      case "rejected":
        return give(reports.rejections.valuesWith(question.shares ?? []));
      case "sessions":
        return give(connectionsOf(tree, question.ids, question.withReaders, this.#state));
      case "watchers":
        return give(watchersOf(question.path, question.limit, this.#state));
    }
  }
}

function named(missing: readonly string[]): { readonly missing?: readonly string[] } {
  return missing.length === 0 ? {} : { missing };
}
