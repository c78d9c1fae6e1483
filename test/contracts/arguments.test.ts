/** Recipes explain the mistakes of a program without types. */

import type { Copse } from "@copse/client";
import { schedule } from "@copse/recipes/cron";
import { doubleBarrier } from "@copse/recipes/double-barrier";
import { lock, withLock } from "@copse/recipes/lock";
import { own } from "@copse/recipes/own";
import { rollout } from "@copse/recipes/rollout";
import { services } from "@copse/recipes/service";
import { discardJob, workQueue } from "@copse/recipes/work-queue";
import { TestEnsemble } from "@copse/testing";
import { expect, it, onTestFinished, vi } from "vitest";

it("withLock needs no options", async () => {
  const copse = await new TestEnsemble().connect();
  expect(await withLock(copse, "/l", async ({ isHeld }) => isHeld)).toBe(true);
  expect(await copse.ephemerals("/")).toEqual([]);
});

it("swapped arguments get the right order", async () => {
  const copse = await new TestEnsemble().connect();
  const [run, options] = [async () => {}, {}] as [never, never];
  await expect(withLock(copse, "/l", run, options)).rejects.toThrow(
    "withLock(copse, path, options, fn)",
  );
  expect(() => own(copse, "/o", run, options)).toThrow("own(copse, path, options, fn)");
  expect(() => schedule(copse, "/c", "* * * * *", options, run)).toThrow(
    "expression, fn, options)",
  );
  expect(() => workQueue(copse, "/q").work(options, run)).toThrow("work(fn, options)");
});

it("an unknown option gets one warning, with the right name", async () => {
  const copse = await new TestEnsemble().connect();
  const warned = vi.spyOn(console, "warn").mockImplementation(() => {});
  onTestFinished(() => warned.mockRestore());
  for (const path of ["/a", "/b"])
    await lock(copse, path, { timeoutMs: 1, data: "", gone: undefined } as object);
  await workQueue(copse, "/q").put("x", { delay: 1, priority: 1 } as object);
  expect(warned.mock.calls.flat()).toEqual([
    'copse: lock ignores the unknown option "timeoutMs". Did you mean waitMs?',
    expect.stringContaining("Did you mean delayMs?"),
    expect.stringContaining('"priority". It has delayMs, key'),
  ]);
});

const nothing = () => {};
const register = (copse: Copse, options = {}) =>
  services(copse).register("a", { url: "a" }, options);

it.each<[string, (copse: Copse) => unknown]>([
  ["BAD_ARGUMENTS", (copse) => schedule(copse, "/c", "daily", nothing)],
  ["count must be", (copse) => doubleBarrier(copse, "/b", { count: 0 })],
  ["stopMs must", (copse) => own(copse, "/o", { stopMs: -1 }, nothing)],
  ["steps must be rising", (copse) => rollout(copse, [], { steps: [50, 10] })],
  ["the hold must", (copse) => rollout(copse, [], { holdMs: 0 })],
  ["min must", (copse) => rollout(copse, [], { min: -1 })],
  ["the name of a job", (copse) => discardJob(copse, "/q", "")],
  ["keepMs must", (copse) => services(copse).discover("a", { keepMs: -1 })],
  ["checkMs must", (copse) => register(copse, { checkMs: 0 })],
  ["lingerMs must", async (copse) => (await register(copse)).leave({ lingerMs: -1 })],
  ["tryMs must", (copse) => services(copse).discover("a").call(nothing, { tryMs: 0 })],
  [
    "path must be a string",
    (copse) =>
      services(copse)
        .discover("a")
        .fetch({} as never),
  ],
  [
    "the discovery was closed",
    async (copse) => {
      const found = services(copse).discover("a");
      await found.close();
      await found.call(nothing);
    },
  ],
])("a call is refused: %s", async (message, call) => {
  await expect(new TestEnsemble().connect().then(call)).rejects.toThrow(message);
});
