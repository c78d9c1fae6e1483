/**
 * A silent member and a slow link, on simulated time. `simulation/links` compares many more such
 * scenes with the last release.
 */
import { type ClientPorts, Copse, type Transport } from "@copse/client";
import { testEnsemble } from "@copse/testing";
import { expect, it, onTestFinished } from "vitest";

const packetBytes = 1_400;
const messagesIn = (frame: string) => [JSON.parse(frame)].flat().map((one) => JSON.stringify(one));

/** @param seesBytes false for a transport that shows only whole messages, as in a browser */
async function network(seesBytes = true) {
  const hub = await testEnsemble({ members: 3 });
  onTestFinished(() => hub.close());
  const ports = (await hub.connect({ readOnly: true })).clock as ClientPorts;
  const never = Number.POSITIVE_INFINITY;
  const net = {
    silent: "",
    heldUntil: 0,
    upBytesPerMs: never,
    downBytesPerMs: never,
    dials: 0,
    /** The connections up to this number are silent. */
    deadDials: 0,
    timers: 0,
    /** Each message has its own frame. The simulated hub sends its whole backlog in one. */
    isSplit: false,
  };
  /** Frames keep their order, so a short frame waits behind a long frame. */
  const lane = () => {
    let freeAt = 0;
    return (ms: number, pass: () => void): void => {
      freeAt = Math.max(freeAt, ports.now(), net.heldUntil) + ms;
      if (freeAt === ports.now()) pass();
      else ports.after(freeAt - ports.now(), pass);
    };
  };
  const transport: Transport = (url, events) => {
    const dial = ++net.dials;
    const [up, down] = [lane(), lane()];
    let isOpen = true;
    const isHeard = () => isOpen && dial > net.deadDials && !url.includes(`member-${net.silent}/`);
    const socket = ports.transport(url, {
      opened: () => isHeard() && events.opened(),
      received: (frame) => {
        for (const text of net.isSplit ? messagesIn(frame) : [frame]) {
          for (let left = text.length; left > 0; left -= packetBytes)
            down(Math.min(left, packetBytes) / net.downBytesPerMs, () => {
              if (seesBytes && isHeard()) events.progress?.();
            });
          down(0, () => isHeard() && events.received(text));
        }
      },
      closed: (code, reason) => isHeard() && events.closed(code, reason),
    });
    return {
      send: (text) =>
        up(
          text.length / net.upBytesPerMs,
          () => isOpen && dial > net.deadDials && socket.send(text),
        ),
      close: () => {
        isOpen = false;
        socket.close();
      },
    };
  };
  const after: ClientPorts["after"] = (ms, run) => {
    net.timers++;
    return ports.after(ms, run);
  };
  const connect = async (member: string, sessionTimeoutMs: number) => {
    const options = { sessionTimeoutMs, ports: { ...ports, transport, after } };
    const copse = new Copse([`ws://member-${member}/v1`], options);
    await hub.until(copse.connected());
    await hub.advance(100);
    return copse;
  };
  const timed = async (call: Promise<unknown>): Promise<number> => {
    const since = ports.now();
    await hub.until(call);
    return ports.now() - since;
  };
  const follower = hub.members.find((id) => id !== hub.leader)!;
  return { hub, net, connect, timed, follower };
}

// Its only URL is dialled again first, which takes half a second of these times.
it.each([
  [15_000, 3_600],
  [30_000, 6_100],
])("with a timeout of %i ms, a call leaves a silent member within %i ms", async (timeoutMs, ms) => {
  const { hub, net, connect, timed, follower } = await network();
  const copse = await connect(follower, timeoutMs);
  const { sessionId } = copse;
  net.silent = follower;
  hub.kill(follower);
  expect(await timed(copse.set("/", "later"))).toBeLessThan(ms);
  expect(copse.sessionId).toBe(sessionId);
});

it("ten small calls leave a silent member as soon as one", async () => {
  const { hub, net, connect, timed, follower } = await network();
  const copse = await connect(follower, 30_000);
  net.silent = follower;
  hub.kill(follower);
  const calls = Array.from({ length: 10 }, () => copse.set("/", "x".repeat(100)));
  expect(await timed(Promise.all(calls))).toBeLessThan(6_100);
});

it.each([10_000, 15_000, 30_000])(
  "with a timeout of %i ms, a client stays at a member that answers nothing during an election",
  async (timeoutMs) => {
    const { hub, net, connect, timed, follower } = await network();
    const copse = await connect(follower, timeoutMs);
    net.heldUntil = copse.clock.now() + 2_900;
    expect(await timed(copse.set("/", "later"))).toBeGreaterThan(2_800);
    await hub.advance(timeoutMs);
    expect(net.dials).toBe(1);
  },
);

type Call = (copse: Copse) => Promise<unknown>;

it.each<[string, Call]>([
  ["a read", (copse) => copse.get("/")],
  ["a read with a timeout", (copse) => copse.get("/", { timeoutMs: 10_000 })],
  ["a write with a timeout", (copse) => copse.set("/", "later", { timeoutMs: 10_000 })],
])("%s leaves a silent member early", async (_, call) => {
  const { hub, net, connect, timed, follower } = await network();
  const copse = await connect(follower, 30_000);
  net.silent = follower;
  hub.kill(follower);
  expect(await timed(call(copse))).toBeLessThan(6_100);
});

