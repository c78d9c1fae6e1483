/**
 * This member's part of "who has it" (SPEC.md, part Y): it asks its subscribers of a path, and
 * receives their reports.
 *
 * Invariants:
 * - A question is answered from a state as new as the asker's, or not at all.
 * - A path has one round at a time for each value and step. Questions within `sharedMs` of its
 *   start share it, so no caller can make this member flood its clients.
 * - Nothing here enters the replicated state.
 */

import { type Refusal, type RolloutStory, refuse } from "@copse/protocol";
import type { ParticipantReport, ValueReport } from "@copse/protocol/internal";
import type { Tree } from "@copse/tree";
import { canaryOf, canaryPaths } from "@copse/tree/internal";
import type { Connection } from "../connections/connection.ts";
import type { Subscriptions } from "../following/subscriptions.ts";
import type { VisibilityCheck } from "../following/visibility.ts";
import { type ParticipantList, Participants, type ParticipantsState } from "./participants.ts";
import { reporterOf } from "./reasons.ts";
import { Rejections } from "./rejections.ts";
import { RolloutAuthors } from "./rollout-authors.ts";
import { ReportRound, type RoundResult } from "./round.ts";

export interface ReportsState extends ParticipantsState {
  readonly tree: Tree;
  readonly visibility: VisibilityCheck;
  readonly subscriptions: Pick<Subscriptions, "followers">;
  readonly defer: (run: () => void) => void;
}

export interface SubscribersQuestion {
  readonly path: string;
  /** The asker's, and that of the znode's present value there. */
  readonly zxid: number;
  readonly mzxid: number;
  readonly asks: boolean;
}

export interface SubscribersAnswer extends ParticipantList {
  /** Null if the subscribers were not asked. */
  readonly round: RoundResult | null;
  readonly story?: RolloutStory | undefined;
}

interface PendingQuestion {
  readonly question: SubscribersQuestion;
  readonly give: (answer: SubscribersAnswer) => void;
  readonly at: number;
}

interface SharedRound {
  readonly path: string;
  readonly key: string;
  readonly round: ReportRound;
  readonly waiting: PendingQuestion[];
  result: RoundResult | null;
}

/** Milliseconds for a subscriber's report. */
export const reportMs = 2_000;
const sharedMs = 1_000;
const pruneMs = 5_000;
/** Subscribers that are asked without a look at the clock: about one ms. */
const askedAtOnce = 256;

export class Reports {
  readonly #state: ReportsState;
  readonly #participants: Participants;
  readonly rejections: Rejections;
  readonly authors: RolloutAuthors = new RolloutAuthors();
  /** By path. */
  readonly #rounds: Map<string, Set<SharedRound>> = new Map();
  /** Questions for a zxid that this member has not reached. */
  #early: PendingQuestion[] = [];
  #prunedAt = 0;

  constructor(state: ReportsState) {
    this.#state = state;
    this.#participants = new Participants(state);
    this.rejections = new Rejections(state, (connection, path) =>
      state.subscriptions.followers.followsNode(connection, path),
    );
  }

  answer(question: SubscribersQuestion, give: PendingQuestion["give"]): void {
    this.#begin({ question, give, at: this.#state.clock.now() });
  }

