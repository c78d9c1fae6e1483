/** The names that all clients of this thread know. */
import dns from "node:dns";
import { type KnownNames, knownNames } from "./known-names.ts";

/** It reads `dns.lookup` at each call, as Node does, because programs replace that function. */
export const hostNames: KnownNames = knownNames((name, options, done) =>
  dns.lookup(name, options, done),
);
