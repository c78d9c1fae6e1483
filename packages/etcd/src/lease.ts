/**
 * The lease of a member, which shows the others that it is running.
 *
 * Invariant: `confirm` resolves only after a keep-alive that was sent after the call. The lease
 * then lives for `leaseSeconds`, so no other member times this member's sessions before that.
 */
import { randomInt } from "node:crypto";
import { setTimeout as after } from "node:timers/promises";
import type { Etcd } from "./etcd.ts";
import type { Keys } from "./keys.ts";

const leaseSeconds = 5;
const beatMs = 250;
/** A silent endpoint is left for a quick one after the first time, and for any after the second. */
const doubtMs = 450;
const silenceMsMax = 2_500;
const retryMs = 300;

export interface LeaseHost {
  readonly factsText: () => string;
  /** Called while another process has this member's id. */
  readonly isTaken: () => void;
  readonly answers: (isAnswering: boolean) => void;
}

export class Lease {
  readonly #etcd: Etcd;
  readonly #keys: Keys;
  readonly #member: string;
  readonly #host: LeaseHost;
  #id = 0;
  #pendingRenewals: { readonly at: number; readonly done: (isAlive: boolean) => void }[] = [];
  #sendRenewal: (() => void) | null = null;
  /** The time of the last answer. A slow etcd is doubted later. */
  #answerMs = 0;
  /** True if the present stream was ended for a quicker endpoint. */
  #hasMoved = false;
  #isOver = false;

  constructor(etcd: Etcd, keys: Keys, member: string, host: LeaseHost) {
    this.#etcd = etcd;
    this.#keys = keys;
    this.#member = member;
    this.#host = host;
  }

  async run(): Promise<void> {
    while (!this.#isOver) {
      try {
        if (this.#id === 0) await this.#begin();
        // Ended meanwhile: this lease would be kept for ever.
        if (this.#isOver) return await this.end();
        if (await this.#keep()) continue;
      } catch {}
      this.#host.answers(false);
      if (!this.#isOver) await after(retryMs);
    }
  }

  confirm(): Promise<boolean> {
    return new Promise((done) => {
      if (this.#sendRenewal === null) return done(false);
      this.#pendingRenewals.push({ at: performance.now(), done });
      this.#sendRenewal();
    });
  }

  async campaign(): Promise<void> {
    if (this.#id === 0) return;
    const { coordinator } = this.#keys;
    const request_put = { key: coordinator, value: this.#member, lease: this.#id };
    await this.#etcd.txn({
      compare: [{ key: coordinator, create_revision: 0 }],
      success: [{ request_put }],
    });
  }

  async say(text: string): Promise<void> {
    if (this.#id === 0) return;
    const request_put = { key: this.#keys.words + this.#member, value: text, lease: this.#id };
    await this.#etcd.txn({ compare: [], success: [{ request_put }] });
  }

  async end(): Promise<void> {
    this.#isOver = true;
    this.#forget();
    if (this.#id !== 0) await this.#etcd.revoke(this.#id).catch(() => {});
  }

  async #begin(): Promise<void> {
    const id = randomInt(1, 2 ** 48 - 1);
    await this.#etcd.grant(id, leaseSeconds);
    const key = this.#keys.members + this.#member;
    const request_put = { key, value: this.#host.factsText(), lease: id };
    const { succeeded } = await this.#etcd.txn({
      compare: [{ key, create_revision: 0 }],
      success: [{ request_put }],
    });
    if (succeeded) {
      this.#id = id;
      return;
    }
    this.#host.isTaken();
    await this.#etcd.revoke(id);
    throw new Error("another process uses this member id");
  }

  /** Returns true if the next stream can follow at once, without a report that etcd is down. */
  async #keep(): Promise<boolean> {
    const { promise: end, resolve: resolveEnd } = Promise.withResolvers<boolean>();
    const stream = await this.#etcd.keepAlive(
      this.#id,
      (seconds) => this.#onRenewal(seconds),
      resolveEnd,
    );
    const { at } = this.#etcd;
    this.#sendRenewal = stream.say;
    this.#hasMoved = false;
    let hasWorked = false;
    const beat = async (): Promise<void> => {
      if (!(await this.confirm())) return;
      hasWorked = true;
      this.#host.answers(true);
    };
    void beat();
    const timer = setInterval(() => {
      const silentMs = performance.now() - (this.#pendingRenewals[0]?.at ?? performance.now());
      if (silentMs > silenceMsMax || this.#id === 0 || this.#isOver) return stream.end();
      if (silentMs > doubtMs + this.#answerMs) void this.#leaveIfSilent();
      // etcd answers a stream's renewals one by one, so more would only queue.
      else if (this.#pendingRenewals.length === 0) void beat();
    }, beatMs);
    const isTokenStale = await end;
    clearInterval(timer);
    this.#forget();
    const isSameEndpoint = this.#etcd.at === at;
    if (!this.#isOver && isSameEndpoint && !isTokenStale) this.#etcd.turn();
    // Otherwise the report restarts the watch, which must share its endpoint with this stream.
    return hasWorked && this.#id !== 0 && (this.#hasMoved || (isTokenStale && isSameEndpoint));
  }

  async #leaveIfSilent(): Promise<void> {
    const [awaited] = this.#pendingRenewals;
    const quick = await this.#etcd.findQuick(this.#keys.head);
    if (quick === null || this.#pendingRenewals[0] !== awaited) return;
    this.#hasMoved = true;
    this.#etcd.moveTo(quick);
  }

  #onRenewal(seconds: number): void {
    if (seconds <= 0) this.#id = 0;
    const renewal = this.#pendingRenewals.shift();
    if (renewal === undefined) return;
    this.#answerMs = performance.now() - renewal.at;
    renewal.done(seconds > 0);
  }

  #forget(): void {
    this.#sendRenewal = null;
    for (const { done } of this.#pendingRenewals.splice(0)) done(false);
  }
}
