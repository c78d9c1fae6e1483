/** The holders that a deletion would remove, as the command and the inspector name them. */

import { holdersWithin } from "@copse/analysis/diagnosis";
import { connect } from "@copse/client";
import { expect, it, onTestFinished } from "vitest";
import { startHub } from "../support/hub.ts";

it.each([true, false])("names holders and leaders, but no waiter (admin: %s)", async (isAdmin) => {
  const hub = await startHub();
  const copse = await connect(hub.url, { name: "ann" });
  onTestFinished(() => copse.close().then(() => hub.destroy()));
  for (const path of ["/a/l/lock-", "/a/l/lock-", "/a/e/candidate-", "/a/g/pod-", "/a-b/lock-"])
    await copse.create(path, null, { parents: true, ephemeral: true, sequential: true });
  const visitor = await connect(hub.url);
  onTestFinished(() => visitor.close());
  await copse.auth({ scheme: "digest", credential: "ann:secret" });
  await copse.setAcl("/", [
    { scheme: "world", id: "anyone", perms: ["read"] },
    { scheme: "auth", id: "", perms: ["admin"] },
  ]);
  const who = isAdmin ? "ann" : `session ${copse.sessionId!.slice(0, 8)}…`;
  const at = (path: string) => holdersWithin(isAdmin ? copse : visitor, path);
  expect(await at("/a")).toEqual([`${who} leads /a/e`, `${who} holds /a/l`]);
  expect(await at("/a/l")).toEqual([`${who} holds /a/l`]);
  expect(await at("/a/l/lock-0000000000")).toEqual([`${who} holds /a/l`]);
  expect(await at("/a/l/lock-0000000001")).toEqual([]);
  expect(await at("/a/g")).toEqual([]);
  expect(await at("/")).toHaveLength(3);
});

it("doesn't count a folder whose rule has a fixed depth, which the hub would refuse", async () => {
  const counted: string[] = [];
  const copse = {
    // The rules are /flat, /flat/* and /deep/**.
    explain: async (path: string, perm: string) => ({
      allowed: perm === "read",
      rules: [{ index: path === "/flat" ? 0 : path.startsWith("/flat/") ? 1 : 2, granted: true }],
    }),
    count: async (path: string) => {
      counted.push(path);
      return Number.POSITIVE_INFINITY;
    },
  };
  for (const path of ["/flat", "/deep"]) await holdersWithin(copse as never, path);
  expect(counted).toEqual(["/deep"]);
});
