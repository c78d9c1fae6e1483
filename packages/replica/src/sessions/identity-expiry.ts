/**
 * The expiry of identities: on this member's connections and, while it coordinates, in the state.
 * Each member uses its own clock, and an expired identity has no permissions. The coordinator
 * removes it from the session with a txn.
 *
 * Invariants:
 * - While the state still has an expired identity, its connection gets only answers to `auth` and
 *   `ping`, for `lapsedMsMax` at most.
 * - A connection without the identities that the policy requires closes at the end of the turn,
 *   after its replies.
 * - So does one that relies on a key which this member has lost. Its session is left to its
 *   timeout, because its client counts on its locks until then.
 */

import { closeCode, identityText } from "@copse/protocol";
import type { Identities, Proof, Tree } from "@copse/tree";
import { txnFormat } from "@copse/tree/internal";
import type { Agenda } from "../agenda.ts";
import type { Connection } from "../connections/connection.ts";
import type { HolderKey, Holders } from "../connections/holders.ts";
import { programProofsOf } from "../figures/expiring-tokens.ts";
import type { Subscriptions } from "../following/subscriptions.ts";
import type { VisibilityCheck } from "../following/visibility.ts";
import type { WatchEvents } from "../following/watch-events.ts";
import type { Coordinator } from "../order/coordinator.ts";
import type { Proposals } from "../order/proposals.ts";
import type { Clock } from "../ports.ts";
import type { Tally } from "../tally.ts";
import type { GracePeriods } from "./grace-periods.ts";
import { type AccessPolicy, holderKeyOf } from "./policy.ts";
import { isShutOut, lacksRules, noRules } from "./rules-gate.ts";

export interface IdentityExpiryState {
  readonly tree: Tree;
  readonly agenda: Agenda;
  readonly tally: Tally;
  readonly clock: Clock;
  readonly proposals: Proposals;
  readonly coordinator: Coordinator;
  readonly policy: AccessPolicy;
  readonly gracePeriods: GracePeriods;
  readonly holders: Holders;
  readonly visibility: VisibilityCheck;
  readonly subscriptions: Pick<Subscriptions, "identitiesChanged">;
  readonly watchEvents: Pick<WatchEvents, "identitiesChanged">;
}

const lapsedMsMax = 2_000;
/** Milliseconds before the coordinator repeats a txn. */
const patienceMs = 1_000;
/** Milliseconds from the notice to the expiry; a fifth of the identity's life if that is more. */
const noticeMsMin = 60_000;

interface ProofWatch {
  /** The proofs whose expiry the client knows. */
  noticed: readonly Proof[];
  /** The time since when it waits with expired identities. */
  lapsedAt: number | null;
}

export class IdentityExpiry {
  readonly #state: IdentityExpiryState;
  /** Connections with identities that expire. */
  readonly #watched: Map<Connection, ProofWatch> = new Map();
  /** Time of the next check, on the wall clock. */
  #nextCheckAt = Number.POSITIVE_INFINITY;
  /** Sessions with identities that expire, with the last proposal to remove them. */
  readonly #sessions: Map<string, { readonly held: Identities; proposedAt: number }> = new Map();
  /** Revoked sessions that have not ended, with the last proposal. */
  readonly #evicted: Map<string, number> = new Map();
  /** Connections to check against the policy, or to continue. */
  readonly #concerned: Set<Connection> = new Set();
  readonly #list: () => void;

  constructor(state: IdentityExpiryState) {
    this.#state = state;
    this.#list = state.agenda.register("lapses", { run: () => this.#judge() });
  }

  identified(connection: Connection, held: Identities): void {
    const before = connection.caller.identities;
    this.#apply(connection, held, this.#state.clock.wall());
    this.#identitiesChanged(connection, before);
  }

