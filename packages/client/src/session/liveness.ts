/**
 * Decides with two clocks whether a session is alive.
 *
 * The steady clock may stop while the machine sleeps. Users can set the wall clock, so past its
 * deadline a connected session is only pinged. A proof of life counts from when its request was
 * sent. A write's answer may have arrived before the machine slept, so it extends only the steady
 * deadline.
 */
import type { Clock } from "../transport/transport.ts";

/** Milliseconds. */
export interface ClockReading {
  readonly steady: number;
  readonly wall: number;
}

export type Verdict = "over" | "silent" | "due" | "alive";

/** Short, because a change of the network leaves a dead socket open. */
const quietMsMax = 10_000;
const answerMsMax = 5_000;
const doubtMsMin = 500;
/** While the hub elects a leader, even a healthy member answers no ping. */
const electionMsMax = 3_000;
const lateMsMin = 2;
/** A ping waits on the uplink behind earlier data. */
const slowestBytesPerMs = 16;

export class Liveness {
  readonly #clock: Clock;
  readonly #bytesInFlight: () => number;
  /** When data last arrived. A pong waits behind a download, so such a socket is not silent. */
  heardAt = 0;
  #timeoutMs = 0;
  #deadline: ClockReading = { steady: 0, wall: 0 };
  #ping: {
    readonly id: number;
    readonly sent: ClockReading;
    readonly mustWait: (() => boolean) | undefined;
    isOverdue?: true;
  } | null = null;

  constructor(clock: Clock, bytesInFlight: () => number = () => 0) {
    this.#clock = clock;
    this.#bytesInFlight = bytesInFlight;
  }

  get now(): ClockReading {
    const steady = this.#clock.now();
    return { steady, wall: this.#clock.wallNow?.() ?? steady };
  }

  begin(timeoutMs: number, sent: ClockReading): void {
    this.#timeoutMs = timeoutMs;
    this.#ping = null;
    this.#deadline = this.#after(sent);
  }

  /** For an answer that another thread has received. */
  prove(sent: ClockReading): void {
    const deadline = this.#after(sent);
    if (deadline.steady > this.#deadline.steady) this.#deadline = deadline;
  }

  proveByWrite(sentAt: number): void {
    const { steady, wall } = this.#deadline;
    this.#deadline = { steady: Math.max(steady, sentAt + this.#lifeMs), wall };
  }

  /** Not for a session: an event does not extend its time on the server. */
  proveByEvent(): void {
    this.proveByWrite(this.#clock.now());
  }

  /**
   * Milliseconds until a request without any answer brings the ping forward. It allows for an
   * uplink of 2 kB/s, because this ping must not end an upload that the regular ping waits for.
   */
  untilDoubt(sentAt: number): number {
    const quietMs = Math.max(electionMsMax, this.#uplinkMs * 8) - this.#timeoutMs / 6;
    return Math.max(sentAt, this.heardAt) + Math.max(doubtMsMin, quietMs) - this.#clock.now();
  }

  get isPinging(): boolean {
    return this.#ping !== null;
  }

  /** @param mustWait of an early ping: while true, it has as long as the regular one would have */
  ping(id: number, mustWait?: () => boolean): void {
    this.#ping = { id, sent: this.now, mustWait };
  }

  /** An error is no proof of life. */
  pong(id: number, isProof: boolean): boolean {
    if (this.#ping?.id !== id) return false;
    const { steady, wall } = this.#after(this.#ping.sent);
    if (isProof) this.#deadline = { steady: Math.max(steady, this.#deadline.steady), wall };
    this.#ping = null;
    return true;
  }

  disconnect(): void {
    this.#ping = null;
  }

  get isOver(): boolean {
    return this.leftMs <= 0;
  }

  get leftMs(): number {
    return this.#deadline.steady - this.#clock.now();
  }

  /**
   * A sixth of the timeout without an answer means a dead connection; another sixth is left to
   * resume.
   */
  verdict(isConnected: boolean, hasSession: boolean): Verdict {
    const { steady, wall } = this.now;
    if (
      hasSession &&
      (steady >= this.#deadline.steady || (!isConnected && wall >= this.#deadline.wall))
    )
      return "over";
    if (!isConnected) return "alive";
    if (this.#ping !== null) return this.#isSilent(steady) ? "silent" : "alive";
    return steady >= this.#deadline.steady - this.#spareMs ||
      wall >= this.#deadline.wall - this.#spareMs
      ? "due"
      : "alive";
  }

  /** After a block, timers run before the socket is read, so a late look is repeated once. */
  #isSilent(now: number): boolean {
    const overdueMs = now - this.#silentAt;
    if (overdueMs < lateMsMin || this.#ping!.isOverdue) return overdueMs >= 0;
    this.#ping!.isOverdue = true;
    return false;
  }

  untilLook(isConnected: boolean, hasSession: boolean): number {
    const due = this.#ping === null ? this.#deadline.steady - this.#spareMs : this.#silentAt;
    const next = !isConnected
      ? this.#deadline.steady
      : hasSession
        ? Math.min(due, this.#deadline.steady)
        : due;
    return Math.max(1, next - this.#clock.now());
  }

  get #lifeMs(): number {
    return (this.#timeoutMs * 2) / 3;
  }

  get #spareMs(): number {
    return this.#lifeMs - Math.min(quietMsMax + this.#uplinkMs, this.#timeoutMs / 3);
  }

  get #silentAt(): number {
    const answerMs = Math.min(answerMsMax + this.#uplinkMs, this.#timeoutMs / 6);
    const dueAt = this.#ping!.mustWait?.() ? this.#deadline.steady - this.#spareMs : 0;
    return Math.max(this.#ping!.sent.steady, this.heardAt, dueAt) + answerMs;
  }

  get #uplinkMs(): number {
    return this.#bytesInFlight() / slowestBytesPerMs;
  }

  #after({ steady, wall }: ClockReading): ClockReading {
    return { steady: steady + this.#lifeMs, wall: wall + this.#lifeMs };
  }
}
