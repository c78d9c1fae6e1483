/** The two sources of stores, so that one test runs on both. Both use a client's network. */
import type { ClientPorts, Copse } from "@copse/client";
import { openReader } from "@copse/client/reader";
import { expect, onTestFinished } from "vitest";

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

/** A client's stores are current after its `sync`. A reader has no such call, so it is polled. */
export async function expectCurrent(
  stores: Pick<Copse, "store"> & Partial<Pick<Copse, "sync">>,
  read: () => unknown,
  expected: unknown,
): Promise<void> {
  if (stores.sync === undefined) return expect.poll(read).toEqual(expected);
  await stores.sync();
  expect(read()).toEqual(expected);
}
