/**
 * The ports of a member: all that it knows of clocks, randomness, hashes, clients and peers. Each
 * is as small as possible, because the simulator implements it too.
 */
import type { SnapshotReading } from "@copse/log";
import type { Chunk, Credential, EngineName, Identity, Piece } from "@copse/protocol";
import type { PatternTotal, SchemaEffort } from "@copse/schemas";
import type { PeerMessage } from "./peers/peer-message.ts";
import type { Steps } from "./steps.ts";

export interface PeerAddress {
  readonly id: string;
  /** HOST:PORT. */
  readonly address: string;
}

/** A member's addresses for its peers, the most likely first. */
export interface PeerPlace {
  readonly id: string;
  readonly addresses: readonly string[];
  /** Only the settings name it, so this member can't expect to be dialled. */
  readonly isUnlisted?: boolean;
}

export interface Clock {
  /** Milliseconds on a clock that never jumps, for timeouts. */
  now(): number;
  /** Milliseconds since the epoch, for ctime, mtime and TTLs. */
  wall(): number;
  /** Milliseconds of CPU time that the process has used. Without it, turns count as such. */
  cpu?(): number;
}

export interface Random {
  /** At least 128 random bits, as 22 characters of A-Z a-z 0-9 _ -. */
  token(): string;
}

export interface Hash {
  /** Hex. */
  sha256(text: string): string;
  /** Hex. */
  hmac(key: string, text: string): string;
  /** CRC-32 (IEEE 802.3), for values too large for JavaScript. */
  crc32(text: Piece): number;
}

/** Returns the fault in a value, or null. */
export type SchemaCheck = (value: unknown) => string | null;

/** The values of one write share one `effort`. */
export type SchemaCheckInSteps = (value: unknown, effort: SchemaEffort) => Steps<string | null>;

/** A call that throws ends the write that it was made for, and nothing else. */
export interface SchemaCompiler {
  /** Returns the fault in the schema if it has no check. */
  compile(schema: object): SchemaCheck | string;
  /** The same with pauses. Without it, a check must be short enough for one turn. */
  compileInSteps?(schema: object, total?: PatternTotal): Steps<SchemaCheckInSteps | string>;
}

/** The connections to clients. Calls never throw. */
export interface Gateway {
  /**
   * Sends the chunks of one turn in as few frames as possible.
   * @param chunks whole messages, or one piece of a long one
   * @returns unsent bytes; above `backlogBytesHigh`, a `drained` input follows when they are below
   * `backlogBytesLow`
   */
  deliver(connection: number, chunks: readonly Chunk[]): number;
  unsent(connection: number): number;
  close(connection: number, code: number, reason: string): void;
  /** For a gateway that closes silent connections: this client has sent a side ping. */
  keepAlive?(connection: number): void;
  /**
   * Checks credentials; an `authenticated` input with the ticket follows.
   * @param proved identities of a resumed session, which are not checked again
   */
  authenticate(
    connection: number,
    ticket: number,
    credentials: readonly Credential[],
    proved: readonly Identity[] | null,
  ): void;
}

/** The links to other members. Calls never throw. */
export interface Mesh {
  /** Sends messages in order. After a loss, all later ones are lost until the link is reopened. */
  send(member: string, messages: readonly PeerMessage[]): void;
  /** Keeps links with these members only. `own` is this member's address, or "". */
  connect(peers: readonly PeerPlace[], own: string): void;
  leaveFeeder?(): void;
}

/** A second ordering engine of this member. */
export interface Migrator {
  readonly to: EngineName;
  /** The members that can use it; null for all. */
  readonly members: readonly string[] | null;
  /**
   * Copies the state to that engine and closes the reading. `done` receives the copy's place, or
   * null if it failed.
   */
  prepare(state: SnapshotReading, done: (ticket: string | null) => void): void;
  /** The ensemble has switched: the host restarts this member with the other engine. */
  leave(ticket: string, state: SnapshotReading): void;
}

/** Unsent bytes that congest a connection: subscriptions are dropped, reads wait. */
export const backlogBytesHigh = 4_194_304;
export const backlogBytesLow = 1_048_576;
