/** What an app keeps in a Vue `ref`, which wraps it in a deep proxy. */
import { createRequire } from "node:module";
import { canaries } from "@copse/client/canary";
import { schedule } from "@copse/recipes/cron";
import { group } from "@copse/recipes/group";
import { lock } from "@copse/recipes/lock";
import { own } from "@copse/recipes/own";
import { presence } from "@copse/recipes/presence";
import { services } from "@copse/recipes/service";
import { workQueue } from "@copse/recipes/work-queue";
import { TestEnsemble } from "@copse/testing";
import { expect, it, onTestFinished } from "vitest";

const { ref } = createRequire(new URL("../../../apps/docs/", import.meta.url))("vue");
const inRef = <T>(value: T): T => ref(value).value;

async function start() {
  const hub = new TestEnsemble();
  onTestFinished(() => hub.close());
  return { hub, copse: inRef(await hub.connect()) };
}

it("a lock works, and can be spread", async () => {
  const held = inRef(await lock((await start()).copse, "/l"));
  const { isHeld, signal } = { ...held };
  expect([isHeld, signal.aborted]).toEqual([true, false]);
  await held.close();
  expect([held.isHeld, held.signal.aborted]).toEqual([false, true]);
});

it("stores and loops work", async () => {
  const { hub, copse } = await start();
  const events = inRef(copse.watch("/a"));
  await copse.create("/a", "1");
  expect((await events.next()).value).toMatchObject({ path: "/a" });
  for (const source of [copse, inRef(hub.openReader())])
    for (const options of [{}, { rollout: canaries<string>() }]) {
      const store = inRef(source.store("/a", options));
      await hub.until(store.ready());
      expect([store.get(), store.version]).toEqual(["1", 0]);
    }
});

it("running recipes can be closed", async () => {
  const { hub, copse } = await start();
  const all = inRef([
    schedule(copse, "/cron", "0 3 * * *", () => {}),
    own(copse, "/own", { partitions: 1 }, async () => {}),
    workQueue(copse, "/queue").work(async () => {}),
    await group(copse, "/group").join(),
    await presence(copse, "/room", { user: "ann" }),
    await services(copse).register("shop", { url: "http://127.0.0.1:9" }),
  ]);
  for (const one of all) await hub.until(one.close());
  expect(await copse.ephemerals()).toEqual([]);
});
