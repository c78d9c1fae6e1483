/** Which text in a file of secrets counts as stray. */
import { expect, it } from "vitest";
import { keyFaults, refuseComments } from "../src/credentials/secret-file.ts";

const secret = "Zm9vYmFyZm9vYmFyZm9vYmFyZm9vYmFyZm9vYmFyZm8=";

it.each([
  [`# Managed by Puppet\r\n${secret}\r\n`, 1],
  [`${secret}\n; written at the last deploy\n`, 2],
  [`####################\n${secret}`, 1],
  [`${secret}\n#${secret}\n`, 2],
  [`\n${secret} # the old one, for now`, 2],
])("%j has a comment in line %d", (text, line) => {
  expect(() => refuseComments(text, "file")).toThrow(`file: line ${line} has a comment`);
});

it.each([`//${secret}\r\n${secret}#1 \n`, "a passphrase with several words"])(
  "%j has no comment",
  (text) => expect(() => refuseComments(text, "file")).not.toThrow(),
);

it.each([
  [secret, undefined],
  [`${secret}\n${secret}`, undefined],
  [`\u0001${secret} `, undefined],
  [`${secret} `, "note"],
  [`\ufeff${secret}`, "note"],
])("the key %j causes: %s", (text, severity) => {
  expect(keyFaults("file", Buffer.from(text))[0]?.severity).toBe(severity);
});