  /** Must be called when the report arrives. */
  heard(connection: Connection, report: ValueReport): void {
    const rounds = this.#rounds.get(report.path);
    if (rounds === undefined) return;
    // A client answers in order. This report may be older than the question of a later round.
    const shared = [...rounds].find(({ round }) => round.awaits(connection));
    if (shared === undefined) return;
    shared.round.note(connection, report, this.#participants.showsCanary(connection, report.path));
    this.#endIfComplete(shared);
  }

  /** Must be called after the connection's earlier requests, which may be its subscription. */
  keep(connection: Connection, report: ValueReport): void {
    if (this.#mayRead(connection, report.path)) this.rejections.note(connection, report);
  }

  participate(connection: Connection, report: ParticipantReport): Refusal | null {
    return this.#mayRead(connection, report.path)
      ? this.#participants.note(connection, report, this.rejections.has(connection, report.path))
      : refuse("NO_AUTH", "needs the permission to read", report.path);
  }

  /** The client has asked to close, so its participants are not lost. */
  goodbye(connection: Connection): void {
    this.#participants.forget(connection, true);
  }

  forget(connection: Connection): void {
    this.#participants.forget(connection, false);
    for (const rounds of this.#rounds.values())
      for (const shared of rounds) {
        shared.round.forget(connection);
        this.#endIfComplete(shared);
      }
  }

  applied(): void {
    if (this.#early.length > 0) for (const pending of this.#early.splice(0)) this.#begin(pending);
  }

  tick(): void {
    const now = this.#state.clock.now();
    this.#early = this.#early.filter(({ at }) => now - at < reportMs);
    for (const [path, rounds] of this.#rounds) {
      for (const shared of rounds) {
        const ageMs = now - shared.round.startedAt;
        if (ageMs >= reportMs) this.#end(shared);
        if (ageMs >= sharedMs && shared.result !== null) rounds.delete(shared);
      }
      if (rounds.size === 0) this.#rounds.delete(path);
    }
    if (now - this.#prunedAt < pruneMs) return;
    this.#prunedAt = now;
    this.rejections.prune();
    this.#participants.prune();
  }

  #begin(pending: PendingQuestion): void {
    const { zxid, asks } = pending.question;
    if (zxid > this.#state.tree.zxid) return void this.#early.push(pending);
    if (!asks) return this.#give(pending, null, null);
    const shared = this.#roundFor(pending.question);
    shared.waiting.push(pending);
    if (shared.result !== null) this.#end(shared);
  }

  #roundFor({ path, mzxid }: SubscribersQuestion): SharedRound {
    const { tree, clock } = this.#state;
    const now = clock.now();
    const key = `${mzxid} ${canaryOf(tree, path)?.znode.mzxid}`;
    const rounds = this.#rounds.get(path) ?? new Set();
    for (const shared of rounds)
      if (shared.key === key && now - shared.round.startedAt < sharedMs) return shared;
    const round = new ReportRound(path, mzxid, this.#subscribersOf(path), now);
    const shared: SharedRound = { path, key, round, waiting: [], result: null };
    this.#rounds.set(path, rounds.add(shared));
    const ask = (): void => {
      if (shared.result === null && round.askSome(askedAtOnce)) this.#state.defer(ask);
      else this.#endIfComplete(shared);
    };
    this.#state.defer(ask);
    return shared;
  }

  *#subscribersOf(path: string): Generator<Connection | null> {
    for (const { connection, withData } of this.#state.subscriptions.followers.at(path)) {
      const counts = withData && connection.reports !== false;
      yield counts && this.#mayRead(connection, path) ? connection : null;
    }
  }

  #mayRead({ caller }: Connection, path: string): boolean {
    const znode = this.#state.tree.find(path);
    return znode !== undefined && this.#state.visibility.mayRead(path, znode.acl, caller);
  }

  #endIfComplete(shared: SharedRound): void {
    if (shared.result === null && shared.round.isComplete) this.#end(shared);
  }

  #end(shared: SharedRound): void {
    const { path, round, waiting } = shared;
    shared.result ??= round.result(
      (connection) => reporterOf(connection, this.#state.policy),
      (connection) => this.#takesPart(connection, path),
    );
    for (const pending of waiting.splice(0)) this.#give(pending, shared.result, round.startedAt);
  }

  /** Before a rollout, a participant is known only by its subscription to the step (Y10). */
  #takesPart(connection: Connection, path: string): boolean {
    const { tree, subscriptions } = this.#state;
    return canaryOf(tree, path) === null
      ? subscriptions.followers.followsNode(connection, canaryPaths(path).step)
      : this.#participants.takesPart(connection, path);
  }

  #give(
    { question, give }: PendingQuestion,
    round: RoundResult | null,
    askedAt: number | null,
  ): void {
    const { path } = question;
    give({
      round,
      ...this.#participants.list(path, askedAt),
      story: this.authors.of(path),
    });
  }
}
