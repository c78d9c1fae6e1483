/** Rollouts with real members, clients and the real driver, on simulated time. */
// @module-tag ci

import { type Copse, defineNode, type NodeStore } from "@copse/client";
import { bucketOf, type CanaryOptions, canaries } from "@copse/client/canary";
import type { CopseReader } from "@copse/client/reader";
import { rollouts, subscribers, withdraw } from "@copse/client/subscribers";
import {
  type RolloutOptions,
  type RolloutResult,
  type RolloutStep,
  rollout,
} from "@copse/recipes/rollout";
import { type TestEnsemble, testEnsemble } from "@copse/testing";
import { afterEach, beforeEach, describe, expect, test } from "vitest";

interface Page {
  readonly copse: CopseReader;
  readonly store: NodeStore<string>;
  readonly seen: string[];
}

let ensemble: TestEnsemble;
let driver: Copse;
let steps: RolloutStep[];
let openPage: (options?: Pick<PageOptions, "member">) => CopseReader;

/** Runs a suite with the full client in its pages, and again with readers. */
function describeBoth(title: string, suite: () => void): void {
  describe.each<[string, typeof openPage]>([
    ["clients", (options) => ensemble.client({ readOnly: true, ...options })],
    ["readers", (options) => ensemble.openReader(options)],
  ])(`with %s, ${title}`, (_name, open) => {
    beforeEach(() => {
      openPage = open;
    });
    suite();
  });
}

async function start(members = 1, seed = 1): Promise<void> {
  ensemble = await testEnsemble({ members, seed });
  driver = await ensemble.connect({ sessionTimeoutMs: 10_000, member: "1" });
  for (const path of ["/a", "/b"]) await ensemble.until(driver.create(path, "old"));
  steps = [];
}

interface PageOptions extends CanaryOptions<string> {
  readonly path?: string;
  readonly member?: string | readonly string[];
  readonly listener?: (value: string, page: Page) => void;
}

async function pages(
  count: number,
  { path = "/a", member, listener, ...options }: PageOptions = {},
): Promise<Page[]> {
  const made = Array.from({ length: count }, () => {
    const copse = openPage(member ? { member } : {});
    const page: Page = {
      copse,
      store: copse.store(path, { rollout: canaries(options) }),
      seen: [],
    };
    page.store.subscribe((value) => {
      if (value !== "" && value !== page.seen.at(-1)) page.seen.push(value);
      listener?.(value, page);
    });
    return page;
  });
  await ensemble.until(Promise.all(made.map(({ store }) => store.ready())));
  return made;
}

function begin(options: RolloutOptions = {}, paths = ["/a"]): Promise<RolloutResult> {
  const values = paths.map((path) => ({ path, data: "new" }));
  return rollout(driver, values, {
    holdMs: 10_000,
    onStep: (step) => steps.push(step),
    ...options,
  });
}

const run = (...given: Parameters<typeof begin>): Promise<RolloutResult> =>
  ensemble.until(begin(...given));
const showing = (all: readonly Page[]): Page[] => all.filter(({ store }) => store.isCanary);
const saw = (all: readonly Page[]): number => all.filter(({ seen }) => seen.includes("new")).length;
const dataOf = async (path: string): Promise<unknown> =>
  (await ensemble.until(driver.get(path))).data;
const groups = (): number[] => steps.map(({ znodes }) => znodes[0]!.canary.total);

afterEach(() => ensemble?.close());

test("[Y9] the hash has its test vectors, and spreads keys that are alike", async () => {
  await start();
  expect(["ann", "bob", "é😀"].map((key) => bucketOf("s1", key))).toEqual([
    1281639358, 2132957853, 3806888687,
  ]);
  const chosen = (salt: string): number[] =>
    Array.from({ length: 20_000 }, (_, at) => at).filter(
      (at) => bucketOf(salt, `user-${at}`) < 2 ** 32 / 10,
    );
  const [one, other] = [chosen("s1"), new Set(chosen("s2"))];
  expect(Math.abs(one.length - 2_000)).toBeLessThan(150);
  expect(Math.abs(one.filter((at) => other.has(at)).length - 200)).toBeLessThan(60);
});

