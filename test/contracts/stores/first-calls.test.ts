/** A listener that throws in its first call isn't subscribed, because nobody could remove it. */
import { textNode } from "@copse/client";
import { canaries } from "@copse/client/canary";
import { type TestEnsemble, testEnsemble } from "@copse/testing";
import { expect, it, vi } from "vitest";

type Source = { subscribe(listener: () => void): () => void };

const sources: Record<string, (hub: TestEnsemble) => Source> = {
  "a store": (hub) => hub.client().store("/a"),
  "a store with canaries": (hub) => hub.client().store(textNode("/a"), { rollout: canaries() }),
  "a reader's store": (hub) => hub.openReader().store("/a"),
  "a client's status": (hub) => hub.client().status,
  "a reader's status": (hub) => {
    const reader = hub.openReader();
    reader.store("/a").subscribe(() => {});
    return reader.status;
  },
};

it.each(Object.keys(sources))("%s removes only that listener", async (name) => {
  await using hub = await testEnsemble();
  await (await hub.connect()).create("/a", "1");
  const source = sources[name]!(hub);
  const throwing = vi.fn().mockImplementationOnce(() => {
    throw new Error("in the first call");
  });
  const other = vi.fn();
  expect(() => source.subscribe(throwing)).toThrow("in the first call");
  source.subscribe(other);
  await hub.advance(1_000);
  expect(throwing).toHaveBeenCalledTimes(1);
  expect(other.mock.calls.length).toBeGreaterThan(1);
});
