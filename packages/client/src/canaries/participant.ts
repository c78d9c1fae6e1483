/**
 * One client in the rollouts of one path, for all its stores with the same key. It follows the
 * step, and fetches the canary only if it is in the canary group.
 *
 * Invariants:
 * - A canary is shown only after the hub has acknowledged this participant, so a crash is counted.
 * - The participants of one client and rollout, its *siblings*, show all their canaries or none,
 *   and never again after one was rejected. A store that is opened later joins when it is ready.
 * - The canary is downloaded once, however many stores join.
 * - Each report has the whole state and the latest error, so repeating one does no harm.
 * - A canary that a page only keeps for its next route never counts as healthy.
 */
import type { LiveZnode } from "../following/subscriptions.ts";
import { bucketOf } from "./bucket.ts";
import { isPage, profileKey, watchErrors, watchUnload } from "./host.ts";
import { canaryName, rolloutRoot } from "./names.ts";
import { type RolloutClient, rolloutClientOf } from "./rollout-client.ts";

/**
 * Changes what a store shows, and returns the function that calls its listeners. All stores change
 * first, so that no listener sees a mixture.
 */
type Switch = () => () => void;

export interface CanaryData {
  readonly data: string | null;
  /** Identifies the rollout. */
  readonly czxid: number;
}

export interface TrialSeat {
  readonly countsErrors: boolean;
  readonly stable: {
    readonly reason: string | undefined;
    readonly stat: { readonly mzxid: number } | null;
    load(): Promise<void>;
  };
  /** Rejects if the store can't use the canary. */
  prepare(canary: CanaryData): Promise<Switch>;
  shown(): CanaryData | undefined;
  readonly hide: Switch;
}

/** A seat's switch is null while it is being prepared. */
type PreparedSeats = Map<TrialSeat, Switch | null>;

/**
 * `fresh`: in the task that shows the canary. `dropped`: a page has lost its last listener in that
 * task, as for an error page, and rejects the canary unless a listener returns. Meanwhile it says
 * no goodbye, because the driver would try the next page.
 */
type CanaryReception = "fresh" | "dropped" | "kept";

type TrialPhase =
  | { readonly kind: "control" }
  | { readonly kind: "preparing"; readonly seats: PreparedSeats }
  | {
      readonly kind: "showing";
      readonly seats: PreparedSeats;
      since: number;
      reception: CanaryReception;
    }
  | { readonly kind: "rejected"; readonly reason: string }
  /** A sibling has rejected its canary, or its rollout has ended. */
  | { readonly kind: "stopped" };

interface OwnTrial {
  readonly czxid: number;
  readonly salt: string;
  readonly bucket: number;
  hold: number;
  phase: TrialPhase;
  /** The errors that were reported in this hold, without their digits and URLs. */
  readonly causes: Set<string>;
  failed?: { readonly failed: string; readonly failedIn: number } | undefined;
}

/** Milliseconds without a current connection after which a withdrawal may have been missed. */
const aloneMs = 30_000;
/** Different errors that are reported in one hold. */
const causesMax = 16;
/** A page that still runs this long after `beforeunload` has stayed. */
const unloadMs = 2_000;
/** A page keeps its canary this long without a listener, as for a spinner between two routes. */
const lingerMs = 3_000;
/** Stores of one path that wait like this. Beyond it, the store that has waited longest leaves. */
const lingeringMax = 16;
/** Beyond this many keys of one client, those without a listener are forgotten. */
const keysMax = 1_000;
const leftAtOnce =
  "the page stopped reading the value as soon as it had it: a render has thrown, or the value removes its own reader";

const owners: WeakMap<
  object,
  { readonly key: string; readonly byKey: Map<string, Map<string, RolloutParticipant>> }
> = new WeakMap();

const ignore = (): void => {};
const reasonOf = (error: unknown): string => {
  try {
    return `${error}`.slice(0, 200);
  } catch {
    return typeof error; // A symbol, or an object without a prototype.
  }
};
const tokenOf = ({ clock }: RolloutClient): string =>
  clock.random().toString(36).slice(2, 14) || "0";
