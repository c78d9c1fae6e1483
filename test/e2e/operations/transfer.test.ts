/** Export of large values. `transfer-properties` has the properties of znodes. */
// @module-tag ci

import { connect } from "@copse/client";
import { afterAll, expect, it } from "vitest";
import { startHub } from "../../support/hub.ts";
import { copse, killAll } from "../../support/processes.ts";

afterAll(killAll);

it("values that take 6 MB as JSON are exported and followed", async () => {
  const hub = await startHub();
  const client = await connect(hub.url);
  const [first, second] = ["\u0001", "\u0002"].map((letter) => letter.repeat(1_048_576));
  for (const name of ["a", "b"]) await client.create(`/big/${name}`, first, { parents: true });
  const { out } = await copse(hub.url, "export", "/big", "--format", "1");
  expect(
    out
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line).data === first),
  ).toEqual([false, true, true]);
  const stores = ["a", "b"].map((name) => client.store(`/big/${name}`));
  for (const store of stores) store.subscribe(() => {});
  for (const value of [first, second]) {
    await Promise.all(["a", "b"].map((name) => client.set(`/big/${name}`, value!)));
    await expect
      .poll(() => stores.every((store) => store.get() === value), { timeout: 20_000 })
      .toBe(true);
  }
  let bytes = 0;
  for await (const part of (await fetch(`${hub.page}/v1/znodes/big/a?stream`)).body!) {
    bytes += part.length;
    if (bytes >= 1_048_576) break;
  }
  expect(bytes).toBeGreaterThanOrEqual(1_048_576);
  await client.close();
});
