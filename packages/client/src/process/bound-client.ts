/**
 * The event loop's side of a client that the thread serves: it writes the beat, and reads the
 * thread's proofs. It tells the thread and the watchdog about each session.
 *
 * Invariant: each session has its own shared memory, so a proof never extends a later session.
 */
import process from "node:process";
import type { MessagePort, Worker } from "node:worker_threads";
import type { Reply } from "@copse/protocol";
import type { QueueListeners } from "../following/queue-notices.ts";
import type { PendingRequest } from "../session/outbox.ts";
import type { SessionStandIn } from "../session/stand-in.ts";
import { hostNames } from "../transport/host-names.ts";
import type { PingedSession } from "./pinged-session.ts";
import { Releases } from "./releases.ts";
import { resumptionOf } from "./resumption.ts";
import { blockedShare, cells, type SessionListing, type ThreadTerms } from "./thread.ts";
import type { TrialPing } from "./trial-ping.ts";
import type { Watchdog } from "./watchdog.ts";

const beatMs = 100;
export const blockedMsDefault = 300_000;
export const bindCall = 'bindToProcess(copse) from "copse/client/process"';

/** A bundler would look for a file behind an import of this module. */
function threads(): typeof import("node:worker_threads") {
  return process.getBuiltinModule("node:worker_threads");
}

function steadyMs(): number {
  return Number(process.hrtime.bigint()) / 1e6;
}

export class BoundClient implements SessionStandIn {
  readonly #session: PingedSession;
  readonly #queues: QueueListeners;
  readonly #thread: Worker;
  readonly #timer: NodeJS.Timeout;
  readonly #onClosed: () => void;
  blockedMsMax: number = blockedMsDefault;
  ended: Promise<unknown> | undefined;
  watchdog: Watchdog | undefined;
  trial: TrialPing | undefined;
  /** Null without a session. */
  #terms: ThreadTerms | null = null;
  #listings: MessagePort | undefined;
  /** False if the hub has said during the present block that the session has no place. */
  #hasPlace = true;
  #seenResumes = 0;
  #seenProofAt = 0;
  #beatAt: number = steadyMs();
  /** The session that a block after the last beat would concern. */
  #beatOf: string | undefined;
  #releases: Releases = new Releases();
  /** The oldest release, and since when it has waited for a connection. */
  #release: { readonly request: PendingRequest; readonly at: number } | null = null;

  constructor(
    session: PingedSession,
    queues: QueueListeners,
    thread: Worker,
    onClosed: () => void,
  ) {
    this.#session = session;
    this.#queues = queues;
    this.#thread = thread;
    this.#onClosed = onClosed;
    this.#timer = setInterval(() => this.#beat(), beatMs).unref();
    session.standIn = this;
  }

  /** True after `bindToProcess`. Otherwise the thread only pings for it. */
  get isBound(): boolean {
    return this.trial !== undefined;
  }

  get hasResumed(): boolean {
    return this.#read(cells.resumes) > 0;
  }

  get isStandingIn(): boolean {
    const provedAt = this.#read(cells.provedAt);
    const isRecent = provedAt > 0 && steadyMs() - provedAt < this.#session.facts.timeoutMs / 3;
    return isRecent || this.hasResumed;
  }

