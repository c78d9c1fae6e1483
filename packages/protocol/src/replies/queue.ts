/**
 * The messages about queues that a member writes apart from the tree's replies (SPEC.md, part L).
 */
import { enclose, type Text } from "../text/long-text.ts";
import { readData, type Value } from "../text/value.ts";
import type { WriteReply } from "./write-reply.ts";

export type NoticeKind = "granted" | "permit" | "removed" | "job";

export function encodeQueueNotice(what: NoticeKind, path: string, czxid?: number): string {
  const kind = what === "permit" ? { what: "granted", permit: true } : { what };
  return JSON.stringify({ event: "queue", ...kind, path, czxid });
}

/** The body of the reply to a `takeJob`, with the job's data. */
export function withJob({ text }: WriteReply, value: Value | null): Text {
  return enclose(`${text},"job":{"bytes":${value?.bytes ?? 0}`, readData(value), "}");
}
