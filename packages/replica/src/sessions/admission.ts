/**
 * The connect of a connection: checks the credentials, opens or resumes the session, and replies.
 *
 * Invariants:
 * - The reply does not reveal whether a session is unknown, expired, or has another secret.
 * - Every reply contains the cluster's id.
 * - Later messages wait for the reply.
 */

import {
  type Connect,
  closeCode,
  decodeConnect,
  isRefusal,
  type Limits,
  type RawMessage,
  type Refusal,
  refuse,
} from "@copse/protocol";
import { inspectorName } from "@copse/protocol/layouts";
import type { Proof, Tree } from "@copse/tree";
import type { Answers } from "../answers/answers.ts";
import { type Audit, authFailure } from "../answers/audit.ts";
import type { Waits } from "../answers/waits.ts";
import type { Connection } from "../connections/connection.ts";
import type { HolderKey } from "../connections/holders.ts";
import {
  type AuthOutcome,
  authFailed,
  forwarded,
  isNotLetIn,
  type WrongCredential,
} from "../connections/proof.ts";
import type { Roster } from "../ensemble/roster.ts";
import type { Clock, Gateway } from "../ports.ts";
import type { Tally } from "../tally.ts";
import type { Trace } from "../trace.ts";
import type { AliveEvents } from "./alive-events.ts";
import type { Applicants } from "./applicant.ts";
import { type Availability, noCoordinator } from "./availability.ts";
import { expired, type Opening, type Openings, type TurnedAway } from "./openings.ts";
import type { Sessions } from "./sessions.ts";

export interface AdmissionOptions {
  /** The data directory's cluster; null to agree on one. */
  readonly cluster: string | null;
  readonly member: string;
  readonly limits: Limits;
  /** Limits of sessions. */
  readonly timeoutMsMin: number;
  readonly timeoutMsMax: number;
  readonly timeoutMsDefault: number;
  readonly isReadOnly: boolean;
}

export interface AdmissionState {
  readonly availability: Availability;
  readonly applicants: Applicants;
  readonly openings: Openings;
  readonly sessions: Pick<Sessions, "admitted">;
  readonly aliveEvents: Pick<AliveEvents, "add">;
  readonly tree: Tree;
  readonly tally: Tally;
  readonly waits: Waits;
  readonly authenticate: Gateway["authenticate"];
  readonly answers: Pick<Answers, "answered" | "deadline">;
  readonly intake: { handle(connection: Connection): void };
  readonly roster: Pick<Roster, "cluster" | "role">;
  readonly audit: Audit | null;
  readonly trace: Trace | null;
  readonly clock: Pick<Clock, "wall">;
}

interface PendingConnect {
  readonly id: number;
  readonly connect: Connect;
}

const busy = refuse("UNAVAILABLE", "a credential can't be verified now; try again");
const whyBusy =
  "a credential can't be verified now: its key is unknown, its issuer is unreachable, or too many passwords wait. The log says which";
const notApplied = refuse("UNAVAILABLE", "this member has not applied lastZxid yet");
const tooManyWrong = refuse("THROTTLED", "too many wrong credentials from this address");

function unavailable(refusal: Refusal): TurnedAway {
  return { refusal, closes: closeCode.unavailable };
}

export class Admission {
  readonly #options: AdmissionOptions;
  readonly #state: AdmissionState;
  readonly #connecting: Map<Connection, PendingConnect> = new Map();

  constructor(options: AdmissionOptions, state: AdmissionState) {
    this.#options = options;
    this.#state = state;
  }

  forget(connection: Connection): void {
    this.#state.openings.forget(connection);
    this.#connecting.delete(connection);
  }

