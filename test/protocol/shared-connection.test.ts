/** Several clients on one connection see the same as clients with their own. */
import { type ClientPorts, type ConnectOptions, connect } from "@copse/client";
import { testEnsemble } from "@copse/testing";
import { expect, it, onTestFinished } from "vitest";
import { aloneCode, Relay, type Seat } from "../../packages/client/src/tabs/relay.ts";
import { hostPorts } from "../../packages/client/src/transport/host-ports.ts";
import type { Transport } from "../../packages/client/src/transport/transport.ts";
import { metric } from "../support/ensemble.ts";
import { startHub } from "../support/hub.ts";
import { until } from "../support/processes.ts";
import { Sharing } from "../support/sharing.ts";

const clients = 8;
const rounds = 60;
const folders = ["/a", "/b"];

/** A followed path and the received changes. */
interface Following {
  readonly path: string;
  znodes: ReadonlyMap<string, { readonly data: string | null }>;
  zxid: number;
  readonly stop: () => void;
}

it("clients see the same, while others come and go, the relay changes, and the tree is written", {
  tags: "ci",
}, async () => {
  const hub = await startHub();
  const writer = await connect(hub.url);
  // A state over one mebibyte is sent in pieces.
  for (const folder of folders) {
    await writer.create(folder, null);
    for (let at = 0; at < 30; at++)
      await writer.create(`${folder}/${at}`, `${at} `.padEnd(50_000, "x"));
  }
  const sharing = new Sharing();
  const ports = { ...hostPorts, transport: sharing.transport };
  const all = await Promise.all(
    Array.from({ length: clients }, () => connect(hub.url, { readOnly: true, ports })),
  );
  expect(await metric(hub.port, "copse_connections")).toBe(2);

  const followed = new Set<Following>();
  const mistakes: string[] = [];
  const follow = (client: (typeof all)[number], path: string): void => {
    const following: Following = {
      path,
      znodes: new Map(),
      zxid: 0,
      stop: client.observe(
        path,
        { scope: "tree" },
        {
          state: (znodes, zxid) => {
            following.znodes = znodes;
            following.zxid = zxid;
          },
          changes: (_, zxid) => {
            if (zxid <= following.zxid) mistakes.push(`${zxid} after ${following.zxid}`);
            following.zxid = zxid;
          },
          failed: (error) => mistakes.push(error.message),
        },
      ),
    };
    followed.add(following);
  };
  for (let round = 0; round < rounds; round++) {
    follow(all[round % clients]!, folders[round % 2]!);
    if (round % 3 === 2) {
      const [oldest] = followed;
      oldest!.stop();
      followed.delete(oldest!);
    }
    if (round % 15 === 14) sharing.replace();
    for (const folder of folders) {
      await writer.set(`${folder}/${round % 30}`, `round ${round}`);
      await writer.create(`${folder}/new-${round}`, `${round}`);
    }
  }
  const truth = async (path: string): Promise<string> => {
    const { children } = await writer.children(path);
    const found = await Promise.all(
      children.map(async (name) => [name, (await writer.get(`${path}/${name}`)).data]),
    );
    return JSON.stringify(found.sort());
  };
  for (const following of followed) {
    const expected = await truth(following.path);
    const seen = (): string =>
      JSON.stringify(
        [...following.znodes]
          .filter(([path]) => path !== following.path)
          .map(([path, { data }]) => [path.slice(following.path.length + 1), data])
          .sort(),
      );
    await until(async () => seen() === expected);
  }
  expect(mistakes).toEqual([]);
  // In the end, each path has one subscription.
  await until(async () => (await metric(hub.port, "copse_subscriptions")) === folders.length);
  for (const following of followed) following.stop();
  await until(async () => (await metric(hub.port, "copse_subscriptions")) === 0);

  await expect(all[0]!.get("/missing")).rejects.toMatchObject({ code: "NO_NODE" });
  await expect(all[0]!.create("/written", null)).rejects.toMatchObject({ code: "READ_ONLY" });
  await all[0]!.close();
  expect((await all[1]!.get("/a/0", { linearizable: true })).data).toBe("round 30");
  for (const client of all) await client.close();
  await until(async () => (await metric(hub.port, "copse_connections")) === 1);
  await writer.close();
  await hub.destroy();
});

