/** What the hub reports about tokens and the znodes of recipes. */

import { schedule } from "@copse/recipes/cron";
import { TestEnsemble } from "@copse/testing";
import { describe, expect, it } from "vitest";
import { nonsense } from "../../support/nonsense.ts";

const onError = (): void => {};

describe("the hub", () => {
  it("warns of a long-lived token until its successor has replaced it", async () => {
    const hub = new TestEnsemble();
    const connect = (sub: string, ...days: [number, number]) => {
      const [iat, exp] = days.map((day) => 1e12 + day * 86_400_000);
      return hub.connect({ token: JSON.stringify({ sub, iat, exp }), readOnly: true });
    };
    const old = await connect("shop", -345, 20);
    await Promise.all([connect("shop", 0, 365), connect("login", -0.9, 0.1)]);
    await hub.advance(20_000);
    expect(hub.member().figures.warnings).toEqual([expect.stringMatching(/sim:shop .* 20 days/)]);
    await old.close();
    const login = JSON.stringify({
      sub: "ada",
      iat: 1e12 - 25 * 86_400_000,
      exp: 1e12 + 5 * 86_400_000,
    });
    await hub.connect({ token: login, readOnly: true, name: "inspector" });
    await hub.advance(20_000);
    expect(hub.member().figures.warnings).toEqual([]);
  });

  it("still shows a failed and overdue cron job without workers, also after a restart", async () => {
    const hub = new TestEnsemble();
    const job = schedule(await hub.connect(), "/c", "* * * * *", () => Promise.reject("broken"), {
      onError,
    });
    await hub.advance(150_000);
    expect(hub.member().work.overdueSchedules).toBe(0);
    await job.close();
    hub.restart();
    await hub.advance(120_000);
    expect({ ...hub.member().work }).toMatchObject({ failingSchedules: 1, overdueSchedules: 1 });
  });

  it("counts 30 million partitions without memory for each", { tags: "ci" }, async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    const before = process.memoryUsage().heapUsed;
    for (let at = 0; at < 300; at++)
      await copse.create(`/${at}/workers`, '{"recipe":"own","partitions":100000}', {
        parents: true,
      });
    await hub.advance(70_000);
    expect(hub.member().work.unownedKeys).toBe(30_000_000);
    expect(process.memoryUsage().heapUsed - before).toBeLessThan(200e6);
  });

  it("has sound figures for any nonsense in the znodes of recipes", async () => {
    const hub = new TestEnsemble();
    const copse = await hub.connect();
    await copse.create("/b/workers", '{"recipe":"own","partitions":4}', { parents: true });
    for (const path of ["/a/workers/w", "/b/workers/w", "/c/candidate-0000000000"])
      await copse.create(path, null, { ephemeral: true, parents: true });
    for (const data of nonsense()) {
      await copse.multi(
        ["/a/workers", "/b/workers/w", "/c"].map((path) => ({ op: "set", path, data })),
      );
      const { owners } = await copse.calls.read({ op: "work" }, {});
      const numbers = [
        ...Object.values(hub.member().work),
        ...owners.map(({ unowned }) => unowned),
      ];
      expect(
        numbers.filter((one) => !(one >= 0 && one <= 100_000)),
        data,
      ).toEqual([]);
    }
  });
});

it("E4: finds a cron job by its state, in any order of the keys", async () => {
  const hub = new TestEnsemble();
  const copse = await hub.connect();
  const at = "2001-01-01T00:00:00.000Z";
  await copse.create("/sorted", JSON.stringify({ attempt: 1, begun: at, ended: at }));
  await copse.create("/sale", JSON.stringify({ ended: false, begun: "yes" }));
  expect((await copse.calls.read({ op: "work" }, {})).schedules).toEqual(["/sorted"]);
});

it("counts a service as down whose only registration callers skip", async () => {
  const hub = new TestEnsemble();
  const copse = await hub.connect();
  await copse.create("/services/pay/a", '{"url":"a","weight":"1"}', { parents: true });
  expect(hub.member().work.downServices).toBe(1);
});
