/** `lead` runs a function while it leads, and resigns when that function ends. */
import { getEventListeners } from "node:events";
import { setTimeout as nodeTimer } from "node:timers/promises";
import type { Copse } from "@copse/client";
import { election, type Leadership, lead, observeLeader } from "@copse/recipes/election";
import { TestEnsemble } from "@copse/testing";
import axios from "axios";
import { expect, it, onTestFinished, vi } from "vitest";
import { clientsOf, ghosts } from "../../support/recipe-clients.ts";
import { aborted } from "../../support/worker-clients.ts";

async function start() {
  const hub = new TestEnsemble();
  const [a, b] = (await clientsOf(hub, 2)) as [Copse, Copse];
  const errors: unknown[] = [];
  const onError = (error: unknown) => void errors.push(error);
  return { hub, a, b, errors, onError };
}

/** A healthy function, which notes its terms. */
function recorder() {
  const terms: Leadership[] = [];
  const work = (term: Leadership) => {
    terms.push(term);
    return aborted(term.signal);
  };
  return { terms, work };
}

const sleep = ({ clock }: Copse, ms: number) =>
  new Promise<void>((resolve) => clock.after(ms, resolve));

it("E10: after close, the worker leads until its function has ended", async () => {
  const { hub, a, b, errors, onError } = await start();
  const first = lead(a, "/e", { onError }, async ({ signal, guard }) => {
    await aborted(signal);
    await sleep(a, 5_000);
    await a.create("/last", "", { guard });
  });
  await hub.advance(10);
  const next = recorder();
  lead(b, "/e", next.work);
  const closed = first.close();
  await hub.advance(4_900);
  expect(next.terms).toHaveLength(0);
  await hub.until(closed);
  await hub.advance(10);
  expect(next.terms).toHaveLength(1);
  expect(await b.exists("/last")).not.toBeNull();
  expect(errors).toEqual([]);
});

it.each([
  [undefined, 30_000],
  [2_000, 2_000],
])("E10: with stopMs %s, a function that hangs is given up after %i ms", async (stopMs, ms) => {
  const { hub, a, errors, onError } = await start();
  const worker = lead(a, "/e", { stopMs, onError }, () => new Promise(() => {}));
  await hub.advance(100_000);
  const closed = worker.close();
  await hub.advance(ms - 10);
  expect(ghosts(hub, "/e")).toHaveLength(1);
  await hub.advance(20);
  await closed;
  expect(ghosts(hub, "/e")).toEqual([]);
  expect(errors).toMatchObject([{ code: "TIMEOUT" }]);
});

it.each<[string, (signal: AbortSignal) => Promise<unknown>]>([
  ["returns", aborted],
  ["throws the reason", (signal) => aborted(signal).then(() => signal.throwIfAborted())],
  ["throws Node's AbortError", (signal) => nodeTimer(1e6, null, { signal })],
  [
    "throws the CanceledError of axios",
    (signal) => axios.get("/", { signal, adapter: () => aborted(signal) as never }),
  ],
  [
    "wraps the reason",
    (signal) =>
      aborted(signal).then(() => Promise.reject(new Error("query", { cause: signal.reason }))),
  ],
])("E10: a function that %s after a lost lead has not failed", async (_how, body) => {
  const { hub, a, b, errors, onError } = await start();
  const terms: Leadership[] = [];
  const worker = lead(a, "/e", { onError }, (term) => {
    terms.push(term);
    return body(term.signal);
  });
  await hub.advance(10);
  await b.delete(terms[0]!.guard.path);
  await hub.advance(10);
  expect(terms.map(({ signal }) => signal.aborted)).toEqual([true, false]);
  expect(terms[1]!.token).toBeGreaterThan(terms[0]!.token);
  await worker.close();
  expect(errors).toEqual([]);
});

it("E10: another error after the abort is reported", async () => {
  const { hub, a, errors, onError } = await start();
  const error = new Error("the rollback has failed");
  error.cause = error;
  const worker = lead(a, "/e", { onError }, ({ signal }) =>
    aborted(signal).then(() => Promise.reject(error)),
  );
  await hub.advance(10);
  await hub.until(worker.close());
  expect(errors).toEqual([error]);
});

it("E11: a function that returns early gets one warning, and a healthy function none", async () => {
  const { hub, a } = await start();
  const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  const workers = [lead(a, "/early", () => {}), lead(a, "/healthy", recorder().work)];
  await hub.advance(10_000);
  await hub.until(Promise.all(workers.map((worker) => worker.close())));
  expect(warn.mock.calls).toEqual([[expect.stringMatching(/has returned.* at \/early/)]]);
});

it.each([
  ["throws", new Error("a bug")],
  ["throws the AbortError of another signal", new DOMException("other", "AbortError")],
  ["returns", null],
])("E11: a function that %s starts again after growing pauses", async (_how, error) => {
  const { hub, a, errors, onError } = await start();
  const starts: number[] = [];
  const signals: AbortSignal[] = [];
  lead(a, "/e", { onError }, async ({ signal }) => {
    signals.push(signal);
    if (starts.push(hub.now()) === 12) await sleep(a, 60_000);
    if (error) throw error;
  });
  await hub.advance(171_250);
  expect(starts.slice(1).map((at, before) => Math.round(at - starts[before]!))).toEqual([
    100, 200, 400, 800, 1_600, 3_200, 6_400, 12_800, 25_600, 30_000, 30_000, 60_100,
  ]);
  expect(signals.filter(({ aborted }) => !aborted)).toEqual([]);
  expect(errors).toEqual(error ? starts.map(() => error) : []);
});

it("E11: a failed function is logged, and a healthy candidate leads", async () => {
  const { hub, a, b } = await start();
  const logged = vi.spyOn(console, "error").mockImplementation(() => {});
  onTestFinished(() => logged.mockRestore());
  const error = new Error("a bug");
  lead(a, "/e", () => sleep(a, 50).then(() => Promise.reject(error)));
  await hub.advance(10);
  const healthy = recorder();
  lead(b, "/e", healthy.work);
  await hub.advance(60_000);
  expect(healthy.terms.map(({ signal }) => signal.aborted)).toEqual([false]);
  expect(logged.mock.calls).toEqual([[error]]);
});

it("shares its queue with election, and shows its data to observers", async () => {
  const { hub, a, b } = await start();
  const loop = election(b, "/e");
  await loop.next();
  const { terms, work } = recorder();
  lead(a, "/e", { data: "host a" }, work);
  await hub.advance(1_000);
  expect(terms).toEqual([]);
  await loop.return();
  expect((await observeLeader(b, "/e").next()).value).toMatchObject({ data: "host a" });
  await hub.advance(10);
  expect(terms).toHaveLength(1);
});

it.each(["signal", "client"])("its %s ends a leader and a waiting candidate", async (how) => {
  const { hub, a, errors, onError } = await start();
  const stopping = new AbortController();
  const { terms, work } = recorder();
  for (const _ of [1, 2]) lead(a, "/e", { signal: stopping.signal, onError }, work);
  await hub.advance(10);
  if (how === "signal") stopping.abort();
  else await a.close();
  await hub.advance(10);
  expect(terms.map(({ signal }) => signal.aborted)).toEqual([true]);
  expect(ghosts(hub, "/e")).toEqual([]);
  expect(getEventListeners(stopping.signal, "abort")).toEqual([]);
  expect(errors).toEqual([]);
});
