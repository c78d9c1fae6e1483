/** Messages from the server that are no replies. */

import type { Identity } from "../acl.ts";
import { type Chunk, chunksOf } from "../frame.ts";
import { literal } from "../text/literal.ts";
import {
  enclose,
  hasBytes,
  JoinedPieces,
  joinTexts,
  LongText,
  type Text,
} from "../text/long-text.ts";
import { keptUnitsMin } from "../text/thresholds.ts";
import { utf8Length } from "../text/utf8.ts";
import {
  heapTexts,
  literalIn,
  readData,
  shownData,
  type TextKeeper,
  type Value,
} from "../text/value.ts";
import { encodeStat, type Stat } from "./stat.ts";

/** What has happened to a watched znode. */
export type WatchEventKind = "created" | "deleted" | "changed" | "childrenChanged";

export function encodeWatchEvent(
  kind: WatchEventKind | "resync",
  path: string,
  zxid: number,
): string {
  return `{"event":"${kind}","path":${JSON.stringify(path)},"zxid":${zxid}}`;
}

export const pingEvent = '{"event":"ping"}';
/** For readers, when their member has a quorum again. */
export const freshEvent = '{"event":"fresh"}';
export const expiredEvent = '{"event":"session","state":"expired"}';

/**
 * An identity will end soon.
 * @param expiresAt ms since the epoch
 */
export function encodeAuthEvent(identity: string, expiresAt: number): string {
  return `{"event":"auth","identity":${JSON.stringify(identity)},"expiresAt":${expiresAt}}`;
}

/** @param endsAt Infinity if none of the remaining identities expires */
export function encodeRevokedEvent(identities: readonly Identity[], endsAt: number): string {
  const expiresAt = Number.isFinite(endsAt) ? endsAt : undefined;
  return JSON.stringify({ event: "revoked", identities, expiresAt });
}

/** Tells a watch that a znode has changed, without its data. */
export interface WatchEvent {
  /** What has happened. `resync` means that events were lost, so read the znodes again. */
  readonly event: WatchEventKind | "resync";
  /** The znode's path. */
  readonly path: string;
  /** The number of the transaction. */
  readonly zxid: number;
}

/** What has happened to a znode in a subscription. */
export type ChangeKind = "created" | "changed" | "deleted" | "acl" | "children";

export interface SubscribedZnode {
  readonly path: string;
  readonly stat: Stat;
  readonly data?: string;
  readonly data64?: string;
  readonly denied?: boolean;
}

