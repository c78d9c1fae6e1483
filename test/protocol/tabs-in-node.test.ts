/** Node has the locks and channels that tabs use, but they would keep its process alive. */
import { connectShared } from "@copse/client/tabs";
import { expect, it, onTestFinished } from "vitest";
import { startHub } from "../support/hub.ts";

it("connectShared gives a process a connection of its own, and holds no lock", async () => {
  const hub = await startHub();
  onTestFinished(hub.destroy);
  const copse = await connectShared(hub.url);
  expect(await copse.exists("/")).not.toBeNull();
  await copse.close();
  expect((await navigator.locks.query()).held).toEqual([]);
});
