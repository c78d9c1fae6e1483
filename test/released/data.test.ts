/**
 * Data of released versions that exceed a limit of this one can still be read, changed and
 * exported.
 */

import { connect } from "@copse/client";
import { carrySubtree, withAcls } from "@copse/client/subtree";
import { defaultLimits } from "@copse/server";
import { expect, it } from "vitest";
import { startHub } from "../support/hub.ts";
import { RawClient } from "../support/raw-client.ts";

const deep = `/deep${"/x".repeat(300)}`;

it("[C12] [S11] paths with more than 256 segments remain, and their creation can be repeated", async () => {
  const before = await startHub({ limits: { ...defaultLimits, pathDepth: 2_000 } });
  const creation = { op: "create", path: deep, data: "down here", parents: true };
  const first = await RawClient.connect(before.url, { timeout: 60_000 });
  const created = await first.ask({ id: 2, ...creation });
  const auth = await first.ask({ id: 3, op: "set", path: deep, data: "2" });
  expect(auth["stat"]).toMatchObject({ version: 1 });
  const session = first.session["session"];
  await before.stop();

  const hub = await startHub({}, before.data);
  const again = await RawClient.connect(hub.url, { id: 10, session });
  expect(again.session).toMatchObject({ resumed: true });
  expect(await again.ask({ id: 2, ...creation })).toEqual(created);
  expect(await again.ask({ ...creation, path: `${deep}/y` })).toMatchObject({
    error: { code: "BAD_ARGUMENTS" },
  });
  const copse = await connect(hub.url);
  expect((await copse.get(deep)).data).toBe("2");
  await copse.set(deep, "3");
  expect((await copse.children(deep.slice(0, -2))).children).toEqual(["x"]);
  const { znodes } = await carrySubtree(copse, "/");
  expect((await withAcls(copse, "/", znodes)).at(-1)).toMatchObject({ data: "3" });
  expect(await copse.delete("/deep", { recursive: true })).toBe(301);
  await copse.close();
  await hub.destroy();
});

it("[C18] lists of children that exceed one reply are complete, with and without stats", {
  tags: "full",
}, async () => {
  const hub = await startHub();
  const copse = await connect(hub.url);
  await copse.create("/w");
  for (let at = 0; at < 102_000; at += 6_000)
    await copse.multi(
      Array.from({ length: 6_000 }, (_, n) => ({ op: "create" as const, path: `/w/n${at + n}` })),
    );
  const names = await copse.children("/w");
  expect([names.children.length, names.more]).toEqual([102_000, false]);
  expect(new Set(names.children).size).toBe(102_000);
  const stats = await copse.childrenWithStats("/w");
  expect([stats.children.length, stats.more]).toEqual([102_000, false]);
  const page = await copse.childrenWithStats("/w", { limit: 5_000 });
  expect([page.children.length, page.more]).toEqual([5_000, true]);
  await copse.close();
  await hub.destroy();
});
