/**
 * The messages between members: a line of JSON, then lines with payloads or a piece of a snapshot,
 * which are sent as they are, without quoting.
 *
 * The decoder checks every field: peers are authenticated, but their build may have errors.
 */

import type { MemberPace } from "@copse/protocol";
import {
  type Configuration,
  type Entry,
  type Message,
  type MessageKind,
  message,
  type Payload,
  type Proposal,
  payloadText,
} from "@copse/raft";
import { decodePace } from "../pace/pace.ts";
import {
  decodeEdgeMessage,
  type EdgeMessage,
  encodeEdgeMessage,
  isOfEdges,
} from "./edge-message.ts";
import {
  count,
  decodeConfiguration,
  decodeZxid,
  isCount,
  list,
  type MessageHead,
  type NextLines,
  plainPayload,
  record,
  text,
} from "./peer-fields.ts";
import { decodeSurveyMessage, type SurveyMessage } from "./survey-message.ts";

export type PeerMessage =
  | EdgeMessage
  | SurveyMessage
  /** `touched`: sessions to mark as active before the read in the message is answered. */
  | {
      readonly kind: "raft";
      readonly message: Message;
      readonly touched: readonly string[];
    }
  /** Offers a snapshot; the answer is the first piece that the receiver needs. */
  | {
      readonly kind: "offer";
      readonly index: number;
      readonly term: number;
      readonly configuration: Configuration;
    }
  /** It has all pieces before `number`; -1: it needs no snapshot. */
  | { readonly kind: "wanted"; readonly index: number; readonly number: number }
  | {
      readonly kind: "piece";
      readonly index: number;
      readonly number: number;
      readonly text: string;
    }
  /** `number`: the count of pieces. `message` adds the snapshot to the log; null for an edge. */
  | {
      readonly kind: "end";
      readonly index: number;
      readonly number: number;
      readonly message: Message | null;
    }
  /** Hash of the tree after this entry, on member `of` or the sender. */
  | { readonly kind: "hash"; readonly index: number; readonly hash: string; readonly of?: string }
  /**
   * `time`: the state's. `sent`, `echo` and `heldUs` measure the round trip, in µs of each member's
   * clock: when it was sent, the `sent` of the receiver's last status, and the time since that
   * arrived. 0 is unknown.
   */
  | {
      readonly kind: "status";
      readonly zxid: number;
      readonly time: number;
      readonly sent: number;
      readonly echo: number;
      readonly heldUs: number;
      readonly isPressed: boolean;
      /** Sessions that it served last, without a connection now. */
      readonly lost?: readonly string[];
      readonly pace?: MemberPace;
      /** The state's time of the newest hand-over that it knows of. */
      readonly handedOverAt?: number;
      /** As in `Order`. */
      readonly refusals?: number | undefined;
      /** The sender takes no more clients. */
      readonly isStopping?: boolean;
      /** The sender has revocations that its restored hub may lack. */
      readonly isRepeating?: boolean;
      /** By id: for how many milliseconds the sender has had no link with a member. */
      readonly absences?: Readonly<Record<string, number>>;
    };

export function encodePeerMessages(messages: readonly PeerMessage[]): string {
  return encodePeerLines(messages).map(payloadText).join("\n");
}

export function encodePeerLines(messages: readonly PeerMessage[]): Payload[] {
  return messages.length === 1 ? encode(messages[0]!) : messages.flatMap(encode);
}

function encode(sent: PeerMessage): Payload[] {
  if (sent.kind === "piece") {
    const { text, ...head } = sent;
    return [JSON.stringify({ ...head, lines: text.split("\n").length }), text];
  }
  if (isOfEdges(sent)) return encodeEdgeMessage(sent);
  if ((sent.kind !== "raft" && sent.kind !== "end") || sent.message === null)
    return [JSON.stringify(sent)];
  const { entries, proposals } = sent.message;
  if (entries.length + proposals.length === 0) return [JSON.stringify(sent)];
  const lines: Payload[] = [JSON.stringify({ ...sent, message: withoutPayloads(sent.message) })];
  for (const { payload } of entries) lines.push(payload);
  for (const { payload } of proposals) lines.push(payload);
  return lines;
}

/** Payloads follow, each on its own line. */
function withoutPayloads(message: Message): object {
  return {
    ...message,
    entries: message.entries.map(({ index, term, kind, change }) => ({
      index,
      term,
      kind,
      change,
    })),
    proposals: message.proposals.map(({ kind, change }) => ({ kind, change })),
  };
}

/** @throws Error if the text is not from `encodePeerMessages` */
export function decodePeerMessages(text: string): PeerMessage[] {
  return decodePeerLines(text.split("\n"));
}

export function decodePeerLines(lines: readonly Payload[]): PeerMessage[] {
  const messages: PeerMessage[] = [];
  for (let at = 0; at < lines.length;) {
    const head = JSON.parse(payloadText(lines[at++]!)) as MessageHead;
    const nextLines: NextLines = (count) => {
      if (!isCount(count) || at + count > lines.length)
        throw new Error("a peer's message is cut short");
      at += count;
      return lines.slice(at - count, at);
    };
    messages.push(decode(head, nextLines));
  }
  return messages;
}

