/** A server's read is current or fails, and no call of a request handler waits in silence. */
import { type ClientPorts, type ConnectOptions, defineNode, open } from "@copse/client";
import { openReader } from "@copse/client/reader";
import { liveValues } from "@copse/client/server";
import { barrier } from "@copse/recipes/barrier";
import { runCoordinator } from "@copse/recipes/cron";
import { lead, observeLeader } from "@copse/recipes/election";
import { lock, lockHolder, withLock } from "@copse/recipes/lock";
import { presence } from "@copse/recipes/presence";
import { reservations } from "@copse/recipes/reservations";
import { rollout } from "@copse/recipes/rollout";
import { workQueue } from "@copse/recipes/work-queue";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { z } from "zod";
import { pathsIn } from "../../support/worker-clients.ts";
import { Rig, url } from "../under-failure/rig.ts";

const Settings = defineNode(
  "/tenants/a",
  z.object({ login: z.object({ require2fa: z.boolean() }) }),
);
const onError = (): void => {};

async function server() {
  const start = () => ({ works: async () => true, close: async () => {} });
  const rig = new Rig({ name: "bare", start }, { members: 1 });
  await rig.prepare();
  const { hub, admin, token } = rig;
  await admin.create(Settings.path, '{"login":{"require2fa":false}}', { parents: true });
  const ports = admin.clock as ClientPorts;
  const client = (options: ConnectOptions = {}) => {
    const copse = open(url, { ports, token, ...options });
    onTestFinished(() => hub.until(copse.close()));
    return copse;
  };
  const revoke = async () => {
    await admin.revoke("token sim:app", { before: rig.wall + 1 });
    await hub.advance(3_000);
  };
  return { hub, admin, ports, token, client, revoke };
}

describe("`liveValues.read` without `initial`", () => {
  it("rejects an invalid value, and names its field; with `initial` it has the last good one", async () => {
    const { hub, admin, ports } = await server();
    await using values = liveValues(url, { ports, onError });
    const { value } = await hub.until(values.read(Settings));
    await admin.set(Settings.path, '{"login":{"require2fa":"yes"}}');
    await hub.advance(100);
    await expect(values.read(Settings)).rejects.toThrow(/^SCHEMA: login\.require2fa: /);
    const initial = { login: { require2fa: true } };
    expect((await values.read(Settings, { initial })).value).toEqual(value);
  });

  it("rejects after its token is revoked, but not in an outage", async () => {
    const { hub, admin, ports, token, revoke } = await server();
    await admin.setAcl(Settings.path, [{ scheme: "token", id: "sim:app", perms: ["read"] }]);
    const values = liveValues(url, { ports, token, onError });
    const { value } = await hub.until(values.read(Settings));
    hub.kill("1");
    await hub.advance(5_000);
    expect((await values.read(Settings)).value).toEqual(value);
    hub.start("1");
    await hub.advance(30_000);
    await revoke();
    await expect(hub.until(values.read(Settings))).rejects.toThrow(/^(NO_AUTH|AUTH_FAILED)/);
    await hub.until(values.close());
  });
});

it("1 500 reads at once get their values, also if a request closes the shared object", {
  tags: "ci",
}, async () => {
  const { hub, admin, ports } = await server();
  const paths = Array.from({ length: 1_500 }, (_, at) => `/tenants/${at}`);
  await admin.multi(paths.map((path) => ({ op: "create", path, data: path }) as const));
  const values = liveValues(url, { ports });
  const reads = Promise.all(paths.map((path) => values.read(path, { initial: "default" })));
  const disposed = values[Symbol.asyncDispose]();
  expect((await hub.until(reads)).map(({ value }) => value)).toEqual(paths);
  await hub.until(disposed);
});

it("a reader closes at the end of `await using`", async () => {
  const { ports } = await server();
  const reader = openReader(url, { ports });
  {
    await using _same = reader;
  }
  expect(reader.status.get().state).toBe("closed");
});

