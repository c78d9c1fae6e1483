/** The totals of locks and services, for which the hub reads only a limited amount. */
import { type TestEnsembleOptions, testEnsemble } from "@copse/testing";
import { expect, it, onTestFinished } from "vitest";

async function started(options: TestEnsembleOptions = {}) {
  const hub = await testEnsemble(options);
  onTestFinished(() => hub.close());
  const copse = await hub.connect();
  const work = () => hub.until(copse.calls.read({ op: "work", totals: true }, {}));
  const fill = async (prefix: string, count: number, data = "") => {
    await copse.create(prefix.slice(0, prefix.lastIndexOf("/")), null, { parents: true });
    const create = { op: "create", path: prefix, data, sequential: true, ephemeral: true } as const;
    if (count > 0) await hub.until(copse.multi(Array.from({ length: count }, () => create)));
  };
  return { work, fill };
}

const instanceOf = (bytes: number): string => '{"url":"http://a"}'.padEnd(bytes);

it.each([
  { what: "never had an instance", count: 0, data: "", more: undefined },
  { what: "has another program's format", count: 1, data: "10.0.0.1:80", more: undefined },
  { what: "has a very large instance", count: 1, data: instanceOf(17_000), more: true },
  { what: "has too much data", count: 40, data: instanceOf(16_000), more: true },
])("a service that $what is neither counted nor down", async ({ count, data, more }) => {
  const { work, fill } = await started();
  await fill("/services/odd/i-", count, data);
  await fill("/services/pay/i-", 1, instanceOf(0));
  const { totals, downServices } = await work();
  expect([totals?.instances, totals?.more, downServices]).toEqual([1, more, undefined]);
});

it("the locks inside a work queue are not counted", async () => {
  const { work, fill } = await started();
  await fill("/mail/takers/lock-", 2);
  await fill("/report/lock-", 3);
  expect((await work()).totals).toMatchObject({ locks: 1, waiters: 2 });
});

it("the count of locks stops after 20 000 places, and says so", { tags: "ci" }, async () => {
  const { work, fill } = await started({ limits: { ephemerals: 30_000 } });
  for (const name of "abcde") await fill(`/${name}/lock-`, 4_001);
  expect((await work()).totals).toMatchObject({ locks: 4, waiters: 16_000, more: true });
});
