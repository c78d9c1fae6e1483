/** Feature flags in React: the hooks of OpenFeature, over the flags in a znode. */

import { OpenFeature, OpenFeatureProvider, useBooleanFlagValue } from "@openfeature/react-sdk";
import { open } from "copse/client";
import { CopseProvider } from "copse/openfeature/web";
import type { ReactElement } from "react";

/** Call this once, before the first render. */
export async function startFlags(url: string, user: string): Promise<void> {
  await OpenFeature.setContext({ targetingKey: user });
  const copse = open(url, { readOnly: true }); // visitors need no token
  await OpenFeature.setProviderAndWait(new CopseProvider(copse, "/config/flags"));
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
