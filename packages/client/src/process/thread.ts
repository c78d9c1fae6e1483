/**
 * The thread that keeps sessions alive while the event loop is blocked, and closes them at an exit.
 * It sends side pings (SPEC.md, S18), which need no token and leave the client's connection alone.
 * Only if the hub can't confirm those does it resume the session (S2), which the client must undo.
 *
 * Invariants:
 * - It records a proof of life only for an answer of the hub, with the time of the request.
 * - Without `bindToProcess`, it stops pinging for a block in which the session has no place.
 * - `blockedMsMax` limits one block, and the wait of one release, but no series of blocks.
 * - A bundle has no file to start a thread from, so the thread runs the text of `runThread`. That
 *   function uses no name from outside, and no syntax that a bundler replaces with a helper: no
 *   class, async function, spread or named function.
 */
import type { MessagePort } from "node:worker_threads";
import type { NameList } from "../transport/known-names.ts";
import type { DialWay } from "./dial-ways.ts";
import type { Resumption } from "./resumption.ts";
import type { TrialTerms } from "./trial-ping.ts";

/** The cells of the memory that both threads share for one session. Times are in milliseconds. */
export const cells = {
  /** When the event loop last ran, by its `process.hrtime`. */
  beatAt: 0,
  isConnected: 1,
  /** Either side has seen the end of the session. */
  isOver: 2,
  /** When the last answered request was sent, by that clock and by the wall clock. */
  provedAt: 3,
  provedWall: 4,
  resumes: 5,
  /** Since when a release has waited for a connection, by the clock of `beatAt`; else 0. */
  releaseAt: 6,
  /** The zxid of the client's last answered write. */
  writtenZxid: 7,
} as const;

/** The event loop counts as blocked after this share of the session timeout. */
export const blockedShare: number = 1 / 8;

/** The message to the thread. It replaces earlier terms for the same session. */
export interface ThreadTerms extends Resumption {
  readonly id: string;
  readonly memory: BigInt64Array;
  /** The port that gets each `SessionListing`. It is sent only once for a session. */
  readonly listings?: MessagePort | undefined;
  readonly cluster: string | null;
  /** The addresses that the client has found for its URLs. */
  readonly names?: NameList;
  /** True after `bindToProcess`. */
  readonly isBound?: boolean;
  readonly timeoutMs: number;
  readonly blockedMsMax: number;
  /** The process is exiting. */
  readonly close?: "orderly" | "crash" | undefined;
  /** The client has sent that close itself, behind its last calls, which a resume would cut off. */
  readonly isCloseSent?: boolean;
}

/** What the session had when the hub confirmed a side ping. */
export interface SessionListing {
  readonly zxid: number;
  /** The czxids of its ephemerals. */
  readonly ephemerals: readonly number[];
  readonly hasPlace: boolean;
}

export interface NameDoubt {
  /** Set when a dial has failed, so that names are looked up again. */
  hasFailed: boolean;
}

interface KeptSession {
  terms: ThreadTerms;
  readonly listings: MessagePort | undefined;
  timer: ReturnType<typeof setInterval>;
  /** The beat before the last block in which the session had no place. */
  placelessBeatAt: number;
  /** False while the client keeps its own session. */
  isHelping: boolean;
  /** When the event loop was last seen blocked. */
  blockedAt: number;
  way: "pinging" | "resuming" | "resumed";
  socket: WebSocket | null;
  /** While `socket` opens: it and the dials beside it, of which the first to open replaces it. */
  opening: WebSocket[];
  redialAt: number;
  /** The request that has no answer yet. */
  sent: { readonly at: number; readonly wall: number; readonly beatAt: number } | null;
  /** For the next dial or ping, or for giving up on an answer. */
  dueAt: number;
  /** Selects the URL. */
  member: number;
  /** The dials that have failed since the last proof, and the time of the first. */
  failures: number;
  firstDialAt: number;
  /** At an exit: when the thread stops waiting for the client's own close. */
  closesAt: number;
}

interface ThreadReply extends Partial<SessionListing> {
  readonly id: number;
  readonly error?: { readonly code: string };
  readonly cluster?: string;
  readonly resumed?: boolean;
}