describe("a store that was awaited without a listener", () => {
  async function afterOthers(pathOf: (at: number) => string) {
    const { hub, admin, client } = await server();
    const copse = client();
    await admin.create("/switch", "on");
    const store = copse.store("/switch");
    await hub.until(store.ready());
    for (let at = 0; at < 300; at++) await hub.until(copse.store(pathOf(at)).ready());
    await admin.set("/switch", "off");
    await hub.advance(100);
    return { hub, store };
  }

  it.each([
    ["its own path", () => "/switch"],
    ["a few other paths", (at: number) => `/other/${at % 20}`],
  ])("is current after 300 others of %s", async (_, pathOf) => {
    expect((await afterOthers(pathOf)).store.get()).toBe("off");
  });

  it("throws after 300 other paths, until it has the current value", async () => {
    const { hub, store } = await afterOthers((at) => `/other/${at}`);
    expect(store.get).toThrow(/^OVERLOADED/);
    expect(store.get).toThrow(/^OVERLOADED/);
    await hub.until(store.ready());
    expect(store.get()).toBe("off");
  });

  it.each([
    ["paths", (at: number) => `/other/${at}`],
    ["stores of its path", () => "/switch"],
  ])("is current if 300 %s were awaited before its answer", async (_, pathOf) => {
    const { hub, admin, client } = await server();
    const copse = client();
    await admin.create("/switch", "on");
    const store = copse.store("/switch", { initial: "default" });
    const all = [store, ...Array.from({ length: 300 }, (_, at) => copse.store(pathOf(at)))];
    const answers = Promise.all(all.map((one) => one.ready()));
    expect(store.get()).toBe("default");
    await hub.until(answers);
    await admin.set("/switch", "off");
    await hub.advance(100);
    expect(all.map((one) => one.get())[0]).toBe("off");
  });

  it("throws if it had a listener during 300 other paths, and has lost it", async () => {
    const { hub, admin, client } = await server();
    const copse = client();
    const store = copse.store("/switch");
    await hub.until(store.ready());
    const stop = store.subscribe(() => {});
    for (let at = 0; at < 300; at++) await hub.until(copse.store(`/other/${at}`).ready());
    await admin.create("/switch", "on");
    await hub.advance(100);
    stop();
    await admin.set("/switch", "off");
    await hub.advance(100);
    expect(store.get).toThrow(/^OVERLOADED/);
  });
});

type Client = ReturnType<typeof open>;
const calls: [string, (copse: Client) => Promise<unknown>][] = [
  ["get", (copse) => copse.get("/tenants")],
  ["update", (copse) => copse.update("/count", () => "1")],
  ["put", (copse) => workQueue(copse, "/q").put("job")],
  ["lockHolder", (copse) => lockHolder(copse, "/lock")],
  ["release", (copse) => reservations(copse, "/seats").release("12A", { owner: "ann" })],
];
const waits: typeof calls = [
  ["withLock", (copse) => withLock(copse, "/lock", async () => {})],
  ["take", (copse) => workQueue(copse, "/q").take()],
];
const otherWaits: typeof calls = [
  ["a barrier", (copse) => barrier(copse, "/gate").passed()],
  ["an observer of an election", (copse) => observeLeader(copse, "/leader").next()],
  ["a run of node-cron", (copse) => runCoordinator(copse, "/runs").shouldRun("now", 30_000)],
];

const scripts: typeof calls = [...calls, ...waits, ["a rollout", (copse) => rollout(copse, [])]];

