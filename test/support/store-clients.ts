/** The two sources of stores, so that one test runs on both. Both use a client's network. */
import type { ClientPorts, Copse } from "@copse/client";
import { openReader } from "@copse/client/reader";
import { onTestFinished } from "vitest";

export const storeClients: readonly [string, (copse: Copse) => Pick<Copse, "store">][] = [
  ["the client", (copse) => copse],
  [
    "a reader",
    (copse) => {
      const reader = openReader(copse.status.get().endpoint, { ports: copse.clock as ClientPorts });
      onTestFinished(reader.close);
      return reader;
    },
  ],
];
