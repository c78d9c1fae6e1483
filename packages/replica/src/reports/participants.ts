/**
 * The participants of rollouts that have reported to this member, with their trouble.
 *
 * Invariants:
 * - A participant stays after its connection has ended, until the hold ends: a crash is the trouble
 *   that matters most. Only all members together know whether it is lost or has moved.
 * - A participant that is refused here shows no canary, so the limits hide no crash.
 */
import { type Refusal, refuse } from "@copse/protocol";
import { type ParticipantReport, tabsMax } from "@copse/protocol/internal";
import type { Tree } from "@copse/tree";
import { canaryOf } from "@copse/tree/internal";
import type { Connection } from "../connections/connection.ts";
import type { Clock } from "../ports.ts";
import type { AccessPolicy } from "../sessions/policy.ts";
import { clientName } from "./reasons.ts";

/** Bits. */
export const mark = {
  present: 1,
  showing: 2,
  /** It has answered that it has shown the canary long enough. */
  patient: 4,
  rejected: 8,
  /** In this hold. */
  failed: 16,
  failedBefore: 32,
  lost: 64,
} as const;

/** A list, because thousands travel between members. `voter` is "" if it counts for itself. */
export type ParticipantLine = readonly [
  id: string,
  bucket: number,
  marks: number,
  voter: string,
  reason?: string,
  client?: string,
];

interface KnownParticipant {
  report: ParticipantReport;
  reportedAt: number;
  connection: Connection | null;
  /** The time at which it left, or its connection ended. */
  goneAt: number | null;
  readonly voter: string;
  readonly client: string;
}

interface Trial {
  readonly czxid: number;
  hold: number;
  readonly participants: Map<string, KnownParticipant>;
  /** How many of them each voter has. */
  readonly voters: Map<string, number>;
}

export interface ParticipantsState {
  readonly tree: Tree;
  readonly clock: Clock;
  readonly policy: Pick<AccessPolicy, "isExposed">;
}

/** Of all rollouts on this member, and of one address of strangers in one rollout. */
const participantsMax = 100_000;
const perVoterMax = 1_000;
/** Milliseconds in which a participant can reach another member. */
const movingMs = 1_500;

export class Participants {
  readonly #state: ParticipantsState;
  readonly #trials: Map<string, Trial> = new Map();
  /** By path. */
  readonly #byConnection: Map<Connection, Map<string, Set<KnownParticipant>>> = new Map();
  #size = 0;

  constructor(state: ParticipantsState) {
    this.#state = state;
  }

