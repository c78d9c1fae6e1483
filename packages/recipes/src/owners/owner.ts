/**
 * One worker: it joins the group, follows the workers and the keys, and starts or stops an
 * `Ownership` for each difference between the plan and what it has.
 *
 * Invariants:
 * - It wants keys only while the group shows the membership of its present session.
 * - While nothing changes, it has no timer and sends no request.
 */
/// <reference lib="esnext.disposable" preserve="true" />
import {
  type Copse,
  CopseError,
  isCopseError,
  liveStore,
  type Store,
  type StoreSink,
} from "@copse/client";
import { type GroupMember, group, type Membership } from "../group.ts";
import { onAbort } from "../waiting/joined.ts";
import { ignoreFailure } from "../waiting/own-znode.ts";
import { nameOf } from "../waiting/paths.ts";
import type { PlaceOptions } from "../waiting/place.ts";
import { backoffMs, report, throwToHost } from "../waiting/report.ts";
import { sleep } from "../waiting/sleep.ts";
import { Ownership, type OwnershipTerms } from "./ownership.ts";
import { keysFor } from "./plan.ts";

export interface OwnOptions extends PlaceOptions {
  /** What `ownerOf` shows for this worker's keys, such as its address. */
  readonly data?: string | undefined;
  /** The keys are then "0" to "N-1", in place of the children of `PATH/keys`. */
  readonly partitions?: number | undefined;
  /** A callback loses its key if it has not returned this long after its abort. Default 30 000. */
  readonly stopMs?: number | undefined;
  /** Has the effect of `close()`. */
  readonly signal?: AbortSignal | undefined;
  /**
   * `key` is undefined for an error of the whole worker. Default: errors are logged, and one that
   * ends the worker is thrown, which ends a process of Node.
   */
  readonly onError?: ((error: unknown, key: string | undefined) => void) | undefined;
}

export interface Owner {
  /** The keys that this worker owns, sorted. */
  readonly keys: Store<readonly string[]>;
  /** Hands all keys over, and resolves when they are released. */
  close(): Promise<void>;
  [Symbol.asyncDispose](): Promise<void>;
}

/** Workers often start together, and a plan for each of them would move most keys several times. */
const [settleMs, settleMsMax] = [750, 4_000];
/** Gathers a burst of changes into one plan. */
const gatherMs = 20;
const [pauseMs, pauseMsMax] = [250, 10_000];

export class KeyWorker implements Owner {
  readonly keys: Store<readonly string[]>;
  readonly #copse: Copse;
  readonly #path: string;
  readonly #options: OwnOptions;
  readonly #terms: OwnershipTerms;
  readonly #ownerships: Map<string, Ownership> = new Map();
  readonly #owned: Set<string> = new Set();
  readonly #closing: AbortController = new AbortController();
  readonly #ended: Promise<void>;
  #sink: StoreSink<readonly string[]> | undefined;
  #isShown = true;
  #membership: Membership | null = null;
  /** The token of a membership whose session is lost. */
  #lostToken = 0;
  #members: readonly GroupMember[] = [];
  /** Null until they are known. */
  #allKeys: (() => string[]) | null = null;
  #settling: { readonly since: number; until: number } | null = null;
  #cancelPlan: (() => void) | null = null;
  #planInMs = 0;
  /** The token of the membership whose session `#stopSession` belongs to. */
  #followedToken = 0;
  #stopSession: () => void = () => {};

