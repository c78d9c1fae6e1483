/** The cost of a change does not follow the size of what stays. These count work, not time. */

import { type Copse, connect } from "@copse/client";
import { asOf, changedBetween } from "@copse/client/history";
import { liveValues } from "@copse/client/server";
import { flagValue } from "@copse/openfeature/values";
import { defaultLimits } from "@copse/protocol";
import { group } from "@copse/recipes/group";
import { presence } from "@copse/recipes/presence";
import { treeCache } from "@copse/recipes/tree-cache";
import { workQueue } from "@copse/recipes/work-queue";
import { TestEnsemble } from "@copse/testing";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { liveChildren } from "../../../packages/recipes/src/waiting/live-children.ts";
import { startHub } from "../../support/hub.ts";
import { clientsOf } from "../../support/recipe-clients.ts";

const range = (length: number): number[] => Array.from({ length }, (_, at) => at);

async function fill(copse: Copse, folder: string, count: number, data = (at: number) => `${at}`) {
  await copse.create(folder);
  await copse.multi(
    range(count).map((at) => ({ op: "create", path: `${folder}/${at}`, data: data(at) })),
  );
}

describe("liveValues with more paths than subscriptions", () => {
  async function start(tenants: number, subscriptions: number) {
    const hub = await startHub({ limits: { ...defaultLimits, subscriptions } });
    const copse = await connect(hub.url);
    await fill(copse, "/t", tenants);
    const errors: unknown[] = [];
    const values = liveValues(hub.url, { waitMs: 50_000, onError: (error) => errors.push(error) });
    onTestFinished(async () => {
      await Promise.all([values.close(), copse.close()]);
      await hub.destroy();
    });
    const read = async (at: number) =>
      Number((await values.read(`/t/${at}`, { initial: "-1" })).value);
    return { hub, copse, values, read, errors };
  }

  it("learns the limit from one refusal, and drops old paths first", { tags: "ci" }, async () => {
    const { hub, copse, read, errors } = await start(700, 500);
    for (const at of range(700)) expect([await read(0), await read(at)]).toEqual([0, at]);
    const { requests, refusals, subscriptions } = hub.member.figures;
    expect([requests.get("subscribe"), refusals.get("QUOTA_EXCEEDED"), subscriptions]).toEqual([
      701, 1, 500,
    ]);
    await copse.set("/t/1", "1001");
    expect([await read(1), errors]).toEqual([1001, []]);
  });

  it("answers reads that all come at once", async () => {
    const { hub, read } = await start(70, 20);
    for (const _ of range(3)) expect(await Promise.all(range(70).map(read))).toEqual(range(70));
    expect(hub.member.figures.refusals.get("QUOTA_EXCEEDED")).toBe(50);
  });

  it("leaves room for the program's own subscriptions", async () => {
    const { values, read } = await start(30, 5);
    for (const path of ["/a", "/b"]) values.client.store(path).subscribe(() => {});
    for (const at of range(30)) expect(await read(at)).toBe(at);
  });

  it("reports the limit if the program has taken all subscriptions", async () => {
    const { values, read, errors } = await start(1, 1);
    values.client.store("/a").subscribe(() => {});
    expect([await read(0), errors]).toMatchObject([-1, [{ code: "QUOTA_EXCEEDED" }]]);
  });

  it("has the last value of every path in an outage, and sends nothing", async () => {
    const { hub, copse, values, read } = await start(30, 5);
    for (const at of range(30)) await read(at);
    await copse.close();
    await hub.stop();
    await expect.poll(() => values.client.state).not.toBe("connected");
    const observe = vi.spyOn(values.client, "observe");
    for (const at of range(30)) expect(await read(at)).toBe(at);
    expect(observe).not.toHaveBeenCalled();
  });
});

