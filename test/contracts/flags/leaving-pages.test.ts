/** Pages that stop reading a znode during its rollout: for a spinner, or for an error page. */
import { canaries } from "@copse/client/canary";
import { withdraw } from "@copse/client/subscribers";
import { type RolloutOptions, type RolloutStep, rollout } from "@copse/recipes/rollout";
import { TestEnsemble } from "@copse/testing";
import { describe, expect, it, onTestFinished, vi } from "vitest";

const ignore = (): void => {};

describe.each(["client", "reader"])("pages with a %s", (kind) => {
  async function site(count: number, errors = true) {
    vi.stubGlobal("document", {});
    vi.stubGlobal("localStorage", undefined);
    const hub = new TestEnsemble();
    onTestFinished(async () => {
      await hub.close();
      vi.unstubAllGlobals();
    });
    const driver = await hub.connect();
    for (const path of ["/a", "/flag"]) await driver.create(path, "old");
    const pages = Array.from({ length: count }, () => {
      const copse = kind === "reader" ? hub.openReader() : hub.client({ readOnly: true });
      return { copse, store: copse.store("/a", { rollout: canaries({ errors }) }) };
    });
    const run = async (options: RolloutOptions, paths = ["/a"]) => {
      await new Promise<void>((resolve) => hub.after(1_000, resolve));
      const values = paths.map((path) => ({ path, data: "new" }));
      return rollout(driver, values, options);
    };
    return { hub, driver, pages, run };
  }

  it.each([
    ["closes", 0, 60_000],
    ["closes", 300, 2_000],
    ["unsubscribes", 0, 3_000],
    ["unsubscribes", 300, 60_000],
  ])("[Y26] an error page that %s after %i ms reaches 2 of 12", async (how, afterMs, holdMs) => {
    const { hub, pages, run } = await site(12);
    const broken = new Set();
    for (const { copse, store } of pages) {
      const stop = store.subscribe((value) => {
        if (value !== "new") return;
        broken.add(store);
        hub.after(afterMs, how === "closes" ? copse.close.bind(copse) : stop);
      });
    }
    const held: RolloutStep[] = [];
    expect(await hub.until(run({ holdMs, onHeld: (step) => held.push(step) }))).toMatchObject({
      outcome: "withdrawn",
      reason: "2 pages left or stopped reading while they had the value, and none of the 10 others",
    });
    expect(broken.size).toBe(2);
    expect(held[0]!.znodes[0]!.evidence).toMatchObject([{ causes: [{ id: "left", canary: 2 }] }]);
    expect(hub.now()).toBeLessThan(15_000);
  });

  it.each(["stays open", "closes"])(
    "[Y23] a page that loses its reader at once rejects the value, if its client %s",
    async (how) => {
      const { hub, pages, run } = await site(12);
      let broken = 0;
      for (const { copse, store } of pages) {
        const stop = store.subscribe((value) => {
          if (value !== "new") return;
          broken++;
          queueMicrotask(stop);
          if (how === "closes") hub.after(100, () => void copse.close());
        });
      }
      expect(await hub.until(run({}))).toMatchObject({
        reason: "2 of 2 rejected it, and 0 of 10 others",
        reasons: [{ reason: expect.stringContaining("stopped reading the value") }],
      });
      expect(broken).toBe(2);
    },
  );

  it.each([
    [60_000, "withdrawn"],
    [2_000, "promoted"],
  ])("[Y23] in a hold of 1 s, readers that return after %i ms: %s", async (afterMs, outcome) => {
    const { hub, pages, run } = await site(12);
    let left = 0;
    for (const { store } of pages) {
      const stop = store.subscribe(() => {
        if (!store.isCanary || left++ >= 2) return;
        queueMicrotask(stop);
        hub.after(afterMs, () => store.subscribe(ignore));
      });
    }
    expect(await hub.until(run({ steps: [80], holdMs: 1_000 }))).toMatchObject({ outcome });
  });

  it.each([
    [2, "promoted"],
    [12, "withdrawn"],
  ])(
    "[Y26] with errors: false, %i of 12 stop reading: %s",
    { tags: "ci" },
    async (count, outcome) => {
      const { hub, pages, run } = await site(12, false);
      let left = 0;
      for (const { store } of pages) {
        const stop = store.subscribe(() => {
          if (store.isCanary && left++ < count) queueMicrotask(stop);
        });
      }
      const result = await hub.until(run({ steps: [1], holdMs: 20_000 }));
      expect(result.outcome).toBe(outcome);
      expect(result.reason ?? "").not.toMatch(/stopped reading|rejected/);
    },
  );

  it("[Y26] a first group that leaves after ten seconds is replaced", async () => {
    const { hub, pages, run } = await site(12);
    for (const { store } of pages) store.subscribe(ignore);
    const result = run({ steps: [1] });
    await hub.advance(11_000);
    for (const { copse, store } of pages) if (store.isCanary) void copse.close();
    expect(await hub.until(result)).toMatchObject({ outcome: "promoted" });
  });

  it.each([
    [0, 10_000],
    [2_900, 10_000],
    [2_900, 2_000],
  ])("[Y23] [Y26] a flag swaps the reader in %i ms (hold %i)", async (gapMs, holdMs) => {
    const { hub, pages, run } = await site(12);
    const seen = new Set<string>();
    for (const { copse, store } of pages) {
      let stop: (() => void) | null = store.subscribe(ignore);
      const flag = copse.store("/flag", { rollout: canaries() });
      flag.subscribe(() => {
        if (!flag.isCanary || stop === null) return;
        stop();
        stop = null;
        hub.after(gapMs, () => store.subscribe((value) => seen.add(value)));
      });
    }
    const result = await hub.until(run({ holdMs, steps: [10, 50] }, ["/flag", "/a"]));
    expect([result.outcome, ...seen]).toEqual(["promoted", "new"]);
  });

  it.each(["3 s", "a withdrawal", "a write"])(
    "[Y23] an unread canary ends after %s",
    async (end) => {
      const { hub, driver, pages, run } = await site(1);
      const { store } = pages[0]!;
      const stop = store.subscribe(ignore);
      run({}).catch(ignore);
      await hub.advance(2_000);
      stop();
      await hub.advance(2_000);
      expect(store.get()).toBe("new");
      if (end === "a withdrawal") await withdraw(driver, "/a");
      if (end === "a write") await driver.set("/a", "old");
      await hub.advance(end === "3 s" ? 1_100 : 200);
      expect(store.get()).toBe("old");
      await hub.advance(5_000);
      expect(hub.member().figures.subscriptions).toBe(0);
    },
  );
});
