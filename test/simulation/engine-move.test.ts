/** Only a member knows whether all members can move to another engine. */
// @module-tag ci

import { expect, it } from "vitest";
import { TimedHub } from "../support/timed-hub.ts";

it("an edge refers a move to the members, and blames none of them", async () => {
  const hub = await new TimedHub().start();
  const atEdge = await hub.connect(await hub.startEdge(hub.leader));
  const move = { order: "etcd" } as const;
  await expect(hub.until(atEdge.reconfig(move))).rejects.toThrow("connect to a member");
  const atMember = await hub.connect(hub.leader);
  await hub.until(atMember.reconfig(move));
  expect(hub.traced("moving")).not.toEqual([]);
});
