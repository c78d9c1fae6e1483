/** Rules grant permissions for whole subtrees (SPEC.md, part P). */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { type Hub, startHub, temporaryFolder } from "../support/hub.ts";
import { Issuer } from "../support/issuer.ts";
import { type Message, RawClient } from "../support/raw-client.ts";

let issuer: Issuer;
let hub: Hub;
let root: RawClient;
let ada: RawClient;
let bob: RawClient;
const file = join(temporaryFolder("rules"), "identity.json");

const everyone = { scheme: "world", id: "anyone" };
const operator = {
  perms: ["read", "write", "create", "delete", "admin"],
  scheme: "claim",
  id: "acme:role=operator",
};
const operators = { path: "/**", allow: [operator] };

function document(...rules: Message[]): string {
  return JSON.stringify({ version: 1, otherwise: "deny", rules: [...rules, operators] });
}

async function rule(...rules: Message[]): Promise<Message> {
  const data = document(...rules);
  const set = await root.ask({ op: "set", path: "/copse/rules", data });
  return set["error"]?.["code"] === "NO_NODE"
    ? root.ask({ op: "create", path: "/copse/rules", data })
    : set;
}

async function as(sub: string, claims: Message, members: Message = {}): Promise<RawClient> {
  return RawClient.connect(hub.url, {
    auth: [{ scheme: "token", credential: await issuer.token({ sub, claims }) }],
    ...members,
  });
}

const code = (reply: Message): string => reply["error"]?.["code"] ?? "done";

beforeAll(async () => {
  issuer = await Issuer.start();
  writeFileSync(file, JSON.stringify({ issuers: [issuer.settings()], anonymous: "session" }));
});
afterAll(() => issuer.stop());
beforeEach(async () => {
  hub = await startHub({ identityFile: file });
  root = await as("root", { roles: ["operator"] });
  ada = await as("ada", { tenant: "t1" });
  bob = await as("bob", { tenant: "t2" });
});
afterEach(async () => {
  for (const client of [root, ada, bob]) client.socket.close();
  await hub.destroy();
});

test("[P1] are written by admins only, are fully checked, and never lock out their writer", async () => {
  expect(code(await rule())).toBe("done");
  for (const message of [
    { op: "get", path: "/copse/rules" },
    { op: "exists", path: "/copse/rules" },
    { op: "set", path: "/copse/rules", data: "" },
    { op: "delete", path: "/copse/rules" },
  ]) {
    expect(code(await ada.ask(message)), message.op).toBe("NO_AUTH");
  }
  expect((await ada.ask({ op: "children", path: "/copse" }))["children"]).toEqual(["config"]);
  expect((await root.ask({ op: "children", path: "/copse" }))["children"]).toEqual([
    "config",
    "rules",
  ]);
  const wrong: [unknown, string][] = [
    ["not json", "JSON"],
    [{ version: 2, otherwise: "deny", rules: [] }, "version"],
    [{ version: 1, otherwise: "maybe", rules: [] }, "otherwise"],
    [{ version: 1, otherwise: "deny", rules: [{ path: "/a/**/b", allow: [] }] }, "rules[0].path"],
    [{ version: 1, otherwise: "deny", rules: [{ path: "/a*", allow: [] }] }, "rules[0].path"],
    [
      {
        version: 1,
        otherwise: "deny",
        rules: [operators, { path: "/a", allow: [{ perms: ["fly"], ...everyone }] }],
      },
      "rules[1].allow[0].perms",
    ],
    [
      {
        version: 1,
        otherwise: "deny",
        rules: [{ path: "/a/{x}", allow: [{ perms: ["read"], scheme: "token", id: "acme:{y}" }] }],
      },
      "{y}",
    ],
    [
      {
        version: 1,
        otherwise: "deny",
        rules: [
          { path: "/a/{x}", allow: [{ perms: ["read"], scheme: "token", id: "acme:u-{x}" }] },
        ],
      },
      "whole subject",
    ],
    [
      { version: 1, otherwise: "deny", rules: [{ path: "/a", allow: [], deny: [] }] },
      "rules[0].deny",
    ],
    [{ version: 1, otherwise: "deny", rules: [] }, "no longer be an admin"],
    [
      { version: 1, otherwise: "deny", rules: Array.from({ length: 1_001 }, () => operators) },
      "1000 rules",
    ],
  ];
  for (const [said, word] of wrong) {
    const reply = await root.ask({
      op: "set",
      path: "/copse/rules",
      data: typeof said === "string" ? said : JSON.stringify(said),
    });
    expect(code(reply), word).toBe("BAD_ARGUMENTS");
    expect(reply["error"]["message"].toLowerCase(), word).toContain(word.toLowerCase());
  }
  const inMulti = await root.ask({
    op: "multi",
    ops: [{ op: "set", path: "/copse/rules", data: document() }],
  });
  expect(code(inMulti)).toBe("BAD_ARGUMENTS");
  expect(code(await root.ask({ op: "delete", path: "/copse/rules" }))).toBe("done");
  expect(code(await ada.ask({ op: "create", path: "/free" }))).toBe("done");
});

