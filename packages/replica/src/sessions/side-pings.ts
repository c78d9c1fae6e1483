/**
 * Answers a ping that names its session and comes on a connection of its own (SPEC.md, S18). The
 * thread of a blocked client sends it, because resuming would take the session from that client.
 *
 * Invariants:
 * - It proposes nothing, and its connection is never admitted: one reply is all that it gets.
 * - The end of a session doesn't close this connection, so the session is judged again once the
 *   coordinator has confirmed the ping.
 * - An unknown session and a wrong secret get the same answer, after the same barrier.
 */
import {
  type Connect,
  closeCode,
  decodeConnect,
  isRefusal,
  type Limits,
  type RawMessage,
  refuse,
} from "@copse/protocol";
import { encodeFields, folderName } from "@copse/protocol/internal";
import type { Session, Tree } from "@copse/tree";
import type { Answers } from "../answers/answers.ts";
import type { ReadBarrier, Waits } from "../answers/waits.ts";
import type { Connection } from "../connections/connection.ts";
import { authFailed } from "../connections/proof.ts";
import type { Roster } from "../ensemble/roster.ts";
import type { QueueNotices } from "../following/queue-notices.ts";
import type { Hash } from "../ports.ts";
import { type Availability, noCoordinator } from "./availability.ts";
import type { GracePeriods } from "./grace-periods.ts";
import { expired, type TurnedAway } from "./openings.ts";
import type { Sessions } from "./sessions.ts";
import type { Timing } from "./timing.ts";

export interface SidePingsState {
  readonly tree: Tree;
  readonly hash: Hash;
  readonly limits: Limits;
  readonly waits: Waits;
  readonly timing: Timing;
  readonly gracePeriods: GracePeriods;
  readonly availability: Pick<Availability, "refusal">;
  readonly sessions: Pick<Sessions, "touchFromSide" | "connectionOf">;
  readonly notices: Pick<QueueNotices, "isOnlyWaiting">;
  readonly keepAlive: (connection: number) => void;
  readonly answers: Pick<Answers, "answered" | "deadline">;
  readonly roster: Pick<Roster, "cluster">;
}

interface SidePing {
  readonly connection: Connection;
  readonly id: number;
  readonly key: NonNullable<Connect["session"]>;
  /** The client isn't blocked, and only checks that its thread can reach the hub. */
  readonly isTrial: boolean;
  /** The client asks for its ephemerals, because it can't hear notices. */
  readonly lists: boolean;
}

const elsewhere: TurnedAway = {
  refusal: refuse("UNAVAILABLE", "another member times this session"),
  closes: closeCode.sessionMoved,
};
const unconfirmed: TurnedAway = { refusal: noCoordinator, closes: closeCode.unavailable };

export class SidePings {
  readonly #state: SidePingsState;

  constructor(state: SidePingsState) {
    this.#state = state;
  }

  answer(connection: Connection, { id, members }: RawMessage): void {
    const { limits, availability, waits } = this.#state;
    const decoded = decodeConnect({ session: members["session"] }, limits);
    if (isRefusal(decoded) || decoded.session === null)
      return connection.close(closeCode.malformed, "the first message must be connect");
    connection.hold("connect");
    const [isTrial, lists] = [members["trial"] === true, members["lists"] === true];
    const ping = { connection, id, key: decoded.session, isTrial, lists };
    const refusal = availability.refusal(false);
    if (refusal !== null) this.#refuse(ping, { refusal, closes: closeCode.unavailable });
    else if (this.#sessionOf(ping) !== undefined) this.#count(ping);
    // This member may not have applied the session's opening yet.
    else this.#after(ping, waits.barrier(), () => this.#count(ping));
  }

  #count(ping: SidePing): void {
    const { sessions, waits } = this.#state;
    const refused = this.#judge(ping);
    if (refused !== null) return this.#refuse(ping, refused);
    // Its expiry is proposed, but may still fail.
    if (!sessions.touchFromSide(ping.key.id, ping.isTrial)) return this.#refuse(ping, unconfirmed);
    this.#after(ping, waits.ping(ping.key.id), () => this.#confirm(ping));
  }

  #confirm(ping: SidePing): void {
    const { answers, sessions, notices, keepAlive, tree } = this.#state;
    const { connection, id } = ping;
    const refused = this.#judge(ping);
    if (refused !== null) return this.#refuse(ping, refused);
    // A client that is busy between short pauses may be unable to open another connection in time.
    // But a blocked waiter would stall its queue, and is skipped only without a connection (L23).
    const own = sessions.connectionOf(ping.key.id);
    if (own !== undefined && !notices.isOnlyWaiting(own)) keepAlive(own.number);
    answers.answered("ping", connection);
    const fields = ping.lists ? listingOf(tree, this.#sessionOf(ping)!) : "";
    connection.reply(id, connection.replies.body(tree.zxid, fields));
    connection.close(closeCode.sessionClosed, "answered");
  }

  /** Returns why the ping doesn't count, or null. */
  #judge(ping: SidePing): TurnedAway | null {
    const { gracePeriods, timing } = this.#state;
    const session = this.#sessionOf(ping);
    if (session === undefined || session.isRevoked) return expired;
    if (!gracePeriods.covers(session, ping.connection.identities.certificate))
      return { refusal: authFailed("refused"), closes: closeCode.authenticationFailed };
    return timing.hearsPingsOf(session.connection) ? null : elsewhere;
  }

  #sessionOf({ key }: SidePing): Session | undefined {
    const secretHash = this.#state.hash.sha256(key.secret);
    const session = this.#state.tree.sessions.get(key.id);
    return session?.secretHash === secretHash ? session : undefined;
  }

  #after(ping: SidePing, barrier: ReadBarrier, go: () => void): void {
    const { waits, tree, answers } = this.#state;
    const deadline = answers.deadline(ping.connection);
    const giveUp = (): void => this.#refuse(ping, unconfirmed);
    waits.until(ping.connection, () => barrier.isConfirmed, tree.zxid, deadline, go, giveUp);
  }

  #refuse({ connection, id }: SidePing, { refusal, closes }: TurnedAway): void {
    const { tree, roster } = this.#state;
    connection.reply(id, connection.replies.refused(tree.zxid, refusal, roster.cluster));
    connection.close(closes, refusal.message);
  }
}

function listingOf(tree: Tree, session: Session): string {
  const znodes = [...session.ephemerals.after(null)].map((path) => tree.find(path)!);
  // A job from a plain create may have any name, and so may its lease.
  const hasPlace = znodes.some(
    (znode) => tree.queues.placeOf(znode) !== undefined || znode.parent!.name === folderName.leases,
  );
  return encodeFields({ ephemerals: znodes.map(({ czxid }) => czxid), hasPlace });
}
