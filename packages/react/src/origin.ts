/**
 * What `useStore` concludes from the origin of a znode's store: what a server has rendered for it,
 * and whether a component creates it again in each render. Other stores are taken as they are.
 */
import type { CopseError, Stat, Store, StoreStatus } from "@copse/client";
import { useState } from "react";

/** The client's `StoreOrigin`, which is no part of its API. */
interface KnownOrigin<T> {
  readonly place: { readonly user?: { get(): number } };
  readonly path: string;
  readonly isAwaited: boolean;
  readonly value: T;
  readonly stat: Stat | null;
  catchUp(): void;
  readonly stable: Store<T> & {
    show(status: StoreStatus, value: T, error: CopseError | null): void;
  };
}

/** With this argument, which is no part of the API, a displaced store doesn't throw. */
export interface RenderedStore<T> {
  get(willSubscribe: true): T;
}

type RenderedState<T> = Pick<Store<T>, "status" | "error" | "stat"> & { readonly value: T };

/** All parts of a page must hydrate with the same state, however late they load. */
const hydrationStates: WeakMap<object, RenderedState<unknown>> = new WeakMap();

/** A component that adjusts its own state during a render may replace its store more than once. */
const repeatsMax = 3;

export function originOf<T>(store: Store<T>): KnownOrigin<T> | undefined {
  return (store as { readonly origin?: KnownOrigin<T> }).origin;
}

/** Returns the state that matches the server's HTML. A server itself renders the present state. */
export function hydrationState<T>(store: Store<T>): RenderedState<T> | undefined {
  const origin = originOf(store);
  if (!origin || !("document" in globalThis)) return undefined;
  if (!hydrationStates.has(store)) hydrationStates.set(store, renderedState(store, origin));
  return hydrationStates.get(store) as RenderedState<T>;
}

function renderedState<T>(store: Store<T>, origin: KnownOrigin<T>): RenderedState<T> {
  const { status, error, stat } = store;
  // An app that awaits `ready()` before it hydrates does so because its server does.
  const wasAwaited = origin.isAwaited && status !== "cached" && !origin.stat;
  if (wasAwaited) return { value: (store as RenderedStore<T>).get(true), status, error, stat };
  return {
    value: origin.value,
    status: origin.stat ? "cached" : "waiting",
    error: null,
    stat: origin.stat,
  };
}

/**
 * Returns `given`, unless the component creates a store of the same znode in each render. Each of
 * those would cause the next render with its first value, so the first store stays.
 *
 * A change of state during a render repeats that render at once. A store that is still the same
 * then was replaced on purpose.
 */
export function useSteadyStore<T>(given: Store<T>): Store<T> {
  const [{ kept, candidate, repeats = 0 }, setStores] = useState<{
    readonly kept: Store<T>;
    readonly candidate?: Store<T>;
    readonly repeats?: number;
  }>({ kept: given });
  const [origin, before] = [originOf(given), originOf(kept)];
  if ((given === kept && repeats === 0) || !origin) return given;
  const isSameZnode = origin.place === before?.place && origin.path === before.path;
  if (!isSameZnode || given === kept || given === candidate) {
    setStores({ kept: given });
    return given;
  }
  if (repeats < repeatsMax) setStores({ kept, candidate: given, repeats: repeats + 1 });
  return kept;
}
