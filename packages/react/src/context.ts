/** What the two providers give to the hooks. It loads neither the full client nor the reader. */
"use client";
import type { Copse } from "@copse/client";
import type { CopseReader } from "@copse/client/reader";
import { type Context, createContext, useContext, useEffect, useState } from "react";
import { closeAfterRenewals } from "./renewals.ts";

/** The reader or client of the nearest provider. It is undefined outside of all providers. */
export const storesContext: Context<CopseReader | null | undefined> = createContext<
  CopseReader | null | undefined
>(undefined);
/** The client of the nearest `CopseProvider`. It is undefined outside of those. */
export const clientContext: Context<Copse | null | undefined> = createContext<
  Copse | null | undefined
>(undefined);

let hasWarned = false;

interface ProviderProps<Client> {
  readonly url?: string | readonly string[];
  readonly value?: Client | null;
}

/**
 * Returns a provider's client: its `value`, or one that lives as long as the provider, its URL and
 * its user.
 * @param provider its name, for a warning
 */
export function useProvided<Client extends CopseReader>(
  provider: string,
  { url, value }: ProviderProps<Client>,
  open: (url: string | readonly string[]) => Client,
  user?: string,
): Client | null {
  const [own, setOwn] = useState<readonly [key: string, Client] | null>(null);
  /** By its key: a client that is about to be closed. */
  const [leaving] = useState(() => new Map<string, Client>());
  const key = `${url} ${user}`;
  // biome-ignore lint/correctness/useExhaustiveDependencies: options are new in each render
  useEffect(() => {
    if (url === undefined) return;
    // Strict mode repeats this effect whenever a `Suspense` above reveals the provider. With a new
    // client, the hooks would suspend again, without end.
    const client = leaving.get(key) ?? open(url);
    leaving.delete(key);
    setOwn([key, client]);
    return () => {
      setOwn(null);
      leaving.set(key, client);
      // Hooks with a canary leave in a microtask that is not queued yet, and must report first.
      queueMicrotask(() => queueMicrotask(() => leaving.delete(key) && closeAfterRenewals(client)));
    };
  }, [key]);
  const hasNoHub = url === undefined && value === undefined;
  useEffect(() => {
    if (!hasNoHub || hasWarned) return;
    hasWarned = true;
    console.warn(
      `copse: ${provider} has no url, so the page shows only defaults. Was a variable such as VITE_COPSE_URL missing in the build?`,
    );
  });
  if (url === undefined) return value ?? null;
  // The effects of children run first, and must not get the former user's client.
  return own?.[0] === key ? own[1] : null;
}

/** Returns what makes stores here; null on the server and at first. */
export function useStores(): CopseReader | null {
  return useContext(storesContext) ?? null;
}

/** @param hook the name of a hook that a reader can't serve */
export function useClientFor(hook: string): Copse | null {
  const [client, stores] = [useContext(clientContext), useContext(storesContext)];
  if (client === undefined && stores !== undefined)
    throw new TypeError(
      `${hook} needs a CopseProvider, because a ReaderProvider has no session and follows only single values`,
    );
  return client ?? null;
}

/**
 * Returns the client; null on the server and at first.
 * @throws TypeError below a `ReaderProvider`, unless there is a `CopseProvider` too
 */
export function useCopse(): Copse | null {
  return useClientFor("useCopse");
}