test("[P2] [P3] grant by pattern and variable; a refused path looks the same if it is missing", async () => {
  await rule(
    { path: "/public/**", allow: [{ perms: ["read"], ...everyone }] },
    {
      path: "/users/{user}/**",
      allow: [{ perms: ["read", "write", "create", "delete"], scheme: "token", id: "acme:{user}" }],
      dataBytes: 10,
    },
    {
      path: "/rooms/{room}/*",
      allow: [{ perms: ["read", "create", "delete"], scheme: "claim", id: "acme:tenant={room}" }],
      ephemeral: true,
    },
  );
  for (const path of ["/public", "/public/a", "/users", "/rooms", "/rooms/t1"])
    await root.ask({ op: "create", path, data: "x" });
  expect(code(await ada.ask({ op: "get", path: "/public" }))).toBe("done");
  expect(code(await ada.ask({ op: "get", path: "/public/a" }))).toBe("done");
  expect(code(await ada.ask({ op: "set", path: "/public/a", data: "y" }))).toBe("NO_AUTH");
  expect(code(await ada.ask({ op: "create", path: "/users/ada", data: "0123456789" }))).toBe(
    "done",
  );
  expect(code(await ada.ask({ op: "create", path: "/users/ada/a/b", parents: true }))).toBe("done");
  expect(code(await ada.ask({ op: "set", path: "/users/ada", data: "0123456789!" }))).toBe(
    "QUOTA_EXCEEDED",
  );
  expect(code(await bob.ask({ op: "get", path: "/users/ada" }))).toBe("NO_AUTH");
  expect(code(await bob.ask({ op: "get", path: "/users/nobody" }))).toBe("NO_AUTH");
  expect(code(await bob.ask({ op: "exists", path: "/users/nobody", watch: true }))).toBe("NO_AUTH");
  expect(code(await bob.ask({ op: "create", path: "/users/ada/x" }))).toBe("NO_AUTH");
  expect(code(await ada.ask({ op: "create", path: "/rooms/t1/ada" }))).toBe("NO_AUTH");
  expect(code(await ada.ask({ op: "create", path: "/rooms/t1/ada", ephemeral: true }))).toBe(
    "done",
  );
  expect(
    code(await ada.ask({ op: "create", path: "/rooms/t1/n-", ephemeral: true, sequential: true })),
  ).toBe("done");
  expect(code(await ada.ask({ op: "create", path: "/rooms/t2/ada", ephemeral: true }))).toBe(
    "NO_AUTH",
  );
  await root.ask({ op: "create", path: "/rooms/t1/ada2" });
  expect(code(await ada.ask({ op: "delete", path: "/users/ada", recursive: true }))).toBe("done");
  expect(code(await ada.ask({ op: "delete", path: "/rooms", recursive: true }))).toBe("NO_AUTH");
  const multi = await ada.ask({
    op: "multi",
    ops: [
      { op: "create", path: "/users/ada" },
      { op: "create", path: "/users/bob" },
    ],
  });
  expect(multi["error"]).toMatchObject({ code: "NO_AUTH", index: 1 });
  expect(code(await ada.ask({ op: "exists", path: "/users/ada" }))).toBe("done");
  const guarded = await ada.ask({
    op: "create",
    path: "/users/ada",
    guard: { path: "/users/bob", czxid: 1 },
  });
  expect(code(guarded)).toBe("NO_AUTH");
});

