/** A request without any answer brings the ping forward, on simulated time. */
import { type ClientPorts, Copse, type Transport } from "@copse/client";
import { readSubtree } from "@copse/client/subtree";
import { testEnsemble } from "@copse/testing";
import { expect, it, onTestFinished } from "vitest";

async function network() {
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
    timers: 0,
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
    net.dials++;
    const [up, down] = [lane(), lane()];
    let isOpen = true;
    const isHeard = () => isOpen && !url.includes(`member-${net.silent}/`);
    const socket = ports.transport(url, {
      opened: () => isHeard() && events.opened(),
      received: (text) =>
        down(text.length / net.downBytesPerMs, () => isHeard() && events.received(text)),
      closed: (code, reason) => isHeard() && events.closed(code, reason),
    });
    return {
      send: (text) => up(text.length / net.upBytesPerMs, () => isOpen && socket.send(text)),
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
  return { hub, net, connect, timed, follower, transport };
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

it.each([25, 8, 4, 2])("an upload of 12 s at %i kB/s keeps its connection", async (rate) => {
  const { net, connect, timed, follower } = await network();
  const copse = await connect(follower, 30_000);
  net.upBytesPerMs = rate;
  expect(await timed(copse.set("/", "x".repeat(rate * 12_000)))).toBeGreaterThan(12_000);
  expect(net.dials).toBe(1);
});

it("a download of 8 s arrives in the same session, at the second attempt", async () => {
  const { hub, net, connect, follower } = await network();
  const copse = await connect(follower, 30_000);
  const { sessionId } = copse;
  await hub.until((await hub.connect()).set("/", "x".repeat(200_000)));
  net.downBytesPerMs = 25;
  expect((await hub.until(copse.get("/"))).data).toHaveLength(200_000);
  expect(copse.sessionId).toBe(sessionId);
  expect(net.dials).toBe(2);
});

type Download = (copse: Copse) => Promise<unknown>;

it.each<[string, Download]>([
  ["a timeout", (copse) => copse.get("/", { timeoutMs: 10_000 })],
  ["a signal", (copse) => copse.get("/", { signal: new AbortController().signal })],
  [
    "a timed write behind it",
    (copse) => Promise.all([copse.get("/"), copse.create("/a", "", { timeoutMs: 10_000 })]),
  ],
  [
    "a timed write after the early ping",
    (copse) => {
      const later = new Promise<void>((resolve) => void copse.clock.after(1_000, resolve));
      const write = later.then(() => copse.create("/a", "", { timeoutMs: 10_000 }));
      return Promise.all([copse.get("/"), write]);
    },
  ],
  ["a subscription", (copse) => readSubtree(copse, "/")],
])("a download of 8 s with %s is not requested twice", async (_, download) => {
  const { hub, net, connect, timed, follower } = await network();
  await hub.until((await hub.connect()).set("/", "x".repeat(200_000)));
  const copse = await connect(follower, 30_000);
  net.downBytesPerMs = 25;
  expect(await timed(download(copse))).toBeGreaterThan(8_000);
  expect(net.dials).toBe(1);
});

it.each<[string, Download]>([
  ["a read", (copse) => copse.get("/")],
  ["a write with a timeout", (copse) => copse.set("/", "later", { timeoutMs: 10_000 })],
])("%s leaves a silent member early, over a direct transport", async (_, call) => {
  const { hub, net, connect, timed, follower, transport } = await network();
  Object.assign(transport, { isDirect: true });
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
