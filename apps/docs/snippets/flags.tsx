/** Feature flags in React, with OpenFeature. */

import { OpenFeature, OpenFeatureProvider, useBooleanFlagValue } from "@openfeature/react-sdk";
import type { HydratedValue } from "copse/client";
import { type CopseReader, openReader } from "copse/client/reader";
import { FlagProvider } from "copse/openfeature/web";
import type { ReactElement } from "react";

/** Call this once. Use its reader for your other values too, so that the page has one WebSocket. */
export function startFlags(url: string, user: string, hydrated?: HydratedValue): CopseReader {
  const reader = openReader(url);
  const provider = new FlagProvider(reader, "/config/flags", { hydrated });
  // Not `setProviderAndWait`: the page must render even if the hub is down.
  OpenFeature.setProvider(provider, { targetingKey: user });
  return reader;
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
