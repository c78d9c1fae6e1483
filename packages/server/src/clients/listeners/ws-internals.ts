/**
 * All that we use of `ws` beyond its public interface. Its version is pinned, and
 * test/ws-internals.test.ts fails if another version changes these fields.
 */
import type { WebSocket } from "ws";
import type { Inflater } from "../compression/inflater.ts";
import { extensionName } from "../compression/offer.ts";

interface WebSocketFields {
  readonly _extensions: Record<string, unknown>;
  readonly _receiver: { readonly _numFragments: number; readonly _totalPayloadLength: number };
}

/** The public option `perMessageDeflate` accepts no other decompressor. */
export function useInflater(
  webSocket: WebSocket,
  inflater: Pick<Inflater, "decompress" | "cleanup">,
): void {
  (webSocket as unknown as WebSocketFields)._extensions[extensionName] = inflater;
}

/** The public option `maxFragments` can't depend on the length of a message. */
export function unfinishedMessageOf(webSocket: WebSocket): {
  readonly fragments: number;
  readonly bytes: number;
} {
  const { _receiver: receiver } = webSocket as unknown as WebSocketFields;
  return { fragments: receiver._numFragments, bytes: receiver._totalPayloadLength };
}
