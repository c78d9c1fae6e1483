/** Work on many znodes waits while the hub throttles the session. */
import { CopseError, connect } from "@copse/client";
import { inBatches, patiently } from "@copse/client/internal";
import { carrySubtree, withAcls, writeSubtree } from "@copse/client/subtree";
import { testEnsemble } from "@copse/testing";
import { afterEach, expect, it, onTestFinished, vi } from "vitest";
import { startHub } from "../../support/hub.ts";

const throttled = new CopseError("THROTTLED", "too many requests");
afterEach(() => void vi.useRealTimers());

it("copies a subtree that needs more requests than the session's burst", {
  tags: "ci",
}, async () => {
  const hub = await startHub({ budgets: { requestsBurst: 4, requestsPerSecond: 100 } });
  onTestFinished(() => hub.destroy());
  const copse = await connect(hub.url);
  onTestFinished(() => copse.close());
  const paths = Array.from({ length: 30 }, (_, at) => `/from/${at}`);
  await copse.multi(["/from", ...paths].map((path) => ({ op: "create", path })));
  const znodes = await withAcls(copse, "/from", (await carrySubtree(copse, "/from")).znodes);
  expect(await writeSubtree(copse, "/to/copy", znodes)).toEqual({ written: 31, skipped: 0 });
  expect(await patiently(() => copse.count("/to/copy"))).toBe(30);
});

it("gives up after five minutes", async () => {
  vi.useFakeTimers();
  const end = vi.fn();
  patiently(() => Promise.reject(throttled)).catch(end);
  await vi.advanceTimersByTimeAsync(299_000);
  expect(end).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(2_000);
  expect(end).toHaveBeenCalledWith(throttled);
});

it.each(["an abort", "a failure"])("repeats no call after %s", async (cause) => {
  vi.useFakeTimers();
  const stop = new AbortController();
  const reason = new Error(cause);
  const call = vi.fn(async (item: number) => {
    if (item === 2 && cause === "an abort") stop.abort(reason);
    throw item === 2 && cause === "a failure" ? reason : throttled;
  });
  const end = inBatches([1, 2], call, stop.signal).catch((error) => error);
  await vi.advanceTimersByTimeAsync(1_000);
  expect(await end).toBe(reason);
  expect(call).toHaveBeenCalledTimes(2);
});

it.each(["exists", "read", "multi"] as const)(
  "writeSubtree stops when it is aborted while %s is throttled, on the client's clock",
  async (method) => {
    await using hub = await testEnsemble();
    const copse = await hub.connect();
    await copse.create("/from/a", "", { parents: true });
    const { znodes } = await hub.until(carrySubtree(copse, "/from"));
    const calls = vi.spyOn(copse, method).mockRejectedValue(throttled);
    const stop = new AbortController();
    const end = writeSubtree(copse, "/to", znodes, { signal: stop.signal }).catch((error) => error);
    await hub.advance(950);
    expect(calls).toHaveBeenCalledTimes(10);
    stop.abort();
    expect(await hub.until(end)).toBe(stop.signal.reason);
    expect(calls).toHaveBeenCalledTimes(10);
  },
);
