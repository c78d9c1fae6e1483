/** A rollout's canaries begin one after the other, and a write in between is not lost. */
import { connect } from "@copse/client";
import { canaries } from "@copse/client/canary";
import { rollout } from "@copse/recipes/rollout";
import { TestEnsemble } from "@copse/testing";
import { expect, it, onTestFinished } from "vitest";
import { startHub } from "../../support/hub.ts";

it.each(["hotfix", null])("a rollout of two znodes, with the direct write %s", async (written) => {
  const hub = new TestEnsemble();
  const copse = await hub.connect();
  for (const path of ["/a", "/b"]) await copse.create(path, "old");
  const stop = copse.observe(
    "/copse/rollout",
    { scope: "children" },
    {
      state: () => {},
      failed: () => {},
      changes: () => {
        stop();
        if (written !== null) void copse.set("/b", written);
      },
    },
  );
  const values = ["/a", "/b"].map((path) => ({ path, data: "new" }));
  const result = await hub.until(rollout(copse, values, { min: 0, holdMs: 1_000 }));
  expect(JSON.stringify(result).includes("/b was written directly")).toBe(written !== null);
  expect((await copse.get("/b")).data).toBe(written ?? "new");
});

it.each(["withdrawn", "promoted"])(
  "a rollout is %s while it is throttled",
  { tags: "ci" },
  async (outcome) => {
    const budgets = { requestsPerSecond: 20, requestsBurst: 20 };
    const hub = await startHub({ budgets });
    const copse = await connect(hub.url);
    onTestFinished(() => copse.close().then(() => hub.destroy()));
    await copse.create("/a", "old");
    const stop = new AbortController();
    const onHeld = (): void => {
      for (let count = 0; count < 30; count++) copse.exists("/a").catch(() => {});
      if (outcome === "withdrawn") stop.abort();
    };
    const options = { min: 0, holdMs: 10, steps: [50], signal: stop.signal, onHeld };
    const result = await rollout(copse, [{ path: "/a", data: "new" }], options);
    let canaries: readonly string[] | undefined;
    // This read may be throttled too.
    await expect
      .poll(async () => (canaries = (await copse.children("/copse/rollout")).children))
      .toBeDefined();
    expect([result.outcome, canaries]).toEqual([outcome, []]);
  },
);

it("min: 0 doesn't promote a canary on which all workers close", async () => {
  const hub = new TestEnsemble();
  const copse = await hub.connect();
  await copse.create("/a", "old");
  for (const worker of [await hub.connect(), await hub.connect()])
    worker
      .store("/a", { rollout: canaries() })
      .subscribe((text) => text === "new" && worker.close());
  await hub.advance(1_000);
  const trial = rollout(copse, [{ path: "/a", data: "new" }], { min: 0, holdMs: 5_000 });
  expect(await hub.until(trial)).toMatchObject({ outcome: "withdrawn" });
});