describe("a fixed token", () => {
  it.each(scripts)("that is mistyped fails %s within seconds", async (_, call) => {
    const { hub, client } = await server();
    const failed = call(client({ token: "mistyped" })).catch(({ code }) => code);
    await hub.advance(3_000);
    expect(await Promise.race([failed, "waits"])).toBe("AUTH_FAILED");
  });

  it.each([...calls, ...waits, ...otherWaits])(
    "that is revoked fails %s at once",
    async (_, call) => {
      const { hub, client, revoke } = await server();
      const copse = client();
      await hub.until(copse.connected());
      await revoke();
      const failed = call(copse).catch(({ code }) => code);
      await hub.advance(1);
      expect(await Promise.race([failed, "waits"])).toBe("AUTH_FAILED");
    },
  );

  it.each(waits)("that is revoked fails %s that waits already", async (_, call) => {
    const { hub, admin, client, revoke } = await server();
    await hub.until(lock(admin, "/lock"));
    const failed = call(client()).catch(({ code }) => code);
    await hub.advance(1_000);
    await revoke();
    expect(await Promise.race([failed, "waits"])).toMatch(/AUTH_FAILED|SESSION_EXPIRED/);
  });

  it("that is revoked for a while is reported once by a worker and a leader, which go on", async () => {
    const { hub, admin, client, revoke } = await server();
    const copse = client();
    const [work, term, ofWorker, ofLeader] = [vi.fn(), vi.fn(), vi.fn(), vi.fn()];
    const worker = workQueue(copse, "/q").work(work, { onError: ofWorker });
    const ended = (signal: AbortSignal) =>
      new Promise((end) => signal.addEventListener("abort", end));
    const leader = lead(copse, "/leader", { onError: ofLeader }, ({ signal }) =>
      ended(term() ?? signal),
    );
    await hub.advance(1_000);
    await revoke();
    await hub.advance(60_000);
    for (const reports of [ofWorker, ofLeader])
      expect(reports.mock.calls.filter(([{ code }]) => code === "AUTH_FAILED")).toHaveLength(1);
    await admin.revoke("token sim:app", { before: 0 });
    await workQueue(admin, "/q").put("job");
    await hub.advance(60_000);
    expect(work).toHaveBeenCalledTimes(1);
    expect(term).toHaveBeenCalledTimes(2);
    await hub.until(Promise.all([worker.close(), leader.close()]));
  });
});

describe("callTimeoutMs", () => {
  it.each(calls)("limits %s while the hub is down", async (_, call) => {
    const { hub, client } = await server();
    const copse = client({ callTimeoutMs: 500 });
    await hub.until(copse.connected());
    hub.kill("1");
    const failed = call(copse).catch(({ code }) => code);
    await hub.advance(600);
    expect(await Promise.race([failed, "waits"])).toBe("TIMEOUT");
  });

  it.each(otherWaits)("doesn't end the wait of %s", async (_, call) => {
    const { hub, client } = await server();
    const copse = client({ callTimeoutMs: 500 });
    await hub.until(copse.connected());
    hub.kill("1");
    const outcome = call(copse).then(
      () => "done",
      ({ code }) => code,
    );
    await hub.advance(3_000);
    hub.start("1");
    expect(await hub.until(outcome)).toBe("done");
  });

  it("loses no change of a kept znode in a short outage", async () => {
    const { hub, admin, client } = await server();
    const room = await hub.until(
      presence(client({ callTimeoutMs: 500 }), "/room", { user: "old" }),
    );
    hub.kill("1");
    await hub.advance(100);
    const changed = room.update("new");
    await hub.advance(3_000);
    hub.start("1");
    await hub.until(changed);
    await hub.advance(10_000);
    const { children } = await hub.until(admin.children("/room"));
    expect((await hub.until(admin.get(`/room/${children[0]}`))).data).toContain("new");
    await hub.until(room.close());
  });

  it("gives way to a call's own limit, and leaves no lock or job behind in a short outage", async () => {
    const { hub, admin, client } = await server();
    const copse = client({ callTimeoutMs: 500 });
    await workQueue(admin, "/q").put("job");
    const [held, job] = await hub.until(
      Promise.all([lock(copse, "/held"), workQueue(copse, "/q").take()]),
    );
    hub.kill("1");
    const all = Promise.all([
      held.close(),
      job.done(),
      withLock(copse, "/next", async () => {}),
      copse.get("/tenants", { timeoutMs: 60_000 }),
    ]);
    await hub.advance(3_000);
    hub.start("1");
    await hub.until(all);
    expect(pathsIn(hub).filter((path) => /lock-|job-/.test(path))).toEqual([]);
  });
});