const preparing = (): TrialPhase => ({ kind: "preparing", seats: new Map() });

type NotifyTiming = (notify: () => void) => void;

function switchAll(
  switches: readonly Switch[],
  schedule: NotifyTiming = (notify) => notify(),
): void {
  for (const notify of switches.map((one) => one())) schedule(notify);
}

/** @param owner the client or reader of a store */
export function participantOf(owner: object, path: string, key?: string): RolloutParticipant {
  const client = rolloutClientOf(owner);
  const known = owners.get(owner) ?? { key: profileKey(tokenOf(client)), byKey: new Map() };
  owners.set(owner, known);
  const own = key ?? known.key;
  const byPath: Map<string, RolloutParticipant> = known.byKey.get(own) ?? new Map();
  forgetIdle(known.byKey);
  known.byKey.set(own, byPath);
  if (!byPath.has(path)) byPath.set(path, new RolloutParticipant(client, path, own, byPath));
  return byPath.get(path)!;
}

/** Looks at the two oldest keys for each new store, so the idle keys can't accumulate. */
function forgetIdle(byKey: Map<string, Map<string, RolloutParticipant>>): void {
  if (byKey.size < keysMax) return;
  const [first, second] = byKey;
  for (const [key, byPath] of [first!, second!]) {
    byKey.delete(key);
    if ([...byPath.values()].some(({ isSeated }) => isSeated)) byKey.set(key, byPath);
  }
}

export class RolloutParticipant {
  /** True until the work in progress has ended. */
  hasJustRejected = false;
  readonly #client: RolloutClient;
  readonly #path: string;
  readonly #key: string;
  readonly #id: string;
  /** All of this client with the same key, by path. */
  readonly #others: ReadonlyMap<string, RolloutParticipant>;
  readonly #seats: Set<TrialSeat> = new Set();
  /** Stays while no store listens, so that a component that is mounted again does not retry. */
  #trial: OwnTrial | null = null;
  #stopFollowing = ignore;
  /**
   * Set while a rollout runs. A lasting listener of `beforeunload` can cost the back/forward cache.
   */
  #stopWatching: (() => void) | null = null;
  /** Set while the visitor seems to be leaving, and all reports are goodbyes. */
  #cancelReturn: (() => void) | null = null;
  /** The seats without a listener, oldest first, with the function that ends each wait. */
  readonly #lingering: Map<TrialSeat, () => void> = new Map();
  /** Whether the store that has last lost its listeners counts errors. */
  #countsLastReader = true;
  readonly #downloads: WeakMap<PreparedSeats, Promise<CanaryData>> = new WeakMap();

  constructor(
    client: RolloutClient,
    path: string,
    key: string,
    others: ReadonlyMap<string, RolloutParticipant>,
  ) {
    this.#client = client;
    this.#path = path;
    this.#key = key;
    this.#id = tokenOf(client);
    this.#others = others;
  }

