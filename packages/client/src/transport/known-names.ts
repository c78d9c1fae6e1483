/**
 * The last addresses of host names, for a reconnect whose look-up is slow. Node looks names up in
 * its thread pool, behind the program's own work, and a look-up takes 5 s if a name server is down.
 *
 * Invariants:
 * - A prompt answer always wins, so a name can move. If a late answer differs, the dials to the
 *   old addresses are told, and it serves their next dial.
 * - Each name has at most one look-up under way, however many dials wait for it.
 * - `knownNames` also runs in the pinging thread as text, with the restrictions that
 *   `process/thread.ts` lists.
 */
import type { LookupAddress, LookupOptions } from "node:dns";
import type { LookupFunction } from "node:net";

export type NameList = readonly (readonly [name: string, addresses: LookupAddress[]])[];

/** The connection that needs an address. */
export interface NameDial {
  /** False for a first connection, which must not reach a former hub of that name. */
  mayBeOld(): boolean;
  /** It gets addresses that no look-up of its own has confirmed. */
  onRemembered?(): void;
  /** The look-up has ended, and one of those addresses is not in its answer. */
  onMoved?(): void;
}

export interface KnownNames {
  /** Returns a look-up for `net.connect`. */
  lookup(dial: NameDial): LookupFunction;
  /** Makes the next dial begin a look-up, even if the last answer is recent. */
  expire(name: string): void;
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
  /** A slow answer, or one that ends a dial, counts as current, so that it isn't fetched twice. */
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
  const comparedMax = 1_024;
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
      resolve(name, options, (error, answer, family) => {
        // A program's replacement of `dns.lookup` may ignore `all`.
        const found = typeof answer === "string" ? [{ address: answer, family: family! }] : answer;
        const now = performance.now();
        const tookMs = now - pending.since;
        mayPrepare = tookMs < slowMs;
        entry.pending = null;
        entry.hasFailed = Boolean(error);
        entry.currentUntil = error || mayPrepare ? 0 : now + Math.min(tookMs, slowMsMax);
        if (!error) entry.addresses = found;
        else if (error.code === "ENOTFOUND") entry.addresses = null;
        for (const one of pending.waiting) one(error, found);
      });
    },

    find(name: string, options: LookupOptions, done: OnAddresses, dial: NameDial): void {
      const entry = steps.entry(name);
      const { addresses, pending } = entry;
      const now = performance.now();
      if (addresses === null) return steps.ask(name, options, done);
      const waiter = {
        remember(): void {
          if (dial.onRemembered && dial.mayBeOld()) dial.onRemembered();
          done(null, addresses);
        },
        answer(error: Error | null, found: LookupAddress[]): void {
          clearTimeout(timer);
          done(error, found);
        },
        giveUp(): void {
          if (!dial.mayBeOld() || !entry.pending?.waiting.delete(waiter.answer)) return;
          // A look-up may hang for hours behind a full pool, while dials come and go.
          if (entry.pending.waiting.size < comparedMax) entry.pending.waiting.add(waiter.compare);
          waiter.remember();
        },
        compare(error: Error | null, found: LookupAddress[]): void {
          if (error || addresses.every((old) => found.some((one) => one.address === old.address)))
            return;
          entry.currentUntil = Math.max(entry.currentUntil, performance.now() + patienceMs);
          if (dial.onMoved) dial.onMoved();
        },
      };
      if (now < entry.currentUntil) return queueMicrotask(waiter.remember);
      // After a busy turn, timers run before an answer that has arrived.
      const timer = setTimeout(
        () => setImmediate(waiter.giveUp),
        Math.max(0, patienceMs - (pending ? now - pending.since : 0)),
      );
      steps.ask(name, options, waiter.answer);
    },
  };
  const known: KnownNames = {
    lookup(dial): LookupFunction {
      return (name, options, done) => {
        if (options.all) return steps.find(name, options, done, dial);
        if (options.family) return resolve(name, options, done);
        // With `--no-network-family-autoselection`, Node asks for the first address only.
        steps.find(
          name,
          { hints: options.hints, all: true },
          (error, found) =>
            error ? done(error, "") : done(null, found[0]!.address, found[0]!.family),
          dial,
        );
      };
    },
    expire(name): void {
      steps.entry(name).currentUntil = 0;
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
