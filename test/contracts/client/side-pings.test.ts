/** Pings that come beside a session's own connection, on simulated time. */
import type { ClientPorts } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import { testEnsemble } from "@copse/testing";
import { expect, it, onTestFinished } from "vitest";
import type { Message } from "../../support/raw-client.ts";

type ResumeKey = { id: string; secret: string };

async function sessionOn(members: number) {
  const hub = await testEnsemble({ members });
  onTestFinished(() => hub.close());
  let key: ResumeKey | null = null;
  const keep = { load: () => null, save: (saved: ResumeKey | null) => (key ??= saved) };
  const worker = await hub.connect({ keep, sessionTimeoutMs: 6_000, member: "1" });
  const ports = (await hub.connect({ readOnly: true })).clock as ClientPorts;
  const ping = (member: string, session = key, more?: Message, lists?: true) =>
    hub.until(
      new Promise<{ replies: Message[]; code: number }>((resolve) => {
        const replies: Message[] = [];
        const socket = ports.transport(`ws://member-${member}/v1`, {
          opened: () =>
            socket.send(
              JSON.stringify([{ id: 1, op: "ping", session, lists }, more].filter(Boolean)),
            ),
          received: (text) => replies.push(...[JSON.parse(text)].flat()),
          closed: (code) => resolve({ replies, code }),
        });
      }),
    );
  await hub.advance(5_000);
  return { hub, worker, ping, key: key! as ResumeKey };
}

it("[S18] keeps a session at any member, without a write", { tags: "ci" }, async () => {
  const { hub, worker, ping, key } = await sessionOn(3);
  const { zxid } = hub.member().tree;
  hub.cutOff(worker);
  for (const member of "111222333") {
    expect(await ping(member)).toEqual({ replies: [{ id: 1, zxid }], code: 1000 });
    await hub.advance(3_000);
  }
  expect(hub.member().tree.sessions.get(key.id)).toMatchObject({ generation: 1 });
  await hub.advance(4_000);
  expect(await ping("2")).toMatchObject({ code: 4410 });
});

it("[S18] with lists, names the session's ephemerals, and says if one is a place", async () => {
  const { hub, worker, ping, key } = await sessionOn(1);
  const listing = async () => (await ping("1", key, undefined, true)).replies[0];
  const { stat } = await hub.until(worker.create("/service", null, { ephemeral: true }));
  expect(await listing()).toMatchObject({ ephemerals: [stat.czxid], hasPlace: false });
  const { token } = await hub.until(lock(worker, "/locks/a"));
  expect(await listing()).toMatchObject({ ephemerals: [token, stat.czxid], hasPlace: true });
});

it("[S18] leaves the client's connection alone, and can do nothing else", async () => {
  const { worker, ping, key } = await sessionOn(1);
  const { connectionSignal } = worker;
  expect((await ping("1", key, { id: 2, op: "create", path: "/a" })).replies).toHaveLength(1);
  expect(await worker.exists("/a")).toBeNull();
  expect(connectionSignal.aborted).toBe(false);
});

it("[S18] a wrong secret keeps nothing, and looks like an unknown session", async () => {
  const { hub, worker, ping, key } = await sessionOn(1);
  hub.cutOff(worker);
  for (let round = 0; round < 4; round++) {
    const wrong = await ping("1", { ...key, secret: "wrong" });
    expect(wrong).toMatchObject({ code: 4410, replies: [{ error: { code: "SESSION_EXPIRED" } }] });
    expect(await ping("1", { ...key, id: "unknown" })).toEqual(wrong);
    await hub.advance(2_000);
  }
  expect(hub.member().tree.sessions.get(key.id)).toBeUndefined();
});

it("[S18] a leader without a quorum confirms none", async () => {
  const { hub, ping } = await sessionOn(3);
  const leader = hub.leader!;
  hub.partition(
    [leader],
    hub.members.filter((id) => id !== leader),
  );
  expect(await ping(leader)).toMatchObject({ code: 4503 });
});

it("[S18] a ping without a valid session is no first message", async () => {
  const { ping, key } = await sessionOn(1);
  for (const session of [null, { id: key.id } as ResumeKey])
    expect(await ping("1", session)).toEqual({ replies: [], code: 4400 });
});

it("[S18] is refused at once while the session's expiry waits for a quorum", async () => {
  const { hub, worker, ping, key } = await sessionOn(3);
  const leader = hub.leader!;
  hub.cutOff(worker);
  await ping(leader);
  await hub.advance(5_990);
  hub.partition([leader]);
  await hub.advance(350);
  const from = hub.now();
  expect(await ping(leader)).toMatchObject({ code: 4503 });
  expect([hub.now(), hub.leader]).toEqual([from, leader]);
  expect(hub.member().tree.sessions.get(key.id)).toBeDefined();
});

it("[S18] a member that lags confirms none for a session that has ended", async () => {
  const { hub, worker, ping, key } = await sessionOn(3);
  const lagging = hub.members.find((id) => id !== "1" && id !== hub.leader)!;
  hub.partition([lagging]);
  await hub.until(worker.close());
  expect(hub.member(lagging).tree.sessions.get(key.id)).toBeDefined();
  hub.after(50, () => hub.heal());
  expect(await ping(lagging)).toMatchObject({ code: 4410 });
});
