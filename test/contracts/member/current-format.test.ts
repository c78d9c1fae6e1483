/** Each write has the hub's current format, and no rule depends on the choice of an older one. */
import { payloadText } from "@copse/raft";
import { type MemberOptions, txnsOf } from "@copse/replica";
import { txnFormats } from "@copse/tree";
import { describe, expect, it } from "vitest";
import { RecordedMember } from "../../support/recorded-member.ts";

describe.each([
  ["the newest format", {}, txnFormats[1]],
  ["a held format", { heldFormat: 24 }, 24],
] as [string, Partial<MemberOptions>, number][])("a hub with %s", (_, options, format) => {
  it.each([
    { op: "create", path: "/a" },
    { op: "set", path: "/", data: "1" },
    { op: "multi", ops: [] },
    { op: "acquire", path: "/locks/a/lock-" },
    { op: "stepTime" },
  ])("[F1] writes $op in that format", async (request) => {
    const hub = await new RecordedMember(0, ["1"], options).withClients({});
    const { order } = hub.member;
    const propose = order.propose.bind(order);
    const entries: unknown[] = [];
    order.propose = (payload) => {
      entries.push(JSON.parse(txnsOf(payloadText(payload))));
      propose(payload);
    };
    await hub.call(1, request);
    expect(entries).toMatchObject([{ format, txns: [{ format }] }]);
  });

  const certificate = { identities: [{ scheme: "x509", id: "CN=shared" }] };
  const password = { scheme: "digest", credential: "ann:2jmj7l5rSw0yVb/vlWAYkK/YBwk=" };
  const acl = [{ scheme: "auth", id: "", perms: ["read", "admin"] }];

  async function loggedIn(credentials: object[]): Promise<RecordedMember> {
    const hub = await new RecordedMember(0, ["1"], options).withClients();
    await hub.give(0, { kind: "opened", connection: 1, address: "127.0.0.1", certificate });
    await hub.call(1, { op: "connect" });
    for (const credential of credentials) await hub.call(1, { op: "auth", ...credential });
    return hub;
  }

  const schemesIn = (items: { scheme: string }[]) => items.map(({ scheme }) => scheme).sort();

  it.each([
    ["nothing else", [], ["x509"]],
    ["a password", [password], ["digest"]],
    ["a token", [password, { scheme: "token", credential: "ann" }], ["token"]],
  ])("`auth` in an ACL, for a certificate and %s", async (_, credentials, owners) => {
    const hub = await loggedIn(credentials);
    await hub.call(1, { op: "create", path: "/a", acl });
    expect(schemesIn((await hub.call(1, { op: "getAcl", path: "/a" }))["acl"])).toEqual(owners);
  });

  it.each([
    ["a multi", { op: "multi", ops: [{ op: "create", path: "/a", acl }] }, "/a", "acl"],
    ["setAcl", { op: "setAcl", path: "/open", acl }, "/open", "acl"],
    ["a default ACL", { op: "setAcl", path: "/open", default: acl }, "/open", "default"],
    ["a lock", { op: "acquire", path: "/open/lock-", acl }, "/open/lock-0000000000", "acl"],
  ])("a password excludes a certificate from `auth` in %s", async (_, request, path, field) => {
    const hub = await loggedIn([password]);
    await hub.call(1, { op: "create", path: "/open" });
    await hub.call(1, request);
    expect(schemesIn((await hub.call(1, { op: "getAcl", path }))[field])).toEqual(["digest"]);
  });
});
