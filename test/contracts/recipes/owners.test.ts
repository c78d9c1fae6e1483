/** The recipe `own`, rule by rule (its page in the guide). */
import type { Copse } from "@copse/client";
import {
  type OwnedKey,
  type Owner,
  type OwnOptions,
  own,
  ownerOf,
  partitionOf,
} from "@copse/recipes/own";
import { TestEnsemble } from "@copse/testing";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { peek } from "../../support/recipe-clients.ts";
import { aborted, linkTo, pathsIn } from "../../support/worker-clients.ts";
import { type AppProcess, never, Rig } from "../under-failure/rig.ts";

const settledMs = 1_500;

class Fleet {
  readonly hub = new TestEnsemble();
  readonly events: string[] = [];
  readonly errors: string[] = [];
  readonly running = new Map<string, OwnedKey>();
  starts = 0;

  async start(
    name: string,
    options: OwnOptions = {},
    run = (_key: string, { signal }: OwnedKey): unknown => aborted(signal),
    given?: Copse,
  ) {
    const copse = given ?? (await this.hub.connect({ sessionTimeoutMs: 4_000 }));
    const onError = (error: unknown, key?: string) => void this.errors.push(`${key}: ${error}`);
    const worker = own(copse, "/bots", { data: name, onError, ...options }, async (key, owned) => {
      const before = this.running.get(key);
      if (before !== undefined && (!before.signal.aborted || before.token > owned.token))
        this.errors.push(`two own ${key}`);
      this.running.set(key, owned);
      this.starts++;
      this.events.push(`${name} starts ${key}`);
      await run(key, owned);
      this.events.push(`${name} ends ${key}`);
    });
    return Object.assign(worker, { copse });
  }

  /** Returns the number of callbacks that `change` has started. */
  async moved(change: () => Promise<unknown>, ms = settledMs): Promise<number> {
    const before = this.starts;
    await this.hub.until(change());
    await this.hub.advance(ms);
    return this.starts - before;
  }
}