describeBoth("a good value", () => {
  test("[Y8] [Y14] [Y15] [Y20] spreads in steps over three members, and nobody sees the old one again", async () => {
    await start(3);
    await ensemble.until(driver.create("/copse/history/a", "{}", { parents: true }));
    const all = await pages(60);
    const plain = all[0]!.copse.store("/a");
    plain.subscribe(() => {});
    const result = begin({ why: "German prices" }, ["/a"]);
    await ensemble.advance(5_000);
    const first = showing(all);
    expect([first.length, first[0]!.store.get(), first[0]!.store.version, plain.get()]).toEqual([
      6,
      "new",
      null,
      "old",
    ]);
    expect(await ensemble.until(subscribers(driver, "/a"))).toMatchObject({
      total: 60,
      current: 60,
      canary: { showing: 6, rejected: 0, failed: 0, lost: 0, control: { total: 54, lost: 0 } },
    });
    expect(await ensemble.until(rollouts(driver))).toMatchObject([
      { path: "/a", session: driver.sessionId },
    ]);
    await ensemble.advance(20_000);
    expect(showing(all)).toEqual(expect.arrayContaining(first));
    expect((await ensemble.until(result)).outcome).toBe("promoted");
    await ensemble.advance(1_000);
    expect(steps.map(({ percent }) => percent)).toEqual([1, 10, 50]);
    expect(groups()[2]).toBeGreaterThan(18);
    expect(new Set(all.map(({ seen }) => seen.join()))).toEqual(new Set(["old,new"]));
    expect([showing(all).length, all[0]!.store.version]).toEqual([0, 1]);
    const { history } = await import("@copse/client/history");
    expect((await ensemble.until(history(driver, "/a"))).changes[0]).toMatchObject({
      why: "German prices",
    });
  });

  test("[Y9] [Y16] has the same groups and its minimum for each znode, and one txn", async () => {
    await start();
    const both = await pages(6);
    const twins = both.map(({ copse }) => copse.store("/b", { rollout: canaries() }));
    for (const twin of twins) twin.subscribe(() => {});
    const result = begin({ steps: [100], min: 2, atPromotion: [{ op: "create", path: "/c" }] }, [
      "/a",
      "/b",
    ]);
    await ensemble.advance(3_000);
    expect(twins.map(({ isCanary }) => isCanary)).toEqual(both.map(({ store }) => store.isCanary));
    expect(showing(both)).toHaveLength(5);
    await ensemble.until(result);
    const stats = await ensemble.until(
      Promise.all(["/a", "/b", "/c"].map((path) => driver.exists(path))),
    );
    expect(new Set(stats.map((stat) => stat!.mzxid)).size).toBe(1);
  });

  test("[Y16] needs participants, unless min is 0", async () => {
    await start();
    await pages(1);
    expect(await run({}, ["/a", "/b"])).toMatchObject({
      outcome: "withdrawn",
      reason: "/b has no participants",
    });
    expect(steps).toEqual([]);
    expect((await run({ min: 0 }, ["/a", "/b"])).outcome).toBe("promoted");
  });

  test("[Y17] [Y19] holds again if a member goes missing, whose participants are not lost", async () => {
    await start(3);
    const all = await pages(30, { member: ["2", "3"] });
    const result = begin({ steps: [50] });
    await ensemble.advance(2_000);
    ensemble.dropConnections(showing(all)[0]!.copse);
    await ensemble.advance(3_000);
    ensemble.kill(ensemble.leader === "2" ? "3" : "2");
    await ensemble.advance(4_000);
    const { canary, missing } = await ensemble.until(subscribers(driver, "/a"));
    expect([canary!.lost, canary!.control.lost, missing.length]).toEqual([0, 0, 1]);
    expect((await ensemble.until(result)).outcome).toBe("promoted");
    expect(steps.map(({ because }) => because)).toEqual([
      null,
      expect.stringMatching(/^member \d went missing$/),
    ]);
    await ensemble.advance(30_000);
    expect((await ensemble.until(subscribers(driver, "/a"))).missing).toEqual([]);
  });
});

