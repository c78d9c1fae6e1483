/**
 * Follows a znode for suspended components, whose state React discards. The client's record of the
 * path then has the value for their next render.
 */
import type { CopseReader, Store } from "@copse/client/reader";
import { originOf } from "./origin.ts";

/** Time for the component to subscribe. */
const keptMs = 5_000;

interface PendingValue {
  /** Null once the hub has answered. */
  answer: Promise<void> | null;
  readonly store: Store<unknown>;
  /** On the client's clock. */
  readonly since: number;
}

/** By user and path. */
const awaited: WeakMap<CopseReader, Map<string, PendingValue>> = new WeakMap();

/** @throws a promise until the hub has answered for the store's path, or `waitMs` has passed */
export function suspendUntilReady(
  copse: CopseReader,
  store: Store<unknown>,
  waitMs: number | undefined,
): void {
  const { clock } = copse;
  const { place, path, stable } = originOf(store)!;
  const key = `${place.user?.get()} ${path}`;
  const all = awaited.get(copse) ?? new Map<string, PendingValue>();
  awaited.set(copse, all);
  if (!all.has(key)) {
    // A canary that only this listener has would count as healthy.
    const stop = stable.subscribe(() => {});
    const ready = (): void => {
      entry.answer = null;
      setTimeout(() => {
        all.delete(key);
        stop();
      }, keptMs);
    };
    const entry: PendingValue = {
      store,
      answer: store.ready().then(ready, ready),
      since: clock.now(),
    };
    all.set(key, entry);
  }
  const { answer, since, store: asked } = all.get(key)!;
  // A failure ends the record, so only the store that has asked knows of it.
  if (asked.status === "failed") return stable.show("failed", store.get(), asked.error);
  if (!answer) return;
  if (waitMs === undefined) throw answer;
  const leftMs = since + waitMs - clock.now();
  if (leftMs > 0) throw asked.ready({ waitMs: leftMs });
}