function decode(head: MessageHead, nextLines: NextLines): PeerMessage {
  switch (head["kind"]) {
    case "raft": {
      const message = decodeMessage(head["message"], nextLines);
      const touched = list(head["touched"]).map(text);
      return { kind: "raft", message, touched };
    }
    case "offer":
      return {
        kind: "offer",
        index: count(head["index"]),
        term: count(head["term"]),
        configuration: decodeConfiguration(head["configuration"]),
      };
    case "wanted":
      return {
        kind: "wanted",
        index: count(head["index"]),
        number: head["number"] === -1 ? -1 : count(head["number"]),
      };
    case "piece":
      return {
        kind: "piece",
        index: count(head["index"]),
        number: count(head["number"]),
        text: nextLines(count(head["lines"])).map(payloadText).join("\n"),
      };
    case "end":
      return {
        kind: "end",
        index: count(head["index"]),
        number: count(head["number"]),
        message: head["message"] === null ? null : decodeMessage(head["message"], nextLines),
      };
    case "hash":
      return {
        kind: "hash",
        index: count(head["index"]),
        hash: text(head["hash"]),
        ...(head["of"] === undefined ? {} : { of: text(head["of"]) }),
      };
    case "status":
      return {
        kind: "status",
        zxid: decodeZxid(head["zxid"]),
        time: count(head["time"] ?? 0),
        sent: count(head["sent"] ?? 0),
        echo: count(head["echo"] ?? 0),
        heldUs: count(head["heldUs"] ?? 0),
        isPressed: head["isPressed"] === true,
        ...(head["pace"] === undefined ? {} : { pace: decodePace(head["pace"]) }),
        ...(head["handedOverAt"] === undefined
          ? {}
          : { handedOverAt: count(head["handedOverAt"]) }),
        ...(head["isStopping"] === true ? { isStopping: true } : {}),
        ...(head["isRepeating"] === true ? { isRepeating: true } : {}),
        ...(head["refusals"] === undefined ? {} : { refusals: count(head["refusals"]) }),
        ...(head["lost"] === undefined ? {} : { lost: list(head["lost"]).map(text) }),
        ...(head["absences"] === undefined ? {} : { absences: decodeCounts(head["absences"]) }),
      };
    case "survey":
    case "surveyed":
      return decodeSurveyMessage(head);
    default:
      return decodeEdgeMessage(head, nextLines);
  }
}

function decodeCounts(given: unknown): Record<string, number> {
  return Object.fromEntries(Object.entries(record(given)).map(([id, one]) => [id, count(one)]));
}

/** Kinds that a peer may send; all others are internal. */
const kinds: readonly MessageKind[] = [
  "propose",
  "append",
  "append-reply",
  "commit-offer",
  "vote",
  "vote-reply",
  "pre-vote",
  "pre-vote-reply",
  "snapshot",
  "heartbeat",
  "heartbeat-reply",
  "transfer-leader",
  "timeout-now",
  "read-index",
  "read-index-reply",
];

function decodeMessage(given: unknown, nextLines: NextLines): Message {
  const held = record(given);
  const kind = held["kind"] as MessageKind;
  if (!kinds.includes(kind)) throw new Error("a peer's message is of an unknown kind");
  const heads = list(held["entries"]).map(record);
  const asked = list(held["proposals"]).map(record);
  const payloads = nextLines(heads.length + asked.length);
  return message(kind, {
    from: count(held["from"]),
    to: count(held["to"]),
    term: count(held["term"]),
    index: count(held["index"]),
    logTerm: count(held["logTerm"]),
    commit: count(held["commit"]),
    hint: count(held["hint"]),
    isRejected: held["isRejected"] === true,
    context: text(held["context"]),
    snapshot: held["snapshot"] === null ? null : decodeSnapshot(held["snapshot"]),
    entries: heads.map((entry, at) => decodeEntry(entry, payloads[at]!)),
    proposals: asked.map((proposal, at) =>
      decodeProposal(proposal, plainPayload(payloads[heads.length + at]!)),
    ),
  });
}

function decodeEntry(head: MessageHead, line: Payload): Entry {
  const { kind, payload, change } = decodeProposal(head, line);
  return { term: count(head["term"]), index: count(head["index"]), kind, payload, change };
}

function decodeProposal({ kind, change }: MessageHead, payload: Payload): Proposal {
  if (kind === "normal") return { kind, payload, change: null };
  if (kind !== "change") throw new Error("a peer's entry is of an unknown kind");
  const { transition, changes } = record(change);
  if (transition !== "auto" && transition !== "implicit" && transition !== "explicit")
    throw new Error("a peer's change has no transition");
  const singles = list(changes).map((single) => {
    const { kind: action, member } = record(single);
    if (
      action !== "add-voter" &&
      action !== "add-learner" &&
      action !== "remove" &&
      action !== "update"
    ) {
      throw new Error("a peer's change is of an unknown kind");
    }
    return { kind: action, member: count(member) } as const;
  });
  return { kind, payload: payloadText(payload), change: { transition, changes: singles } };
}

function decodeSnapshot(given: unknown): NonNullable<Message["snapshot"]> {
  const { index, term, configuration } = record(given);
  return {
    index: count(index),
    term: count(term),
    configuration: decodeConfiguration(configuration),
  };
}