test("[P4] hide names in lists, subscriptions, events and counts, but not in numChildren", async () => {
  for (const path of ["/users", "/users/ada", "/users/bob"])
    await root.ask({ op: "create", path, data: path });
  await rule(
    { path: "/users", allow: [{ perms: ["read"], ...everyone }] },
    {
      path: "/users/{user}/**",
      allow: [{ perms: ["read", "write"], scheme: "token", id: "acme:{user}" }],
    },
  );
  const { children, stat } = await ada.ask({ op: "children", path: "/users" });
  expect([children, stat.numChildren]).toEqual([["ada"], 2]);
  const pages: unknown[] = [];
  for (let after: string | undefined; ;) {
    const page = await bob.ask({
      op: "children",
      path: "/users",
      limit: 1,
      ...(after === undefined ? {} : { after }),
    });
    pages.push(...page["children"]);
    if (page["more"] !== true) break;
    after = page["after"] ?? page["children"].at(-1);
  }
  expect(pages).toEqual(["bob"]);
  expect(code(await ada.ask({ op: "count", path: "/users" }))).toBe("NO_AUTH");
  expect(code(await ada.ask({ op: "count", path: "/users/ada" }))).toBe("done");
  await ada.ask({ op: "addWatch", path: "/users", mode: "recursive" });
  const subscribed = await ada.ask({ op: "subscribe", path: "/users", scope: "tree" });
  expect(subscribed["nodes"].map(({ path }: Message) => path)).toEqual(["/users", "/users/ada"]);
  const from = ada.received.length;
  await bob.ask({ op: "set", path: "/users/bob", data: "2" });
  const { zxid } = await bob.ask({ op: "set", path: "/users/bob", data: "3" });
  await ada.ask({ op: "get", path: "/users", atLeast: zxid });
  expect(ada.received.slice(from).filter(({ id }) => id === undefined)).toEqual([]);
});

test("[P5] [P6] first reset affected subscriptions when they change, and then send events that were held back", async () => {
  for (const path of ["/a", "/b"]) await root.ask({ op: "create", path, data: "1" });
  await rule({ path: "/*", allow: [{ perms: ["read"], ...everyone }] });
  const [one, two] = [
    await ada.ask({ op: "subscribe", path: "/a", scope: "node" }),
    await ada.ask({ op: "subscribe", path: "/b", scope: "node" }),
  ];
  await ada.ask({ op: "get", path: "/a", watch: true });
  const from = ada.received.length;
  await rule({ path: "/b", allow: [{ perms: ["read"], ...everyone }] });
  await ada.until(
    (message) => message["sub"] === two["sub"] && message["nodes"]?.length === 1,
    from,
  );
  const resets = ada.received.slice(from).filter((message) => message["reset"] === true);
  expect(new Set(resets.map(({ sub }) => sub))).toEqual(new Set([one["sub"], two["sub"]]));
  expect(resets[0]).toMatchObject({ nodes: [], more: true });
  const { zxid } = await root.ask({ op: "set", path: "/a", data: "2" });
  await ada.ask({ op: "exists", path: "/b", atLeast: zxid });
  expect(JSON.stringify(ada.events.slice(ada.events.length - 1))).not.toContain('"2"');
  expect(ada.events.filter(({ event }) => event === "changed")).toEqual([]);
  const back = await rule({ path: "/*", allow: [{ perms: ["read"], ...everyone }] });
  await ada.ask({ op: "exists", path: "/b", atLeast: back["zxid"] });
  expect(ada.events.filter(({ event }) => event === "changed")).toEqual([
    { event: "changed", path: "/a", zxid },
  ]);
  await ada.until(
    (message) => message["sub"] === one["sub"] && message["nodes"]?.[0]?.["data"] === "2",
  );
  // A `since` before the change gives the whole state.
  const again = await ada.ask({
    op: "subscribe",
    path: "/b",
    scope: "node",
    since: back["zxid"] - 1,
  });
  expect(again["resumed"]).toBe(false);
});

