/** The last addresses of names, with look-ups that the test answers. */
import type { LookupFunction } from "node:net";
import { expect, it, onTestFinished, vi } from "vitest";
import { knownNames } from "../src/transport/known-names.ts";

function resolver() {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const asked: [string, Parameters<LookupFunction>[2]][] = [];
  const names = knownNames((name, _, done) => void asked.push([name, done]));
  const dialled: unknown[] = [];
  return {
    names,
    asked,
    dialled,
    dial: () =>
      names.lookup("hub", { all: true }, (error, found) =>
        dialled.push(error?.code ?? (found[0] as { address: string }).address),
      ),
    answer: (address: string) => asked.shift()![1](null, [{ address, family: 4 }]),
    fail: (code: string) => asked.shift()![1](Object.assign(new Error(code), { code }), []),
  };
}

it("follows a name that moves, at once if the answer is prompt, and else at the next dial", () => {
  const { dial, answer, dialled } = resolver();
  for (const address of ["a", "b"]) {
    dial();
    answer(address);
  }
  dial();
  vi.advanceTimersByTime(5_000);
  answer("c");
  dial();
  vi.advanceTimersByTime(0);
  expect(dialled).toEqual(["a", "b", "b", "c"]);
});

it("has one look-up for all dials, and repeats a slow one only after as long again", () => {
  const { dial, answer, asked, dialled } = resolver();
  dial();
  dial();
  vi.advanceTimersByTime(3_000);
  answer("a");
  dial();
  vi.advanceTimersByTime(3_000);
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

it("prepares only unknown names", () => {
  const { names, asked } = resolver();
  names.adopt([["known", [{ address: "a", family: 4 }]]]);
  names.prepare(["ws://known/v1", "ws://127.0.0.1:1", "ws://[::1]", "no URL", "wss://other:1/v1"]);
  expect(asked.map(([name]) => name)).toEqual(["other"]);
});
