/** The last addresses of names, with look-ups that the test answers. */
import type { LookupAddress } from "node:dns";
import type { LookupFunction } from "node:net";
import { expect, it, onTestFinished, vi } from "vitest";
import { knownNames } from "../src/transport/known-names.ts";

function resolver() {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "setImmediate", "performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const asked: [string, Parameters<LookupFunction>[2]][] = [];
  const names = knownNames((name, _, done) => void asked.push([name, done]));
  const dialled: unknown[] = [];
  return {
    names,
    asked,
    dialled,
    dial: (isReconnect = true) =>
      names.lookup({ mayBeOld: () => isReconnect, onMoved: () => dialled.push("moved") })(
        "hub",
        { all: true },
        (error, found) => dialled.push(error?.code ?? (found[0] as { address: string }).address),
      ),
    answer: (address: string) => asked.shift()![1](null, [{ address, family: 4 }]),
    fail: (code: string) => asked.shift()![1](Object.assign(new Error(code), { code }), []),
  };
}

it("follows a name that moves, at once if the answer is prompt, and else at the next dial", async () => {
  const { dial, answer, dialled } = resolver();
  for (const address of ["a", "b"]) {
    dial();
    answer(address);
  }
  dial();
  vi.advanceTimersByTime(5_000);
  answer("c");
  dial();
  await vi.advanceTimersByTimeAsync(0);
  expect(dialled).toEqual(["a", "b", "b", "moved", "c"]);
});

it.each([
  ["a", ["a", "a"]],
  ["b", ["a", "a", "moved", "b"]],
])(
  "after the late answer %s, ends a dial to a, and serves the next, only if it differs",
  async (late, wanted) => {
    const { dial, answer, dialled } = resolver();
    dial();
    answer("a");
    dial();
    vi.advanceTimersByTime(300);
    answer(late);
    dial();
    await vi.advanceTimersByTimeAsync(0);
    expect(dialled).toEqual(wanted);
  },
);

it("has one look-up for all dials, and repeats a slow one only after as long again", async () => {
  const { dial, answer, asked, dialled } = resolver();
  dial();
  dial();
  vi.advanceTimersByTime(3_000);
  answer("a");
  dial();
  await vi.advanceTimersByTimeAsync(3_000);
  expect([dialled, asked]).toEqual([["a", "a", "a"], []]);
  dial();
  expect(asked.length).toBe(1);
});

it.each([
  ["ENOTFOUND", []],
  ["EAI_AGAIN", ["a"]],
])("reports %s, and afterwards dials %j while a look-up hangs", (code, later) => {
  const { dial, answer, fail, dialled } = resolver();
  dial();
  answer("a");
  dial();
  fail(code);
  dial();
  vi.advanceTimersByTime(5_000);
  expect(dialled).toEqual(["a", code, ...later]);
});

it("gives a first connection no old address", () => {
  const { dial, answer, dialled } = resolver();
  dial();
  answer("a");
  dial(false);
  vi.advanceTimersByTime(900);
  answer("b");
  expect(dialled).toEqual(["a", "b"]);
});

it("awaits a slow look-up, but none that hangs or has failed before", () => {
  const { names, dial, fail } = resolver();
  dial();
  vi.advanceTimersByTime(5_500);
  expect(names.isAwaited("hub")).toBe(true);
  vi.advanceTimersByTime(2_000);
  expect(names.isAwaited("hub")).toBe(false);
  fail("EAI_AGAIN");
  dial();
  expect(names.isAwaited("hub")).toBe(false);
});

it("prepares new names one at a time, and only after a quick answer", () => {
  const { names, asked, dial, answer } = resolver();
  const urls = ["hub", "127.0.0.1:1", "b:1/v1", "c", "d"].map((host) => `ws://${host}`);
  const pending = () => asked.map(([name]) => name);
  names.prepare(urls, () => {});
  expect(pending()).toEqual([]);
  dial();
  answer("a");
  for (const _ of [1, 2]) names.prepare(urls, () => {});
  expect(pending()).toEqual(["b"]);
  answer("b");
  expect(pending()).toEqual(["c"]);
  vi.advanceTimersByTime(5_000);
  answer("c");
  expect(pending()).toEqual([]);
});

it("takes over the addresses of a name that has moved", () => {
  const { names } = resolver();
  const lists = ["a", "b"].map((address) => [
    ["hub", [{ address, family: 4 }]] as [string, LookupAddress[]],
  ]);
  for (const list of lists) names.adopt(list);
  expect(names.list()).toEqual(lists[1]);
});

it("accepts a look-up that answers with one address, although all were asked for", () => {
  const names = knownNames((_, __, done) => done(null, "127.0.0.1", 4));
  const done = vi.fn();
  names.lookup({ mayBeOld: () => false })("hub", {}, done);
  expect(done.mock.calls).toEqual([[null, "127.0.0.1", 4]]);
});