it("a client that has just resumed gives a busy member the full time", async () => {
  const { hub, net, connect, follower } = await network();
  const copse = await connect(follower, 15_000);
  let resumes = 0;
  copse.onState((state) => {
    if (state === "connected" && ++resumes === 1) net.heldUntil = copse.clock.now() + 4_000;
  });
  hub.kill(follower);
  await hub.advance(10_000);
  expect([copse.state, resumes]).toEqual(["connected", 1]);
});

it("calls share one timer", async () => {
  const { hub, net, connect, follower } = await network();
  const copse = await connect(follower, 30_000);
  net.timers = 0;
  for (let count = 0; count < 50; count++) await hub.until(copse.get("/"));
  expect(net.timers).toBeLessThan(10);
});

it("leaves a second silent member early, after a read has timed out at the first", async () => {
  const { hub, net, connect, timed, follower } = await network();
  const copse = await connect(follower, 30_000);
  net.silent = follower;
  await expect(hub.until(copse.get("/", { timeoutMs: 1_000 }))).rejects.toThrow("TIMEOUT");
  await hub.advance(20_000);
  net.silent = /member-(\d)/.exec(copse.status.get().endpoint)![1]!;
  expect(net.silent).not.toBe(follower);
  expect(await timed(copse.set("/", "later"))).toBeLessThan(6_100);
});

it.each([
  { seesBytes: true, ms: 28_000 },
  { seesBytes: false, ms: 43_000 },
])("400 kB at 15 kB/s arrive within $ms ms, if seesBytes is $seesBytes", async (row) => {
  const { hub, net, connect, timed, follower } = await network(row.seesBytes);
  await hub.until((await hub.connect()).set("/", "x".repeat(400_000)));
  const copse = await connect(follower, 120_000);
  net.downBytesPerMs = 15;
  expect(await timed(Promise.all([copse.get("/"), copse.create("/a")]))).toBeLessThan(row.ms);
});

it.each([true, false])("a read that can't fit fails, if seesBytes is %s", async (seesBytes) => {
  const { hub, net, connect, follower } = await network(seesBytes);
  await hub.until((await hub.connect()).set("/", "x".repeat(400_000)));
  const copse = await connect(follower, 30_000);
  const { sessionId } = copse;
  net.downBytesPerMs = 15;
  const [read, behind] = [copse.get("/"), copse.create("/a-", "", { sequential: true })];
  await expect(hub.until(read)).rejects.toThrow(/^TIMEOUT: the link is too slow.*\(\/\)$/);
  expect((await hub.until(behind)).path).toBe("/a-0000000000");
  expect(copse.sessionId).toBe(sessionId);
});

it("a write that can't fit fails, and isn't applied", { tags: "ci" }, async () => {
  const { hub, net, connect, follower } = await network();
  const copse = await connect(follower, 30_000);
  const { sessionId } = copse;
  net.upBytesPerMs = 15;
  const [write, behind] = [copse.create("/large", "x".repeat(400_000)), copse.create("/behind")];
  await expect(hub.until(write)).rejects.toMatchObject({ code: "TIMEOUT", outcome: "none" });
  await hub.until(behind);
  await hub.advance(60_000);
  expect(await hub.until(copse.exists("/large"))).toBeNull();
  expect(copse.sessionId).toBe(sessionId);
});

it("[S20] a write that was applied gets its reply, although its upload no longer fits", async () => {
  const { hub, net, connect, follower } = await network();
  const copse = await connect(follower, 30_000);
  net.downBytesPerMs = 0.001;
  const write = copse.create("/large-", "x".repeat(400_000), { sequential: true });
  await hub.advance(1_000);
  Object.assign(net, { upBytesPerMs: 15, downBytesPerMs: 1_000 });
  const behind = copse.create("/behind");
  const answered = Promise.race([
    behind,
    new Promise((late) => copse.clock.after(30_000, () => late("late"))),
  ]);
  expect(await hub.until(answered)).toMatchObject({ path: "/behind" });
  expect((await write).path).toBe("/large-0000000000");
});

const smallCalls = [true, false].flatMap((seesBytes): [string, boolean, Call][] => [
  ["read", seesBytes, (copse) => copse.get("/")],
  ["write", seesBytes, (copse) => copse.set("/", "x".repeat(2_000))],
]);

it.each(smallCalls)(
  "a small %s outwaits large changes, if seesBytes is %s",
  { tags: "ci" },
  async (_, sees, call) => {
    const { hub, net, connect, timed, follower } = await network(sees);
    const [writer, copse] = [await hub.connect(), await connect(follower, 30_000)];
    const paths = Array.from({ length: 12 }, (_, at) => `/v${at}`);
    for (const path of paths) {
      await hub.until(writer.create(path));
      const store = copse.store(path);
      store.subscribe(() => {});
      await hub.until(store.ready());
    }
    Object.assign(net, { downBytesPerMs: 15, isSplit: true });
    for (const path of paths) await hub.until(writer.set(path, "x".repeat(100_000)));
    copse.clock.after(70_000, () => Object.assign(net, { downBytesPerMs: 1_000 }));
    expect(await timed(call(copse))).toBeGreaterThan(60_000);
  },
);

it.each(smallCalls)(
  "a small %s outlasts two silences, if seesBytes is %s",
  async (_, sees, call) => {
    const { hub, net, connect, follower } = await network(sees);
    const copse = await connect(follower, 30_000);
    let resumes = 0;
    copse.onState((state) => {
      if (state === "connected" && ++resumes === 1) net.deadDials = net.dials;
    });
    net.deadDials = net.dials;
    await hub.until(call(copse));
    expect(resumes).toBe(2);
  },
);
