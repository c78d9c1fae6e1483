/** What differs in Node, above all the WebSocket of `ws`, because Node 20 has none. */
import { setMaxListeners } from "node:events";
import { hostname } from "node:os";
import { performance } from "node:perf_hooks";
import process from "node:process";
import * as ws from "ws";
import { hostNames } from "./transport/host-names.ts";
import { inflateInline } from "./transport/inline-inflation.ts";

export { watchStaleReads } from "./process/stale-reads.ts";
export { countUncaughtErrors } from "./process/uncaught-errors.ts";

/** With the process id, so that an operator can tell the workers of one machine apart. */
export function hostName(): string {
  return `${hostname()} (pid ${process.pid})`;
}

/** Accepts compressed values, and compresses nothing: a compressor would keep 300 kB. */
const perMessageDeflate = { serverNoContextTakeover: true, threshold: Number.POSITIVE_INFINITY };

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

export class WebSocket extends ws.WebSocket {
  /** Its client has been connected, so a slow look-up need not delay it. */
  isReconnect = false;

  constructor(url: string, protocol: string, options?: ws.ClientOptions) {
    const lookup = hostNames.lookup(() => this.isReconnect);
    const defaults = { perMessageDeflate, lookup, ...maskOptions() };
    super(url, protocol, { ...defaults, ...options });
    this.once("open", () => inflateInline(this));
    if (!process.listeners("exit").includes(runDue)) process.prependListener("exit", runDue);
  }

  /** While it is true, the network has had no chance to answer. */
  get isLookingUp(): boolean {
    return this.readyState === this.CONNECTING && hostNames.isAwaited(new URL(this.url).hostname);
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

const due = new Set<() => void>();
let isExiting = false;

function runDue(): void {
  isExiting = true;
  for (const run of due) run();
}

/** Runs in a microtask, or before `process.exit()`, after which there is no microtask. */
export function afterTick(run: () => void): void {
  if (isExiting) return run();
  due.add(run);
  queueMicrotask(() => {
    due.delete(run);
    run();
  });
}

/** Node warns above ten listeners, but a worker may have eleven locks. */
export function expectListeners(signal: EventTarget | undefined): void {
  try {
    if (signal !== undefined) setMaxListeners(0, signal);
  } catch {
    // Not Node's own signal.
  }
}

/**
 * Call it when a session sets its timer. The result explains the session's loss, if a busy event
 * loop has delayed that timer. A process that was only paused has been idle.
 */
export function watchLoop(dueMs: number): ((timeoutMs: number) => void) | undefined {
  const dueAt = performance.now() + dueMs;
  const before = activeMs();
  return (timeoutMs) => {
    const busyMs = Math.round(activeMs() - before);
    if (Math.min(busyMs, performance.now() - dueAt) > timeoutMs / 6)
      console.warn(
        `copse: the event loop was blocked for about ${busyMs} ms, so the session and its locks are lost. ` +
          'To keep them, call bindToProcess(copse) from "copse/client/process"',
      );
  };
}

function activeMs(): number {
  try {
    return performance.eventLoopUtilization().active;
  } catch {
    // Other runtimes may lack it, and then nothing is explained.
    return 0;
  }
}
