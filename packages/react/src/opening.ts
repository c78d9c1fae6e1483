/**
 * The first render of a provider with `url`, which has no client yet, because only an effect may
 * open one: React may discard a render without notice.
 *
 * A suspended hook then waits for the client. If its `Suspense` is above the provider, that wait
 * keeps the provider from mounting. So the next provider mounts with the defaults, and opens its
 * client before the browser paints.
 *
 * Invariant: on a server and during hydration, the hooks have their defaults and don't suspend.
 */
"use client";
import {
  createElement,
  Fragment,
  type ReactNode,
  useInsertionEffect,
  useLayoutEffect,
  useState,
  useSyncExternalStore,
} from "react";

/** True from a wait that has kept its provider from mounting, until a provider mounts. */
let isAwaited = false;

export const never = (): (() => void) => () => {};

/**
 * Returns the function with which the provider's hooks must wait, if any, and what it renders.
 * @param lacksClient true while its effect has not opened a client
 */
export function useOpening(
  lacksClient: boolean,
  children: ReactNode,
): [suspend: (() => never) | false, ReactNode] {
  const isInBrowser = useSyncExternalStore(
    never,
    () => true,
    () => false,
  );
  const [isHurried] = useState(isAwaited && isInBrowser);
  const [own] = useState<{ hasMounted: boolean; suspend(): never }>({
    hasMounted: false,
    suspend: (): never => {
      // A provider with its own `Suspense` mounts in this task, and must not hurry other providers.
      throw Promise.resolve().then(() => {
        isAwaited ||= !own.hasMounted;
      });
    },
  });
  useInsertionEffect(() => {
    own.hasMounted = true;
    isAwaited = false;
  }, [own]);
  // Only a mount may wait: a suspended update would never run the effect.
  const [mayWait, setMayWait] = useState(isInBrowser && !isHurried);
  if (mayWait && !lacksClient) setMayWait(false);
  const shown = isHurried
    ? createElement(Fragment, null, createElement(EffectsFirst), children)
    : children;
  return [lacksClient && mayWait && own.suspend, shown];
}

/** A change of state makes React run the provider's effect before the browser paints. */
function EffectsFirst(): null {
  const [, setHasMounted] = useState(false);
  useLayoutEffect(() => setHasMounted(true), []);
  return null;
}
