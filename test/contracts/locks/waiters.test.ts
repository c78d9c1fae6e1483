/** A queue keeps moving: past gone waiters, through a semaphore, and after a reconnect. */
import { type ClientPorts, Copse } from "@copse/client";
import { election } from "@copse/recipes/election";
import { lock } from "@copse/recipes/lock";
import { multiLock } from "@copse/recipes/multi-lock";
import { readLock, writeLock } from "@copse/recipes/read-write-lock";
import { semaphore } from "@copse/recipes/semaphore";
import { type TestEnsemble, testEnsemble } from "@copse/testing";
import { describe, expect, it } from "vitest";
import { ownPorts } from "../../support/own-ports.ts";
import { TimedHub } from "../../support/timed-hub.ts";
import { pathsIn } from "../../support/worker-clients.ts";

type Take = (copse: Copse) => Promise<{ isHeld: boolean; close(): Promise<void> }>;

async function clientOf(hub: TestEnsemble, { delayMs = 0 } = {}) {
  const link = ownPorts(hub.client({ readOnly: true }).clock as ClientPorts, delayMs);
  const urls = hub.members.map((id) => `ws://member-${id}`);
  const copse = new Copse(urls, { ports: link.ports });
  await hub.until(copse.connected());
  return Object.assign(link, { copse });
}

const write: Take = (copse) => writeLock(copse, "/locks/x");
const kinds: [string, Take, Take?][] = [
  ["lock", (copse) => lock(copse, "/locks/x")],
  ["multiLock", (copse) => multiLock(copse, ["/locks/x", "/locks/y"])],
  ["writeLock", write],
  ["readLock", (copse) => readLock(copse, "/locks/x"), write],
  ["semaphore", (copse) => semaphore(copse, "/locks/x", { permits: 1 })],
  ["election", async (copse) => (await election(copse, "/locks/x").next()).value!],
];

describe.each(kinds)("a waiter in %s", (_, take, takeOther = take) => {
  async function queued() {
    const hub = await testEnsemble({ members: 3 });
    const link = await clientOf(hub);
    const first = await hub.until(takeOther(await hub.connect()));
    const order: string[] = [];
    const waiter = take(link.copse).finally(() => order.push("waiter"));
    await hub.advance(100);
    const last = takeOther(await hub.connect()).finally(() => order.push("last"));
    await hub.advance(3_000);
    return { hub, link, first, waiter, last, order };
  }

  it.each([0, 1])("[L23] is skipped when gone, and waits on (%i reconnects)", async (count) => {
    const { hub, link, first, waiter, last, order } = await queued();
    if (count > 0) hub.dropConnections();
    await hub.advance(500);
    link.unplug();
    await hub.advance(50);
    await hub.until(first.close());
    await hub.advance(2_500);
    expect(order).toEqual(["last"]);
    link.heal();
    await hub.advance(8_000);
    expect(link.copse.state).toBe("connected");
    expect(order).toEqual(["last"]);
    await hub.until((await last).close());
    await hub.until((await hub.until(waiter)).close());
    expect(await hub.until(link.copse.ephemerals())).toEqual([]);
  });

  it("[L23] keeps its turn if it is back within two seconds", async () => {
    const { hub, link, first, order } = await queued();
    link.unplug();
    await hub.advance(50);
    await hub.until(first.close());
    await hub.advance(1_000);
    link.heal();
    await hub.advance(10_000);
    expect(order).toEqual(["waiter"]);
  });

  it("[L23] is never skipped once it was told", async () => {
    const { hub, link, first, waiter, order } = await queued();
    await hub.until(first.close());
    const held = await hub.until(waiter);
    link.unplug();
    await hub.advance(8_000);
    expect(held.isHeld).toBe(true);
    expect(order).toEqual(["waiter"]);
  });
});

it("[L23] a reader that was told is not skipped along with the reader before it", async () => {
  const hub = await testEnsemble();
  const [gone, told] = [await clientOf(hub), await clientOf(hub)];
  const other = await hub.connect();
  const first = await write(other);
  const [, reading] = [gone, told].map(({ copse }) => readLock(copse, "/locks/x"));
  await hub.advance(10);
  gone.unplug();
  await hub.advance(1);
  await first.close();
  const held = await reading!;
  told.unplug();
  await hub.advance(5_000);
  expect(pathsIn(hub, "/locks/x")).toEqual([held.path]);
});

it("[L21] a waiter that an operator has removed during an outage does not queue again", async () => {
  const hub = await testEnsemble();
  const [link, operator] = [await clientOf(hub), await hub.connect()];
  await lock(operator, "/l");
  const waiting = lock(link.copse, "/l", { waitMs: 10_000 });
  await hub.advance(10);
  link.unplug();
  await hub.advance(10);
  await operator.delete("/l/lock-0000000001");
  link.heal();
  await expect(hub.until(waiting)).rejects.toThrow("the lock was broken");
});

