/**
 * The changes of the whole tree, from a recursive watch. Admins also get authors and earlier
 * changes.
 */
import { type Copse, isCopseError, type ShownChange, type WatchEvent } from "@copse/client";

export interface LoggedChange {
  readonly kind: WatchEvent["event"] | ShownChange["kind"];
  readonly path: string;
  readonly zxid: number;
  /** On the member's clock or, without its report, on this page's. */
  readonly at: number;
  /** The member's report, with author and reason. */
  readonly report?: ShownChange;
}

const keptMax = 2_000;
const pollMs = 500;
const idleMs = 2_000;

export class ChangeLog {
  /** Oldest first. */
  #kept: LoggedChange[] = [];
  readonly #listeners: Set<(change: LoggedChange) => void> = new Set();
  readonly #reportListeners: Set<() => void> = new Set();
  #total = 0;
  #second = { at: 0, count: 0, before: 0 };

  /** Since these times all changes are known. */
  #since: { persistent: number; all: number } = { persistent: Date.now(), all: Date.now() };

  /** Null if the member does not report changes to this user. */
  #reportedZxid: number | null = 0;
  #isFetching = false;
  #idle: ReturnType<typeof setTimeout> | undefined;

  constructor(copse: Copse) {
    this.#fetchPersistent(copse);
    // The page works without the watch.
    this.#follow(copse).catch(() => {});
  }

  get kept(): readonly LoggedChange[] {
    return this.#kept;
  }

  get since(): { readonly persistent: number; readonly all: number } {
    return this.#since;
  }

  get total(): number {
    return this.#total;
  }

  get rate(): number {
    this.#turn(Math.floor(performance.now() / 1_000));
    return Math.max(this.#second.before, this.#second.count);
  }

  listen(listener: (change: LoggedChange) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  async #follow(copse: Copse): Promise<void> {
    for await (const { event, path, zxid } of copse.watch("/", { mode: "recursive" })) {
      const change = { kind: event, path, zxid, at: Date.now() };
      this.#turn(Math.floor(performance.now() / 1_000));
      this.#second.count++;
      this.#total++;
      this.#kept.push(change);
      if (this.#kept.length >= 4 * keptMax) this.#trim();
      for (const listener of this.#listeners) listener(change);
      this.#fetchRecent(copse);
    }
  }

  /** Locks displace other changes from the member's reply, so those are requested first. */
  async #fetchPersistent(copse: Copse): Promise<void> {
    try {
      const { changes = [], changesSince } = await copse.recent({ changes: 0, persistent: true });
      const [first] = this.#kept;
      const older = changes.filter(({ zxid }) => first === undefined || zxid < first.zxid);
      this.#kept.unshift(...older.map(loggedOf));
      if (changesSince !== undefined) this.#since.persistent = changesSince;
    } catch {
      // The next request handles the error.
    }
    this.#fetchRecent(copse);
  }

  #trim(): void {
    const room = { persistent: keptMax, all: keptMax };
    const kept: LoggedChange[] = [];
    for (const change of this.#kept.toReversed()) {
      const kind = change.report === undefined || change.report.ephemeral ? "all" : "persistent";
      if (room[kind]-- > 0) kept.push(change);
      else this.#since[kind] = Math.max(this.#since[kind], change.at);
    }
    this.#kept = kept.reverse();
  }

  #fetchRecent(copse: Copse): void {
    if (this.#isFetching || this.#reportedZxid === null) return;
    this.#isFetching = true;
    const after = this.#reportedZxid;
    let hasReport = false;
    const again = (): void => {
      this.#isFetching = false;
      const isBehind = this.#kept.some(
        ({ zxid }) => zxid > (this.#reportedZxid ?? Number.POSITIVE_INFINITY),
      );
      if (isBehind && hasReport) return this.#fetchRecent(copse);
      // Changes from before the watch was set are only in the member's reply.
      clearTimeout(this.#idle);
      this.#idle = setTimeout(
        () => document.visibilityState === "visible" && this.#fetchRecent(copse),
        idleMs,
      );
    };
    const addEarlier = (changes: readonly ShownChange[], since: number | undefined): void => {
      if (after === 0 && since !== undefined) this.#since.all = since;
      const [first, last] = [changes[0], changes[changes.length - 1]];
      if (first === undefined || last === undefined) return;
      hasReport = true;
      const newest = last.zxid;
      this.#reportedZxid = newest;
      // If one reply has not all changes, those from the watch stay.
      const older = this.#kept.filter(({ zxid }) => zxid < first.zxid);
      const newer = this.#kept.filter(({ zxid }) => zxid > newest);
      this.#kept = [...older, ...changes.map(loggedOf), ...newer];
      this.#trim();
      for (const listener of this.#reportListeners) listener();
    };
    copse
      .recent({ changes: after })
      .then(({ changes = [], changesSince }) => addEarlier(changes, changesSince))
      .catch((error: unknown) => {
        // Only admins get reports.
        if (isCopseError(error, "NO_AUTH") || isCopseError(error, "CLOSED"))
          this.#reportedZxid = null;
      })
      .finally(() => setTimeout(again, pollMs));
  }

  listenToReports(listener: () => void): () => void {
    this.#reportListeners.add(listener);
    return () => this.#reportListeners.delete(listener);
  }

  #turn(second: number): void {
    if (second === this.#second.at) return;
    this.#second = {
      at: second,
      count: 0,
      before: second === this.#second.at + 1 ? this.#second.count : 0,
    };
  }
}

function loggedOf(report: ShownChange): LoggedChange {
  const { kind, path, zxid, time } = report;
  return { kind, path, zxid, at: time, report };
}
