/**
 * Lets stores renew their caches before the provider closes its client.
 *
 * If rendering a cached value throws, React removes the provider too, usually before its client has
 * connected. Without the renewal, each later visit would render the same value.
 */
import type { CopseReader, Store } from "@copse/client/reader";

const waitMsMax = 10_000;

const pending: WeakMap<CopseReader, Set<Promise<unknown>>> = new WeakMap();

export function renew(copse: CopseReader, store: Store<unknown>): void {
  const all = pending.get(copse) ?? new Set();
  const forget = (): boolean => all.delete(renewal);
  const renewal = store.ready().then(forget, forget);
  pending.set(copse, all.add(renewal));
}

export function closeAfterRenewals(copse: CopseReader): void {
  const all = [...(pending.get(copse) ?? [])];
  const close = (): void => void copse.close();
  if (all.length === 0) return close();
  const cancel = copse.clock.after(waitMsMax, close);
  void Promise.all(all).then(cancel).then(close);
}