/** A replaced range of a text: its units from `from` up to `to` become `text`. */
export interface Delta {
  /** The mzxid of the data that it changes. */
  readonly of: number;
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

export interface SubscriptionChange {
  readonly sub: number;
  readonly zxid: number;
  readonly change: ChangeKind;
  readonly path: string;
  readonly data?: string;
  readonly data64?: string;
  readonly denied?: boolean;
  readonly delta?: Delta;
  readonly stat?: Stat;
  readonly more?: boolean;
}

export interface SubscriptionPiece {
  readonly sub: number;
  readonly zxid: number;
  readonly nodes: readonly SubscribedZnode[];
  readonly more?: boolean;
  readonly reset?: boolean;
  /** The znode at the subscription's own path is hidden. */
  readonly denied?: boolean;
  /** The rules hide the subscription's own path and everything else in its scope. */
  readonly forbidden?: boolean;
}

/** Null for no data; "unasked" if the subscription omits data. */
export type SeenData = Value | null | "denied" | "unasked";

export function encodeNode(path: string, data: SeenData, stat: Stat, isBrief = false): Text {
  const before = `{"path":${JSON.stringify(path)}`;
  return enclose(before, dataMembers(data), `${statMember(stat, isBrief)}}`);
}

function statMember(stat: Stat, isBrief: boolean): string {
  if (!isBrief) return `,"stat":${encodeStat(stat)}`;
  const { czxid, ephemeralOwner: owner } = stat;
  return `,"brief":[${czxid}${owner === null ? "" : `,${literal(owner)}`}]`;
}

/** @param piece `nodes` from `encodeNode` */
export function encodePiece(piece: {
  readonly sub: number;
  readonly isReset: boolean;
  readonly zxid: number;
  readonly nodes: readonly Text[];
  readonly isHidden: boolean;
  readonly isForbidden?: boolean;
  readonly isLast: boolean;
}): Text {
  const { sub, isReset, zxid, nodes, isLast } = piece;
  const head = `{"sub":${sub}${isReset ? ',"reset":true' : ""},"zxid":${zxid},"nodes":[`;
  const rest = `]${denialMember(piece)}${isLast ? "}" : ',"more":true}'}`;
  return joinTexts(head, nodes, rest);
}

/** `forbidden` is separate, because `denied` would make an older client's `ready()` throw. */
export function denialMember(state: {
  readonly isHidden: boolean;
  readonly isForbidden?: boolean;
}): string {
  return state.isHidden ? ',"denied":true' : state.isForbidden ? ',"forbidden":true' : "";
}

/** Without the subscription's number and `more`, so that several share it. */
export type ChangeText = Text;

export function encodeChangeText(
  zxid: number,
  kind: ChangeKind,
  path: string,
  data: SeenData | Delta,
  stat: Stat | null,
  keeper: TextKeeper = heapTexts,
  isBrief = false,
): ChangeText {
  // A join is one flat string. A template is a tree of eight, which the collector would copy.
  const before = ['"zxid":', zxid, ',"change":"', kind, '","path":', literal(path)].join("");
  const hasData = kind === "created" || kind === "changed";
  const after = stat === null ? "" : statMember(stat, isBrief);
  return enclose(before, hasData ? dataMembers(data, keeper) : "", after);
}

/** Longer changes are joined when they are sent, because that takes a millisecond. */
const lateUnits = 65_536;

/** The changes of one zxid, as messages that share a frame. */
export function encodeChanges(
  sub: number,
  changes: readonly ChangeText[],
  hasMore: boolean,
): readonly Chunk[] {
  const before = `{"sub":${sub},`;
  const after = hasMore ? ',"more":true}' : "}";
  const joinMessages = (): Text => {
    const messages = changes.map((change) => enclose(before, change, after));
    return joinTexts("", messages, "");
  };
  if (changes.some((change) => typeof change !== "string") && changes.every(isWritten)) {
    const text = new JoinedPieces();
    for (const change of changes) {
      text.add(text.length === 0 ? before : `,${before}`);
      for (const piece of typeof change === "string" ? [change] : change.pieces) text.add(piece);
      text.add(after);
    }
    return [{ text, messages: changes.length, piece: null }];
  }
  let length = -1;
  for (const change of changes) length += before.length + change.length + after.length + 1;
  if (length < lateUnits || changes.some((change) => typeof change !== "string"))
    return chunksOf(joinMessages(), changes.length);
  const text = { length, toString: () => String(joinMessages()) };
  return [{ text, messages: changes.length, piece: null }];
}

function isWritten(change: ChangeText): boolean {
  return typeof change === "string" || change.pieces.some(hasBytes);
}

/** A long text is kept like a value, so that it can be compressed like one. */
function deltaMember({ text, ...range }: Delta, keeper: TextKeeper): Text {
  const before = `,"delta":${JSON.stringify(range).slice(0, -1)},"text":`;
  const json = JSON.stringify(text);
  const kept =
    json.length < keptUnitsMin
      ? json
      : keeper.literal(json, { bytes: utf8Length(text), isBase64: false });
  if (typeof kept === "string") return `${before}${kept}}`;
  return new LongText([before, kept, "}"], before.length + kept.bytes.length + 1);
}

function dataMembers(data: SeenData | Delta, keeper: TextKeeper = heapTexts): Text {
  if (typeof data === "object" && data !== null && "of" in data) return deltaMember(data, keeper);
  if (data === "unasked" || data === null) return "";
  if (data === "denied") return ',"denied":true';
  return hasBytes(literalIn(data)) ? readData(data) : shownData(data);
}
