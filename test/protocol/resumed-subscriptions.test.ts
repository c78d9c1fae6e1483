/** A subscription that resumes shows what a new one shows, and a throttled client can end it. */
import { createHash } from "node:crypto";
import { testEnsemble } from "@copse/testing";
import { expect, onTestFinished, test } from "vitest";
import { WebSocket } from "ws";
import { startHub } from "../support/hub.ts";
import { type Message, RawClient } from "../support/raw-client.ts";

const subscribe = { op: "subscribe", path: "/a", scope: "node" };

async function start(settings: Parameters<typeof startHub>[0] = {}) {
  const hub = await startHub(settings);
  onTestFinished(() => hub.destroy());
  return { client: await RawClient.connect(hub.url) };
}

test.each(["ACL", "rule"])(
  "[U5] another address gets the state that its %s allows",
  async (kind) => {
    const { client } = await start({ trustProxy: ["127.0.0.0/8"], isInsecure: true });
    const allow = [{ scheme: "ip", id: "192.0.2.1", perms: ["read"] }];
    await client.ask({
      op: "create",
      path: "/a",
      data: "1",
      ...(kind === "ACL" && { acl: allow }),
    });
    const data = JSON.stringify({ version: 1, otherwise: "allow", rules: [{ path: "/a", allow }] });
    if (kind === "rule") await client.ask({ op: "create", path: "/copse/rules", data });
    let since = (await client.ask(subscribe))["zxid"];
    const resumeFrom = async (address: string): Promise<Message> => {
      const next = await RawClient.over(
        new WebSocket(client.socket.url, { headers: { "X-Forwarded-For": address } }),
      );
      await next.ask({ op: "connect", session: client.session["session"] });
      const reply = await next.ask({ ...subscribe, since });
      since = reply["zxid"];
      return reply;
    };
    expect(await resumeFrom("192.0.2.1")).toMatchObject({ nodes: [{ data: "1" }] });
    expect(await resumeFrom("192.0.2.1")).toMatchObject({ resumed: true });
    expect(JSON.stringify(await resumeFrom("192.0.2.2"))).toContain('"denied":true');
  },
);

test.each([
  ["ACL", "/other", "tree", true],
  ["ACL", "/a/b/c", "node", true],
  ["ACL", "/a/b/c/d", "children", true],
  ["ACL", "/a", "node", false],
  ["ACL", "/a/b/c", "children", false],
  ["ACL", "/a/b/c/d", "tree", false],
  ["rule", "/other/**", "tree", true],
  ["rule", "/", "tree", true],
  ["rule", "/a/b/*", "node", true],
  ["rule", "/a/b/c/d/**", "children", true],
  ["rule", "/**", "node", false],
  ["rule", "/*", "node", false],
  ["rule", "/a/*/c", "children", false],
  ["rule", "/a/b/c/d", "tree", false],
])(
  "[U5] with an address in the %s of %s, the %s of /a/b resumes from another address: %s",
  async (kind, path, scope, resumed) => {
    const { client } = await start({ trustProxy: ["127.0.0.0/8"], isInsecure: true });
    const allow = [
      { scheme: "ip", id: "192.0.2.1", perms: ["read"] },
      {
        scheme: "digest",
        id: `ann:${createHash("sha1").update("ann:x").digest("base64")}`,
        perms: ["admin"],
      },
    ];
    await client.ask({ op: "auth", scheme: "digest", credential: "ann:x" });
    for (const one of ["/other", "/a", "/a/b", "/a/b/c", "/a/b/c/d"])
      await client.ask({ op: "create", path: one });
    const data = JSON.stringify({ version: 1, otherwise: "allow", rules: [{ path, allow }] });
    const { zxid: since, error } = await client.ask(
      kind === "ACL"
        ? { op: "setAcl", path, acl: allow }
        : { op: "create", path: "/copse/rules", data },
    );
    const next = await RawClient.over(
      new WebSocket(client.socket.url, { headers: { "X-Forwarded-For": "192.0.2.1" } }),
    );
    await next.ask({ op: "connect", session: client.session["session"] });
    const reply = await next.ask({ op: "subscribe", path: "/a/b", scope, since });
    expect([error, reply["resumed"]]).toEqual([undefined, resumed]);
  },
);

test("[U5] a worker gets the changes that it missed in a restart, beside an ACL with an address", async () => {
  const hub = await testEnsemble();
  onTestFinished(() => hub.close());
  const [worker, writer] = [await hub.connect(), await hub.connect()];
  await writer.create("/other", "", { acl: [{ scheme: "ip", id: "192.0.2.1", perms: ["read"] }] });
  await writer.create("/a");
  const changes = worker.changes("/a");
  await worker.sync();
  hub.cutOff(worker);
  hub.restart();
  for (const data of "12345") await hub.until(writer.set("/a", data));
  hub.heal();
  for (const data of "12345")
    expect((await hub.until(changes.next())).value).toMatchObject({ znode: { data } });
});

test("[C14] unsubscribe and removeWatch are not throttled", async () => {
  const { client } = await start({ budgets: { requestsPerSecond: 1, requestsBurst: 3 } });
  const { sub } = await client.ask(subscribe);
  const watch = { path: "/a", mode: "persistent" };
  await client.ask({ op: "addWatch", ...watch });
  while (!(await client.ask({ op: "exists", path: "/" }))["error"]);
  for (const request of [
    { op: "unsubscribe", sub },
    { op: "removeWatch", ...watch },
  ])
    expect((await client.ask(request))["error"]).toBeUndefined();
});
