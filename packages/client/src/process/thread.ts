/**
 * The thread that keeps sessions alive while the event loop is blocked, and closes them at an exit.
 * It resumes a session (SPEC.md, S2), so it needs no token and works with every hub.
 *
 * Invariants:
 * - It records a proof of life only for an answer of the hub, with the time of the request.
 * - A bundle has no file to start a thread from, so the thread runs the text of `runThread`. That
 *   function uses no name from outside, and no syntax that a bundler replaces with a helper: no
 *   class, async function, spread or named function.
 */

/** The cells of the memory that both threads share for one session. Times are in milliseconds. */
export const cells = {
  /** When the event loop last ran, by `process.hrtime`. */
  beatAt: 0,
  isConnected: 1,
  /** Either side has seen the end of the session. */
  isOver: 2,
  /** When the last answered request was sent, by `process.hrtime` and by the wall clock. */
  provedAt: 3,
  provedWall: 4,
  resumes: 5,
} as const;

/** The event loop counts as blocked after this share of the session timeout. */
export const blockedShare: number = 1 / 8;

/** The message to the thread. It replaces earlier terms for the same session. */
export interface ThreadTerms {
  readonly id: string;
  readonly memory: BigInt64Array;
  readonly cluster: string | null;
  /** The client's own member first. */
  readonly urls: readonly string[];
  /** The connect that resumes the session, with the id 1. */
  readonly greeting: string;
  readonly timeoutMs: number;
  readonly blockedMsMax: number;
  /** The process is exiting. */
  readonly close?: "orderly" | "crash" | undefined;
}

interface KeptSession {
  terms: ThreadTerms;
  timer: ReturnType<typeof setInterval>;
  /** The last beat before the block; null while the client keeps its own session. */
  since: number | null;
  socket: WebSocket | null;
  /** The request that has no answer yet. */
  sent: { readonly at: number; readonly wall: number } | null;
  isResumed: boolean;
  /** For the next dial or ping, or for giving up on an answer. */
  dueAt: number;
  dials: number;
}

export function runThread(host: typeof globalThis, cell: typeof cells, share: number): void {
  const port = host.process.getBuiltinModule("node:worker_threads").parentPort!;
  const Socket = host.WebSocket;
  const sessions = new Map<string, KeptSession>();
  const tickMsMax = 250;
  const steps = {
    now(): number {
      return Math.floor(Number(host.process.hrtime.bigint()) / 1e6);
    },
    read(kept: KeptSession, at: number): number {
      return Number(Atomics.load(kept.terms.memory, at));
    },
    write(kept: KeptSession, at: number, value: number): void {
      Atomics.store(kept.terms.memory, at, BigInt(value));
      Atomics.notify(kept.terms.memory, at);
    },
    isBlocked(kept: KeptSession): boolean {
      return steps.now() - steps.read(kept, cell.beatAt) >= kept.terms.timeoutMs * share;
    },
    /** After a block, it stands in until the client has a connection again. */
    isNeeded(kept: KeptSession): boolean {
      return !!kept.terms.close || steps.isBlocked(kept) || !steps.read(kept, cell.isConnected);
    },

    tick(kept: KeptSession): void {
      const terms = kept.terms;
      if (steps.read(kept, cell.isOver)) {
        clearInterval(kept.timer);
        sessions.delete(terms.id);
        return steps.hangUp(kept);
      }
      if (kept.since === null) {
        if (!terms.close && !steps.isBlocked(kept)) return;
        kept.since = steps.read(kept, cell.beatAt);
        kept.dials = kept.dueAt = 0;
      }
      const isTooLong = !terms.close && steps.now() - kept.since > terms.blockedMsMax;
      if (isTooLong || (kept.socket === null && !steps.isNeeded(kept))) {
        kept.since = null;
        return steps.hangUp(kept);
      }
      if (steps.now() < kept.dueAt) return;
      if (kept.isResumed && kept.sent === null) steps.send(kept, '{"id":1,"op":"ping"}');
      else steps.dial(kept);
    },

    dial(kept: KeptSession): void {
      steps.hangUp(kept);
      const { urls, timeoutMs } = kept.terms;
      const socket = new Socket(urls[kept.dials++ % urls.length]!, "copse.v1");
      kept.socket = socket;
      kept.dueAt = steps.now() + timeoutMs * share;
      socket.addEventListener("open", () => {
        if (kept.socket !== socket) return;
        if (!steps.isNeeded(kept) || steps.read(kept, cell.isOver)) return steps.hangUp(kept);
        steps.write(kept, cell.resumes, steps.read(kept, cell.resumes) + 1);
        steps.send(kept, kept.terms.greeting);
      });
      socket.addEventListener("message", (event) => {
        if (kept.socket === socket) steps.receive(kept, event.data);
      });
      // Some versions of Node report a failed dial only as an error.
      for (const name of ["error", "close"])
        socket.addEventListener(name, (event) => {
          if (kept.socket === socket) steps.lost(kept, (event as CloseEvent).code);
        });
    },

    send(kept: KeptSession, text: string): void {
      kept.sent = { at: steps.now(), wall: Date.now() };
      // A resume waits for the members' disks.
      kept.dueAt = kept.sent.at + kept.terms.timeoutMs / (kept.isResumed ? 6 : 3);
      kept.socket!.send(text);
    },

    receive(kept: KeptSession, text: string): void {
      let reply: { id: number; error?: { code: string }; cluster?: string; resumed?: boolean };
      try {
        reply = [JSON.parse(text)].flat().find((one) => one.id !== undefined);
      } catch {
        return steps.lost(kept);
      }
      const { sent, terms } = kept;
      if (reply === undefined || sent === null) return;
      const isExpired = reply.error?.code === "SESSION_EXPIRED" && reply.cluster === terms.cluster;
      if (isExpired || (reply.id === 2 && !reply.error)) return steps.write(kept, cell.isOver, 1);
      if (reply.error || !(kept.isResumed || reply.resumed)) return steps.lost(kept);
      steps.write(kept, cell.provedWall, sent.wall);
      steps.write(kept, cell.provedAt, sent.at);
      kept.isResumed = true;
      kept.sent = null;
      kept.dueAt = sent.at + terms.timeoutMs * share;
      if (terms.close)
        steps.send(
          kept,
          JSON.stringify({ id: 2, op: "close", orderly: terms.close === "orderly" }),
        );
    },

    lost(kept: KeptSession, code?: number): void {
      steps.hangUp(kept);
      // The client has taken its session back, and gets time to say so.
      const isTakenBack = code === 4409 && !kept.terms.close;
      kept.dueAt = isTakenBack ? steps.now() + kept.terms.timeoutMs * share : 0;
      if (kept.dials < kept.terms.urls.length) steps.tick(kept);
    },

    hangUp(kept: KeptSession): void {
      const socket = kept.socket;
      kept.socket = kept.sent = null;
      kept.isResumed = false;
      if (socket !== null) socket.close();
    },
  };

  port.on("message", (terms: ThreadTerms) => {
    const kept: KeptSession = sessions.get(terms.id) || {
      terms,
      timer: setInterval(() => steps.tick(kept), Math.min(tickMsMax, terms.timeoutMs / 32)),
      since: null,
      socket: null,
      sent: null,
      isResumed: false,
      dueAt: 0,
      dials: 0,
    };
    sessions.set(terms.id, kept);
    kept.terms = terms;
    if (terms.close) kept.dueAt = 0;
    steps.tick(kept);
  });
  if (typeof Socket !== "function") throw new Error("this runtime's threads have no WebSocket");
  port.postMessage("ready");
}
