/**
 * Finds out whether the thread can reach the hub, before a block depends on it. The thread has only
 * a plain WebSocket, while the client may have the HTTP fallback, a certificate or its own CAs.
 *
 * Invariants:
 * - It warns only if the client's connection has worked from before the trial until after it.
 * - `runTrials` runs in the thread as text, with the restrictions that `thread.ts` lists.
 */
import type { Worker } from "node:worker_threads";
import type { DialWay } from "./dial-ways.ts";
import type { PingedSession } from "./pinged-session.ts";
import { resumptionOf } from "./resumption.ts";

export interface TrialTerms {
  readonly urls: readonly string[];
  readonly ping: string;
  /** One shared cell: 0 while the trial runs, 1 if it has passed, and -1 if it has failed. */
  readonly outcome: Int32Array;
}

export class TrialPing {
  readonly #session: PingedSession;
  readonly #thread: Worker;
  readonly #askHub: () => Promise<unknown>;
  /** The outcome of a running trial, and the connection beside it. */
  #state: { outcome: Int32Array; connection: AbortSignal } | "due" | "over" = "due";

  constructor(session: PingedSession, thread: Worker, askHub: () => Promise<unknown>) {
    this.#session = session;
    this.#thread = thread;
    this.#askHub = askHub;
  }

  /** Call it regularly while the client is connected and has a session. */
  look(): void {
    if (this.#state === "over") return;
    if (this.#state === "due") return this.#begin();
    const outcome = Atomics.load(this.#state.outcome, 0);
    if (outcome === 0) return;
    const { connection } = this.#state;
    this.#state = "over";
    if (outcome < 0) void this.#warnIfAlone(connection);
  }

  #begin(): void {
    const { connection } = this.#session;
    const resumption = resumptionOf(this.#session);
    const outcome = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
    const ping = JSON.stringify({ ...JSON.parse(resumption.ping), trial: true });
    this.#state = { outcome, connection: connection.signal };
    this.#thread.postMessage({ urls: resumption.urls, ping, outcome } satisfies TrialTerms);
  }

  async #warnIfAlone(connection: AbortSignal): Promise<void> {
    const isAnswered = await this.#askHub().then(
      () => true,
      () => false,
    );
    if (connection.aborted) this.#state = "due";
    else if (isAnswered)
      console.warn(
        "copse: the thread of bindToProcess can't reach the hub, so a blocked process loses its locks, " +
          "and a killed process may keep them until the session timeout. The thread needs a WebSocket " +
          "without a client certificate. For a private CA, set NODE_EXTRA_CA_CERTS",
      );
  }
}

export function runTrials(host: typeof globalThis, ways: () => readonly DialWay[]): void {
  const port = host.process.getBuiltinModule("node:worker_threads").parentPort!;
  const tickMs = 250;
  /** A URL may lead to a random member, and one member may have failed. */
  const dialsMin = 8;
  /** Ticks, not time, because the whole process may be paused. */
  const ticksMax = 40;
  const lacksSidePings = 4400;
  port.on("message", (terms: TrialTerms) => {
    if (!terms.outcome) return;
    const dials = Math.max(dialsMin, terms.urls.length);
    const waiting = new Set<WebSocket>();
    let ticks = 0;
    const timer = setInterval(() => steps.tick(), tickMs);
    const steps = {
      tick(): void {
        const url = terms.urls[ticks % terms.urls.length]!;
        if (ticks < dials) for (const way of ways()) steps.dial(url, way);
        else if (waiting.size === 0 || ticks >= ticksMax) steps.end(-1);
        ticks++;
      },
      dial(url: string, way: DialWay): void {
        let socket: WebSocket;
        try {
          socket = new host.WebSocket(url, way);
        } catch {
          // The runtime refuses this URL, which is a failed dial.
          return;
        }
        waiting.add(socket);
        socket.addEventListener("open", () => socket.send(terms.ping));
        // Other refusals, such as for a lost quorum, don't concern the thread alone.
        socket.addEventListener("message", (event) => {
          if (!String(event.data).includes('"AUTH_FAILED"')) steps.end(1);
        });
        for (const name of ["error", "close"])
          socket.addEventListener(name, (event) => {
            waiting.delete(socket);
            if ((event as CloseEvent).code === lacksSidePings) steps.end(1);
          });
      },
      end(outcome: number): void {
        clearInterval(timer);
        Atomics.store(terms.outcome, 0, outcome);
        for (const socket of waiting) socket.close();
      },
    };
    steps.tick();
  });
}
