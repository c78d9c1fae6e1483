/**
 * The last addresses of host names, for a dial whose look-up is slow. Node looks names up in its
 * thread pool, behind the program's own work, and a look-up takes 5 s if one name server is down.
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
  /** For `net.connect`. */
  readonly lookup: LookupFunction;
  /** Looks up the unknown names among the first URLs, while the pool may still be idle. */
  prepare(urls: readonly string[]): void;
  list(): NameList;
  /** Takes over the names that it doesn't know. */
  adopt(list: NameList): void;
}

type OnAddresses = (error: Error | null, addresses: LookupAddress[]) => void;

interface HostName {
  addresses: LookupAddress[] | null;
  /** An answer counts as current for as long as it took, so a slow one isn't fetched twice. */
  currentUntil: number;
  pending: { readonly since: number; readonly waiting: Set<OnAddresses> } | null;
}

/** @param resolve `dns.lookup` */
export function knownNames(resolve: LookupFunction): KnownNames {
  /** How long a look-up may take before the last answer stands in. */
  const patienceMs = 250;
  const currentMsMax = 5_000;
  const namesMax = 256;
  const preparedMax = 5;
  const names = new Map<string, HostName>();
  const steps = {
    entry(name: string): HostName {
      if (names.size >= namesMax && !names.has(name)) names.delete(names.keys().next().value!);
      if (!names.has(name)) names.set(name, { addresses: null, currentUntil: 0, pending: null });
      return names.get(name)!;
    },

    ask(name: string, options: LookupOptions, waiter?: OnAddresses): void {
      const entry = steps.entry(name);
      const isPending = entry.pending !== null;
      const pending = entry.pending || { since: performance.now(), waiting: new Set() };
      entry.pending = pending;
      if (waiter) pending.waiting.add(waiter);
      if (isPending) return;
      resolve(name, Object.assign({}, options, { all: true }), (error, found) => {
        const tookMs = performance.now() - pending.since;
        const isSlow = !error && tookMs > patienceMs;
        entry.pending = null;
        entry.currentUntil = isSlow ? performance.now() + Math.min(tookMs, currentMsMax) : 0;
        if (!error) entry.addresses = found as LookupAddress[];
        else if (error.code === "ENOTFOUND") entry.addresses = null;
        for (const one of pending.waiting) one(error, found as LookupAddress[]);
      });
    },

    find(name: string, options: LookupOptions, done: OnAddresses): void {
      const entry = steps.entry(name);
      const { addresses, pending } = entry;
      const now = performance.now();
      if (addresses === null) return steps.ask(name, options, done);
      if (now < entry.currentUntil) return void setTimeout(() => done(null, addresses));
      const timer = setTimeout(
        () => entry.pending?.waiting.delete(waiter.answer) && done(null, addresses),
        Math.max(0, patienceMs - (pending ? now - pending.since : 0)),
      );
      const waiter = {
        answer(error: Error | null, found: LookupAddress[]): void {
          clearTimeout(timer);
          done(error, found);
        },
      };
      steps.ask(name, options, waiter.answer);
    },
  };
  return {
    lookup(name, options, done): void {
      if (options.all) steps.find(name, options, done);
      else resolve(name, options, done);
    },
    prepare(urls): void {
      for (const url of urls.slice(0, preparedMax)) {
        const name = URL.canParse(url) ? new URL(url).hostname : "";
        const isName = !/^([\d.]*|\[.*)$/.test(name);
        if (isName && steps.entry(name).addresses === null) steps.ask(name, {});
      }
    },
    list(): NameList {
      return Array.from(names).flatMap(([name, { addresses }]) =>
        addresses === null ? [] : [[name, addresses] as const],
      );
    },
    adopt(list): void {
      for (const [name, addresses] of list) steps.entry(name).addresses ||= addresses;
    },
  };
}
