/** A member or edge that was away finds back to the others. */
import { expect, it } from "vitest";
import { TimedHub } from "../support/timed-hub.ts";

it.each(["whole", "damaged"])("a member catches up if the leader's snapshot is %s", async (how) => {
  const hub = await new TimedHub().start();
  const { leader, ensemble } = hub;
  const [away] = hub.followers;
  const copse = await hub.connect(leader);
  ensemble.crash(away);
  for (const path of ["/a", "/b", "/c"]) await hub.until(copse.create(path, "x".repeat(510_000)));
  leader.member!.openSnapshot((file, _zxid, close) => {
    if (how === "damaged") leader.disk.truncate(file, 1_000);
    close();
  });
  await hub.advance(1_000);
  ensemble.start(away);
  await hub.advance(15_000);
  expect(hub.traced("snapshot-installed")).toHaveLength(1);
  expect(away.member!.tree.zxid).toBe(leader.member!.tree.zxid);
});
