/** Paths below `/copse` contain other paths. They must not reveal a znode that the rules hide. */
import { expect, it, onTestFinished } from "vitest";
import { startHub } from "../support/hub.ts";
import { copse } from "../support/processes.ts";
import { type Message, RawClient } from "../support/raw-client.ts";

const all = ["read", "write", "create", "delete", "admin"];
const open = [{ scheme: "world", id: "anyone", perms: all }];

async function succeed(client: RawClient, request: Message): Promise<Message> {
  const reply = await client.ask(request);
  expect(reply).not.toHaveProperty("error");
  return reply;
}

/** The tenant may use only `/own`. That and `/secret` have a canary, a policy and a quota. */
async function tenancy(perms = all) {
  const hub = await startHub();
  onTestFinished(() => hub.destroy());
  const auth = [{ scheme: "digest", credential: "operator:a long password" }];
  const operator = await RawClient.connect(hub.url, { auth });
  const { identities } = await operator.ask({ op: "whoami" });
  const identity = identities.find(({ scheme }: Message) => scheme === "digest");
  const rules = [
    { path: "/**", allow: [{ ...identity, perms: all }] },
    { path: "/own", allow: [{ ...open[0], perms }] },
  ];
  const create = (path: string, value: unknown) =>
    succeed(operator, { op: "create", path, data: JSON.stringify(value), parents: true });
  await create("/copse/rules", { version: 1, otherwise: "deny", rules });
  for (const path of ["/own", "/secret"]) {
    await create(path, 1);
    await create(`/copse/history${path}`, {});
    await create(`/copse/quota${path}`, { count: 9 });
    await succeed(operator, { op: "rollout", path, data: "2", salt: "s" });
  }
  return {
    url: hub.url,
    tree: hub.member.tree,
    operator,
    tenant: await RawClient.connect(hub.url),
  };
}

function probesOf(path: string, czxid: number): Message[] {
  const plain = "get exists children getAcl count history subscribers create set delete forget";
  return [
    ...`${plain} withdraw takeJob putJob`.split(" ").map((op) => ({ op, path })),
    ...all.map((perm) => ({ op: "explain", path, perm })),
    { op: "explain", path: `${path}/child`, perm: "create" },
    { op: "history", path, scope: "tree" },
    { op: "subscribe", path, scope: "tree" },
    { op: "setAcl", path, acl: open },
    { op: "undo", path, since: 0, until: czxid },
    { op: "rollout", path, data: "3", salt: "s" },
    { op: "rolloutStep", path, share: 1 },
    { op: "forget", path: "/own", guard: { path, czxid } },
    { op: "acquire", path: `${path}/lock-` },
    { op: "multi", ops: [{ op: "check", path }] },
    { op: "set", path: "/own", version: 99, guard: { path, czxid } },
  ];
}

it.each(["canary/%2F", "rollout/%2F", "history/", "quota/"])(
  "[Y12] a hidden znode and a missing one get the same answers at /copse/%s",
  async (prefix) => {
    const { tree, tenant } = await tenancy();
    const { czxid } = tree.find(`/copse/${prefix}secret`)!;
    const answersFor = async (name: string) => {
      const answers: string[] = [];
      for (const probe of probesOf(`/copse/${prefix}${name}`, czxid)) {
        const reply = { ...(await tenant.ask(probe)), id: 0, zxid: 0, sub: 0 };
        answers.push(JSON.stringify([probe, reply]).replaceAll(name, "NAME"));
      }
      return answers;
    };
    expect(await answersFor("secret")).toEqual(await answersFor("absent"));
  },
);

it("[Y13] a rollout guards the writes of a tenant, until a new ACL ends it", async () => {
  const { tree, operator, tenant } = await tenancy();
  const path = "/copse/rollout/%2Fown";
  const guard = { path, czxid: tree.find(path)!.czxid };
  const guarded = { op: "multi", ops: [{ op: "check", path }], guard };
  await succeed(tenant, guarded);
  await succeed(operator, { op: "setAcl", path: "/own", acl: [{ ...open[0], perms: ["admin"] }] });
  expect(await tenant.ask(guarded)).toMatchObject({ error: { code: "GUARD_FAILED" } });
});

it.each([
  ["read", true],
  ["write", false],
])("[Y12] a tenant that may only %s sees its canary: %s", async (perm, allowed) => {
  const { operator, tenant } = await tenancy([perm]);
  const request = { op: "explain", path: "/copse/canary/%2Fown", perm: "read" };
  expect(await tenant.ask(request)).toMatchObject({ allowed });
  expect(await operator.ask({ ...request, as: [] })).toMatchObject({ allowed });
});

it("an undo at a hidden path is refused before it is proposed", async () => {
  const { tree, tenant } = await tenancy();
  const refused = await tenant.ask({ op: "undo", path: "/secret", since: 0, until: tree.zxid });
  expect(refused).toMatchObject({ error: { code: "NO_AUTH" } });
  expect(tree.sessions.get(tenant.session["session"].id)!.replies).toEqual([]);
});

it("schema get does not deny a schema in a policy that it can't read", {
  tags: "ci",
}, async () => {
  const { url, operator } = await tenancy();
  const said = async () => (await copse(url, "schema", "get", "/own")).err;
  expect(await said()).toContain(
    "no schema applies, unless a policy that you may not read has one",
  );
  await succeed(operator, { op: "delete", path: "/copse/rules" });
  expect(await said()).toMatch(/no schema applies(?!,)/);
});