  /** The caller has checked the permission to read. */
  note(connection: Connection, report: ParticipantReport): Refusal | null {
    const { path, participant: id } = report;
    const trial = this.#trialAt(path);
    if (trial?.czxid !== report.rollout) return refuse("NO_NODE", "this rollout has ended", path);
    const own = this.#byConnection.get(connection)?.get(path) ?? new Set();
    const known = trial.participants.get(id);
    const isNewHere = known === undefined || !own.has(known);
    const participant =
      isNewHere && own.size >= tabsMax ? null : (known ?? this.#add(trial, connection, report));
    if (participant === null) return refuse("QUOTA_EXCEEDED", "too many participants", path);
    this.#leave(participant);
    participant.report = report;
    participant.reportedAt = this.#state.clock.now();
    if (report.isGone) return null;
    participant.connection = connection;
    participant.goneAt = null;
    const byPath = this.#byConnection.get(connection) ?? new Map();
    this.#byConnection.set(connection, byPath.set(path, own.add(participant)));
    return null;
  }

  showsCanary(connection: Connection, path: string): boolean {
    const own = this.#byConnection.get(connection)?.get(path);
    if (own === undefined || this.#trialAt(path) === null) return false;
    return [...own].some(({ report }) => report.shownMs !== null);
  }

  forget(connection: Connection): void {
    for (const [path, own] of this.#byConnection.get(connection) ?? []) {
      // A hold that has begun meanwhile must count this loss.
      this.#trialAt(path);
      for (const participant of own) this.#leave(participant);
    }
    this.#byConnection.delete(connection);
  }

  /**
   * @param askedAt when all were asked to report; null if they were not
   * @param shownMs for the mark `patient`
   */
  lines(path: string, askedAt: number | null, shownMs: number): readonly ParticipantLine[] {
    const trial = this.#trialAt(path);
    if (trial === null) return [];
    const now = this.#state.clock.now();
    const lines: ParticipantLine[] = [];
    for (const [id, { report, reportedAt, goneAt, voter, client }] of trial.participants) {
      const hasAnswered = askedAt !== null && reportedAt >= askedAt;
      const isPresent = goneAt === null && (askedAt === null || hasAnswered);
      const isLost = !isPresent && (goneAt === null || now - goneAt >= movingMs);
      const hasFailed = report.failed?.hold === trial.hold;
      const isShowing = isPresent && report.shownMs !== null;
      const marks =
        (isPresent ? mark.present : 0) |
        (isShowing ? mark.showing : 0) |
        (isShowing && hasAnswered && report.shownMs! >= shownMs ? mark.patient : 0) |
        (report.rejected === null ? 0 : mark.rejected) |
        (report.failed === null ? 0 : hasFailed ? mark.failed : mark.failedBefore) |
        (isLost ? mark.lost : 0);
      const reason = report.rejected ?? (hasFailed ? report.failed!.reason : null);
      const line = [id, report.bucket, marks, voter] as const;
      lines.push(reason === null ? line : [...line, reason, client]);
    }
    return lines;
  }

  prune(): void {
    for (const path of [...this.#trials.keys()]) this.#trialAt(path);
  }

  #add(trial: Trial, connection: Connection, report: ParticipantReport): KnownParticipant | null {
    const { holder } = connection;
    const isStranger = this.#state.policy.isExposed && holder?.kind === "anonymous";
    const voter = isStranger ? holder.key : "";
    const votes = trial.voters.get(voter) ?? 0;
    if (this.#size >= participantsMax || (isStranger && votes >= perVoterMax)) return null;
    const client = clientName(connection);
    const participant = { report, reportedAt: 0, connection: null, goneAt: null, voter, client };
    trial.participants.set(report.participant, participant);
    trial.voters.set(voter, votes + 1);
    this.#size++;
    return participant;
  }

  #leave(participant: KnownParticipant): void {
    const { connection, report } = participant;
    participant.goneAt ??= this.#state.clock.now();
    participant.connection = null;
    if (connection === null) return;
    const byPath = this.#byConnection.get(connection);
    const own = byPath?.get(report.path);
    own?.delete(participant);
    if (own?.size === 0) byPath!.delete(report.path);
  }

  /** Brings the trial up to date with the tree. Null if no rollout runs. */
  #trialAt(path: string): Trial | null {
    const step = canaryOf(this.#state.tree, path)?.znode;
    const known = this.#trials.get(path);
    const hasEnded = known !== undefined && known.czxid !== step?.czxid;
    if (known !== undefined && (hasEnded || known.hold !== step!.version)) {
      for (const [id, participant] of known.participants) {
        if (!hasEnded && participant.goneAt === null) continue;
        this.#leave(participant);
        known.participants.delete(id);
        known.voters.set(participant.voter, known.voters.get(participant.voter)! - 1);
        if (known.voters.get(participant.voter) === 0) known.voters.delete(participant.voter);
        this.#size--;
      }
      if (hasEnded) this.#trials.delete(path);
      else known.hold = step!.version;
    }
    if (step === undefined) return null;
    const { czxid, version: hold } = step;
    if (!this.#trials.has(path))
      this.#trials.set(path, { czxid, hold, participants: new Map(), voters: new Map() });
    return this.#trials.get(path)!;
  }
}
