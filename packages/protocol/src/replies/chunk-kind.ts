/**
 * What the sender tells the transport about a message, because the transport never reads its text.
 */

/**
 * `alive` gets a WebSocket ping in the same write (SPEC.md, S17). The values of a `subscription`
 * are compressed for programs, too (C19).
 */
export type ChunkKind = "alive" | "subscription";

export function withKind<Message extends object>(
  message: Message,
  kind: ChunkKind | undefined,
): Message {
  return kind === undefined ? message : { ...message, kind };
}
