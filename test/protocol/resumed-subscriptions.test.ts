/** A subscription that resumes shows what a new one shows, and a throttled client can end it. */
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