describe("owners", () => {
  it("K1, K2: follow the keys that any program creates and deletes, and leave nothing", async () => {
    const fleet = new Fleet();
    const { hub } = fleet;
    const [worker, admin] = [await fleet.start("a"), await hub.connect()];
    await fleet.moved(() => admin.create("/bots/keys/acme", "", { parents: true }));
    expect(worker.keys.get()).toEqual(["acme"]);
    const { signal, guard } = fleet.running.get("acme")!;
    await admin.set("/bots/keys/acme", "new data", { guard });
    await hub.advance(100);
    expect(signal.aborted).toBe(false);
    await fleet.moved(() => admin.delete("/bots/keys/acme"));
    expect([signal.aborted, worker.keys.get()]).toEqual([true, []]);
    await expect(admin.set("/bots", "", { guard })).rejects.toMatchObject({ code: "GUARD_FAILED" });
    await worker.close();
    expect([pathsIn(hub), fleet.errors]).toEqual([["/bots", "/bots/keys", "/bots/workers"], []]);
  });

  it("K1: refuse another number of partitions, whose function never changes", async () => {
    const fleet = new Fleet();
    const first = await fleet.start("a", { partitions: 4 });
    await fleet.hub.advance(settledMs);
    const second = await fleet.start("b", { partitions: 6 });
    await fleet.hub.advance(settledMs);
    expect([first.keys.get(), second.keys.get(), fleet.starts]).toEqual([
      ["0", "1", "2", "3"],
      [],
      4,
    ]);
    expect(fleet.errors).toEqual([expect.stringMatching(/is 6 here, but 4 in/)]);
    expect(["", "acme", "tenant-42", "é😀"].map((id) => partitionOf(id, 1_000))).toEqual([
      "923",
      "394",
      "541",
      "40",
    ]);
    expect(() => partitionOf("a", 0)).toThrow(RangeError);
  });

  it("K3, K4: spread 1 000 keys, start each once, move few, and then rest", {
    tags: "ci",
  }, async () => {
    const fleet = new Fleet();
    const options = { partitions: 1_000 };
    const workers: Owner[] = [];
    for (const name of "abcd") workers.push(await fleet.start(name, options));
    await fleet.hub.advance(settledMs);
    expect(fleet.starts).toBe(1_000);
    const link = await linkTo(fleet.hub);
    const joined = await fleet.moved(async () =>
      workers.push(await fleet.start("e", options, undefined, link.copse)),
    );
    expect([joined <= 300, joined]).toEqual([true, workers[4]!.keys.get().length]);
    const own = workers[0]!.keys.get().length;
    expect(await fleet.moved(() => workers[0]!.close(), 100)).toBe(own);
    const counts = workers.map(({ keys }) => keys.get().length);
    expect([
      counts.reduce((sum, count) => sum + count),
      Math.max(...counts) <= 313,
      fleet.errors,
    ]).toEqual([1_000, true, []]);
    const [{ zxid }, sent] = [fleet.hub.member().tree, link.sent.length];
    await fleet.hub.advance(10_000);
    expect([fleet.hub.member().tree.zxid, link.sent.length]).toEqual([zxid, sent]);
  });

  it("K3: give each of four workers one of four keys", async () => {
    const fleet = new Fleet();
    const workers = [];
    for (const name of "abcd") workers.push(await fleet.start(name, { partitions: 4 }));
    await fleet.hub.advance(settledMs);
    expect(workers.map(({ keys }) => keys.get().length)).toEqual([1, 1, 1, 1]);
  });

  it.each([500, Number.POSITIVE_INFINITY])(
    "K5: wait for a callback that stops in %s ms, but at most stopMs",
    async (ms) => {
      const fleet = new Fleet();
      const { hub } = fleet;
      const slow = (_key: string, { signal }: OwnedKey) =>
        aborted(signal).then(
          () => new Promise<void>((resolve) => Number.isFinite(ms) && hub.after(ms, resolve)),
        );
      const first = await fleet.start("a", { partitions: 1, stopMs: 2_000 }, slow);
      await hub.advance(settledMs);
      const closed = peek(first.close().then(() => "closed"));
      await fleet.start("b", { partitions: 1 });
      await hub.advance(Math.min(ms, 2_000) - 10);
      expect([fleet.events, closed()]).toEqual([["a starts 0"], null]);
      await hub.advance(1_000);
      const ended = Number.isFinite(ms) ? ["a ends 0"] : [];
      expect([fleet.events, closed(), fleet.errors.length]).toEqual([
        ["a starts 0", ...ended, "b starts 0"],
        "closed",
        1 - ended.length,
      ]);
    },
  );

  it("K5: start a key again that comes back while its callback is still stopping", async () => {
    const fleet = new Fleet();
    const { hub } = fleet;
    const slow = (_key: string, { signal }: OwnedKey) =>
      aborted(signal).then(() => new Promise<void>((resolve) => hub.after(500, resolve)));
    const { copse } = await fleet.start("a", {}, slow);
    await fleet.moved(() => copse.create("/bots/keys/acme", "", { parents: true }));
    await copse.delete("/bots/keys/acme");
    await fleet.moved(() => copse.create("/bots/keys/acme"));
    expect(fleet.events).toEqual(["a starts acme", "a ends acme", "a starts acme"]);
    hub.kill("1");
    await own(hub.client(), "/bots", {}, () => {}).close();
  });

  it("K6: start a callback again after growing pauses, and leave other keys alone", async () => {
    const fleet = new Fleet();
    const times: number[] = [];
    await fleet.start("a", { partitions: 2 }, (key, { signal }) => {
      if (key === "1") return aborted(signal);
      if (times.push(fleet.hub.now()) % 2 === 1) throw new Error("broken");
      return undefined;
    });
    await fleet.hub.advance(2_000);
    expect(times.slice(1).map((time, at) => Math.round(time - times[at]!))).toEqual([
      100, 200, 400,
    ]);
    expect([fleet.errors, fleet.starts]).toEqual([["0: Error: broken", "0: Error: broken"], 5]);
  });

  it("K6, K7: move the keys of a lost session, and the worker joins again", async () => {
    const fleet = new Fleet();
    const { hub } = fleet;
    const [a, b] = [
      await fleet.start("a", { partitions: 8 }),
      await fleet.start("b", { partitions: 8 }),
    ];
    await hub.advance(settledMs);
    const keys = a.keys.get();
    const owners: unknown[] = [];
    const store = ownerOf(await hub.connect(), "/bots", keys[0]!);
    store.subscribe((owner) => owner === null || owners.push(owner.data));
    hub.cutOff(a.copse);
    await hub.advance(6_000);
    expect([a.keys.get(), b.keys.get().length]).toEqual([[], 8]);
    hub.heal();
    await hub.advance(8_000);
    expect([a.keys.get(), owners, fleet.errors]).toEqual([keys, ["a", "b", "a"], []]);
    expect(store.get()).toEqual({ data: "a", token: fleet.running.get(keys[0]!)!.token });
    await Promise.all([a.close(), b.close()]);
    await hub.advance(10);
    expect(store.get()).toBeNull();
  });

  it("K8: report a budget, and count the keys that have had no owner for a minute", async () => {
    const hub = new TestEnsemble({ limits: { ephemerals: 4 } });
    const errors = new Set<string>();
    const onError = (error: unknown) => void errors.add((error as { code: string }).code);
    const copse = await hub.connect();
    const worker = own(copse, "/bots", { partitions: 5, onError }, (_key, { signal }) =>
      aborted(signal),
    );
    await hub.advance(50_000);
    expect([[...errors], worker.keys.get().length, hub.member().work.unownedKeys]).toEqual([
      ["QUOTA_EXCEEDED"],
      3,
      0,
    ]);
    await hub.advance(20_000);
    expect(hub.member().work.unownedKeys).toBe(2);
    await worker.close();
    const { owners } = await copse.calls.read({ op: "work" }, {});
    expect(owners).toMatchObject([{ path: "/bots", keys: 5, unowned: 5, workers: [] }]);
  });
});

