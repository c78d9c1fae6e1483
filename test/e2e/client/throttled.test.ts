/** A client that the server throttles, because it has sent too many requests. */
// @module-tag ci

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { type ClientPorts, type Copse, type Credential, connect, hostPorts } from "@copse/client";
import { doubleBarrier } from "@copse/recipes/double-barrier";
import { election } from "@copse/recipes/election";
import { lock } from "@copse/recipes/lock";
import { persistentEphemeral } from "@copse/recipes/persistent-ephemeral";
import { writeLock } from "@copse/recipes/read-write-lock";
import { services } from "@copse/recipes/service";
import { afterAll, beforeAll, expect, it } from "vitest";
import { type Hub, startHub, temporaryFolder } from "../../support/hub.ts";
import { Issuer } from "../../support/issuer.ts";
import { until } from "../../support/processes.ts";

let hub: Hub;
let busy: Copse;
let other: Copse;
beforeAll(async () => {
  hub = await startHub({ budgets: { requestsPerSecond: 50, requestsBurst: 50 } });
  [busy, other] = [await connect(hub.url), await connect(hub.url)];
});
afterAll(async () => {
  for (const client of [busy, other]) await client.close();
  await hub.destroy();
});

/** Uses up what the session may send at once. */
function flood(): Promise<unknown> {
  return Promise.allSettled(Array.from({ length: 80 }, () => busy.exists("/")));
}

it("a holder of a lock notices that its znode is deleted", async () => {
  const children = busy.children.bind(busy);
  const thenFlood = async (path: string): ReturnType<typeof children> => {
    const found = await children(path);
    void flood();
    return found;
  };
  Object.assign(busy, { children: thenFlood });
  const held = await lock(busy, "/locks/busy");
  Object.assign(busy, { children });
  await other.delete(held.path);
  await expect.poll(() => held.signal.aborted).toBe(true);
});

it("D7: callers forget an instance that closes", async () => {
  const self = await services(busy).register("pay", { url: "http://a" });
  const found = services(other).discover("pay");
  await found.ready();
  void flood();
  await self.close();
  await other.sync();
  await expect(found.call(({ url }) => url)).rejects.toThrow("none is registered");
});

it("a kept ephemeral gets its new data", async () => {
  const self = await persistentEphemeral(busy, "/self", "free");
  const { token } = self;
  void flood();
  await self.set("busy");
  expect((await other.get("/self")).data).toBe("busy");
  expect(self.token).toBe(token);
  await self.close();
});

it("live values begin later, but none fails", { tags: "full" }, async () => {
  await other.create("/value", "1");
  const stores = Array.from({ length: 120 }, (_, at) => busy.store(at === 0 ? "/value" : `/${at}`));
  const stops = stores.map((store) => store.subscribe(() => {}));
  await Promise.all(stores.map((store) => store.ready()));
  expect(stores[0]!.get()).toBe("1");
  for (const stop of stops) stop();
});

it("a client that was connected tries again until its identity has a connection left", async () => {
  const issuer = await Issuer.start();
  const identityFile = join(temporaryFolder("full"), "identity.json");
  writeFileSync(identityFile, JSON.stringify({ issuers: [issuer.settings()] }));
  const full = await startHub({ identityFile, classes: { authenticated: { connections: 1 } } });
  const auth = async (): Promise<Credential[]> => [
    { scheme: "token", credential: await issuer.token() },
  ];
  let isDown = false;
  let cut = (): void => {};
  const transport: ClientPorts["transport"] = (url, events) => {
    const socket = hostPorts.transport(url, events);
    cut = () => {
      socket.close();
      events.closed(1006, "there is no network");
    };
    if (isDown) queueMicrotask(cut);
    return socket;
  };
  const lost = await connect(full.url, { auth, ports: { ...hostPorts, transport } });
  const connectNext = (): Promise<Copse | null> => connect(full.url, { auth }).catch(() => null);
  expect(await connectNext()).toBeNull();
  isDown = true;
  cut();
  const next = await until(async () => (await connectNext()) ?? undefined);
  const refused = new Promise<string>((resolve) => {
    lost.status.subscribe(({ state, reason }) => {
      if (state === "closed" || reason?.startsWith("QUOTA_EXCEEDED")) resolve(state);
    });
  });
  isDown = false;
  expect(await refused).toBe("suspended");
  await next.close();
  await lost.connected();
  await lost.close();
  await full.destroy();
  await issuer.stop();
});

it("a lock is acquired later, and an election continues", async () => {
  void flood();
  const held = await lock(busy, "/locks/late");
  await held.close();
  void flood();
  for await (const term of election(busy, "/election")) {
    expect(term.isHeld).toBe(true);
    break;
  }
});

it("participants of a double barrier enter and leave later", async () => {
  const path = "/barriers/busy";
  const enter = (copse: Copse) => doubleBarrier(copse, path, { count: 2 });
  const waiting = enter(other);
  await expect.poll(() => other.exists(`${path}/participants`)).not.toBeNull();
  const multi = busy.multi.bind(busy);
  // Once: the next attempt has to succeed.
  const afterFlood = (...call: Parameters<typeof multi>) => {
    Object.assign(busy, { multi });
    void flood();
    return multi(...call);
  };
  Object.assign(busy, { multi: afterFlood });
  const both = await Promise.all([enter(busy), waiting]);
  void flood();
  await Promise.all(both.map((inside) => inside.leave()));
});

it("a writer becomes a reader later, and keeps its lock", async () => {
  const held = await writeLock(busy, "/locks/shared");
  void flood();
  const reading = await held.downgrade();
  expect(reading.signal.aborted).toBe(false);
  await reading.close();
});

it("a watch begins later, and reports that events may be missing", async () => {
  // The allowance refills every 20 ms, so a watch may pass behind a flood, and then has no gap.
  for (let round = 0, first = ""; first !== "resync"; round++) {
    const path = `/watched-${round}`;
    void flood();
    const events = busy.watch(path);
    // Replies are in order, so the hub has accepted or refused the watch by then.
    await Promise.allSettled([busy.exists(path)]);
    await other.create(path);
    first = (await events.next()).value.event;
    expect(["created", "resync"]).toContain(first);
    await other.delete(path);
    let last = "";
    for await ({ event: last } of events) if (last !== "created") break;
    expect(last).toBe("deleted");
  }
});
