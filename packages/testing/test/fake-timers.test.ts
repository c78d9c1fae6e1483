/** A test's fake timers don't stop the ensemble, which has its own clock. */
import { testEnsemble } from "@copse/testing";
import { expect, it, onTestFinished, vi } from "vitest";

it("elects a leader and answers under fake timers", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const ensemble = await testEnsemble({ members: 3 });
  const copse = await ensemble.connect();
  expect(await copse.create("/a")).toMatchObject({ path: "/a" });
  await ensemble.close();
});