  /** The canary that its stores show. At a promotion, that outlasts the rollout by a moment. */
  get shown(): CanaryData | undefined {
    for (const seat of this.#seats) if (seat.shown()) return seat.shown();
    return undefined;
  }

  get isSeated(): boolean {
    return this.#seats.size > 0;
  }

  join(seat: TrialSeat): void {
    const [isFirst, wasUnread] = [this.#seats.size === 0, this.#isUnread];
    this.#seats.add(seat);
    this.#lingering.get(seat)?.();
    if (isFirst) this.#stopFollowing = this.#follow();
    else if (!wasUnread) void this.#prepare();
    else {
      const phase = this.#trial?.phase;
      if (phase?.kind === "showing") {
        phase.since = this.#client.clock.now();
        if (phase.reception === "dropped") phase.reception = "kept";
      }
      this.#advance();
    }
  }

  /**
   * For a store that has lost its last listener. In a page, it stays in a running rollout for a
   * moment. The control group does too, because both groups must report the same errors.
   * @param release must call `leave`, unless the store has a listener again
   */
  linger(seat: TrialSeat, release: () => void): void {
    this.#countsLastReader = seat.countsErrors;
    if (!isPage() || (this.#trial === null && !seat.shown())) return release();
    const end = (): void => {
      cancel();
      this.#lingering.delete(seat);
      release();
    };
    const cancel = this.#client.clock.after(lingerMs, end);
    if (this.#lingering.set(seat, end).size > lingeringMax) [...this.#lingering.values()][0]!();
    if (!this.#isUnread || this.#trial === null) return;
    const { phase } = this.#trial;
    if (phase.kind === "showing" && phase.reception === "fresh" && seat.countsErrors)
      phase.reception = "dropped";
    this.#report(this.#trial).catch(ignore);
  }

  get #hasDropped(): boolean {
    const phase = this.#trial?.phase;
    return phase?.kind === "showing" && phase.reception === "dropped";
  }

  get #countsLeaving(): boolean {
    if (this.#isUnread) return this.#countsLastReader;
    return [...this.#seats].some((seat) => seat.countsErrors && !this.#lingering.has(seat));
  }

  get #isUnread(): boolean {
    return this.#lingering.size === this.#seats.size;
  }

  leave(seat: TrialSeat): void {
    this.#seats.delete(seat);
    this.#prepared?.delete(seat);
    if (this.#seats.size === 0) {
      this.#stopFollowing();
      this.#sayGoodbye();
      this.#restart();
    }
    // The others may have waited for it.
    this.#showIfReady();
  }

  /**
   * Rejects from within a render, where listeners must not be called, unless the rollout is over.
   */
  rejectInRender({ czxid }: CanaryData, error: unknown): void {
    if (this.#trial?.czxid === czxid) this.reject(error, queueMicrotask);
  }

  reject(error: unknown, schedule?: NotifyTiming): void {
    const siblings = this.#siblings();
    for (const one of [this, ...siblings]) one.hasJustRejected = true;
    queueMicrotask(() => {
      for (const one of [this, ...siblings]) one.hasJustRejected = false;
    });
    if (this.#trial !== null && this.#trial.phase.kind !== "rejected")
      this.#trial.phase = { kind: "rejected", reason: reasonOf(error) };
    for (const one of siblings) one.#stop();
    switchAll(
      [this, ...siblings].flatMap((one) => one.#hides()),
      schedule,
    );
    for (const one of siblings) one.#advance();
  }

  get #prepared(): PreparedSeats | null {
    const phase = this.#trial?.phase;
    return phase !== undefined && "seats" in phase ? phase.seats : null;
  }

  /** Includes this participant, unless no rollout runs. */
  #siblings(): RolloutParticipant[] {
    const salt = this.#trial?.salt;
    return [...this.#others.values()].filter(
      (one) => one.#trial !== null && one.#trial.salt === salt,
    );
  }

  #hides(): Switch[] {
    return [...this.#seats].map(({ hide }) => hide);
  }

  #stop(): void {
    if (this.#prepared !== null) this.#trial!.phase = { kind: "stopped" };
  }

  /** The next `#advance` fetches the canary again. */
  #restart(): void {
    if (this.#prepared !== null) this.#trial!.phase = preparing();
  }

  #follow(): () => void {
    const client = this.#client;
    const stepPath = `${rolloutRoot}/${canaryName(this.#path)}`;
    const advance = (): void => this.#advance();
    const hideAll = (): void => {
      const all = [this, ...this.#siblings()];
      for (const one of all) one.#restart();
      switchAll(all.flatMap((one) => one.#hides()));
    };
    let cancel: (() => void) | null = null;
    const stops = [
      client.observe(stepPath, {
        state: (znodes) => this.#onStep(znodes.get(stepPath)),
        changes: (changes) => this.#onStep(changes.at(-1)!.znode),
        failed: () => {
          hideAll();
          void this.#end();
        },
      }),
      client.on(`report ${this.#path}`, advance),
      client.on("leaving", () => this.#sayGoodbye()),
      client.on("closing", () => this.#hasDropped && this.#sayGoodbye()),
      client.on("asleep", hideAll),
      client.onContact((contact) => {
        if (contact === "closed") cancel?.();
        else if (contact === "none") cancel ??= client.clock.after(aloneMs, hideAll);
        else if (cancel !== null) {
          cancel();
          cancel = null;
          advance();
        }
      }),
    ];
    return () => {
      for (const one of [...stops, cancel]) one?.();
      this.#stopWatching?.();
    };
  }

  #onStep(znode?: LiveZnode | null): void {
    if (!znode?.data) return void this.#end();
    const { salt, share } = JSON.parse(znode.data) as { salt: string; share: number };
    const { czxid, version: hold } = znode.stat;
    if (this.#trial?.czxid !== czxid) {
      const bucket = bucketOf(salt, this.#key);
      this.#trial = { czxid, salt, bucket, hold, phase: { kind: "control" }, causes: new Set() };
      switchAll(this.#hides());
    }
    const trial = this.#trial;
    const isChosen = trial.bucket < share;
    if (hold !== trial.hold) trial.causes.clear();
    trial.hold = hold;
    if (isChosen === (trial.phase.kind === "control") && (isChosen || this.#prepared !== null)) {
      trial.phase = isChosen ? preparing() : { kind: "control" };
      // Errors in the other group say nothing about the value of this one.
      trial.failed = undefined;
      switchAll(this.#hides());
    }
    this.#stopWatching ??= this.#watchHost();
    this.#advance();
  }

  /** Reports, and prepares the canary for the stores that lack it. */
  #advance(): void {
    const trial = this.#trial;
    if (trial === null || this.#seats.size === 0) return;
    if (this.#siblings().some((one) => /^(rejected|stopped)/.test(one.#trial!.phase.kind)))
      this.#stop();
    const reported = this.#report(trial);
    reported.catch(ignore);
    void this.#prepare(reported);
  }

  /** @param reported the reply to a report that was just sent */
  async #prepare(reported?: Promise<unknown>): Promise<void> {
    const prepared = this.#prepared;
    if (prepared === null) return;
    const fresh = [...this.#seats].filter((seat) => !prepared.has(seat));
    if (fresh.length === 0) return;
    for (const seat of fresh) prepared.set(seat, null);
    const isWanted = (): boolean => this.#prepared === prepared;
    const download = this.#downloads.get(prepared) ?? this.#download(this.#trial!, reported);
    this.#downloads.set(prepared, download);
    let canary: CanaryData;
    try {
      canary = await download;
      for (const { stable } of fresh) await stable.load();
    } catch {
      // The next step, question or connection tries again.
      this.#downloads.delete(prepared);
      for (const seat of fresh) prepared.delete(seat);
      return;
    }
    if (!isWanted()) return;
    try {
      const shows = await Promise.all(fresh.map((seat) => seat.prepare(canary)));
      for (const [at, seat] of fresh.entries())
        if (prepared.has(seat)) prepared.set(seat, shows[at]!);
    } catch (error) {
      if (isWanted()) this.reject(error);
    }
    if (isWanted()) this.#showIfReady();
  }

  async #download(trial: OwnTrial, reported = this.#report(trial)): Promise<CanaryData> {
    await reported;
    const path = `/copse/canary/${canaryName(this.#path)}`;
    const { data = null, stat } = await this.#client.read({ op: "get", path });
    if (stat?.czxid !== trial.czxid) throw new Error("another rollout has begun");
    return { data, czxid: trial.czxid };
  }

  #showIfReady(): void {
    const active = this.#siblings().filter((one) => one.#seats.size > 0);
    const ready = active.filter((one) => [...one.#seats].every((seat) => one.#prepared?.get(seat)));
    const isLate = active.some((one) => one.#trial!.phase.kind === "showing");
    if (ready.length < active.length && !isLate) return;
    const switches: Switch[] = [];
    const changed = ready.filter((one) => one.#trial!.phase.kind === "preparing");
    for (const one of ready)
      for (const [seat, show] of one.#prepared!) {
        switches.push(show!);
        // Each store is switched once.
        one.#prepared!.set(seat, () => ignore);
      }
    for (const one of changed) one.#beginShowing();
    switchAll(switches);
    for (const one of changed) if (one.#prepared !== null) one.#report(one.#trial!).catch(ignore);
  }

  #beginShowing(): void {
    const { clock } = this.#client;
    const phase: TrialPhase = {
      kind: "showing",
      seats: this.#prepared!,
      since: clock.now(),
      reception: isPage() ? "fresh" : "kept",
    };
    this.#trial!.phase = phase;
    if (isPage())
      clock.after(0, () => {
        if (phase.reception === "fresh") phase.reception = "kept";
      });
  }

  /**
   * Ends the siblings, too. After a promotion the new stable values may come later than this. Their
   * arrival ends the canaries, so that no old value is shown in between.
   */
  async #end(): Promise<void> {
    const siblings = this.#siblings();
    const shown = siblings.filter((one) => one.#trial!.phase.kind === "showing");
    for (const one of siblings) one.#stop();
    this.#trial = null;
    this.#stopWatching?.();
    const replies = await Promise.all(
      shown.map((one) => this.#client.read({ op: "exists", path: one.#path }).catch(ignore)),
    );
    const isComing = ({ stable }: TrialSeat, at: number): boolean =>
      !stable.reason && (stable.stat?.mzxid ?? 0) < (replies[at]?.stat?.mzxid ?? 0);
    const seats = shown.flatMap((one, at) =>
      one.#prepared === null ? [...one.#seats].filter((seat) => !isComing(seat, at)) : [],
    );
    switchAll(seats.map(({ hide }) => hide));
  }

  #onError(error: unknown): void {
    const trial = this.#trial;
    if (trial === null || ![...this.#seats].some(({ countsErrors }) => countsErrors)) return;
    const failed = reasonOf(error);
    const cause = failed.replace(/\w+:\/\/\S*|\d+/g, "");
    if (trial.causes.has(cause) || trial.causes.size >= causesMax) return;
    trial.causes.add(cause);
    trial.failed = { failed, failedIn: trial.hold };
    this.#report(trial).catch(ignore);
  }

  #watchHost(): () => void {
    const stay = (): void => {
      this.#cancelReturn?.();
      this.#cancelReturn = null;
    };
    const stopErrors = watchErrors((error) => this.#onError(error));
    // Firefox closes a page's WebSockets before `pagehide`.
    const stopUnload = watchUnload(() => {
      stay();
      this.#cancelReturn = this.#client.clock.after(unloadMs, () => {
        stay();
        this.#advance();
      });
      this.#sayGoodbye();
    });
    return () => {
      for (const stop of [stopErrors, stopUnload, stay]) stop();
      this.#stopWatching = null;
    };
  }

  #sayGoodbye(): void {
    if (this.#hasDropped) this.reject(leftAtOnce);
    if (this.#trial !== null) this.#report(this.#trial, true).catch(ignore);
  }

  #report({ czxid, bucket, phase, failed }: OwnTrial, isGone = false): Promise<unknown> {
    const hasDropped = this.#hasDropped;
    const gone =
      isGone || (this.#isUnread && !hasDropped) || this.#cancelReturn !== null || undefined;
    const { clock } = this.#client;
    const ofStable = [...this.#seats].find(({ stable }) => stable.reason)?.stable.reason;
    const rejected =
      phase.kind === "rejected" ? phase.reason : phase.kind === "control" ? ofStable : undefined;
    const shownMs =
      phase.kind === "showing" && !hasDropped ? Math.floor(clock.now() - phase.since) : null;
    const who = { rollout: czxid, participant: this.#id, bucket, page: isPage() || undefined };
    const countsLeaving = (isPage() && this.#countsLeaving) || undefined;
    const report = { path: this.#path, ...who, countsLeaving, shownMs, rejected, ...failed, gone };
    return this.#client.read({ op: "participate", ...report });
  }
}
