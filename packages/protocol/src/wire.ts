/** The protocol of a connection. Only JSON has subscriptions. */
import type { Identity } from "./acl.ts";
import { type Chunk, chunk, type DecodedFrame } from "./frame.ts";
import {
  encodeAuthEvent,
  encodeRevokedEvent,
  encodeWatchEvent,
  expiredEvent,
  freshEvent,
  pingEvent,
  type WatchEventKind,
} from "./replies/event.ts";
import { jsonReplies, type ReplyWriter } from "./replies/reply-writer.ts";
import { StatReply } from "./replies/write-reply.ts";
import type { CutFrame } from "./text/cut-frame.ts";

/** JSON, JSON without its large values, or decoded messages. */
export type Frame = string | CutFrame | ReadFrame;

export interface ReadFrame extends DecodedFrame {
  /** The size of the client's message, in bytes. */
  readonly length: number;
}

/** Null if the protocol has no such message. */
export interface EventWriter {
  watch(kind: WatchEventKind | "resync", path: string, zxid: number): Chunk;
  ping(): Chunk | null;
  fresh(): Chunk | null;
  /** @param why writes wait; null when they no longer do */
  stalled(why: string | null): Chunk | null;
  expired(): Chunk | null;
  /** Asks a subscriber for a report. */
  report?(path: string): Chunk;
  /** @param expiresAt ms since the epoch */
  identityEnds(identity: string, expiresAt: number): Chunk | null;
  revoked?(left: readonly Identity[], endsAt: number): Chunk;
}

export interface Wire {
  readonly replies: ReplyWriter;
  readonly events: EventWriter;
}

export const jsonWire: Wire = {
  replies: {
    ...jsonReplies,
    written: (reply) => (reply instanceof StatReply ? reply : reply.text),
  },
  events: {
    watch: (kind, path, zxid) => chunk(encodeWatchEvent(kind, path, zxid)),
    ping: () => chunk(pingEvent),
    fresh: () => chunk(freshEvent),
    stalled: (why) => chunk(JSON.stringify({ event: "stalled", why })),
    report: (path) => chunk(JSON.stringify({ event: "report", path })),
    expired: () => chunk(expiredEvent),
    identityEnds: (identity, expiresAt) => chunk(encodeAuthEvent(identity, expiresAt)),
    revoked: (left, endsAt) => chunk(encodeRevokedEvent(left, endsAt)),
  },
};