  update(isConnected: boolean, isClosed = false): void {
    if (isClosed) return this.#onClosed();
    const { credentials, cluster, timeoutMs } = this.#session.facts;
    if (credentials?.id !== this.#terms?.id) this.#endSession();
    if (credentials === null) return;
    const bytes = Object.keys(cells).length * BigInt64Array.BYTES_PER_ELEMENT;
    const memory = this.#terms?.memory ?? new BigInt64Array(new SharedArrayBuffer(bytes));
    const { id } = credentials;
    const { blockedMsMax } = this;
    this.#terms = { id, memory, cluster, timeoutMs, blockedMsMax, ...resumptionOf(this.#session) };
    this.#beatOf ??= id;
    this.#seenProofAt = 0;
    this.#write(cells.beatAt, this.#beatAt);
    this.#write(cells.isConnected, Number(isConnected));
    // The next beat may come only after another step.
    this.#timeRelease();
    const { urls, greeting } = this.#terms;
    this.#post();
    // A look-up can delay the exit, which a program without `bindToProcess` has not accepted.
    if (this.isBound) hostNames.prepare(urls, () => this.#post());
    this.watchdog?.update(this, { cluster, urls, greeting });
    if (isConnected) this.trial?.look();
  }

  look(): void {
    if (this.#read(cells.isOver) > 0) return this.#session.expire("the session has expired");
    const provedAt = this.#read(cells.provedAt);
    if (provedAt > this.#seenProofAt) {
      // A connect sets the deadline by its own request, which may be older than this proof.
      if (this.#read(cells.isConnected) > 0) this.#seenProofAt = provedAt;
      // The client's clock is read first, so a pause between the two only makes the proof older.
      const steady = performance.now() - (steadyMs() - provedAt);
      this.#session.prove({ steady, wall: this.#read(cells.provedWall) });
      this.#readListings();
    }
    const resumes = this.#read(cells.resumes);
    if (resumes === this.#seenResumes) return;
    this.#seenResumes = resumes;
    this.#session.reconnect(`${this.#name} has resumed the session`);
  }

  written(request: Record<string, unknown>, reply: Reply): void {
    this.#releases.note(request, reply);
    if (reply.zxid > this.#read(cells.writtenZxid)) this.#write(cells.writtenZxid, reply.zxid);
  }

  /** A connect needs several turns of the event loop, so each turn counts for two beats at most. */
  after(ms: number, run: () => void): () => void {
    let timer: NodeJS.Timeout;
    const wait = (leftMs: number): void => {
      if (leftMs <= 0) return run();
      const from = steadyMs();
      const count = (): void => wait(leftMs - Math.min(steadyMs() - from, 2 * beatMs));
      timer = setTimeout(count, Math.min(leftMs, beatMs));
    };
    wait(ms);
    return () => clearTimeout(timer);
  }

  /** Aborts the signals, and then has the session closed. The result waits for the hub's answer. */
  exit(): (timeoutMs: number) => void {
    const isOrderly = this.#session.life.signal.aborted;
    const terms = this.#terms;
    this.#terms = null;
    this.watchdog?.remove(this);
    if (terms === null) return () => {};
    const isCloseSent = this.#session.exit("the process is exiting", isOrderly);
    this.#thread.postMessage({ ...terms, close: isOrderly ? "orderly" : "crash", isCloseSent });
    return (timeoutMs) => void Atomics.wait(terms.memory, cells.isOver, BigInt(0), timeoutMs);
  }

  end(): void {
    clearInterval(this.#timer);
    this.#session.standIn = undefined;
    this.ended = this.watchdog?.remove(this);
    this.#logBlock();
    this.#endSession();
  }

  #post(): void {
    if (this.#terms === null) return;
    const terms: ThreadTerms = { ...this.#terms, names: hostNames.list(), isBound: this.isBound };
    if (this.#listings !== undefined) return this.#thread.postMessage(terms);
    const { port1, port2 } = new (threads().MessageChannel)();
    this.#listings = port1;
    this.#thread.postMessage({ ...terms, listings: port2 }, [port2]);
  }

  /** Tells the holders whose znodes are gone, because the hub's notices wait for the event loop. */
  #readListings(): void {
    while (this.#listings !== undefined) {
      const listing = threads().receiveMessageOnPort(this.#listings)?.message as SessionListing;
      if (listing === undefined) return;
      const kept = new Set(listing.ephemerals);
      this.#hasPlace = listing.hasPlace || listing.zxid < this.#read(cells.writtenZxid);
      this.#queues.removeAll("/", (czxid) => czxid <= listing.zxid && !kept.has(czxid));
    }
  }

  #endSession(): void {
    this.#write(cells.isOver, 1);
    this.watchdog?.update(this, null);
    this.#terms = null;
    this.#listings?.close();
    this.#listings = undefined;
    this.#seenResumes = 0;
    this.#releases = new Releases();
  }

  #beat(): void {
    this.#session.look();
    this.#logBlock();
    this.#hasPlace = true;
    this.#beatAt = steadyMs();
    this.#beatOf = this.#terms?.id;
    this.#write(cells.beatAt, this.#beatAt);
    this.#timeRelease();
    if (this.#read(cells.isConnected) > 0) this.trial?.look();
  }

  /** Only an answer ends the wait, because a new connection may be dead before it is used. */
  #timeRelease(): void {
    const isCut = this.#terms !== null && this.#read(cells.isConnected) === 0;
    if (!isCut && this.#release === null) return;
    const request = [...this.#session.unanswered].find((one) => this.#releases.includes(one));
    if (request !== this.#release?.request)
      this.#release = request && isCut ? { request, at: steadyMs() } : null;
    this.#write(cells.releaseAt, this.#release?.at ?? 0);
  }

  #logBlock(): void {
    const ms = Math.round(steadyMs() - this.#beatAt);
    if (this.#beatOf === undefined || ms < this.#session.facts.timeoutMs * blockedShare) return;
    const block = `copse: the event loop was blocked for ${ms} ms`;
    if (this.#beatOf !== this.#terms?.id)
      console.warn(`${block}, and the session is lost: ${this.#whyLost(ms)}`);
    else if (this.#read(cells.provedAt) > this.#beatAt && (this.#hasPlace || this.isBound))
      console.warn(
        `${block}; ${this.isBound ? "bindToProcess" : this.#name} has kept the session alive`,
      );
  }

  get #name(): string {
    return this.isBound ? "the thread of bindToProcess" : "the client's thread";
  }

  #whyLost(blockMs: number): string {
    if (!this.#hasPlace && !this.isBound)
      return `it had no lock, job or key. To keep such a session too, call ${bindCall}`;
    const limit = `blockedMsMax is ${this.blockedMsMax}`;
    if (blockMs > this.blockedMsMax) return limit;
    if (this.#release !== null && steadyMs() - this.#release.at > this.blockedMsMax)
      return `${limit}, and a release has waited longer for a connection`;
    const why = "the process was paused, or the hub was unreachable or refused it";
    return this.isBound ? why : `${why}. bindToProcess checks that its thread can reach the hub`;
  }

  #read(cell: number): number {
    return this.#terms === null ? 0 : Number(Atomics.load(this.#terms.memory, cell));
  }

  #write(cell: number, value: number): void {
    if (this.#terms !== null) Atomics.store(this.#terms.memory, cell, BigInt(Math.floor(value)));
  }
}
