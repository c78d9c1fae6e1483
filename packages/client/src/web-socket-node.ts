/** The WebSocket of `ws`, because Node 20 has none. */
import { setMaxListeners } from "node:events";
import { hostname } from "node:os";
import { pid } from "node:process";
import { WebSocket as PlainWebSocket } from "ws";

/** With the process id, so that an operator can tell the workers of one machine apart. */
export function hostName(): string {
  return `${hostname()} (pid ${pid})`;
}

/** Accepts compressed values, and compresses nothing: a compressor would keep 300 kB. */
const perMessageDeflate = { serverNoContextTakeover: true, threshold: Number.POSITIVE_INFINITY };

export class WebSocket extends PlainWebSocket {
  constructor(url: string, protocol: string) {
    super(url, protocol, { perMessageDeflate });
  }
}

/** Node warns above ten listeners, but a worker may have eleven locks. */
export function expectListeners(signal: EventTarget | undefined): void {
  try {
    if (signal !== undefined) setMaxListeners(0, signal);
  } catch {
    // Not Node's own signal.
  }
}
