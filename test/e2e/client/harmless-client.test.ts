/** The client costs a page little when the network fails or the hub is full. */
// @module-tag ci

import {
  type ClientPorts,
  connect,
  hostPorts,
  open,
  type SocketEvents,
  textNode,
} from "@copse/client";
import { sealed } from "@copse/client/sealed";
import { readSubtree } from "@copse/client/subtree";
import { completeConfig } from "@copse/server";
import { TestEnsemble } from "@copse/testing";
import { expect, it } from "vitest";
import { startHub } from "../../support/hub.ts";

it("[U9] an unchanged value is not sent again after a reconnect, or to a store that rested", async () => {
  const hub = new TestEnsemble({ limits: { historyChanges: 2 } });
  const writer = await hub.connect();
  await writer.create("/large", "");
  const ports = writer.clock as ClientPorts;
  let [units, isCut, cut] = [0, false, (): void => {}];
  const transport = (url: string, events: SocketEvents) => {
    cut = () => events.closed(1006, "cut");
    const received = (text: string): void => {
      units += text.length;
      if (!isCut) events.received(text);
    };
    return ports.transport(url, { ...events, received });
  };
  const page = open("ws://member-1", { readOnly: true, ports: { ...ports, transport } });
  const store = page.store("/large");
  const off = store.subscribe(() => {});
  await store.ready();
  await writer.set("/large", "x".repeat(100_000));
  await hub.advance(100);
  [units, isCut] = [0, true];
  for (let at = 0; at < 20; at++) await writer.create(`/other${at}`, "");
  isCut = false;
  cut();
  await hub.advance(1_000);
  off();
  await store.ready();
  expect(store.get()).toHaveLength(100_000);
  expect(units).toBeLessThan(5_000);
  await page.close();
  await hub.close();
});

it("in an outage, a hidden page tries three times a minute, and at once when it is shown", async () => {
  const hub = new TestEnsemble();
  const other = await hub.connect();
  let [isHidden, wake] = [true, (): void => {}];
  const onWake = (look: () => void) => {
    wake = look;
    return () => {};
  };
  const ports = { ...(other.clock as ClientPorts), isHidden: () => isHidden, onWake };
  const page = open("ws://member-1", { readOnly: true, ports });
  await page.connected();
  hub.kill("1");
  await hub.advance(600_000);
  expect(page.status.get().attempt).toBeLessThanOrEqual(30);
  hub.start("1");
  await hub.elected();
  isHidden = false;
  wake();
  await hub.advance(100);
  expect(page.state).toBe("connected");
  await page.close();
  await hub.close();
});

it("a URL may end with an empty fragment", async () => {
  const hub = await startHub();
  const page = await connect(`${hub.url}#`);
  expect(page.status.get().endpoint).toBe(hub.url);
  await page.close();
  await hub.destroy();
});

it("a store that a shared budget refuses says so and tries again, while calls fail", async () => {
  const { budgets } = completeConfig({ dataDirectory: "" } as never);
  const hub = await startHub({ budgets: { ...budgets, followedBytes: 1_000_000 } });
  const crowd = await connect(hub.url);
  await crowd.create("/wanted", "there");
  let refusals = 0;
  const transport = (url: string, events: SocketEvents) =>
    hostPorts.transport(url, {
      ...events,
      received: (text) => {
        if (text.includes("QUOTA_EXCEEDED")) refusals++;
        events.received(text);
      },
    });
  const page = await connect(hub.url, { readOnly: true, ports: { ...hostPorts, transport } });
  for (let at = 0; at < 1_000; at++) crowd.store(`/${at}`).subscribe(() => {});
  await crowd.sync();
  const store = page.store("/wanted");
  store.subscribe(() => {});
  const key = await crypto.subtle.generateKey({ name: "AES-GCM", length: 256 }, false, ["decrypt"]);
  const secret = sealed(page, [{ id: "a", key }]).store(textNode("/secret"), { initial: "" });
  const stopSecret = secret.subscribe(() => {});
  const full = { code: "QUOTA_EXCEEDED" };
  const changes = page.changes("/wanted")[Symbol.asyncIterator]();
  const calls = [store.ready(), changes.next(), readSubtree(page, "/wanted")];
  await Promise.all(calls.map((call) => expect(call).rejects.toMatchObject(full)));
  expect(store).toMatchObject({ status: "failed", error: full });
  await expect.poll(() => secret.status).toBe("failed");
  refusals = 0;
  await expect.poll(() => refusals).toBeGreaterThan(0);
  await crowd.close();
  await expect.poll(() => [store.status, store.get()]).toEqual(["live", "there"]);
  await expect.poll(() => secret.status).toBe("missing");
  expect((await page.stats()).subscriptions).toBe(2);
  stopSecret();
  expect((await page.stats()).subscriptions).toBe(1);
  await page.close();
  await hub.destroy();
});
