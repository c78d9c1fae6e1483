/** Feature flags in React, without an SDK. */
import { openReader } from "copse/client/reader";
import { defineFlags, flagValue } from "copse/openfeature/values";
import { useStore } from "copse/react";
import type { ReactElement } from "react";

const flags = openReader("ws://127.0.0.1:7181").store(defineFlags("/config/flags"));

export function Search({ user }: { user: string }): ReactElement {
  const isNew = flagValue(useStore(flags).value, "new-search", false, { targetingKey: user });
  return <p>{isNew ? "new search" : "old search"}</p>;
}
