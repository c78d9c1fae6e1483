/** The commands for locks remove nothing by mistake, and list reservations for scripts. */
// @module-tag ci

import { type Copse, connect } from "@copse/client";
import { reservations } from "@copse/recipes/reservations";
import { afterAll, beforeAll, expect, it } from "vitest";
import { type Hub, startHub } from "../../support/hub.ts";
import { copse } from "../../support/processes.ts";

let hub: Hub;
let client: Copse;

beforeAll(async () => {
  hub = await startHub();
  client = await connect(hub.url);
  await client.create("/setting", "1");
  await client.create("/emptied/child", "", { parents: true });
  await client.delete("/emptied/child");
});
afterAll(async () => {
  await client.close();
  await hub.destroy();
});

it.each([
  ["lock /l --bad -- echo -o json", 2, "error: unknown option"],
  ["unlock /setting --token 1", 4, "it is no lock, but has data"],
])("%s is refused", async (line, code, fault) => {
  const err = expect.stringContaining(fault);
  expect(await copse(hub.url, ...line.split(" "))).toMatchObject({ code, err });
  for (const path of ["/setting", "/emptied"]) expect(await client.exists(path)).not.toBeNull();
});

it("lists reservations as JSON", async () => {
  const terms = { owner: "user 1", ttlMs: Number.POSITIVE_INFINITY };
  const token = await reservations(client, "/locks/names").take("ada", terms);
  const { out } = await copse(hub.url, "-o", "json", "locks", "--reservations");
  expect(JSON.parse(out)).toEqual([
    { path: "/locks/names/ada", owner: "user 1", token, expiresAt: null },
  ]);
});

it("a wrapper exits if its program cannot be spawned", async () => {
  expect((await copse(hub.url, "lock", "/unspawned", "--", "")).code).toBe(2);
  const belowFile = `${import.meta.filename}/x`;
  expect((await copse(hub.url, "register", "unspawned", hub.url, "--", belowFile)).code).toBe(1);
});
