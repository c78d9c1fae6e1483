/** The WebSocket of `ws`, because Node 20 has none. */
import { setMaxListeners } from "node:events";
import { WebSocket as PlainWebSocket } from "ws";

export { hostname as hostName } from "node:os";

/** Accepts compressed values, and compresses nothing: a compressor would keep 300 kB. */
const perMessageDeflate = { serverNoContextTakeover: true, threshold: Number.POSITIVE_INFINITY };

export class WebSocket extends PlainWebSocket {
  constructor(url: string, protocol: string) {
    super(url, protocol, { perMessageDeflate });
  }
}

/** Node warns above ten listeners, but a worker may have eleven locks. */
export function expectListeners(signal: AbortSignal | undefined): void {
  try {
    if (signal !== undefined) setMaxListeners(0, signal);
  } catch {
    // Not Node's own signal.
  }
}
