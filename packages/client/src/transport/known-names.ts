/**
 * The last addresses of host names, for a reconnect whose look-up is slow. Node looks names up in
 * its thread pool, behind the program's own work, and a look-up takes 5 s if a name server is down.
 *
 * Invariants:
 * - A prompt answer always wins, so a name can move. A late answer serves the next dial.
 * - Each name has at most one look-up under way, however many dials wait for it.
 * - `knownNames` also runs in the thread of `bindToProcess` as text, with the restrictions that
 *   `process/thread.ts` lists.
 */
import type { LookupAddress, LookupOptions } from "node:dns";
import type { LookupFunction } from "node:net";

export type NameList = readonly (readonly [name: string, addresses: LookupAddress[]])[];

export interface KnownNames {
  /**
   * Returns a look-up for `net.connect`.
   * @param mayBeOld false for a first connection, which must not reach a former hub of that name
   */
  lookup(mayBeOld: () => boolean): LookupFunction;
  /** True while a look-up is under way, and may only be slow. */
  isAwaited(name: string): boolean;
  /**
   * Looks up the new names among the first URLs, while the pool may still be idle. It asks for one
   * at a time, and only after a quick answer, because a look-up delays the exit of the process.
   */
  prepare(urls: readonly string[], onAnswer: () => void): void;
  list(): NameList;
  adopt(list: NameList): void;
}

type OnAddresses = (error: Error | null, addresses: LookupAddress[]) => void;

interface HostName {
  addresses: LookupAddress[] | null;
  /** A slow answer counts as current for as long as it took, so that it isn't fetched twice. */
  currentUntil: number;
  hasFailed: boolean;
  pending: { readonly since: number; readonly waiting: Set<OnAddresses> } | null;
}

/** @param resolve `dns.lookup` */
export function knownNames(resolve: LookupFunction): KnownNames {
  /** How long a look-up may take before the last answer stands in. */
  const patienceMs = 250;
  const slowMs = 1_000;
  /** A little more than a look-up needs if one name server is down. */
  const slowMsMax = 7_000;
  const namesMax = 256;
  const preparedMax = 5;
  const names = new Map<string, HostName>();
  let mayPrepare = false;
  const steps = {
    entry(name: string): HostName {
      if (!names.has(name)) {
        if (names.size >= namesMax) names.delete(names.keys().next().value!);
        names.set(name, { addresses: null, currentUntil: 0, hasFailed: false, pending: null });
      }
      return names.get(name)!;
    },

    ask(name: string, options: LookupOptions, waiter: OnAddresses): void {
      const entry = steps.entry(name);
      if (entry.pending !== null) return void entry.pending.waiting.add(waiter);
      const pending = { since: performance.now(), waiting: new Set([waiter]) };
      entry.pending = pending;
      mayPrepare = false;
      resolve(name, options, (error, found) => {
        const now = performance.now();
        const tookMs = now - pending.since;
        mayPrepare = tookMs < slowMs;
        entry.pending = null;
        entry.hasFailed = Boolean(error);
        entry.currentUntil = error || mayPrepare ? 0 : now + Math.min(tookMs, slowMsMax);
        if (!error) entry.addresses = found as LookupAddress[];
        else if (error.code === "ENOTFOUND") entry.addresses = null;
        for (const one of pending.waiting) one(error, found as LookupAddress[]);
      });
    },

    find(name: string, options: LookupOptions, done: OnAddresses, mayBeOld: () => boolean): void {
      const entry = steps.entry(name);
      const { addresses, pending } = entry;
      const now = performance.now();
      if (addresses === null) return steps.ask(name, options, done);
      if (now < entry.currentUntil) return queueMicrotask(() => done(null, addresses));
      const waiter = {
        answer(error: Error | null, found: LookupAddress[]): void {
          clearTimeout(timer);
          done(error, found);
        },
        giveUp(): void {
          if (mayBeOld() && entry.pending?.waiting.delete(waiter.answer)) done(null, addresses);
        },
      };
      // After a busy turn, timers run before an answer that has arrived.
      const timer = setTimeout(
        () => setImmediate(waiter.giveUp),
        Math.max(0, patienceMs - (pending ? now - pending.since : 0)),
      );
      steps.ask(name, options, waiter.answer);
    },
  };
  const known: KnownNames = {
    lookup(mayBeOld): LookupFunction {
      return (name, options, done) =>
        options.all ? steps.find(name, options, done, mayBeOld) : resolve(name, options, done);
    },
    isAwaited(name): boolean {
      const entry = names.get(name);
      if (!entry?.pending || entry.hasFailed) return false;
      return performance.now() - entry.pending.since < slowMsMax;
    },
    prepare(urls, onAnswer): void {
      const next = urls
        .slice(0, preparedMax)
        .map((url) => (URL.canParse(url) ? new URL(url).hostname : ""))
        .find((name) => !/^([\d.]*|\[.*)$/.test(name) && !names.has(name));
      if (next === undefined || !mayPrepare) return;
      steps.ask(next, { all: true }, () => {
        onAnswer();
        known.prepare(urls, onAnswer);
      });
    },
    list(): NameList {
      return Array.from(names).flatMap(([name, { addresses }]) =>
        addresses === null ? [] : [[name, addresses] as const],
      );
    },
    adopt(list): void {
      for (const [name, addresses] of list) steps.entry(name).addresses = addresses;
    },
  };
  return known;
}