export function runThread(
  host: typeof globalThis,
  ways: () => readonly DialWay[],
  cell: typeof cells,
  share: number,
  doubt?: NameDoubt,
): void {
  const port = host.process.getBuiltinModule("node:worker_threads").parentPort!;
  const sessions = new Map<string, KeptSession>();
  const tickMsMax = 250;
  const connectTurnMsMax = 250;
  const ownCloseMsMax = 250;
  /** With etcd, only one member confirms a side ping, and a proxy may choose others first. */
  const searchDialsMax = 12;
  /** A URL may lead to a random member, so a dial that hangs gets others beside it. */
  const openingMax = 8;
  const closeCode = { lacksSidePings: 4400, isElsewhere: 4409 };
  /** On Bun and Deno, each thread's clock starts at 0. Too low a value only makes proofs older. */
  let behindMs = 0;
  const steps = {
    now(): number {
      return Math.floor(Number(host.process.hrtime.bigint()) / 1e6) + behindMs;
    },
    read(kept: KeptSession, at: number): number {
      return Number(Atomics.load(kept.terms.memory, at));
    },
    write(kept: KeptSession, at: number, value: number): void {
      Atomics.store(kept.terms.memory, at, BigInt(value));
      Atomics.notify(kept.terms.memory, at);
    },
    /** After a block, it stands in while the client reconnects. */
    isNeeded(kept: KeptSession): boolean {
      const { close, timeoutMs } = kept.terms;
      const now = steps.now();
      const isConnected = steps.read(kept, cell.isConnected);
      // A ping needs one turn of the event loop, but a connect needs several.
      const blockMs = Math.min(timeoutMs * share, isConnected ? timeoutMs : connectTurnMsMax);
      if (now - steps.read(kept, cell.beatAt) >= blockMs) kept.blockedAt = now;
      if (close || kept.blockedAt === now) return true;
      if (!kept.isHelping || isConnected) return false;
      return kept.way !== "pinging" || now - kept.blockedAt < timeoutMs / 3;
    },

    tick(kept: KeptSession): void {
      const terms = kept.terms;
      if (steps.read(kept, cell.isOver)) {
        clearInterval(kept.timer);
        sessions.delete(terms.id);
        return steps.hangUp(kept);
      }
      const beatAt = steps.read(kept, cell.beatAt);
      behindMs += Math.max(0, beatAt - steps.now());
      const isNeeded = steps.isNeeded(kept);
      if (!kept.isHelping) {
        if (!isNeeded) return;
        kept.isHelping = true;
        kept.way = "pinging";
        kept.member = kept.failures = kept.dueAt = 0;
      }
      // If the client can't connect between its blocks, only an expiry frees a released lock.
      const releaseAt = steps.read(kept, cell.isConnected) ? 0 : steps.read(kept, cell.releaseAt);
      const isTooLong = !terms.close && steps.now() - (releaseAt || beatAt) > terms.blockedMsMax;
      const isPlaceless = !terms.isBound && kept.placelessBeatAt === beatAt;
      if (isTooLong || isPlaceless || (kept.socket === null && !isNeeded)) {
        kept.isHelping = false;
        return steps.hangUp(kept);
      }
      if (steps.now() < kept.dueAt) {
        if (kept.opening.length > 0 && steps.now() >= kept.redialAt) steps.open(kept);
        return;
      }
      if (kept.socket === null) steps.dial(kept);
      else if (kept.way === "resumed" && !kept.sent) steps.send(kept, '{"id":1,"op":"ping"}');
      else steps.lost(kept);
    },

    dial(kept: KeptSession): void {
      // The first call loads the WebSocket, which must not use up the time of the dial.
      ways();
      kept.dueAt = steps.now() + kept.terms.timeoutMs * share;
      if (kept.failures === 0) kept.firstDialAt = steps.now();
      if (steps.now() >= kept.closesAt) kept.way = "resuming";
      kept.socket = steps.open(kept);
    },

    open(kept: KeptSession): WebSocket {
      const { urls, timeoutMs } = kept.terms;
      const sockets = ways().map(
        (way) => new host.WebSocket(urls[kept.member % urls.length]!, way),
      );
      const alive = new Set(sockets);
      for (const socket of sockets) steps.listen(kept, socket, alive);
      kept.redialAt = steps.now() + (timeoutMs * share) / openingMax;
      return sockets[0]!;
    },

    /** @param alive the ways of this dial that have not failed */
    listen(kept: KeptSession, socket: WebSocket, alive: Set<WebSocket>): void {
      kept.opening.push(socket);
      socket.addEventListener("open", () => {
        if (!kept.opening.includes(socket)) return;
        kept.socket = socket;
        steps.closeBeside(kept);
        steps.greet(kept);
      });
      socket.addEventListener("message", (event) => {
        if (kept.socket === socket) steps.receive(kept, event.data);
      });
      // Some versions of Node report a failed dial only as an error.
      for (const name of ["error", "close"])
        socket.addEventListener(name, (event) => {
          alive.delete(socket);
          if (kept.socket !== socket) return;
          const other = kept.opening.find((one) => alive.has(one));
          if (other) kept.socket = other;
          else steps.lost(kept, (event as CloseEvent).code);
        });
    },

    closeBeside(kept: KeptSession): void {
      for (const socket of kept.opening.splice(0)) if (socket !== kept.socket) socket.close();
    },

    greet(kept: KeptSession): void {
      if (steps.read(kept, cell.isOver)) return steps.hangUp(kept);
      if (kept.way === "pinging") return steps.send(kept, kept.terms.ping);
      if (!steps.isNeeded(kept)) return steps.hangUp(kept);
      steps.write(kept, cell.resumes, steps.read(kept, cell.resumes) + 1);
      steps.send(kept, kept.terms.greeting);
    },

    send(kept: KeptSession, text: string): void {
      kept.sent = { at: steps.now(), wall: Date.now(), beatAt: steps.read(kept, cell.beatAt) };
      // A resume waits for the members' disks. If every member has failed, the hub may be slow.
      const isPatient = kept.way === "resuming" || kept.failures >= kept.terms.urls.length;
      kept.dueAt = kept.sent.at + kept.terms.timeoutMs / (isPatient ? 3 : 6);
      kept.socket!.send(text);
    },

    receive(kept: KeptSession, text: string): void {
      let reply: ThreadReply | undefined;
      try {
        reply = [JSON.parse(text)].flat().find((one) => one.id !== undefined);
      } catch {
        return steps.lost(kept);
      }
      const { sent, terms } = kept;
      if (reply === undefined || sent === null) return;
      const isExpired = reply.error?.code === "SESSION_EXPIRED" && reply.cluster === terms.cluster;
      if (isExpired || (reply.id === 2 && !reply.error)) return steps.write(kept, cell.isOver, 1);
      // The code of the close that follows says what to do next.
      if (reply.error && kept.way === "pinging") return;
      if (reply.resumed) kept.way = "resumed";
      else if (reply.error || reply.zxid === undefined || kept.way === "resuming")
        return steps.lost(kept);
      // A member that lags confirms pings too, but may not know the place yet.
      if (reply.hasPlace === false && reply.zxid! >= steps.read(kept, cell.writtenZxid))
        kept.placelessBeatAt = sent.beatAt;
      // The client reads the listing when it sees a new proof, so the listing goes first.
      if (reply.ephemerals && kept.listings) kept.listings.postMessage(reply);
      steps.write(kept, cell.provedWall, sent.wall);
      steps.write(kept, cell.provedAt, sent.at);
      kept.sent = null;
      kept.failures = 0;
      kept.dueAt = sent.at + terms.timeoutMs * share;
      if (kept.way === "pinging") steps.hangUp(kept);
      if (terms.close) steps.close(kept);
    },

    /** Closes a resumed session, or asks again whether the client's own close has arrived. */
    close(kept: KeptSession): void {
      const orderly = kept.terms.close === "orderly";
      if (kept.way === "resumed") steps.send(kept, JSON.stringify({ id: 2, op: "close", orderly }));
      else {
        kept.dueAt = 0;
        setTimeout(() => steps.tick(kept), ownCloseMsMax / 10);
      }
    },

    lost(kept: KeptSession, code?: number): void {
      const { close, timeoutMs, urls } = kept.terms;
      steps.hangUp(kept);
      kept.dueAt = 0;
      const isElsewhere = code === closeCode.isElsewhere;
      if (doubt && !isElsewhere) doubt.hasFailed = true;
      if (kept.way === "pinging" && (isElsewhere || code === closeCode.lacksSidePings)) {
        const hasTime = steps.now() - kept.firstDialAt < timeoutMs * share;
        if (isElsewhere && hasTime && ++kept.failures < searchDialsMax) kept.member++;
        else kept.way = "resuming";
        return steps.tick(kept);
      }
      kept.member++;
      // The client has taken its session back, and gets time to say so.
      if (isElsewhere && !close) kept.dueAt = steps.now() + timeoutMs * share;
      if (++kept.failures < urls.length) steps.tick(kept);
    },

    hangUp(kept: KeptSession): void {
      steps.closeBeside(kept);
      const socket = kept.socket;
      kept.socket = kept.sent = null;
      if (kept.way === "resumed") kept.way = "resuming";
      if (socket !== null) socket.close();
    },
  };

  port.on("message", (terms: ThreadTerms | TrialTerms) => {
    if ("outcome" in terms) return;
    const kept: KeptSession = sessions.get(terms.id) || {
      terms,
      listings: terms.listings,
      placelessBeatAt: -1,
      timer: setInterval(() => steps.tick(kept), Math.min(tickMsMax, terms.timeoutMs / 32)),
      isHelping: false,
      blockedAt: -1,
      way: "pinging",
      socket: null,
      opening: [],
      redialAt: 0,
      sent: null,
      dueAt: 0,
      member: 0,
      failures: 0,
      firstDialAt: 0,
      closesAt: Number.POSITIVE_INFINITY,
    };
    sessions.set(terms.id, kept);
    kept.terms = terms;
    if (terms.close) {
      if (kept.way !== "resumed" || kept.sent) steps.hangUp(kept);
      kept.dueAt = 0;
      kept.closesAt = steps.now() + (terms.isCloseSent ? ownCloseMsMax : 0);
    }
    steps.tick(kept);
  });
  if (!("WebSocket" in host)) throw new Error("this runtime's threads have no WebSocket");
  port.postMessage("ready");
}