describe("owners in processes that fail", () => {
  async function fleet(
    workers: number,
    partitions: number | undefined,
    begin: (key: string, process: AppProcess) => void = () => {},
  ) {
    const rig = new Rig({
      name: "own",
      start: (process) => {
        const worker = own(
          process.copse,
          "/app",
          { partitions, onError: process.onError },
          (key, { signal }) =>
            process.call(key, signal, () => {
              begin(key, process);
              return aborted(signal);
            }),
        );
        return { works: async () => worker.keys.get().length > 0, close: () => worker.close() };
      },
    });
    onTestFinished(() => rig.close());
    await rig.prepare();
    for (let at = 0; at < workers; at++) rig.start();
    await rig.hub.advance(2_000);
    const running = () =>
      [...rig.holders.values()].filter(({ process, signal }) => process.isAlive && !signal.aborted);
    return { rig, hub: rig.hub, running };
  }

  it.each([300, 2_000])(
    "keep most keys running beside a worker that crashes every %i ms",
    { tags: "ci" },
    async (ms) => {
      const { rig, hub, running } = await fleet(3, 300);
      const counts: number[] = [];
      for (let life = 0; life < 25; life++) {
        const process = rig.start({ sessionTimeoutMs: 30_000 });
        await hub.advance(ms);
        process.kill();
        counts.push(running().length);
      }
      // The fourth worker has at most 1.25 times a quarter of the keys.
      expect(Math.min(...counts)).toBeGreaterThanOrEqual(206);
      await rig.recovers(rig.start());
    },
  );

  it("move the keys of a worker whose callbacks all throw, and try it again later", {
    tags: "ci",
  }, async () => {
    let broken: AppProcess | undefined;
    const { rig, hub, running } = await fleet(2, 30, (_key, process) => {
      if (process === broken) throw new Error("no disk");
    });
    broken = rig.start();
    await hub.advance(9_000);
    expect(hub.member().work.failingKeys).toBe(30 - running().length);
    await hub.advance(6_000);
    expect(running()).toHaveLength(30);
    broken = undefined;
    await rig.recovers(rig.processes[2]!, 65_000);
  });

  it("pace and name a key that crashes each owner", { tags: "ci" }, async () => {
    const { rig, hub, running } = await fleet(
      3,
      30,
      (key, process) => key === "7" && process.kill(),
    );
    for (let second = 0; second < 100 || running().length < 29; second++) {
      expect(second).toBeLessThan(300);
      if (rig.processes.filter(({ isAlive }) => isAlive).length < 3) rig.start();
      await hub.advance(1_000);
    }
    expect(rig.processes.length - 3).toBeLessThanOrEqual(7);
    await rig.admin.calls.read({ op: "work" }, {});
    expect(String(rig.processes.flatMap(({ errors }) => errors))).toContain("the key 7;");
    expect(hub.member().work.failingKeys).toBeGreaterThan(0);
    const { calls } = rig;
    await rig.admin.delete("/app/crashes", { recursive: true });
    await hub.advance(100);
    expect(rig.calls).toBeGreaterThan(calls);
  });

  it("K9: don't rest while all workers fail", async () => {
    const { rig, hub } = await fleet(3, 30, () => {
      throw new Error("the database is down");
    });
    await hub.advance(20_000);
    for (const name of (await rig.admin.children("/app/workers")).children)
      expect((await rig.admin.get(`/app/workers/${name}`)).data).toContain('"phase":"working"');
  });

  it.each([false, true])(
    "K9: take copse.close() for no crash (after a real one: %s)",
    async (hasCrashed) => {
      const { rig, hub, running } = await fleet(4, 24);
      if (hasCrashed) rig.processes[0]!.kill();
      await hub.advance(6_000);
      for (let at = 1; at < 10; at++) {
        rig.start();
        await hub.advance(1_500);
        await rig.processes[at]!.copse.close();
        await hub.advance(100);
        expect(running()).toHaveLength(24);
      }
      expect(rig.processes.flatMap(({ errors }) => errors)).toEqual([]);
      expect(rig.paths.includes("/app/crashes")).toBe(hasCrashed);
    },
  );

  it.each([4_000, 30_000])(
    "K9: run all keys a minute after a database is back (sessions of %i ms)",
    { tags: "ci" },
    async (sessionTimeoutMs) => {
      let isDown = false;
      const { rig, hub, running } = await fleet(
        0,
        12,
        (_key, process) => isDown && void hub.after(50, () => process.kill()),
      );
      const supervise = async (seconds: number) => {
        for (let second = 0; second < seconds; second++) {
          while (rig.processes.filter(({ isAlive }) => isAlive).length < 3)
            rig.start({ sessionTimeoutMs });
          await hub.advance(1_000);
        }
      };
      await supervise(3);
      for (const seconds of [75, 400]) {
        isDown = true;
        for (const process of rig.processes) process.kill();
        await supervise(seconds);
        isDown = false;
        await supervise(60);
        expect(running()).toHaveLength(12);
      }
    },
  );

  it.each([12, 16, 100])(
    "K4: restart only the newcomer's share of %i partitions at a join",
    async (partitions) => {
      const { rig, hub, running } = await fleet(2, partitions);
      let [restarts, shares] = [0, 0];
      for (let join = 0; join < 6; join++) {
        const [{ calls }, newcomer] = [rig, rig.start()];
        await hub.advance(2_000);
        restarts += rig.calls - calls;
        shares += running().filter(({ process }) => process === newcomer).length;
      }
      expect(restarts).toBe(shares);
      for (const process of rig.processes) expect(await process.recipe.works()).toBe(true);
    },
  );

  it("move no key for new keys, and after deletions only for the balance", {
    tags: "ci",
  }, async () => {
    const { rig, hub, running } = await fleet(10, undefined);
    for (let key = 0; key < 150; key++) {
      await rig.admin.create(`/app/keys/bot-${key}`, "", { parents: true });
      await hub.advance(100);
    }
    expect([rig.calls, running().length]).toEqual([150, 150]);
    for (let left = 149; left >= 50; left--) {
      const most = Math.ceil(left * 0.125);
      await rig.admin.delete(`/app/keys/bot-${left}`);
      await hub.advance(1);
      const loads = rig.processes.map(
        (one) => running().filter(({ process }) => process === one).length,
      );
      const calls = loads.reduce((sum, load) => sum + Math.max(0, load - most), rig.calls);
      await hub.advance(200);
      expect([rig.calls, running().length]).toEqual([calls, left]);
    }
  });

  it("drop a key from `keys` at its abort", async () => {
    const hub = new TestEnsemble();
    let listed: unknown;
    const worker = own(await hub.connect(), "/app", { partitions: 1 }, (_key, { signal }) => {
      signal.addEventListener("abort", () => (listed = worker.keys.get()));
      return never();
    });
    await hub.advance(2_000);
    void worker.close();
    expect(listed).toEqual([]);
  });
});