describe("the difference between two points of the history", () => {
  const tree = { scope: "tree" } as const;
  async function start(count: number) {
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    await fill(copse, "/c", count);
    await copse.create("/copse/history/c", "{}", { parents: true });
    return { hub, copse };
  }

  it("reads one of 1 000 values", async () => {
    const { hub, copse } = await start(1_000);
    const { mzxid } = await copse.set("/c/7", "new");
    const requests = () => [...hub.member().figures.requests.values()].reduce((a, b) => a + b);
    const before = requests();
    expect(await changedBetween(copse, "/c", mzxid - 1, mzxid, tree)).toMatchObject([
      { path: "/c/7", was: { data: "7" }, is: { data: "new" } },
    ]);
    expect(requests() - before).toBe(5);
    await expect(changedBetween(copse, "/c", 1, mzxid, tree)).rejects.toMatchObject({
      code: "NO_HISTORY",
    });
  });

  it("leaves out what has no history, or lies outside the scope", async () => {
    const { copse } = await start(2);
    await copse.create("/c/ephemeral", "", { ephemeral: true });
    const { zxid } = copse;
    await copse.delete("/c/1");
    expect([...(await asOf(copse, "/c", zxid, tree)).keys()].sort()).toEqual([
      "/c",
      "/c/0",
      "/c/1",
    ]);
    expect([...(await asOf(copse, "/c", zxid)).keys()]).toEqual(["/c"]);
    expect(await changedBetween(copse, "/c", zxid, copse.zxid, tree)).toMatchObject([
      { path: "/c/1", is: null },
    ]);
  });

  it("agrees with asOf for each pair of points, in both directions", { tags: "ci" }, async () => {
    const { copse } = await start(3);
    const first = copse.zxid;
    for (const data of ["a", "a", "0"]) await copse.set("/c/0", data);
    await copse.delete("/c/1");
    await copse.create("/c/1/x", "x", { parents: true });
    await copse.delete("/c/2");
    await copse.create("/c/2", "e", { ephemeral: true });
    const points = range(copse.zxid - first + 1).map((at) => first + at);
    for (const from of points)
      for (const to of points) {
        const [was, is] = [await asOf(copse, "/c", from, tree), await asOf(copse, "/c", to, tree)];
        const expected = [...new Set([...was.keys(), ...is.keys()])]
          .sort()
          .map((path) => ({ path, was: was.get(path) ?? null, is: is.get(path) ?? null }))
          .filter((one) => JSON.stringify(one.was) !== JSON.stringify(one.is));
        expect(await changedBetween(copse, "/c", from, to, tree)).toEqual(expected);
      }
  });
});

it("treeCache copies a folder once for a txn that sets all of its children", async () => {
  const copse = await new TestEnsemble().connect();
  await fill(copse, "/c", 300);
  const cache = treeCache(copse, "/c");
  cache.subscribe(() => {});
  await cache.ready();
  const freeze = vi.spyOn(Object, "freeze");
  onTestFinished(() => freeze.mockRestore());
  await copse.multi(range(300).map((at) => ({ op: "set", path: `/c/${at}`, data: "new" })));
  const copies = new Set(
    freeze.mock.calls.flat().filter((one) => one instanceof Map && one.size === 300),
  );
  expect([copies.size, cache.get()!.children.get("299")!.data]).toEqual([1, "new"]);
});

it("a group shows every change within a frame, and so does presence with everyUpdate", async () => {
  const copse = await new TestEnsemble().connect();
  await copse.create("/g/a", '{"user":0}', { parents: true });
  const stores = [
    group(copse, "/g").members,
    (await presence(copse, "/g", { user: 0, everyUpdate: true })).others,
    (await presence(copse, "/g", { user: 0 })).others,
  ];
  const lists = [0, 0, 0];
  for (const [at, store] of stores.entries()) {
    store.subscribe(() => lists[at]!++);
    await store.ready();
  }
  lists.fill(0);
  await Promise.all(range(10).map((at) => copse.set("/g/a", `{"user":${at + 1}}`)));
  expect(lists.slice(0, 2)).toEqual([10, 10]);
  expect(lists[2]).toBeLessThan(5);
});

describe("a batched list of children", () => {
  async function start() {
    const copse = await new TestEnsemble().connect();
    await fill(copse, "/g", 200);
    const members = liveChildren(
      copse,
      "/g",
      ({ path, data }) => ({ id: path.slice(3), data }),
      true,
    );
    const lists: (string | null)[][] = [];
    members.subscribe((all) => lists.push(all.map(({ data }) => data)));
    await members.ready();
    lists.length = 0;
    return { copse, members, lists };
  }

  it("is built for each frame, and has a write before its reply", async () => {
    const { copse, members, lists } = await start();
    await Promise.all(
      range(200).map(async (at) => {
        await copse.set(`/g/${at}`, "new");
        expect(members.get().find(({ id }) => id === `${at}`)?.data).toBe("new");
      }),
    );
    expect(lists.length).toBeLessThan(20);
  });

  it("misses no join or leave within a frame, nor the last data", async () => {
    const { copse, lists } = await start();
    await Promise.all([
      copse.set("/g/0", ""),
      copse.create("/g/x", "a"),
      copse.set("/g/x", "b"),
      copse.delete("/g/x"),
      copse.create("/g/x", "c"),
    ]);
    expect(lists.map((list) => list[200])).toEqual([undefined, "a", "b", undefined, "c"]);
  });
});