  /** Refuses waiting clients if this member can't serve them. */
  giveUp(): void {
    for (const [connection, { id, connect }] of [...this.#connecting]) {
      const refusal = this.#state.availability.connectRefusal(connect.isReadOnly);
      if (refusal !== null) this.#turnAway(connection, id, unavailable(refusal));
    }
  }

  connect(connection: Connection, message: RawMessage): void {
    connection.hold("connect");
    const { id } = message;
    const connect = decodeConnect(message.members, this.#options.limits);
    if (isRefusal(connect))
      return this.#turnAway(connection, id, { refusal: connect, closes: closeCode.malformed });
    this.#connecting.set(connection, { id, connect });
    connection.hearsRevocations = connect.hearsRevocations === true;
    connection.watchesUrlsOnly = connect.watchesUrlsOnly === true;
    connection.agree({
      isReadOnly: connect.isReadOnly,
      takesDeltas: connect.takesDeltas,
      reports: connect.reports,
      timeoutMs: this.#clamp(connect.timeoutMs),
      name: connect.name,
    });
    const { availability, roster, tree, waits, answers } = this.#state;
    const refusal =
      availability.connectRefusal(connect.isReadOnly) ??
      (connect.session === null ? null : availability.resumeRefusal(connect.session.id));
    if (refusal !== null) return this.#turnAway(connection, id, unavailable(refusal));
    // Credentials and replies need the cluster's id, and the table defines who owns the root. A
    // resumed session must be known, because its identities are not proved again.
    waits.until(
      connection,
      () =>
        roster.cluster !== "" &&
        tree.ensemble.version > 0 &&
        !availability.isReplaying &&
        (connect.session === null || availability.knowsOf(connect.session.id)),
      tree.zxid,
      answers.deadline(connection),
      () => this.#prove(connection),
      () => this.#turnAway(connection, id, unavailable(noCoordinator)),
    );
  }

  #prove(connection: Connection): void {
    const connecting = this.#connecting.get(connection);
    if (connecting === undefined) return;
    const { id, connect } = connecting;
    if (connect.auth.length === 0) return this.authenticated(connection, { proofs: [] });
    const { applicants, authenticate } = this.#state;
    authenticate(connection.number, id, connect.auth, applicants.provedBy(connect));
  }

  authenticated(connection: Connection, outcome: AuthOutcome): void {
    const connecting = this.#connecting.get(connection);
    if (connecting === undefined) return;
    const { id, connect } = connecting;
    const { tree, waits, audit, answers, roster } = this.#state;
    if (outcome === "busy")
      return this.#turnAway(connection, id, unavailable(busy), null, { why: whyBusy });
    if (outcome === "throttled")
      return this.#turnAway(connection, id, { refusal: tooManyWrong, closes: closeCode.tooMuch });
    if ("wrong" in outcome) {
      audit?.(authFailure(connection, tree.zxid));
      const refusal = authFailed(outcome.wrong);
      return this.#turnAway(
        connection,
        id,
        { refusal, closes: closeCode.authenticationFailed },
        null,
        outcome,
      );
    }
    const { cluster } = roster;
    const isForeign = connect.cluster !== null && cluster !== "" && connect.cluster !== cluster;
    if (isForeign && connect.session !== null) return this.#turnAway(connection, id, expired);
    const lastZxid = isForeign ? 0 : (connect.lastZxid ?? 0);
    waits.until(
      connection,
      (zxid) => zxid >= lastZxid,
      tree.zxid,
      answers.deadline(connection),
      () => this.#admit(connection, id, connect, outcome.proofs),
      () => this.#turnAway(connection, id, unavailable(notApplied)),
    );
  }