it("the connection opens again after a client has waited in vain", () => {
  let opened = 0;
  const hanging: Transport = () => {
    opened++;
    return { send: () => {}, close: () => {} };
  };
  const relay = new Relay(hanging, () => {});
  const closed: string[] = [];
  const seat = (id: string): Seat => ({ id, close: () => closed.push(id) });
  const [first, second] = [seat("first"), seat("second")];
  relay.join(first, "ws://hub");
  relay.join(second, "ws://hub");
  relay.leave(first);
  expect([opened, closed]).toEqual([1, ["second"]]);
  relay.join(second, "ws://hub");
  expect(opened).toBe(2);
});

it("a value that is followed again before its first answer stays live", async () => {
  const hub = await startHub();
  const writer = await connect(hub.url);
  await writer.create("/again", "0");
  const sharing = new Sharing();
  const ports = { ...hostPorts, transport: sharing.transport };
  const [one, other] = await Promise.all([
    connect(hub.url, { readOnly: true, ports }),
    connect(hub.url, { readOnly: true, ports }),
  ]);
  // React's strict mode mounts each component twice.
  const stores = [one, one, other].map((client) => client.store("/again"));
  const seen = stores.map((): string[] => []);
  const stops = stores.map((store, at) => {
    store.subscribe(() => {})();
    return store.subscribe((value) => void seen[at]!.push(value));
  });
  await Promise.all(stores.map((store) => store.ready()));
  for (const value of ["1", "2", "3"]) {
    await writer.set("/again", value);
    await expect.poll(() => stores.map((store) => store.get())).toEqual([value, value, value]);
  }
  expect(seen).toEqual(stores.map(() => ["", "0", "1", "2", "3"]));
  for (const stop of stops) stop();
  await until(async () => (await metric(hub.port, "copse_subscriptions")) === 0);
  for (const client of [one, other, writer]) await client.close();
  await hub.destroy();
});

it("a brief and a whole subscription of one path both get their changes", async () => {
  const hub = await startHub();
  const writer = await connect(hub.url);
  const ports = { ...hostPorts, transport: new Sharing().transport };
  const tab = await connect(hub.url, { readOnly: true, ports });
  onTestFinished(async () => {
    await Promise.all([writer.close(), tab.close()]);
    await hub.destroy();
  });
  const heard: unknown[] = [];
  for (const [at, brief] of [true, false].entries())
    await new Promise((state, failed) =>
      tab.observe(
        "/a",
        { data: false, brief },
        { state, failed, changes: ([change]) => (heard[at] = change!.stat!.mzxid) },
      ),
    );
  const { stat } = await writer.create("/a");
  await tab.sync();
  expect(heard).toEqual([0, stat.mzxid]);
});

it("a later tab isn't stale once the member has its quorum again", async () => {
  const hub = await testEnsemble({ members: 3 });
  onTestFinished(() => hub.close());
  const simulated = (await hub.connect()).clock as ClientPorts;
  const sharing = new Sharing();
  sharing.toHub = simulated.transport;
  const options = { readOnly: true, ports: { ...simulated, transport: sharing.transport } };
  const isNewTabStale = async () =>
    (await hub.until(connect("ws://member-1", options))).status.get().isStale;
  hub.partition(["1"], ["2"], ["3"]);
  await hub.advance(15_000);
  expect(await isNewTabStale()).toBe(true);
  hub.heal();
  await hub.advance(8_000);
  expect(await isNewTabStale()).toBeUndefined();
});

async function simulatedTabs() {
  const hub = await testEnsemble();
  onTestFinished(() => hub.close());
  const writer = await hub.connect();
  const simulated = writer.clock as ClientPorts;
  const sharing = new Sharing();
  sharing.toHub = simulated.transport;
  const ports = { ...simulated, transport: sharing.transport };
  const openTab = (options: ConnectOptions = {}) =>
    hub.until(connect("ws://member-1", { ...options, readOnly: true, ports }));
  return { hub, writer, sharing, openTab };
}

it("all tabs notice a new cluster with lower zxids", async () => {
  const { hub, writer, openTab } = await simulatedTabs();
  for (let at = 0; at < 20; at++) await writer.create(`/${at}`);
  const tabs = [];
  for (const allowClusterChange of [true, true, false])
    tabs.push(await openTab({ allowClusterChange }));
  hub.restart({ wiped: true });
  await hub.advance(60_000);
  expect(tabs.map(({ state }) => state)).toEqual(["connected", "connected", "closed"]);
});

