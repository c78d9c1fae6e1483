/** A store that a framework creates late begins with what the other stores of its client show. */
import { defineNode, textNode } from "@copse/client";
import { canaries } from "@copse/client/canary";
import { defineFlags } from "@copse/openfeature/values";
import { rollout } from "@copse/recipes/rollout";
import { TestEnsemble } from "@copse/testing";
import { expect, it, onTestFinished, vi } from "vitest";
import { originOf } from "../../packages/react/src/origin.ts";

const ignore = (): void => {};

async function withValue(data: string) {
  const hub = new TestEnsemble();
  onTestFinished(() => hub.close());
  const [writer, page] = [await hub.connect(), await hub.connect()];
  await writer.create("/a", data);
  return { hub, writer, page };
}

function firstValueOf<T>(store: { get(): T }): T {
  originOf(store as never)!.catchUp!();
  return store.get();
}

it("[Y23] keeps a rendered value that is newer than its lagging client's", async () => {
  const { hub, writer, page } = await withValue("old");
  page.store(textNode("/a")).subscribe(ignore);
  await hub.advance(100);
  hub.cutOff(page);
  await writer.set("/a", "new");
  const hydrated = await writer.get("/a");
  expect(firstValueOf(page.store(textNode("/a"), { hydrated }))).toBe("new");
  expect(firstValueOf(page.store(textNode("/a")))).toBe("old");
});

it("[Y23] takes no flags with a fault from a store that did not check them", async () => {
  const { hub, page } = await withValue('{"new":{"share":110,"on":true,"off":false}}');
  page.store(textNode("/a")).subscribe(ignore);
  await hub.advance(100);
  expect(firstValueOf(page.store(defineFlags("/a")))).toBeUndefined();
});

it("[Y23] parses nothing if the other store has a rendered value without its data", async () => {
  const { hub, writer, page } = await withValue("1");
  hub.cutOff(page);
  const node = defineNode("/a");
  page.store(node, { hydrated: await writer.get(node) }).subscribe(ignore);
  expect(firstValueOf(page.store(textNode("/a"), { initial: "initial" }))).toBe("initial");
});

it("[Y23] checks a running canary once", async () => {
  const { hub, writer, page } = await withValue("stable");
  page.store(textNode("/a"), { rollout: canaries() }).subscribe(ignore);
  await hub.advance(2_000);
  rollout(writer, [{ path: "/a", data: "canary" }], { steps: [1], holdMs: 600_000 }).catch(ignore);
  await hub.advance(5_000);
  const check = vi.fn(() => true);
  const late = page.store(textNode("/a"), { rollout: canaries({ check }) });
  expect(firstValueOf(late)).toBe("canary");
  late.subscribe(ignore);
  await hub.advance(1_000);
  expect(check).toHaveBeenCalledOnce();
});