  #admit(connection: Connection, id: number, connect: Connect, proofs: readonly Proof[]): void {
    if (connection.phase.kind === "closed") return;
    const { applicants, openings, audit, tree } = this.#state;
    const applicant = applicants.of(connection, connect, proofs);
    openings.open(connection, connect, applicant, (outcome) => {
      if (!("refusal" in outcome)) return this.#welcome(connection, id, outcome);
      const { refusal } = outcome;
      if (refusal.code === "AUTH_FAILED" && !isNotLetIn(refusal) && refusal !== forwarded)
        audit?.(authFailure(connection, tree.zxid));
      this.#turnAway(connection, id, outcome, applicant.holder);
    });
  }

  #welcome(connection: Connection, id: number, { session, isResumed, lastId }: Opening): void {
    const { member, limits, isReadOnly } = this.#options;
    const { roster, tree, answers, sessions, intake, clock } = this.#state;
    const { cluster, role } = roster;
    const shown = session === null ? null : { ...session, timeout: connection.timeoutMs };
    const rest = { session: shown, resumed: isResumed, lastId, cluster, member, role, limits };
    const readOnly = isReadOnly ? ({ readOnly: true } as const) : {};
    const { availability } = this.#state;
    connection.isStale = session === null && availability.isStale;
    availability.hasStaleReaders ||= connection.isStale;
    const stale = connection.isStale ? ({ stale: true } as const) : {};
    const { all, endsAt } = connection.identities.held;
    const ends =
      endsAt < Number.POSITIVE_INFINITY
        ? { expiresAt: endsAt, time: Math.round(clock.wall()) }
        : {};
    const proved = all.length === 0 ? {} : { identities: all, ...ends };
    const { replies } = connection;
    const { wantsAlive, asksForRecalls } = this.#connecting.get(connection)?.connect ?? {};
    const recalls = asksForRecalls ? ({ recalls: true } as const) : {};
    const welcome = replies.result("connect", {
      ...rest,
      ...recalls,
      ...readOnly,
      ...stale,
      ...proved,
    });
    connection.reply(id, replies.body(tree.zxid, welcome));
    if (wantsAlive && session === null) this.#state.aliveEvents.add(connection);
    this.#connecting.delete(connection);
    answers.answered("connect", connection);
    connection.release();
    sessions.admitted(connection, isResumed);
    intake.handle(connection);
  }

  #turnAway(
    connection: Connection,
    id: number,
    { refusal, closes }: TurnedAway,
    holder: HolderKey | null = null,
    { why = refusal.message, signed }: Omit<WrongCredential, "wrong"> = {},
  ): void {
    this.forget(connection);
    const { roster, tree, trace, tally } = this.#state;
    // A ZooKeeper client logs in after its connect, so its listener reports it if it doesn't.
    const isEarly = connection.isZookeeper && isNotLetIn(refusal);
    // The inspector asks for a session before it shows its visitor what is public, or its login.
    const isVisit = connection.name === inspectorName && isNotLetIn(refusal);
    const isOfLogin =
      refusal.code === "AUTH_FAILED" || refusal === tooManyWrong || refusal === busy;
    if (refusal.code === "QUOTA_EXCEEDED") tally.refusedClients.overLimit(connection, why, holder);
    else if (signed !== undefined) tally.refusedClients.token(connection, signed, why);
    else if (isOfLogin && !isEarly && !isVisit) {
      // A revoked token is named, but its bearer is a stranger.
      const token = holder?.key.startsWith("token ") ? `${holder.key}: ` : "";
      tally.refusedClients.stranger(connection.who, "login", token + why);
    }
    if (isNotLetIn(refusal) && !isEarly) trace?.tell({ kind: "not-let-in", ...connection.who });
    if (refusal === forwarded) trace?.tell({ kind: "forwarded", ...connection.who });
    // Another id would mean another cluster to the client.
    if (roster.cluster !== "")
      connection.reply(id, connection.replies.refused(tree.zxid, refusal, roster.cluster));
    connection.close(closes, refusal.message, true);
  }

  #clamp(timeoutMs: number | null): number {
    const { timeoutMsMin, timeoutMsMax, timeoutMsDefault } = this.#options;
    return Math.min(timeoutMsMax, Math.max(timeoutMsMin, timeoutMs ?? timeoutMsDefault));
  }
}
