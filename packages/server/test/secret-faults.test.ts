/** Which text in a file of secrets counts as stray. */
import { expect, it } from "vitest";
import { keyFaults, peerSecretFaults } from "../src/alarms/secret-faults.ts";

const secret = "Zm9vYmFyZm9vYmFyZm9vYmFyZm9vYmFyZm9vYmFyZm8=";

it.each([
  [`# Managed by Puppet\r\n${secret}\r\n`, 1],
  [`${secret}\n; written at the last deploy\n`, 1],
  [`####################\n${secret}`, 1],
  [`//${secret}\r\n#${secret} \n`, 0],
  ["a passphrase with several words", 0],
])("the peers' secret %j has %d faults", (text, count) => {
  expect(peerSecretFaults(text)).toHaveLength(count);
});

it.each([
  [secret, undefined],
  [`${secret}\n${secret}`, undefined],
  [`\u0001${secret} `, undefined],
  [`${secret} `, "note"],
  [`\ufeff${secret}`, "note"],
  [`# Managed by Puppet\n${secret}`, "note"],
  ["# Managed by Puppet, so do not edit it", "warning"],
])("the key %j causes: %s", (text, severity) => {
  expect(keyFaults("file", Buffer.from(text))[0]?.severity).toBe(severity);
});
