/**
 * Lets stores renew their caches before the provider closes its client.
 *
 * If rendering a cached value throws, React removes the provider too, usually before its client has
 * connected. Without the renewal, each later visit would render the same value.
 */
import type { CopseReader, Store } from "@copse/client/reader";
import { originOf } from "./origin.ts";

const waitMsMax = 10_000;

const pending: WeakMap<CopseReader, Set<Promise<unknown>>> = new WeakMap();

export function renew(copse: CopseReader, store: Store<unknown>): void {
  const all = pending.get(copse) ?? new Set();
  // Without a listener, `ready` would follow the znode for good. A canary must not get this one.
  const stop = originOf(store)!.stable.subscribe(() => {});
  const forget = (): void => {
    all.delete(renewal);
    stop();
  };
  const renewal = store.ready().then(forget, forget);
  pending.set(copse, all.add(renewal));
}

export function closeAfterRenewals(copse: CopseReader): void {
  const all = [...(pending.get(copse) ?? [])];
  const close = (): void => void copse.close();
  if (!all[0]) return close();
  const cancel = copse.clock.after(waitMsMax, close);
  void Promise.all(all).then(cancel).then(close);
}
