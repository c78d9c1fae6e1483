/** Many listeners on one signal cause no warning. Node warns of a leak after ten. */
import { lock } from "@copse/recipes/lock";
import { TestEnsemble } from "@copse/testing";
import { expect, it, onTestFinished } from "vitest";

const count = 12;

it("is silent with many locks, or many calls with one signal", async () => {
  const warnings: string[] = [];
  const warned = ({ message }: Error): void => void warnings.push(message);
  process.on("warning", warned);
  onTestFinished(() => void process.off("warning", warned));
  const hub = new TestEnsemble();
  const copse = await hub.connect();
  const { signal } = new AbortController();
  const many = Array.from({ length: count }, (_, at) => `/${at}`);
  await hub.until(Promise.all(many.map((path) => lock(copse, path))));
  for (const path of many) copse.watch(path, { signal });
  await hub.until(Promise.all(many.map((path) => copse.exists(path, { signal }))));
  // Node warns in a later turn.
  await new Promise(setImmediate);
  expect(warnings).toEqual([]);
});

it("accepts a signal of another implementation", async () => {
  const hub = new TestEnsemble();
  const copse = await hub.connect();
  const foreign = { aborted: false, addEventListener: () => {}, removeEventListener: () => {} };
  const signal = foreign as unknown as AbortSignal;
  expect(await hub.until(copse.exists("/", { signal }))).not.toBeNull();
});
