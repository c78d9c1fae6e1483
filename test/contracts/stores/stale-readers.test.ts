/** Readers of a member that has lost its quorum learn that their data may be old. */
import { testEnsemble } from "@copse/testing";
import { expect, it } from "vitest";
import { asked, RecordedMember } from "../../support/recorded-member.ts";

it("[S16] are closed, and may read the old state until there is a quorum", async () => {
  const sent: string[] = [];
  const hub = await testEnsemble({
    members: 3,
    watcher: {
      turned: () => {},
      sent: () => {},
      toServer: () => {},
      toClient: ({ node }, text) => void sent.push(`${node.id} ${text}`),
    },
  });
  const alone = hub.members.find((id) => id !== hub.leader)!;
  const others = hub.members.filter((id) => id !== alone);
  const reader = await hub.connect({ readOnly: true, member: alone });
  await hub.until(reader.get("/"));
  const connections = hub.connections;
  for (const id of others) hub.kill(id);
  const has = (text: string): boolean =>
    sent.some((frame) => frame.startsWith(`${alone} `) && frame.includes(text));
  await hub.advance(1_500);
  expect([hub.connections, has('"stale":true')]).toEqual([connections, false]);
  await hub.advance(5_500);
  expect(hub.connections).toBeGreaterThan(connections);
  await hub.until(reader.get("/"));
  expect(reader.status.get()).toMatchObject({ state: "connected", isStale: true });
  for (const id of others) hub.start(id);
  await hub.advance(5_000);
  expect(reader.status.get().isStale).toBeUndefined();
  expect((await hub.until(reader.get("/"))).stat.version).toBe(0);
  await hub.close();
});

it("go to a member that has a quorum if they know one", async () => {
  const hub = await testEnsemble({ members: 3 });
  const alone = hub.members.find((id) => id !== hub.leader)!;
  const others = hub.members.filter((id) => id !== alone);
  const reader = await hub.connect({ readOnly: true });
  const writer = await hub.connect({ member: hub.leader! });
  await hub.until(reader.get("/"));
  hub.partition([alone], others);
  await hub.advance(5_000);
  await hub.until(writer.create("/new", "1"));
  await hub.advance(1_000);
  expect([(await hub.until(reader.get("/new"))).data, reader.status.get().isStale]).toEqual([
    "1",
    undefined,
  ]);
  await hub.close();
});

it("[S4] [S16] may wait in the middle of their connect, and others learn the cluster", async () => {
  const hub = new RecordedMember(0, ["1", "2", "3"]);
  for (const connection of [1, 2]) {
    await hub.give(0, { kind: "opened", connection, address: "192.0.2.1", certificate: null });
    await hub.give(0, asked(connection, { id: 1, op: "connect", readOnly: connection === 2 }));
  }
  await hub.give(2_500, { kind: "tick" });
  const [refusal, ...rest] = hub.sent;
  expect(refusal).toMatch(/^1 .*"UNAVAILABLE".*"cluster":"c"/);
  expect(rest).toEqual(["1 closed with 4503"]);
});
