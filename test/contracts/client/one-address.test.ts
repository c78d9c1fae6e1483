/** One URL that leads to a random member, like a Service of Kubernetes, on simulated time. */
import { type ClientPorts, type ConnectOptions, Copse, type Transport } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import { testEnsemble } from "@copse/testing";
import { expect, it, onTestFinished } from "vitest";

async function service() {
  const hub = await testEnsemble({ members: 3 });
  onTestFinished(() => hub.close());
  const ports = (await hub.connect({ readOnly: true })).clock as ClientPorts;
  const net = { silent: new Set<string>(), handshakeMs: 0, dials: 0 };
  const transport: Transport = (_, events) => {
    net.dials++;
    const member = hub.members[Math.floor(ports.random() * 3)]!;
    const isHeard = () => !net.silent.has(member);
    return ports.transport(`ws://member-${member}/v1`, {
      opened: () => isHeard() && ports.after(net.handshakeMs, events.opened),
      received: (text) => isHeard() && events.received(text),
      closed: (code, reason) => isHeard() && events.closed(code, reason),
    });
  };
  const connect = async (options: ConnectOptions = {}) => {
    // With another scheme than the members', it learns none of their URLs.
    const copse = new Copse(["wss://copse"], { ...options, ports: { ...ports, transport } });
    await copse.connected();
    return copse;
  };
  return { hub, net, connect };
}

it.each([
  [30_000, "leader"],
  [10_000, "leader"],
  [10_000, "follower"],
])(
  "90 holders with a timeout of %i ms survive a silent %s",
  { tags: "ci" },
  async (sessionTimeoutMs, role) => {
    const { hub, net, connect } = await service();
    const hold = async (at: number) => lock(await connect({ sessionTimeoutMs }), `/locks/${at}`);
    const locks = await hub.until(Promise.all(Array.from({ length: 90 }, (_, at) => hold(at))));
    const lost = hub.members.find((id) => (id === hub.leader) === (role === "leader"))!;
    net.silent.add(lost);
    hub.kill(lost);
    await hub.advance(50_000);
    expect(locks.filter(({ isHeld }) => !isHeld).length).toBe(0);
  },
);

it("a slow handshake finishes", { tags: "ci" }, async () => {
  const { hub, net, connect } = await service();
  const copse = await hub.until(connect());
  const { sessionId } = copse;
  Object.assign(net, { handshakeMs: 4_000, dials: 0 });
  hub.dropConnections();
  await hub.advance(4_200);
  expect([copse.state, copse.sessionId]).toEqual(["connected", sessionId]);
  await hub.advance(60_000);
  expect([net.dials, copse.sessionId]).toEqual([2, sessionId]);
});

it("an attempt dials again at most nine times, also near the session's end", async () => {
  const { hub, net, connect } = await service();
  const copse = await hub.until(connect());
  const counts: number[] = [];
  copse.status.subscribe(() => {
    counts.push(net.dials);
    net.dials = 0;
  });
  for (const id of hub.members) net.silent.add(id);
  await hub.advance(40_000);
  expect(Math.max(...counts)).toBe(9);
});

it("a client without a session dials once for each attempt", async () => {
  const { hub, net, connect } = await service();
  await hub.until(connect({ readOnly: true }));
  Object.assign(net, { handshakeMs: 4_000, dials: 0 });
  hub.dropConnections();
  await hub.until(connect());
  expect(net.dials).toBe(2);
});

it("a hub that refuses gets one dial for each attempt", async () => {
  const { hub, net, connect } = await service();
  const copse = await hub.until(connect());
  let attempts = 0;
  copse.status.subscribe(({ attempt }) => (attempts = attempt));
  net.dials = 0;
  for (const id of hub.members) hub.kill(id);
  await hub.advance(15_000);
  expect([attempts > 5, net.dials]).toEqual([true, attempts]);
});

it.each([
  [6_000, 500, 2_000],
  [30_000, 0, 700],
])(
  "60 holders of %i ms with one member's URL leave its silent address, with dials of %i ms",
  { tags: "ci" },
  async (sessionTimeoutMs, dialMs, backMs) => {
    const hub = await testEnsemble({ members: 3 });
    onTestFinished(() => hub.close());
    const ports = (await hub.connect({ readOnly: true })).clock as ClientPorts;
    const own = hub.members.find((id) => id !== hub.leader)!;
    const net = { isSilent: false, dials: 0 };
    const transport: Transport = (url, events) => {
      net.dials++;
      if (net.isSilent && url.includes(`member-${own}`)) return { send() {}, close() {} };
      return ports.transport(url, { ...events, opened: () => ports.after(dialMs, events.opened) });
    };
    const options = { sessionTimeoutMs, ports: { ...ports, transport } };
    const clients = Array.from({ length: 60 }, () => new Copse([`ws://member-${own}`], options));
    const locks = await hub.until(Promise.all(clients.map((one, at) => lock(one, `/locks/${at}`))));
    await hub.advance(sessionTimeoutMs * 1.3);
    Object.assign(net, { isSilent: true, dials: 0 });
    hub.kill(own);
    await hub.advance(backMs);
    expect(clients.filter(({ state }) => state === "connected").length).toBe(60);
    await hub.advance(sessionTimeoutMs);
    // The learned members are not dialled twice.
    expect([locks.filter(({ isHeld }) => isHeld).length, net.dials]).toEqual([60, 120]);
  },
);
