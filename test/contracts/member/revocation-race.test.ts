/** Two admins revoke one identity at two members, on simulated time. */
import { testEnsemble } from "@copse/testing";
import { expect, it, onTestFinished } from "vitest";

it.each([
  [2_000, 1_000],
  [1_000, 2_000],
])("[A15] of the times %d and %d, the later stays", async (...times) => {
  const hub = await testEnsemble({ members: 3 });
  onTestFinished(() => hub.close());
  const followers = hub.members.filter((member) => member !== hub.leader);
  const admins = await Promise.all(followers.map((member) => hub.connect({ member })));
  await hub.until(
    Promise.all(admins.map((admin, at) => admin.revoke("token a:b", { before: times[at]! }))),
  );
  await hub.advance(100);
  expect(await hub.until(admins[0]!.revoked())).toMatchObject([{ before: 2_000 }]);
});
