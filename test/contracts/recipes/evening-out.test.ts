// @module-tag full

import type { Copse } from "@copse/client";
import { testEnsemble } from "@copse/testing";
import { expect, it } from "vitest";

it("clients spread evenly over the members some minutes after a rolling restart, unless they hold ephemerals", async () => {
  const hub = await testEnsemble({ members: 3 });
  const { members } = hub;
  const clients = await Promise.all(
    Array.from({ length: 6 }, () => hub.connect({ member: members, sessionTimeoutMs: 120_000 })),
  );
  const placeOf = (client: Copse): string => client.status.get().endpoint;
  const before = clients.map(placeOf);
  expect(new Set(before).size).toBeGreaterThan(1);
  const [holder] = clients;
  await hub.until(holder!.create("/held", "", { ephemeral: true }));
  for (const id of members) {
    hub.kill(id);
    await hub.advance(5_000);
    hub.start(id);
    await hub.elected();
    await hub.advance(5_000);
  }
  const after = clients.map(placeOf);
  expect(after).not.toEqual(before);
  const sessions = clients.map(({ sessionId }) => sessionId);
  await hub.advance(960_000);
  expect(clients.map(({ sessionId }) => sessionId)).toEqual(sessions);
  expect(clients.slice(1).map(placeOf)).toEqual(before.slice(1));
  expect(placeOf(holder!)).toBe(after[0]);
  await hub.close();
});