test("[P6] [W6] fire restored watches of znodes that they hid, if they changed while the client was away", async () => {
  await root.ask({ op: "create", path: "/a" });
  await rule({ path: "/b", allow: [{ perms: ["read"], ...everyone }] });
  const { zxid: since } = await root.ask({ op: "set", path: "/a" });
  await rule({ path: "/a", allow: [{ perms: ["read"], ...everyone }] });
  await ada.ask({ op: "restoreWatches", since, data: ["/a"] });
  expect(ada.events).toEqual([{ event: "changed", path: "/a", zxid: since }]);
  ada.received.length = 0;
  await ada.ask({ op: "restoreWatches", since, persistent: ["/a"], recursive: ["/a"] });
  expect(ada.events).toEqual([{ event: "resync", path: "/a", zxid: expect.any(Number) }]);
  // The rules have not changed since this zxid.
  const { zxid } = await root.ask({ op: "sync" });
  await bob.ask({ op: "restoreWatches", since: zxid, data: ["/a"], persistent: ["/a"] });
  expect(bob.events).toEqual([]);
});

test("[P3] [P4] don't affect a connection's other subscriptions if one shows nothing", async () => {
  await rule({ path: "/open/**", allow: [{ perms: ["read"], ...everyone }] });
  for (const path of ["/open", "/closed"]) await root.ask({ op: "create", path, data: "1" });
  const [closed, open] = [
    await ada.ask({ op: "subscribe", path: "/closed", scope: "node" }),
    await ada.ask({ op: "subscribe", path: "/open", scope: "node" }),
  ];
  expect(closed).toMatchObject({ nodes: [], denied: true });
  expect(await ada.ask({ op: "subscribe", path: "/closed/none", scope: "node" })).toMatchObject({
    nodes: [],
    denied: true,
  });
  expect(code(await ada.ask({ op: "get", path: "/closed" }))).toBe("NO_AUTH");
  await root.ask({ op: "set", path: "/closed", data: "2" });
  await root.ask({ op: "set", path: "/open", data: "2" });
  expect(await ada.until(({ change }) => change === "changed")).toMatchObject({
    sub: open["sub"],
    data: "2",
  });
  expect(ada.events.filter(({ sub }) => sub === closed["sub"])).toEqual([]);
});

describe("explain", () => {
  test("[P7] gives callers their own reasons, and admins those of anyone", async () => {
    await root.ask({ op: "create", path: "/users", data: "" });
    await rule({
      path: "/users/{user}/**",
      allow: [{ perms: ["write"], scheme: "token", id: "acme:{user}" }],
    });
    const own = await ada.ask({ op: "explain", path: "/users/bob/x", perm: "write" });
    expect(own).toMatchObject({
      allowed: false,
      rules: [
        { index: 0, granted: false },
        { index: 1, granted: false },
      ],
      because: expect.any(String),
    });
    expect(own["acl"]).toBeUndefined();
    expect(
      code(
        await ada.ask({
          op: "explain",
          path: "/users/bob/x",
          perm: "write",
          as: ["token acme:bob"],
        }),
      ),
    ).toBe("NO_AUTH");
    const asBob = await root.ask({
      op: "explain",
      path: "/users/bob",
      perm: "write",
      as: ["token acme:bob"],
    });
    expect(asBob["rules"]).toEqual([
      { index: 0, granted: true },
      { index: 1, granted: false },
    ]);
    // The znode does not exist yet, so its future ACL counts.
    expect(asBob["allowed"]).toBe(true);
    const locked = [{ scheme: "digest", id: "x:y", perms: ["read"] }];
    await root.ask({
      op: "setAcl",
      path: "/users",
      acl: [{ ...operator, ...everyone }],
      default: locked,
    });
    const beside = { op: "explain", path: "/users/bob", perm: "write", as: ["token acme:bob"] };
    expect((await root.ask(beside))["allowed"]).toBe(false);
    expect(code(await ada.ask({ op: "explain", path: "/users", perm: "fly" }))).toBe(
      "BAD_ARGUMENTS",
    );
  });
});

