/** When the pinging thread looks a name up, with a resolver that the test controls. */
import { EventEmitter } from "node:events";
import type { LookupFunction } from "node:net";
import { expect, it } from "vitest";
import { useKnownNames } from "../src/process/thread-names.ts";
import { knownNames } from "../src/transport/known-names.ts";

const at = (address: string) => [{ address, family: 4 }];

it.each([
  ["the client's address for a known name", {}, "127.0.0.1"],
  ["a new address for an unknown name", { name: "other.test" }, "127.0.0.2"],
  ["a new address after a failed dial", { hasFailed: true }, "127.0.0.2"],
  ["a new address after bindToProcess", { isBound: true }, "127.0.0.2"],
])("the thread dials %s", async (_, given, address) => {
  const { name, hasFailed, isBound } = {
    name: "hub.test",
    hasFailed: false,
    isBound: false,
    ...given,
  };
  const lookup: LookupFunction = (_name, _options, done) => done(null, at("127.0.0.2"));
  const modules = { lookup, parentPort: new EventEmitter() };
  const host = { process: { getBuiltinModule: () => modules } };
  useKnownNames(host as unknown as typeof globalThis, knownNames).hasFailed = hasFailed;
  modules.parentPort.emit("message", { names: [["hub.test", at("127.0.0.1")]], isBound });
  const found = new Promise((resolve) =>
    modules.lookup(name, { all: true }, (_error, addresses) => resolve(addresses)),
  );
  expect(await found).toEqual(at(address));
});