describeBoth("a bad value", () => {
  const throwing = (value: string): void => {
    if (value === "new") throw new RangeError("wrong locale");
  };

  test.each([
    ["a listener throws", { listener: throwing }, "RangeError: wrong locale", 4],
    [
      "the check throws",
      { check: async (value: string) => throwing(value) },
      "RangeError: wrong locale",
      0,
    ],
    ["the check returns false", { check: () => false }, "the check has returned false", 0],
    [
      "the application rejects it",
      {
        listener: (value: string, { store }: Page) =>
          value === "new" && queueMicrotask(() => store.reject("blank")),
      },
      "blank",
      4,
    ],
  ])("[Y8] [Y10] [Y18] is withdrawn at once if %s", async (_, options, reason, seen) => {
    await start();
    const all = await pages(40, options);
    const startedAt = ensemble.now();
    expect(await run()).toMatchObject({
      outcome: "withdrawn",
      reason: "4 of 4 rejected it, and 0 of 36 others",
      reasons: [{ reason, count: 4 }],
    });
    expect(ensemble.now() - startedAt).toBeLessThan(1_000);
    expect([saw(all), await dataOf("/a")]).toEqual([seen, "old"]);
    expect(all.every(({ store }) => store.get() === "old" && store.error === null)).toBe(true);
  });

  test("[Y8] [Y10] that does not fit a schema reaches no listener and no cache", async () => {
    await start();
    await ensemble.until(driver.set("/a", "1"));
    const written: unknown[] = [];
    const cache = {
      read: () => null,
      write: (_: string, value: { data: unknown } | null) => void written.push(value?.data),
    };
    const store = openPage().store(defineNode("/a"), {
      cache,
      rollout: canaries(),
    });
    store.subscribe(() => {});
    await ensemble.until(store.ready());
    expect((await run()).reasons[0]!.reason).toContain("the data is not JSON");
    const good = rollout(driver, [{ path: "/a", data: "2" }], { holdMs: 10_000 });
    await ensemble.advance(5_000);
    // A reader gets the stable value twice: from its GET, and from its subscription.
    expect([store.get(), [...new Set(written)]]).toEqual([2, ["1"]]);
    await ensemble.until(good);
  });

  test.each([1, 2, 3, 4, 5])(
    "[Y16] [Y19] that crashes three workers reaches one (seed %i)",
    async (seed) => {
      await start(1, seed);
      const all = await pages(3, {
        listener: (value, { copse }) => value === "new" && ensemble.cutOff(copse),
      });
      expect(await run()).toMatchObject({
        outcome: "withdrawn",
        reason: "1 worker was lost while it had the value, and none of the 2 others",
      });
      expect([saw(all), steps.map(({ repeat }) => repeat)]).toEqual([1, [0]]);
    },
  );

  test("[Y17] [Y19] that freezes its pages does not pass by their silence", async () => {
    await start();
    const all = await pages(100, {
      listener: (value, { copse }) => value === "new" && ensemble.cutOff(copse),
    });
    expect(await run({ holdMs: 3_000 })).toMatchObject({
      outcome: "withdrawn",
      reason: "10 workers were lost while they had the value, and none of the 90 others",
    });
    // [Y10] They can't learn of the withdrawal, and give up by themselves.
    expect(showing(all)).toHaveLength(10);
    await ensemble.advance(75_000);
    expect(showing(all)).toHaveLength(0);
  });
});

describeBoth("the znodes of a rollout", () => {
  const both = ["/a", "/b"];

  /** The only client, with a store of each znode. Each listener notes what both show. */
  async function pair(check: (value: string) => unknown): Promise<[CopseReader, string[]]> {
    const copse = openPage();
    const a = copse.store("/a", { rollout: canaries() });
    const b = copse.store("/b", { rollout: canaries({ check }) });
    const seen: string[] = [];
    const stores = [a, b];
    for (const store of stores) store.subscribe(() => seen.push(`${a.get()} ${b.get()}`));
    await ensemble.until(Promise.all(stores.map((store) => store.ready())));
    seen.length = 0;
    return [copse, seen];
  }

  test("[Y23] appear together after the slowest check, and go together", async () => {
    await start();
    const [, seen] = await pair(
      () => new Promise<void>((resolve) => ensemble.after(2_000, resolve)),
    );
    const result = begin({}, both);
    await ensemble.advance(1_500);
    expect(seen).toEqual([]);
    await ensemble.advance(1_500);
    await ensemble.until(withdraw(await ensemble.connect({ name: "ann" }), "/a", { why: "no" }));
    expect(await ensemble.until(result)).toMatchObject({
      reason: "someone else has withdrawn it (ann: no)",
    });
    expect(seen).toEqual(["new new", "new new", "old old", "old old"]);
  });

  test("[Y23] never appear if one is rejected", async () => {
    await start();
    const [, seen] = await pair(() => false);
    expect((await run({}, both)).outcome).toBe("withdrawn");
    expect(seen).toEqual([]);
  });

  test("[Y23] let a later store join, and do not switch back for it", async () => {
    await start();
    const [first] = await pages(1);
    const result = begin({ min: 0 }, both);
    await ensemble.advance(3_000);
    const late = first!.copse.store("/b", { rollout: canaries() });
    late.subscribe(() => {});
    await ensemble.advance(1_000);
    expect([late.get(), first!.seen]).toEqual(["new", ["old", "new"]]);
    expect((await ensemble.until(result)).outcome).toBe("promoted");
  });

  test("[Y20] are not promoted if a rival has replaced the 17th", async () => {
    await start();
    const paths = Array.from({ length: 17 }, (_, at) => `/z${at}`);
    await ensemble.until(Promise.all(paths.map((path) => driver.create(path, "old"))));
    const rival = await ensemble.connect();
    const path = "/z16";
    // After the driver's last look at the counts.
    const onHeld = (): void => {
      void withdraw(rival, path);
      void rival.calls.write({ op: "rollout", path, data: "rival", salt: "s" }, {});
    };
    expect((await run({ min: 0, steps: [50], onHeld }, paths)).outcome).toBe("withdrawn");
    expect([await dataOf(path), await dataOf("/z0")]).toEqual(["old", "old"]);
  });
});