it("a flag reads its named users once, unless the list can change", () => {
  let reads = 0;
  const counted = new Proxy(Object.freeze(range(100)), {
    get: (list, key) => ++reads && Reflect.get(list, key),
  });
  const isOn = (id: readonly number[], given: string) =>
    flagValue({ f: { share: 0, on: true, off: false, for: { id } } }, "f", false, { id: given });
  isOn(counted, "0");
  reads = 0;
  expect([isOn(counted, "99"), isOn(counted, "100"), reads]).toEqual([true, false, 0]);
  const open = [1];
  expect([isOn(open, "2"), open.push(2), isOn(open, "2")]).toEqual([false, 2, true]);
});

describe("delayed jobs", () => {
  async function start(count: number, delays: readonly number[], work = async () => {}) {
    const hub = new TestEnsemble();
    const [producer, ...workers] = await clientsOf(hub, count + 1);
    for (const delayMs of delays)
      await workQueue(producer!, "/q").put(`${hub.now() + delayMs}`, { delayMs });
    const lateMs: number[] = [];
    for (const copse of workers)
      workQueue(copse, "/q").work(({ data }) => {
        lateMs.push(hub.now() - Number(data));
        return work();
      });
    await hub.advance(1_000);
    return { hub, workers, lateMs, takes: () => hub.member().figures.requests.get("takeJob")! };
  }

  it("[L14] wake few of 200 idle workers, on time", { tags: "ci" }, async () => {
    const { hub, lateMs, takes } = await start(200, [2_030, 3_110, 4_170]);
    const before = takes();
    await hub.advance(4_000);
    expect(lateMs.map((ms) => ms < 10)).toEqual([true, true, true]);
    expect(takes() - before).toBeLessThanOrEqual(3 * 17);
    const idle = takes();
    await workQueue(await hub.connect(), "/q").put("0", { delayMs: 1_000 });
    await hub.advance(2_000);
    expect([lateMs.length, takes() - idle <= 17]).toEqual([4, true]);
  });

  it("[L13] reach the one worker that is not frozen", async () => {
    const { hub, workers, lateMs } = await start(40, [2_030]);
    for (const copse of workers.slice(0, -1)) hub.cutOff(copse);
    await hub.advance(2_000);
    expect(lateMs[0]).toBeLessThanOrEqual(500);
  });

  it("start together if they are due together", async () => {
    const { hub, lateMs } = await start(40, Array(40).fill(2_030), () => new Promise(() => {}));
    await hub.advance(1_040);
    expect(lateMs).toHaveLength(40);
  });
});

describe("rooms", () => {
  const acl = [
    { scheme: "world", id: "anyone", perms: ["read", "create", "delete", "write"] },
  ] as const;

  it("[O6] go after their last visit, also after a crash or a restart, unless they were given something", {
    tags: "ci",
  }, async () => {
    const hub = new TestEnsemble();
    const [copse, crashing] = (await clientsOf(hub, 2)) as [Copse, Copse];
    await copse.create("/p/made", null, { parents: true });
    await copse.create("/p/expiring", "owner", { ttl: 997 });
    for (const name of [...range(50), "made", "data", "acl", "option"]) {
      const room = await presence(copse, `/p/${name}`, {
        user: 1,
        ...(name === "option" && { acl }),
      });
      if (name === "data") await copse.set("/p/data", "title");
      await room.close();
    }
    await hub.advance(5_000);
    await copse.setAcl("/p/acl", acl);
    await presence(copse, "/p/busy", { user: 1 });
    await presence(crashing, "/p/crashed", { user: 1, onError: () => {} });
    hub.cutOff(crashing);
    hub.restart();
    await hub.advance(130_000);
    expect((await copse.children("/p")).children).toEqual([
      "acl",
      "busy",
      "data",
      "made",
      "option",
    ]);
  });

  it("come back as rooms with a visitor who was offline", async () => {
    const hub = new TestEnsemble({ reapMs: 500 });
    const copse = await hub.connect();
    const room = await presence(copse, "/p/a", { user: 1, onError: () => {} });
    const { czxid } = (await copse.exists("/p/a"))!;
    await hub.expireSession(copse);
    await hub.advance(2_000);
    expect((await copse.exists("/p/a"))!.czxid).toBeGreaterThan(czxid);
    await room.close();
    await hub.advance(2_000);
    expect(await copse.exists("/p/a")).toBeNull();
  });
});

it("a full queue names jobsMax", async () => {
  const queue = workQueue(await new TestEnsemble().connect(), "/q", { jobsMax: 0 });
  await expect(queue.put("")).rejects.toThrow(/0 jobs are waiting or running.*option jobsMax/);
});