describe("[P4] a page", () => {
  const readable = (path: string, identity: Message = everyone): Message => ({
    path,
    allow: [{ perms: ["read"], ...identity }],
  });

  async function createHidden(thousands: number): Promise<void> {
    for (let batch = 0; batch < thousands; batch++) {
      const ops = Array.from({ length: 1_000 }, (_, at) => ({
        op: "create",
        path: `/t/${"bsx"[at % 3]}-secret-${batch}-${at}`,
      }));
      expect(code(await root.ask({ op: "multi", ops }))).toBe("done");
    }
  }

  test("of children is the same with and without hidden siblings", async () => {
    for (const path of ["/t", "/t/ada", "/t/public", "/t/t1"])
      await root.ask({ op: "create", path });
    await rule(
      readable("/t"),
      readable("/*/public"),
      readable("/t/{user}", { scheme: "token", id: "acme:{user}" }),
      readable("/t/{tenant}/**", { scheme: "claim", id: "acme:tenant={tenant}" }),
    );
    const kinds = [
      {},
      { limit: 1 },
      { limit: 2, stats: true },
      { limit: 1, contains: "secret" },
      { offset: -1 },
      { limit: 1, offset: 1 },
    ];
    const requests = [undefined, "ada", "c", "t1", "y"].flatMap((after) =>
      kinds.map((kind) => ({ op: "children", path: "/t", after, ...kind })),
    );
    const pages = async (): Promise<Message[]> => {
      const replies = await Promise.all(requests.map((request) => ada.ask(request)));
      return replies.map(({ children, more, after, offset, total }) => ({
        children,
        more,
        after,
        offset,
        total,
      }));
    };
    const alone = await pages();
    expect(alone[0]).toEqual({ children: ["ada", "public", "t1"] });
    await createHidden(4);
    expect(await pages()).toEqual(alone);
  });

  test.each([true, false])(
    "[C18] with an offset is a slice of the list; most are shown: %s",
    async (areShown) => {
      const names = [..."abcdefg"];
      for (const path of ["/t", ...names.map((name) => `/t/${name}`)])
        await root.ask({ op: "create", path });
      const special = ["a", "c", "d", "g"].map((name) =>
        areShown ? { ...operators, path: `/t/${name}` } : readable(`/t/${name}`),
      );
      await rule(readable("/t"), ...special);
      const data = JSON.stringify({ version: 1, otherwise: "allow", rules: special });
      if (areShown) await root.ask({ op: "set", path: "/copse/rules", data });
      const shown = [...(areShown ? "bef" : "acdg")];
      for (const after of [undefined, ...names])
        for (const moved of [-1, 0, 1, 2, 9]) {
          const early = shown.filter((name) => name <= (after ?? "")).length;
          const offset = Math.max(0, Math.min(shown.length, early + moved));
          const page = await ada.ask({
            op: "children",
            path: "/t",
            after,
            offset: moved,
            limit: 2,
          });
          expect(page).toMatchObject({
            children: shown.slice(offset, offset + 2),
            offset,
            total: shown.length,
          });
        }
    },
  );

  test("of quotas has no `more` for hidden quotas", async () => {
    await root.ask({ op: "create", path: "/copse/quota" });
    for (const name of ["public", "secret"])
      await root.ask({ op: "create", path: `/copse/quota/${name}`, data: '{"count":9}' });
    await rule(readable("/public"));
    const page = await ada.ask({ op: "quotas", limit: 1 });
    expect(page["quotas"]).toMatchObject([{ path: "/public" }]);
    expect(page["more"]).toBeFalsy();
  });

  test("of a search goes on after a hidden znode without naming it", async () => {
    for (const path of ["/t", "/t/zebra"]) await root.ask({ op: "create", path });
    await createHidden(11);
    const admin = { path: "/", allow: [{ ...operator, scheme: "token", id: "acme:ada" }] };
    await rule(admin, readable("/t"), readable("/t/zebra"));
    const search = { op: "search", path: "/t", contains: "e" };
    const { after } = await ada.ask(search);
    expect(after).not.toContain("secret");
    expect(await ada.ask({ ...search, after })).toMatchObject({
      paths: ["/t/zebra"],
      looked: 1_001,
    });
  });
});