describeBoth("the evidence", () => {
  test("[Y17] [Y19] a goodbye is no trouble, and an empty group is refilled in its hold", async () => {
    await start();
    const all = await pages(5);
    const plain = openPage();
    plain.store("/a").subscribe(() => {});
    await ensemble.advance(100);
    const before = driver.calls.read({ op: "subscribers", path: "/a", shownMs: 0 }, {});
    expect(await ensemble.until(before)).toMatchObject({ total: 6, outside: 1 });
    const starts: unknown[] = [];
    const result = begin({
      steps: [1],
      onStart: (znodes) => starts.push({ znodes, saw: saw(all) }),
    });
    await ensemble.advance(1_000);
    expect(starts).toEqual([{ znodes: [{ path: "/a", total: 6, outside: 1 }], saw: 0 }]);
    await ensemble.until(showing(all)[0]!.copse.close());
    expect(await ensemble.until(result)).toMatchObject({
      outcome: "promoted",
      reason: "every step has passed; 1 subscriber could not take part",
    });
    expect(steps).toHaveLength(1);
  });

  test("[Y17] a participant that rejects both values neither stops nor passes a step", async () => {
    await start();
    const check = (): boolean => false;
    for (const { store } of await pages(2, { check })) store.reject("too old");
    expect(await run({ steps: [1] })).toMatchObject({
      outcome: "withdrawn",
      reason: expect.stringMatching(/for 0 s of the 4 s needed, in the last of 4 holds$/),
    });
  });

  test("[Y16] min 0 excuses only a znode without participants, and half of min must exist", async () => {
    await start();
    await pages(3, { listener: (value, { copse }) => value === "new" && ensemble.cutOff(copse) });
    expect((await run({ min: 7 })).reason).toBe(
      "/a has 3 participants, fewer than half of min (7)",
    );
    expect((await run({ min: 0 }, ["/a", "/b"])).reason).toMatch(/^\/a: 1 worker was lost/);
  });

  test("[Y17] stays when the member that had it restarts", async () => {
    await start(3);
    const all = await pages(3, { member: "2" });
    const result = begin({ holdMs: 30_000 });
    await ensemble.advance(1_000);
    const [{ copse }] = showing(all) as [Page];
    ensemble.dropConnections(copse);
    ensemble.cutOff(copse);
    await ensemble.advance(4_000);
    ensemble.kill("2");
    ensemble.start("2");
    expect((await ensemble.until(result)).reason).toMatch(/^1 worker was lost/);
    expect(steps).toHaveLength(1);
  });
});

describeBoth("a rollout ends", () => {
  test.each([
    ["a direct write", "overwritten", "mine", (other: Copse) => other.set("/a", "mine")],
    ["a withdrawal", "withdrawn", "old", (other: Copse) => withdraw(other, "/a")],
    ["its driver's death", "withdrawn", "old", async () => ensemble.cutOff(driver)],
  ])("[Y13] [Y15] by %s", async (_, outcome, value, end) => {
    await start();
    const all = await pages(5);
    const other = await ensemble.connect();
    const result = begin();
    await ensemble.advance(2_000);
    const [chosen] = showing(all);
    await expect(ensemble.until(rollout(other, [{ path: "/a", data: "x" }]))).rejects.toMatchObject(
      { code: "NODE_EXISTS" },
    );
    await ensemble.until<unknown>(end(other));
    expect((await ensemble.until(result)).outcome).toBe(outcome);
    await ensemble.advance(12_000);
    expect(chosen!.seen).toEqual(["old", "new", value]);
    expect(all.map(({ store }) => store.get())).toEqual(Array(5).fill(value));
  });

  test.each([
    ["/a was written directly", (other: Copse) => other.delete("/a")],
    [
      "the driver may no longer read /a",
      (other: Copse) => other.setAcl("/a", [{ scheme: "world", id: "anyone", perms: ["admin"] }]),
    ],
  ])("[Y15] with the reason that %s", async (reason, end) => {
    await start();
    await pages(5);
    const other = await ensemble.connect();
    const result = begin();
    await ensemble.advance(2_000);
    await ensemble.until<unknown>(end(other));
    expect(await ensemble.until(result)).toMatchObject({ outcome: "overwritten", reason });
  });

  test("[Y15] by its signal, and refuses steps that fall", async () => {
    await start();
    await pages(2);
    await expect(begin({ steps: [10, 5] })).rejects.toMatchObject({ code: "BAD_ARGUMENTS" });
    const controller = new AbortController();
    ensemble.after(3_000, () => controller.abort());
    expect(await run({ signal: controller.signal })).toMatchObject({ outcome: "withdrawn" });
    expect(await ensemble.until(rollouts(driver))).toEqual([]);
  });
});
