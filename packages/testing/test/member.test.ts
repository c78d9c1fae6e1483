/** Tests look at the leader without advancing the time. */
import { testEnsemble } from "@copse/testing";
import { expect, it } from "vitest";

it.each(["1", "2", "3"])("`member()` has a write that member %s has answered", async (member) => {
  const ensemble = await testEnsemble({ members: 3 });
  const copse = await ensemble.connect({ member });
  const { znodes } = ensemble.member().figures;
  await copse.create("/a");
  expect(ensemble.member().figures.znodes).toBe(znodes + 1);
  await ensemble.close();
});
