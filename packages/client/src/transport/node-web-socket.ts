/** The WebSocket of a client in Node. It is that of `ws`, because Node's own hides its socket. */
import type { EventEmitter } from "node:events";
import * as ws from "ws";
import { runTicksAtExit } from "../process/after-tick.ts";
import { isReply, messagesOf } from "../session/received.ts";
import type { DialMemory } from "./dial-memory.ts";
import { hostNames } from "./host-names.ts";
import { inflateInline } from "./inline-inflation.ts";

/** Node shows each packet of a message, over a WebSocket and over HTTP. */
export const showsBytes: boolean = true;

/** Accepts compressed values, and compresses nothing: a compressor would keep 300 kB. */
const perMessageDeflate = { serverNoContextTakeover: true, threshold: Number.POSITIVE_INFINITY };

const cutOffCode = 1006;

/** An export of `ws` that its types lack. */
interface FrameSender {
  readonly Sender?: { frame(data: string, options: object): unknown };
}

/**
 * The options that `ws` needs to mask long frames. Next's webpack replaces its optional
 * `bufferutil` with an empty module, which `ws` then calls, unless the mask is zero. A mask keeps
 * a proxy from taking a frame for an HTTP request, and our JSON lacks the line breaks for that.
 */
function maskOptions(): ws.ClientOptions {
  try {
    (ws as FrameSender).Sender?.frame(" ".repeat(128), { opcode: 1, mask: true });
    return {};
  } catch {
    return { generateMask: (mask) => void mask.fill(0) };
  }
}

/**
 * A reconnect may dial a remembered address, where another hub may run by now. Such a socket ends
 * as a failed dial, and its client sees nothing of that hub. So only an address from a look-up can
 * show a client that its cluster has changed.
 */
export class WebSocket extends ws.WebSocket {
  memory: DialMemory | undefined;
  onprogress: (() => void) | undefined;
  #phase: "looked-up" | "remembered" | "answered" | "abandoned" = "looked-up";

  constructor(url: string, protocol: string, options?: ws.ClientOptions) {
    const lookup = hostNames.lookup({
      mayBeOld: () => this.memory?.cluster !== undefined && !this.memory.doubted?.has(this.#host),
      onRemembered: () => (this.#phase = "remembered"),
      onMoved: () => this.#abandon("the host name has another address"),
    });
    const defaults = { perMessageDeflate, lookup, ...maskOptions() };
    super(url, protocol, { ...defaults, ...options });
    this.once("open", () => {
      inflateInline(this);
      // Other runtimes may hide the connection. The listener runs before `ws` reads the bytes.
      const { _socket: connection } = this as { _socket?: EventEmitter };
      connection?.prependListener("data", () => this.onprogress?.());
    });
    runTicksAtExit();
  }

  /** While it is true, the network has had no chance to answer. */
  get isLookingUp(): boolean {
    return this.readyState === this.CONNECTING && hostNames.isAwaited(this.#host);
  }

  get #host(): string {
    return new URL(this.url).hostname;
  }

  override emit(event: string | symbol, ...values: unknown[]): boolean {
    if (event !== "message") return super.emit(event, ...values);
    if (this.#phase === "looked-up" || this.#phase === "remembered")
      this.#checkCluster(String(values[0]));
    return this.#phase !== "abandoned" && super.emit(event, ...values);
  }

  /** The first reply is that to the connect, which names the cluster (SPEC.md, S4). */
  #checkCluster(frame: string): void {
    const reply = messagesOf(frame)?.find(isReply);
    if (reply === undefined) return;
    const memory = this.memory ?? {};
    const cluster = String(reply["cluster"]);
    if (this.#phase === "remembered" && cluster !== memory.cluster) {
      memory.doubted = (memory.doubted ?? new Set<string>()).add(this.#host);
      hostNames.expire(this.#host);
      return this.#abandon("another cluster answers at the last address of the host name");
    }
    this.#phase = "answered";
    memory.doubted?.delete(this.#host);
    if (!reply.error) memory.cluster = cluster;
  }

  /** It reports the end itself, because the other hub's close code could end the session. */
  #abandon(reason: string): void {
    if (this.#phase !== "remembered" || this.readyState === this.CLOSED) return;
    this.#phase = "abandoned";
    this.emit("close", cutOffCode, Buffer.from(reason));
    this.terminate();
  }
}

/** Doesn't keep the process alive. */
export class BackgroundWebSocket extends WebSocket {
  constructor(url: string, protocol: string) {
    super(url, protocol, {
      finishRequest: (request) => {
        request.on("socket", (socket) => socket.unref());
        request.end();
      },
    });
  }
}
