/** Writes that the tree refuses for their permissions or limits. None changes anything. */
import type { Copse } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import { testEnsemble } from "@copse/testing";
import { expect, it, vi } from "vitest";

const all = ["read", "write", "create", "delete", "admin"] as const;
const anyone = (...perms: string[]) => ({ scheme: "world", id: "anyone", perms });

async function lockedHub(members = 1) {
  const hub = await testEnsemble({ members, limits: { ephemerals: 1 } });
  const admin = await hub.connect({
    token: JSON.stringify({ sub: "ann", iat: 1e12, exp: 1.001e12 }),
  });
  const user = await hub.connect();
  await hub.advance(5_000);
  await admin.setAcl("/", [
    anyone("read", "create"),
    { scheme: "token", id: "sim:ann", perms: all },
  ]);
  const refuses = async (copse: Copse, request: object, message: string) => {
    await hub.advance(0);
    const { zxid } = hub.member().tree;
    await expect(hub.until(copse.calls.write(request as never, {}))).rejects.toThrow(message);
    expect(hub.member().tree.zxid).toBe(zxid);
  };
  return { hub, admin, user, refuses };
}

it("only an admin ends a session, sets a counter, or forgets a history", async () => {
  const { admin, user, refuses } = await lockedHub();
  await admin.create("/copse/history/a", "{}", { parents: true });
  await admin.create("/a", "secret", { acl: [anyone("read", "write")] });
  await refuses(user, { op: "endSession", session: admin.sessionId }, "NO_AUTH");
  await refuses(user, { op: "create", path: "/b", counter: 5 }, "NO_AUTH: counter");
  await refuses(user, { op: "forget", path: "/a" }, "NO_AUTH");
});

it("[L7] a take needs the permission to read the folder of the jobs", async () => {
  const { admin, user, refuses } = await lockedHub();
  await admin.create("/q/jobs", null, { parents: true, acl: [anyone("create")] });
  await admin.create("/q/jobs/job-0000000000");
  await refuses(user, { op: "takeJob", path: "/q" }, "NO_AUTH: needs the permission to read");
});

it("[L1] [P2] rules refuse a waiter that sees no places, and ancestors that may not be created", async () => {
  const { admin, user, refuses } = await lockedHub();
  const rules = [
    { path: "/lock/*", allow: [anyone("create")] },
    { path: "/closed", allow: [anyone("read")] },
  ];
  const data = JSON.stringify({ version: 1, otherwise: "allow", rules });
  await admin.create("/copse/rules", data);
  await refuses(user, { op: "acquire", path: "/lock/lock-" }, "a waiter must see all");
  await refuses(user, { op: "create", path: "/closed/a", parents: true }, "NO_AUTH");
  await refuses(admin, { op: "create", path: "/copse/rules", data }, "NODE_EXISTS");
});

it("a rollout needs room for two ephemerals", async () => {
  const { admin, refuses } = await lockedHub();
  await admin.create("/a", "1");
  await refuses(admin, { op: "rollout", path: "/a", data: "2", salt: "s" }, "at most 1 ephemerals");
});

it("a reconfig must name members, and keep a quorum", async () => {
  const { hub, admin, refuses } = await lockedHub(3);
  const refusesTo = (change: object, message: string) =>
    refuses(admin, { op: "reconfig", ...change }, message);
  const at = (id: number) => ({ id: String(id), role: "voter", peer: `other-${id}:1` });
  await refusesTo({ remove: ["1"], force: true }, "force is for super alone");
  await refusesTo({ drain: ["9"] }, "9 is not a member");
  await refusesTo({ lead: "1", drain: ["1"] }, "is not a voter that serves clients");
  await refusesTo({ add: [{ id: "4", role: "voter" }] }, "needs a peer address");
  await refusesTo({ add: [at(1), at(2)] }, "one at a time");
  const [down, up] = hub.members.filter((id) => id !== hub.leader);
  hub.kill(down!);
  await hub.advance(10_000);
  await refusesTo({ remove: [up] }, "NO_QUORUM_IN_NEW_CONFIG");
});

it("a refused release is repeated only while its znode exists", async () => {
  const { hub, admin, user } = await lockedHub();
  const held = await lock(user, "/lock");
  const rules = [{ path: "/lock/**", allow: [{ scheme: "token", id: "sim:ann", perms: all }] }];
  await admin.create("/copse/rules", JSON.stringify({ version: 1, otherwise: "allow", rules }));
  await expect(hub.until(held.close())).rejects.toThrow("NO_AUTH");
  const attempts = vi.spyOn(user, "delete");
  await hub.advance(60_000);
  expect(attempts).toHaveBeenCalled();
  await admin.delete(held.path);
  await hub.advance(60_000);
  attempts.mockClear();
  await hub.advance(60_000);
  expect(attempts).not.toHaveBeenCalled();
});
