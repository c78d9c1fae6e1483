/**
 * The values that a server has rendered, for all hooks below a provider.
 *
 * A layout outlives its pages, so these values get old. The provider follows their paths, so the
 * client has a record of each, from which a component that mounts later takes the present value.
 *
 * Invariant: a value that was rendered for one user doesn't reach the next.
 */
import type { HydratedValue } from "@copse/client";
import type { CopseReader } from "@copse/client/reader";
import {
  type Context,
  createContext,
  createElement,
  type ReactElement,
  type ReactNode,
  useEffect,
  useMemo,
  useState,
} from "react";
import { useOpening } from "./opening.ts";

type HydratedValues = Readonly<Record<string, HydratedValue>> | undefined;

export type RenderedValues = readonly [
  /** Returns the server's value for a hook, given the hook's own option. */
  hydratedAt: (path: string, own?: HydratedValue) => HydratedValue | undefined,
  /** The provider's user, or the `status` of the app's own client, which its wrappers share. */
  user?: unknown,
  /** Suspends, if the provider is about to open its client (`opening.ts`). */
  suspend?: (() => never) | false,
];

export const renderedContext: Context<RenderedValues> = createContext<RenderedValues>([
  (_path, own) => own,
]);

interface RenderedProps {
  readonly url?: unknown;
  readonly hydrated?: HydratedValues;
  readonly children?: ReactNode;
}

/** Returns the provider's children inside that context. */
export function useRendered(
  client: CopseReader | null,
  { url, hydrated, children }: RenderedProps,
  user?: unknown,
): ReactElement {
  const [suspend, shown] = useOpening(!client && url !== undefined, children);
  /** By the stat of a value: the first user who got it. */
  const [users] = useState(() => new WeakMap<object, unknown>());
  const value = useMemo((): RenderedValues => {
    const hydratedAt: RenderedValues[0] = (path, given = hydrated?.[path]) => {
      const stat = Object(given?.stat);
      // A token may arrive after the first render, and is then that of the server's user.
      const owner = users.get(stat) ?? user;
      users.set(stat, owner);
      return owner === user ? given : undefined;
    };
    return [hydratedAt, user, suspend];
  }, [hydrated, users, user, suspend]);
  const paths = Object.keys({ ...hydrated });
  // biome-ignore lint/correctness/useExhaustiveDependencies: only other paths need other stores
  useEffect(() => {
    const stops = paths.map((path) =>
      // With the server's version, a reader takes no older value from a shared cache.
      client?.store(path, { hydrated: value[0](path) }).subscribe(() => {}),
    );
    return () => {
      for (const stop of stops) stop?.();
    };
  }, [client, `${paths}`]);
  return createElement(renderedContext.Provider, { value }, shown);
}