test("[P7] explain shows no ACL of a hidden ancestor", async () => {
  await root.ask({ op: "create", path: "/users" });
  await rule({ path: "/users/ada/**", allow: [{ ...everyone, perms: ["read", "create"] }] });
  const explain = { op: "explain", path: "/users/ada/a", perm: "create" };
  expect(code(await ada.ask({ op: "getAcl", path: "/users" }))).toBe("NO_AUTH");
  expect(await ada.ask(explain)).not.toHaveProperty("acl");
  await root.ask({ op: "create", path: "/users/ada" });
  expect(await ada.ask(explain)).toHaveProperty("acl");
});

test("[P1] [P7] explain allows the document only to admins", async () => {
  await rule();
  for (const perm of ["read", "write"]) {
    const explain = { op: "explain", path: "/copse/rules", perm };
    expect(await root.ask(explain)).toMatchObject({ allowed: true });
    expect(await ada.ask(explain)).toMatchObject({ allowed: false });
  }
});

test("[P7] explain answers for another address", async () => {
  const acl = [{ scheme: "ip", id: "10.0.0.0/8", perms: ["read"] }];
  await root.ask({ op: "create", path: "/a", acl });
  const allows = async (address: string): Promise<boolean> =>
    (await root.ask({ op: "explain", path: "/a", perm: "read", as: [`ip ${address}`] }))["allowed"];
  expect(await Promise.all(["10.0.0.7", "11.0.0.7", "x"].map(allows))).toEqual([
    true,
    false,
    false,
  ]);
});

test("[P4] a subscription is forbidden exactly if no rule can show anything in its scope", async () => {
  const reads = (path: string, scheme: string, id: string): Message => ({
    path,
    allow: [{ perms: ["read"], scheme, id }],
  });
  const rules = [
    reads("/rooms/{room}/*", "world", "anyone"),
    reads("/users/{user}/**", "token", "acme:{user}"),
    reads("/tenants/{tenant}/*", "claim", "acme:tenant={tenant}"),
    reads("/roles/{role}", "claim", "acme:role={role}"),
    reads("/bob/**", "token", "acme:bob"),
    reads("/flat", "token", "acme:bob"),
    reads("/flat/*", "token", "acme:bob"),
  ];
  const expectForbidden = async (isForbidden: boolean, ...wanted: string[]): Promise<void> => {
    for (const words of wanted) {
      const [path, scope = "children"] = words.split(" ");
      const { forbidden = false, denied } = await ada.ask({ op: "subscribe", path, scope });
      // With `denied`, the `ready()` of a released client would throw.
      expect([forbidden, denied], words).toEqual([isForbidden, undefined]);
    }
  };
  await root.ask({ op: "create", path: "/bob" });
  await rule(...rules);
  await expectForbidden(
    true,
    "/bob",
    "/none tree",
    "/rooms",
    "/users/bob",
    "/tenants/t2",
    "/roles",
  );
  await expectForbidden(
    false,
    "/",
    "/rooms/a",
    "/rooms tree",
    "/users",
    "/tenants/t1",
    "/tenants tree",
  );
  const data = JSON.stringify({
    version: 1,
    otherwise: "allow",
    rules: [...rules, { path: "/", allow: [operator] }],
  });
  await root.ask({ op: "set", path: "/copse/rules", data });
  await expectForbidden(true, "/bob tree", "/flat");
  await expectForbidden(false, "/flat tree", "/none");
});