it("tabs replace a connection that is silent, and keep it when a tab closes", async () => {
  const { hub, sharing, openTab } = await simulatedTabs();
  const { toHub } = sharing;
  let [dials, silent] = [0, 0];
  sharing.toHub = (url, events) => {
    const own = ++dials;
    const received = (text: string) => own !== silent && events.received(text);
    const socket = toHub(url, { ...events, received, closed: () => {} });
    return { ...socket, send: (text) => own !== silent && socket.send(text) };
  };
  const tabs = [];
  for (let at = 0; at < 3; at++) {
    tabs.push(await openTab());
    await hub.advance(1_300);
  }
  for (const tab of tabs.splice(0, 2)) await tab.close();
  expect(dials).toBe(1);
  // The timers of a frozen tab don't run.
  const frozen = { ...hostPorts, transport: sharing.transport, after: () => () => {} };
  await hub.until(connect("ws://member-1", { readOnly: true, ports: frozen }));
  silent = 1;
  await hub.advance(60_000);
  expect(tabs.map(({ state }) => state)).toEqual(tabs.map(() => "connected"));
});

it("a tab that is ahead of the member keeps no connection open", async () => {
  const { hub, sharing, openTab } = await simulatedTabs();
  const tab = await openTab();
  const cluster = (await tab.stats()).cluster;
  const ignore = (): void => {};
  const code = new Promise((closed) =>
    sharing
      .transport("ws://member-1/v1", { opened: ignore, received: ignore, closed })
      .send(JSON.stringify({ id: 1, op: "connect", cluster, lastZxid: 1e9 })),
  );
  expect([await hub.until(code), tab.state]).toEqual([4503, "connected"]);
  await tab.close();
  const { connections } = hub;
  await openTab();
  expect(hub.connections).toBe(connections + 1);
});

it("a new tab has its identity after the logout of another tab", async () => {
  const { hub, writer, openTab } = await simulatedTabs();
  const acl = [{ scheme: "token", id: "sim:ann", perms: ["read"] }] as const;
  await writer.create("/ann", "private", { acl });
  const token = JSON.stringify({ sub: "ann", iat: 1e12, exp: 2e12 });
  const first = await openTab({ token });
  await hub.until(first.logout());
  await expect(first.get("/ann")).rejects.toMatchObject({ code: "NO_AUTH" });
  expect((await (await openTab({ token })).get("/ann")).data).toBe("private");
});

it.each(["a new tab", "a login"])(
  "a tab that has logged out gains nothing from %s",
  async (way) => {
    const { hub, writer, sharing, openTab } = await simulatedTabs();
    const acl = [{ scheme: "token", id: "sim:ann", perms: ["read"] }] as const;
    await writer.create("/ann", "private", { acl });
    const token = JSON.stringify({ sub: "ann", iat: 1e12, exp: 2e12 });
    let isAlone = false;
    const transport: Transport = (url, events) =>
      (isAlone ? sharing.toHub : sharing.transport)(url, {
        ...events,
        closed: (code, reason) => {
          isAlone ||= code === aloneCode;
          events.closed(code, reason);
        },
      });
    const ports = { ...(writer.clock as ClientPorts), transport };
    const leaving = await hub.until(connect("ws://member-1", { token, readOnly: true, ports }));
    let other = await openTab({ token });
    await hub.until(leaving.logout());
    if (way === "a new tab") other = await openTab({ token });
    else await hub.until(other.auth({ scheme: "token", credential: token }));
    await hub.advance(10_000);
    expect((await other.get("/ann")).data).toBe("private");
    await expect(leaving.get("/ann")).rejects.toMatchObject({ code: "NO_AUTH" });
  },
);

it("[U9] a tab that shares a resumed subscription keeps its value at the first rules", async () => {
  const { hub, writer, openTab } = await simulatedTabs();
  await writer.create("/title", "value");
  const follow = async () => {
    const store = (await openTab()).store("/title");
    store.subscribe(() => {});
    await hub.advance(100);
    return store;
  };
  const first = await follow();
  hub.dropConnections();
  await hub.advance(5_000);
  const second = await follow();
  await writer.create("/copse/rules", '{"version":1,"otherwise":"allow","rules":[]}');
  await hub.advance(100);
  expect([first.get(), second.get()]).toEqual(["value", "value"]);
});

it("[A20] no tab names a user whose token was revoked", async () => {
  const { hub, writer, openTab } = await simulatedTabs();
  const token = JSON.stringify({ sub: "ann", iat: 1e12, exp: 2e12 });
  const first = await openTab({ token });
  await writer.revoke("token sim:ann", { before: 1e12 + 1 });
  await hub.advance(100);
  for (const tab of [first, await openTab({ token })])
    expect([tab.state, tab.identities.get()]).toEqual(["connected", []]);
});
