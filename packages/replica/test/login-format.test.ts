/** A write has the format of logins only if an older build could apply it differently. */
import { decodeWrite, type Identity, noLimits, rulesPath, type Write } from "@copse/protocol";
import { type Authenticate, Tree } from "@copse/tree";
import { expect, it } from "vitest";
import type { Connection } from "../src/connections/connection.ts";
import { grantsToSasl, hasNewOwners, isOfLogin } from "../src/requests/login-format.ts";

const sasl = { scheme: "sasl", id: "ann" };
const x509 = { scheme: "x509", id: "ann" };
const digest = { scheme: "digest", id: "ann:x" };
const token = { scheme: "token", id: "acme:ann" };
const auth = { scheme: "auth", id: "" };

const connectionOf = (...identities: Identity[]) =>
  ({
    caller: { identities },
    identities: { hasSaslLogin: identities.includes(sasl) },
  }) as unknown as Connection;
const aclOf = (whom: Identity) => [{ ...whom, perms: ["read"] }];
const createFor = (whom: Identity) =>
  decodeWrite({ op: "create", path: "/a", acl: aclOf(whom) }, noLimits) as Write;

it.each([
  [sasl, true],
  [x509, false],
])("[F1] the login of %o, and each later write, needs it: %s", (identity, isNeeded) => {
  const login: Authenticate = { op: "auth", identities: [], proofs: [{ identities: [identity] }] };
  expect(isOfLogin(login, connectionOf())).toBe(isNeeded);
  expect(isOfLogin(createFor(token), connectionOf(identity))).toBe(isNeeded);
});

it.each<[string, (acl: object) => Record<string, unknown>]>([
  ["a multi", (acl) => ({ op: "multi", ops: [{ op: "create", path: "/a", acl }] })],
  ["a default ACL", (acl) => ({ op: "setAcl", path: "/a", default: acl })],
  [
    "a rule",
    (allow) => ({
      op: "set",
      path: rulesPath,
      data: JSON.stringify({ version: 1, otherwise: "deny", rules: [{ path: "/a", allow }] }),
    }),
  ],
])("[F1] %s needs it only to name a SASL user", (_, messageOf) => {
  const writes = [sasl, token].map(
    (whom) => decodeWrite(messageOf(aclOf(whom)), noLimits) as Write,
  );
  expect(writes.map((one) => grantsToSasl(one, connectionOf(), new Tree()))).toEqual([true, false]);
});

it.each<[string, Identity[], Identity, boolean]>([
  ["a certificate", [x509], auth, true],
  ["a certificate, in an ACL without auth", [x509], token, false],
  ["a certificate beside a password", [x509, digest], auth, false],
  ["a certificate beside a token", [x509, token], auth, false],
])("[F1] only a certificate by itself becomes an owner: %s", (_, held, whom, isOwner) => {
  expect(hasNewOwners(createFor(whom), connectionOf(...held))).toBe(isOwner);
});
