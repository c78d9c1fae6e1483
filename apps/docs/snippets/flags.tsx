/** Feature flags in React: the hooks of OpenFeature, over the flags in a znode. */

import { OpenFeature, OpenFeatureProvider, useBooleanFlagValue } from "@openfeature/react-sdk";
import { type Copse, type HydratedValue, open } from "copse/client";
import { FlagProvider } from "copse/openfeature/web";
import type { ReactElement } from "react";

/**
 * Call this once, before the first render. Use the client that it returns for your other values,
 * too, so that the page has one WebSocket.
 */
export async function startFlags(
  url: string,
  user: string,
  hydrated?: HydratedValue,
): Promise<Copse> {
  const copse = open(url, { readOnly: true }); // visitors need no token
  const provider = new FlagProvider(copse, "/config/flags", { hydrated });
  // With flags from the server, the first render is right without waiting for the hub.
  if (hydrated?.stat) OpenFeature.setProvider(provider, { targetingKey: user });
  else await OpenFeature.setProviderAndWait(provider, { targetingKey: user });
  return copse;
}

export function App(): ReactElement {
  return (
    <OpenFeatureProvider>
      <Search />
    </OpenFeatureProvider>
  );
}

function Search(): ReactElement {
  const isNew = useBooleanFlagValue("new-search", false);
  return <p>{isNew ? "new search" : "old search"}</p>;
}