  /** Leaves a session's expired identities in the state until the coordinator removes them. */
  #apply({ identities, session }: Connection, held: Identities, wall: number): void {
    const left = held.at(wall);
    if (left === held || session === null) identities.become(left);
    else identities.lapse(left);
  }

  admitted(connection: Connection): void {
    this.#hold(connection);
    this.#watch(connection);
    this.#checkExpiry(connection, this.#state.clock.wall());
    this.#concern(connection);
  }

  forget(connection: Connection): void {
    if (connection.holder !== null) this.#state.holders.leave(connection.holder, connection);
    connection.holder = null;
    this.#watched.delete(connection);
    this.#concerned.delete(connection);
  }

  /** Handles new identities of a session, or its end. */
  changed(session: string): void {
    const storedSession = this.#state.tree.sessions.get(session);
    this.#state.gracePeriods.review(session, this.#sessions.get(session)?.held);
    this.#sessions.delete(session);
    this.#evicted.delete(session);
    if (storedSession === undefined) return;
    const { held } = storedSession;
    if (held.endsAt < Number.POSITIVE_INFINITY)
      this.#sessions.set(session, { held, proposedAt: Number.NEGATIVE_INFINITY });
    if (storedSession.isRevoked) this.#evicted.set(session, Number.NEGATIVE_INFINITY);
  }

  restart(): void {
    this.#sessions.clear();
    this.#evicted.clear();
    this.#state.gracePeriods.reviewAll();
    for (const { id } of this.#state.tree.sessions.values()) this.changed(id);
  }

  judgeAll(connections: Iterable<Connection>): void {
    this.#state.gracePeriods.reviewAll();
    for (const connection of connections) if (connection.isAdmitted) this.#concern(connection);
  }

  /** Call it when the rules may be gone, before a client can read what they have hidden. */
  judgeWithoutRules(connections: Iterable<Connection>): void {
    if (!lacksRules(this.#state)) return;
    for (const connection of [...connections]) this.#closeIfShutOut(connection);
  }

  #closeIfShutOut(connection: Connection): void {
    const { isAdmitted, isClosed, isTrusted, caller } = connection;
    if (isAdmitted && !isClosed && !isTrusted && isShutOut(this.#state, caller))
      connection.close(closeCode.unavailable, noRules.message);
  }

  /** Removes expired permissions before any data is sent. */
  beginTurn(): void {
    if (this.#watched.size === 0) return;
    const wall = this.#state.clock.wall();
    if (wall < this.#nextCheckAt) return;
    const [...connections] = this.#watched.keys();
    for (const connection of connections) this.#checkExpiry(connection, wall);
    this.#setNextLook();
  }

  tick(): void {
    this.beginTurn();
    const { clock, proposals, coordinator } = this.#state;
    const now = clock.now();
    this.#state.tally.expiringTokens.tick(clock.wall(), () =>
      [...this.#watched.keys()].flatMap(programProofsOf),
    );
    for (const [connection, { lapsedAt }] of this.#watched) {
      if (lapsedAt === null || now - lapsedAt < lapsedMsMax) continue;
      connection.close(closeCode.authenticationFailed, "the client's credentials have expired");
    }
    if (!coordinator.isHere) return;
    const { term } = coordinator;
    const isStillDue = (): boolean => coordinator.isHereIn(term);
    const wall = clock.wall();
    for (const [session, due] of this.#sessions) {
      if (wall < due.held.endsAt || now - due.proposedAt < patienceMs) continue;
      due.proposedAt = now;
      proposals.add(
        { kind: "lapse", session, wall, format: txnFormat.identities },
        nothing,
        isStillDue,
      );
    }
    for (const [session, proposedAt] of this.#evicted) {
      if (now - proposedAt < patienceMs) continue;
      this.#evicted.set(session, now);
      proposals.add({ kind: "evict", session, format: txnFormat.jobNotes }, nothing, isStillDue);
    }
  }

  #concern(connection: Connection): void {
    this.#concerned.add(connection);
    this.#list();
  }

  #judge(): void {
    const { policy, visibility } = this.#state;
    const concerned = [...this.#concerned];
    this.#concerned.clear();
    for (const connection of concerned) {
      if (connection.isClosed || !connection.isAdmitted) continue;
      const { isTrusted, caller, isReadOnly, identities } = connection;
      const isLetIn =
        policy.admits(caller.identities, isReadOnly) &&
        !(policy.isForwarded(caller) && visibility.isAdmin({ ...caller, identities: [] }));
      if (policy.disowns([...identities.held.proofs, identities.certificate]))
        connection.close(
          closeCode.authenticationFailed,
          "the hub no longer accepts this credential",
        );
      else if (isTrusted || isLetIn) {
        this.#closeIfShutOut(connection);
        if (!connection.isClosed) connection.pump();
      } else
        connection.close(
          closeCode.authenticationFailed,
          "the client has no credential that allows this connection",
        );
    }
  }

  #checkExpiry(connection: Connection, wall: number): void {
    const watched = this.#watched.get(connection);
    if (watched === undefined) return;
    const { held } = connection.identities;
    for (const proof of held.proofs) {
      if (watched.noticed.includes(proof) || wall < noticeAt(proof)) continue;
      watched.noticed = held.proofs.filter((one) => one === proof || watched.noticed.includes(one));
      const identity = identityText(proof.identities[0]!);
      connection.sendEvent((events) => events.identityEnds(identity, proof.expiresAt!));
    }
    const before = connection.caller.identities;
    connection.identities.lookAtCertificate(wall);
    const left = held.at(wall);
    if (left === held) {
      if (connection.caller.identities !== before) this.#identitiesChanged(connection, before);
      return;
    }
    this.#apply(connection, held, wall);
    this.#identitiesChanged(connection, before);
  }

  #hold(connection: Connection): void {
    const { holders } = this.#state;
    holders.hold(connection, holders.of(this.#holderOf(connection)));
  }

  #holderOf({ caller, identities, addressAccount, isTrusted }: Connection): HolderKey {
    const isAdmin = this.#state.visibility.isAdmin(caller);
    return holderKeyOf(
      caller,
      identities.held.subject,
      addressAccount.address,
      isTrusted || isAdmin,
    );
  }

  #identitiesChanged(connection: Connection, before: Connection["caller"]["identities"]): void {
    if (connection.holder !== null) this.#hold(connection);
    this.#watch(connection);
    this.#concern(connection);
    if (areSame(before, connection.caller.identities)) return;
    this.#state.subscriptions.identitiesChanged(connection);
    this.#state.watchEvents.identitiesChanged(connection);
  }

  #watch(connection: Connection): void {
    const { endsAt } = connection.identities;
    const { tally, clock } = this.#state;
    for (const proof of programProofsOf(connection)) tally.expiringTokens.note(proof, clock.wall());
    if (endsAt === Number.POSITIVE_INFINITY && !connection.identities.hasLapsed)
      this.#watched.delete(connection);
    else {
      const watched = this.#watched.get(connection) ?? { noticed: [], lapsedAt: null };
      watched.lapsedAt = connection.identities.hasLapsed
        ? (watched.lapsedAt ?? this.#state.clock.now())
        : null;
      this.#watched.set(connection, watched);
      this.#nextCheckAt = Math.min(this.#nextCheckAt, this.#nextLookOf(connection, watched));
    }
  }

  #setNextLook(): void {
    this.#nextCheckAt = Number.POSITIVE_INFINITY;
    for (const [connection, watched] of this.#watched)
      this.#nextCheckAt = Math.min(this.#nextCheckAt, this.#nextLookOf(connection, watched));
  }

  #nextLookOf({ identities }: Connection, { noticed }: ProofWatch): number {
    const { held, endsAt } = identities;
    return held.proofs.reduce(
      (first, proof) => (noticed.includes(proof) ? first : Math.min(first, noticeAt(proof))),
      endsAt,
    );
  }
}

function noticeAt({ provedAt = 0, expiresAt }: Proof): number {
  if (expiresAt === undefined) return Number.POSITIVE_INFINITY;
  const life = expiresAt - provedAt;
  return Math.max(expiresAt - Math.max(life / 5, noticeMsMin), provedAt + life / 2);
}

function areSame(
  before: Connection["caller"]["identities"],
  after: Connection["caller"]["identities"],
): boolean {
  const names = new Set(before.map(identityText));
  return (
    before.length === after.length && after.every((identity) => names.has(identityText(identity)))
  );
}

function nothing(): void {}
