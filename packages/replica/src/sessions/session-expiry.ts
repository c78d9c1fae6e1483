/**
 * The timers for the expiry of sessions. Each sign of life restarts a timer. Sessions lie in
 * buckets by deadline and are looked at only when their bucket is due, so a touch is cheap.
 *
 * Invariants:
 * - No session expires before its full timeout after the last sign, by a clock that never jumps.
 * - A new coordinator, and one that wakes from a pause, restarts all timers.
 * - A session that is being expired can't become active again.
 */
interface Timer {
  timeoutMs: number;
  deadline: number;
  bucket: number;
  isExpiring: boolean;
}

const bucketMs = 250;

export class SessionExpiry {
  readonly #timers: Map<string, Timer> = new Map();
  readonly #buckets: Map<number, Set<string>> = new Map();
  #nextBucket: number;

  constructor(now: number) {
    this.#nextBucket = Math.floor(now / bucketMs);
  }

  /** Periods with timers. */
  get buckets(): number {
    return this.#buckets.size;
  }

  start(session: string, timeoutMs: number, now: number): void {
    const timer = this.#timers.get(session);
    if (timer === undefined) {
      const fresh = { timeoutMs, deadline: now + timeoutMs, bucket: 0, isExpiring: false };
      this.#timers.set(session, fresh);
      this.#put(session, fresh);
      return;
    }
    timer.timeoutMs = timeoutMs;
    timer.isExpiring = false;
    timer.deadline = now + timeoutMs;
    this.#put(session, timer);
  }

  /** Returns false if it was too late, or the session is unknown. */
  touch(session: string, now: number): boolean {
    const timer = this.#timers.get(session);
    if (timer === undefined || timer.isExpiring) return false;
    timer.deadline = Math.max(timer.deadline, now + timer.timeoutMs);
    return true;
  }

  forget(session: string): void {
    const timer = this.#timers.get(session);
    if (timer === undefined) return;
    this.#remove(session, timer);
    this.#timers.delete(session);
  }

  remainingMs(session: string, now: number): number {
    return Math.max(0, (this.#timers.get(session)?.deadline ?? now) - now);
  }

  isExpiring(session: string): boolean {
    return this.#timers.get(session)?.isExpiring === true;
  }

  /** Only the coordinator looks at buckets: a new one begins with the present. */
  clear(now: number): void {
    this.#timers.clear();
    this.#buckets.clear();
    this.#nextBucket = Math.floor(now / bucketMs);
  }

  /** An expiry that was proposed may still be committed, so its session gets no new time. */
  restartAll(now: number): void {
    for (const [session, timer] of this.#timers)
      if (!timer.isExpiring) this.start(session, timer.timeoutMs, now);
  }

  /** Returns each session once; it then counts as being expired. */
  due(now: number): string[] {
    const expired: string[] = [];
    for (const last = Math.floor(now / bucketMs); this.#nextBucket < last; this.#nextBucket++) {
      const bucket = this.#buckets.get(this.#nextBucket);
      this.#buckets.delete(this.#nextBucket);
      for (const session of bucket ?? []) {
        const timer = this.#timers.get(session)!;
        if (timer.deadline > now) this.#put(session, timer);
        else {
          timer.isExpiring = true;
          expired.push(session);
        }
      }
    }
    return expired;
  }

  #remove(session: string, { bucket }: Timer): void {
    const sessions = this.#buckets.get(bucket);
    if (sessions?.delete(session) === true && sessions.size === 0) this.#buckets.delete(bucket);
  }

  #put(session: string, timer: Timer): void {
    this.#remove(session, timer);
    timer.bucket = Math.max(Math.floor(timer.deadline / bucketMs), this.#nextBucket);
    const bucket = this.#buckets.get(timer.bucket);
    if (bucket === undefined) this.#buckets.set(timer.bucket, new Set([session]));
    else bucket.add(session);
  }
}
