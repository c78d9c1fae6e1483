/** Recipes explain the mistakes of a program without types. */
import { schedule } from "@copse/recipes/cron";
import { lock, withLock } from "@copse/recipes/lock";
import { own } from "@copse/recipes/own";
import { workQueue } from "@copse/recipes/work-queue";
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