  constructor(copse: Copse, path: string, options: OwnOptions, run: OwnershipTerms["run"]) {
    const { acl, data, policy, stopMs = 30_000, onError } = options;
    this.#copse = copse;
    this.#path = path;
    this.#options = options;
    this.#terms = {
      copse,
      locks: `${path}/owners`,
      options: { acl, data, policy },
      stopMs,
      run,
      report: (error, key) => report(onError, error, key),
      owns: (key, isOwned) => this.#owns(key, isOwned),
    };
    this.keys = liveStore<readonly string[]>([], (sink) => {
      this.#sink = sink;
      return () => {};
    });
    // A store follows its source only for a listener, but `get` must work without one.
    this.keys.subscribe(() => {});
    this.#sink!.live([]);
    this.#ended = this.#work();
  }

  close(): Promise<void> {
    this.#end(new CopseError("CLOSED", "the worker was closed", { path: this.#path }));
    return this.#ended;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #work(): Promise<void> {
    const { signal } = this.#closing;
    const over = new Promise<void>((resolve) => onAbort(signal, resolve));
    const given = this.#options.signal;
    const stops = [
      onAbort(given, () => this.#end(given?.reason)),
      this.#copse.onState((state) => state === "closed" && void this.close()),
    ];
    try {
      const membership = await this.#join();
      this.#membership = membership;
      stops.push(onAbort(membership.signal, () => this.#fail(membership.signal.reason)));
      stops.push(this.#followMembers(), this.#followKeys());
      await over;
    } catch (error) {
      this.#fail(error);
    }
    for (const stop of [...stops, this.#stopSession]) stop();
    const keys = [...this.#ownerships.values()].map(({ ended }) => ended);
    await Promise.all([this.#membership?.close(), ...keys]);
  }

  #end(why: unknown): void {
    this.#closing.abort(why);
    this.#cancelPlan?.();
    for (const ownership of this.#ownerships.values()) ownership.stop(why);
  }

  #fail(error: unknown): void {
    if (this.#closing.signal.aborted) return;
    this.#end(error);
    if (!isCopseError(error, "CLOSED"))
      report(this.#options.onError ?? throwToHost, error, undefined);
  }

  /** A budget that is used up may be free again later. */
  async #join(): Promise<Membership> {
    const { acl, data, partitions, onError } = this.#options;
    const { signal } = this.#closing;
    const workers = group(this.#copse, `${this.#path}/workers`);
    for (let failures = 1; ; failures++) {
      try {
        return await workers.join(JSON.stringify({ partitions, data }), { acl, signal });
      } catch (error) {
        if (!isCopseError(error, "QUOTA_EXCEEDED")) throw error;
        report(onError, error, undefined);
        await sleep(this.#copse.clock, backoffMs(pauseMs, failures, pauseMsMax), signal);
      }
    }
  }

  #followMembers(): () => void {
    const { members: store } = group(this.#copse, `${this.#path}/workers`);
    return store.subscribe((members) => {
      if (store.error !== null) return this.#fail(store.error);
      const known = new Set(this.#members.map(({ token }) => token));
      this.#members = members;
      if (members.some(({ token }) => !known.has(token))) this.#settle();
      // The keys of a worker that has left must not wait.
      else if (this.#ownerships.size > 0) this.#settling = null;
      this.#planSoon();
    });
  }

  #followKeys(): () => void {
    const { partitions } = this.#options;
    const folder = `${this.#path}/keys`;
    if (partitions !== undefined) {
      this.#allKeys = () => Array.from({ length: partitions }, (_, key) => String(key));
      return () => {};
    }
    const deleted = (): CopseError =>
      new CopseError("NO_NODE", "the key was deleted", { path: folder });
    return this.#copse.observe(
      folder,
      { scope: "children", data: false },
      {
        state: (znodes, _zxid, isHidden) => {
          if (isHidden)
            return this.#fail(
              new CopseError("NO_AUTH", "the keys may not be read", { path: folder }),
            );
          this.#allKeys = () => [...znodes.keys()].filter((path) => path !== folder).map(nameOf);
          this.#planSoon();
        },
        changes: (changes) => {
          for (const { kind, path } of changes) {
            if (path === folder || (kind !== "created" && kind !== "deleted")) continue;
            if (kind === "deleted") this.#ownerships.get(nameOf(path))?.stop(deleted());
            this.#planSoon();
          }
        },
        failed: (error) => this.#fail(error),
      },
    );
  }

  #settle(): void {
    const now = this.#copse.clock.now();
    this.#settling ??= { since: now, until: now };
    this.#settling.until = Math.min(now + settleMs, this.#settling.since + settleMsMax);
  }

  #planSoon(ms: number = gatherMs): void {
    if (this.#closing.signal.aborted || (this.#cancelPlan !== null && ms >= this.#planInMs)) return;
    this.#cancelPlan?.();
    this.#planInMs = ms;
    this.#cancelPlan = this.#copse.clock.after(ms, () => {
      this.#cancelPlan = null;
      this.#plan();
    });
  }

  #plan(): void {
    const waitMs = (this.#settling?.until ?? 0) - this.#copse.clock.now();
    if (this.#settling !== null && waitMs > 0) return this.#planSoon(waitMs);
    this.#settling = null;
    const { id, token } = this.#membership!;
    const isListed = token !== this.#lostToken && this.#members.some((one) => one.token === token);
    // The reply to the join may come after the list that shows it, and is no event.
    if (!isListed) return this.#planSoon(pauseMs);
    const workers = this.#agreeing();
    if (workers === null || this.#allKeys === null) return;
    this.#followSession(token);
    const wanted = keysFor(id, workers, this.#allKeys());
    const moved = new CopseError("CLOSED", "the key moves to another worker", { path: this.#path });
    for (const [key, ownership] of this.#ownerships) if (!wanted.has(key)) ownership.stop(moved);
    for (const key of wanted) this.#start(key);
  }

  /** The oldest worker decides the number of partitions. Returns null if this one has another. */
  #agreeing(): readonly string[] | null {
    const { partitions } = this.#options;
    const oldest = this.#members.reduce((one, other) => (other.token < one.token ? other : one));
    const running = partitionsOf(oldest);
    if (running === partitions)
      return this.#members.filter((one) => partitionsOf(one) === running).map(({ id }) => id);
    const why = `partitions is ${partitions ?? "not set"} here, but ${running ?? "not set"} in the running workers`;
    this.#fail(new CopseError("BAD_ARGUMENTS", why, { path: this.#path }));
    return null;
  }

  /**
   * After a lost session, the others have the keys. Asking for them again would move them twice.
   */
  #followSession(token: number): void {
    if (token === this.#followedToken) return;
    this.#followedToken = token;
    const session = this.#copse.sessionSignal;
    this.#stopSession();
    this.#stopSession = onAbort(session, () => {
      this.#lostToken = token;
      for (const ownership of this.#ownerships.values()) ownership.stop(session.reason);
    });
    this.#describe().catch(ignoreFailure);
  }

  /** Lets operators find the keys that have no owner, even if no worker is left. */
  async #describe(): Promise<void> {
    const folder = `${this.#path}/workers`;
    const description = JSON.stringify({ recipe: "own", partitions: this.#options.partitions });
    if ((await this.#copse.get(folder)).data !== description)
      await this.#copse.set(folder, description);
  }

  #start(key: string): void {
    const before = this.#ownerships.get(key);
    if (before?.isStopped === false) return;
    const ownership = new Ownership(this.#terms, key, before?.ended);
    this.#ownerships.set(key, ownership);
    void ownership.ended.then(() => {
      if (this.#ownerships.get(key) === ownership) this.#ownerships.delete(key);
    });
  }

  /** A thousand keys arrive together, so the list is made once for all of them. */
  #owns(key: string, isOwned: boolean): void {
    if (isOwned === this.#owned.has(key)) return;
    if (isOwned) this.#owned.add(key);
    else this.#owned.delete(key);
    if (!this.#isShown) return;
    this.#isShown = false;
    queueMicrotask(() => {
      this.#isShown = true;
      this.#sink!.live([...this.#owned].sort());
    });
  }
}

function partitionsOf({ data }: GroupMember): number | undefined {
  try {
    return (JSON.parse(data ?? "") as { partitions?: number }).partitions;
  } catch {
    return undefined;
  }
}