it("[L23] a resume that is ordered first wins against a skip", async () => {
  const hub = await new TimedHub().start();
  const {
    leader,
    followers: [lagging],
  } = hub;
  const link = ownPorts(hub.ensemble.clientPorts(1));
  const other = await hub.connect(leader);
  const first = await hub.until(lock(other, "/l"));
  const waiter = lock(new Copse([`ws://member-${lagging.id}`], { ports: link.ports }), "/l");
  await hub.advance(100);
  link.cutOff();
  for (const connection of hub.ensemble.clients.open)
    if (connection.client !== other.clock) hub.ensemble.clients.break(connection);
  await hub.advance(100);
  await hub.until(first.close());
  await hub.advance(1_750);
  // The waiter's old member proposes its skip before it hears of the resume.
  hub.ensemble.linkDelayMs = (_, to) => (to === lagging.id ? 600 : 1);
  link.route = () => `ws://member-${leader.id}`;
  link.heal();
  const held = await hub.until(waiter);
  await hub.advance(3_000);
  expect(held.path).toBe("/l/lock-0000000001");
  expect(await hub.until(other.exists(held.path))).not.toBeNull();
});

it("[L23] 1 000 calls of a dead process hold the queue up once", async () => {
  const hub = await testEnsemble();
  const [link, other] = [await clientOf(hub), await hub.connect()];
  const first = await lock(other, "/l");
  for (let at = 0; at < 1_000; at++) void lock(link.copse, "/l");
  await hub.advance(1_000);
  link.unplug();
  await hub.advance(2_000);
  const { index } = hub.member().tree;
  await first.close();
  await hub.until(lock(other, "/l", { waitMs: 100 }));
  expect(hub.member().tree.index - index).toBeLessThan(10);
});

it("[L21] 1 000 waiting calls cost under 1 MB at a reconnect, and keep their order", {
  tags: "ci",
}, async () => {
  const hub = await testEnsemble();
  const link = await clientOf(hub);
  const first = await lock(await hub.connect(), "/locks/x");
  const order: number[] = [];
  const calls = Array.from({ length: 1_000 }, async (_, at) => {
    const held = await lock(link.copse, "/locks/x");
    order.push(at);
    await held.close();
  });
  await hub.advance(1_000);
  link.bytes = 0;
  hub.dropConnections();
  await hub.advance(2_000);
  expect(link.bytes).toBeLessThan(250_000);
  await hub.until(Promise.all([first.close(), ...calls]));
  expect(order).toEqual([...calls.keys()]);
});

it.each([50, 51, 100, 1_000])(
  "[L22] %i callers keep 50 permits busy",
  { tags: "ci" },
  async (callers) => {
    const hub = await testEnsemble();
    const { copse } = await clientOf(hub, { delayMs: 5 });
    let [calls, running, most] = [0, 0, 0];
    const call = async () => {
      for (;;) {
        const lease = await semaphore(copse, "/locks/s", { permits: 50 });
        most = Math.max(most, ++running);
        await new Promise<void>((resolve) => hub.after(100, resolve));
        running--;
        calls++;
        await lease.close();
      }
    };
    for (let at = 0; at < callers; at++) void call();
    await hub.advance(600);
    calls = 0;
    await hub.advance(2_400);
    expect(calls / 2.4).toBeGreaterThanOrEqual(400);
    expect(most).toBe(50);
  },
);

it("[L22] a wait that is given up at any moment leaves neither place nor lease", async () => {
  const hub = await testEnsemble();
  const [{ copse }, other] = [await clientOf(hub, { delayMs: 5 }), await hub.connect()];
  for (let waitMs = 2; waitMs < 35; waitMs += 4) {
    const first = await semaphore(other, "/s", { permits: 1 });
    hub.after(20, () => void first.close());
    await expect(hub.until(semaphore(copse, "/s", { permits: 1, waitMs }))).rejects.toThrow(
      "TIMEOUT",
    );
    await hub.advance(100);
    expect(pathsIn(hub)).toEqual([]);
  }
});

it("[L22] becoming the first waiter during a reconnect grants no permit", async () => {
  const hub = await testEnsemble();
  const [{ copse }, other] = [await clientOf(hub), await hub.connect()];
  await semaphore(other, "/s", { permits: 1 });
  const waiting = semaphore(copse, "/s", { permits: 1, waitMs: 1_000 });
  await hub.advance(10);
  // A member that has not yet got `awaitTurn` takes the place for that of a lock.
  const [path] = pathsIn(hub, "/s/queue") as [string];
  copse.calls.queues.dispatch({ what: "granted", path, czxid: (await other.exists(path))!.czxid });
  await expect(hub.until(waiting)).rejects.toThrow("TIMEOUT");
});
