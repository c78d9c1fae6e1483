/**
 * The participants of rollouts that have reported to this member, with their trouble.
 *
 * Invariants:
 * - A participant stays after its connection has ended, until the rollout ends: a crash is the
 *   trouble that matters most. Only all members together know whether it is lost or has moved.
 * - A participant that is refused here shows no canary, so the limits hide no crash.
 */
import { type Refusal, refuse } from "@copse/protocol";
import { type ParticipantReport, tabsMax } from "@copse/protocol/internal";
import type { Tree } from "@copse/tree";
import { canaryOf } from "@copse/tree/internal";
import type { Connection } from "../connections/connection.ts";
import type { Clock } from "../ports.ts";
import type { AccessPolicy } from "../sessions/policy.ts";
import {
  type ParticipantDetails,
  type ParticipantLine,
  ParticipantRecord,
} from "./participant-record.ts";
import { clientName, reporterOf } from "./reasons.ts";

export { mark, type ParticipantLine } from "./participant-record.ts";

/** What one member knows of a rollout. */
export interface ParticipantList {
  readonly participants: readonly ParticipantLine[];
  /** One for each line. */
  readonly details: readonly ParticipantDetails[];
  /** Since the hold began. */
  readonly heldMs?: number;
}

interface Trial {
  readonly czxid: number;
  hold: number;
  holdAt: number;
  share: number;
  /** For errors that are reported just after their hold has ended. */
  shareBefore: number;
  readonly participants: Map<string, ParticipantRecord>;
  /** How many of them each reporter has. */
  readonly reporters: Map<string, number>;
}

export interface ParticipantsState {
  readonly tree: Tree;
  readonly clock: Clock;
  readonly policy: Pick<AccessPolicy, "isExposed" | "isOutsider">;
}

/** Of all rollouts on this member, and of one address of strangers in one rollout. */
const participantsMax = 100_000;
const perReporterMax = 1_000;

export class Participants {
  readonly #state: ParticipantsState;
  readonly #trials: Map<string, Trial> = new Map();
  /** By path. */
  readonly #byConnection: Map<Connection, Map<string, Set<ParticipantRecord>>> = new Map();
  #size = 0;

  constructor(state: ParticipantsState) {
    this.#state = state;
  }

  /**
   * The caller has checked the permission to read.
   * @param rejectsStable the connection has rejected the stable value
   */
  note(connection: Connection, report: ParticipantReport, rejectsStable: boolean): Refusal | null {
    const { path, participant: id, bucket, failed } = report;
    const trial = this.#trialAt(path);
    if (trial?.czxid !== report.rollout) return refuse("NO_NODE", "this rollout has ended", path);
    const own = this.#byConnection.get(connection)?.get(path) ?? new Set();
    const known = trial.participants.get(id);
    const isNewHere = known === undefined || !own.has(known);
    const record =
      isNewHere && own.size >= tabsMax ? null : (known ?? this.#add(trial, connection, report));
    if (record === null) return refuse("QUOTA_EXCEEDED", "too many participants", path);
    const now = this.#state.clock.now();
    this.#detach(record);
    record.note(report, now, trial.holdAt, bucket < trial.share, rejectsStable);
    if (failed !== null)
      record.fail(
        failed.reason,
        bucket < (failed.hold < trial.hold ? trial.shareBefore : trial.share),
      );
    if (report.isGone) return null;
    record.connection = connection;
    const byPath = this.#byConnection.get(connection) ?? new Map();
    this.#byConnection.set(connection, byPath.set(path, own.add(record)));
    return null;
  }

  takesPart(connection: Connection, path: string): boolean {
    return this.#byConnection.get(connection)?.has(path) === true;
  }

  showsCanary(connection: Connection, path: string): boolean {
    const own = this.#byConnection.get(connection)?.get(path);
    if (own === undefined || this.#trialAt(path) === null) return false;
    return [...own].some(({ report }) => report.shownMs !== null);
  }

  /** @param isGoodbye the client has asked to close; otherwise its connection has just ended */
  forget(connection: Connection, isGoodbye: boolean): void {
    for (const [path, own] of this.#byConnection.get(connection) ?? []) {
      // A hold that has begun meanwhile must count this loss.
      const holdAt = this.#trialAt(path)?.holdAt ?? 0;
      for (const record of own) {
        this.#detach(record);
        record.leave(this.#state.clock.now(), holdAt, isGoodbye);
      }
    }
    this.#byConnection.delete(connection);
  }

  /** @param askedAt when all were asked to report; null if they were not */
  list(path: string, askedAt: number | null): ParticipantList {
    const trial = this.#trialAt(path);
    if (trial === null) return { participants: [], details: [] };
    const now = this.#state.clock.now();
    const records = [...trial.participants.values()];
    return {
      participants: records.map((record) => record.line(now, trial.hold, askedAt)),
      details: records.map((record) => record.details(now)),
      heldMs: Math.round(now - trial.holdAt),
    };
  }

  prune(): void {
    for (const path of [...this.#trials.keys()]) this.#trialAt(path);
  }

  #add(trial: Trial, connection: Connection, report: ParticipantReport): ParticipantRecord | null {
    const reporter = reporterOf(connection, this.#state.policy);
    const count = trial.reporters.get(reporter) ?? 0;
    if (this.#size >= participantsMax || (reporter !== "" && count >= perReporterMax)) return null;
    const isPage = report.isPage || connection.hasOrigin;
    const record = new ParticipantRecord(report, reporter, clientName(connection), isPage);
    trial.participants.set(report.participant, record);
    trial.reporters.set(reporter, count + 1);
    this.#size++;
    return record;
  }

  #remove(trial: Trial, record: ParticipantRecord): void {
    this.#detach(record);
    trial.participants.delete(record.report.participant);
    const count = trial.reporters.get(record.reporter)! - 1;
    if (count === 0) trial.reporters.delete(record.reporter);
    else trial.reporters.set(record.reporter, count);
    this.#size--;
  }

  #detach(record: ParticipantRecord): void {
    const { connection, report } = record;
    record.connection = null;
    if (connection === null) return;
    const byPath = this.#byConnection.get(connection);
    const own = byPath?.get(report.path);
    own?.delete(record);
    if (own?.size === 0) byPath!.delete(report.path);
  }

  /** Brings the trial up to date with the tree. Null if no rollout runs. */
  #trialAt(path: string): Trial | null {
    const canary = canaryOf(this.#state.tree, path);
    let trial = this.#trials.get(path);
    if (trial !== undefined && trial.czxid !== canary?.znode.czxid) {
      for (const record of trial.participants.values()) this.#remove(trial, record);
      this.#trials.delete(path);
      trial = undefined;
    }
    if (canary === null) return null;
    const { share } = canary;
    const { czxid, version: hold } = canary.znode;
    if (trial?.hold === hold) return trial;
    const step = { hold, share, holdAt: this.#state.clock.now(), shareBefore: trial?.share ?? 0 };
    const next = { czxid, participants: new Map(), reporters: new Map(), ...trial, ...step };
    this.#trials.set(path, next);
    this.#beginHold(next);
    return next;
  }

  /** Near a limit, those that have left make room: new ones must be able to take part. */
  #beginHold(trial: Trial): void {
    const now = this.#state.clock.now();
    for (const record of trial.participants.values()) {
      record.beginHold(now);
      const isCrowded =
        record.reporter !== "" && trial.reporters.get(record.reporter)! > perReporterMax / 2;
      const isFull = this.#size > participantsMax / 2;
      if (record.connection === null && (isCrowded || (isFull && !record.isEvidence)))
        this.#remove(trial, record);
    }
  }
}