it("K7: ownerOf works when a permission that was missing is granted", async () => {
  const copse = await new TestEnsemble().connect();
  await copse.create("/o/owners/k/lock-0000000000", "a", { parents: true, ephemeral: true });
  await copse.setAcl("/o/owners/k", [{ scheme: "world", id: "anyone", perms: ["admin"] }]);
  const owner = ownerOf(copse, "/o", "k");
  await expect(owner.ready()).rejects.toMatchObject({ code: "NO_AUTH" });
  await copse.setAcl("/o/owners/k", [{ scheme: "world", id: "anyone", perms: ["read"] }]);
  await copse.sync();
  await owner.ready();
  expect(owner.get()?.data).toBe("a");
});

it("X2: a worker gets its keys when a folder that was denied is replaced", async () => {
  const hub = new TestEnsemble();
  const copse = await hub.connect();
  await copse.create("/o/workers", null, { parents: true });
  await copse.setAcl("/o/workers", [{ scheme: "world", id: "anyone", perms: ["admin"] }]);
  const onError = vi.fn();
  const worker = own(copse, "/o", { onError }, (_, { signal }) => aborted(signal));
  await hub.advance(2_000);
  await copse.delete("/o/workers");
  await copse.create("/o/keys/a", null, { parents: true });
  await hub.advance(30_000);
  expect(worker.keys.get()).toEqual(["a"]);
  expect(onError).toHaveBeenCalledOnce();
});
