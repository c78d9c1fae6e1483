/** How long side pings keep a session and its connection (SPEC.md, S18). */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { WebSocket } from "ws";
import { startHub, temporaryFolder } from "../support/hub.ts";
import { Issuer } from "../support/issuer.ts";
import { until } from "../support/processes.ts";
import { RawClient } from "../support/raw-client.ts";

async function closeCodeOf(url: string, client: RawClient): Promise<number> {
  const side = await RawClient.open(url);
  await side.ask({ op: "ping", session: client.session["session"] });
  return (await side.closed).code;
}

async function withWorker() {
  const issuer = await Issuer.start();
  const identityFile = join(temporaryFolder("identity"), "identity.json");
  const settings = { issuers: [issuer.settings()], admins: ["token acme:root"] };
  writeFileSync(identityFile, JSON.stringify(settings));
  const { now } = Date;
  let aheadMs = 0;
  const clock = vi.spyOn(Date, "now").mockImplementation(() => now() + aheadMs);
  const hub = await startHub({ identityFile });
  onTestFinished(async () => {
    await Promise.all([hub.destroy(), issuer.stop()]);
    clock.mockRestore();
  });
  const login = async (sub: string, expiresIn: number, more = {}) => {
    const credential = await issuer.token({ sub, expiresIn, issuedAgo: 10 });
    return RawClient.connect(hub.url, { auth: [{ scheme: "token", credential }], ...more });
  };
  const [worker, root] = [await login("worker", 600), await login("root", 3_600)];
  const { session } = worker.session;
  const pass = (seconds: number) => (aheadMs += seconds * 1_000);
  return {
    pass,
    ping: () => closeCodeOf(hub.url, worker),
    renew: () => login("worker", 3_600, { session }),
    revoke: (sessions: string) =>
      root.ask({ op: "revoke", identity: "token acme:worker", sessions }),
    expired: async () => {
      pass(600);
      await until(async () => hub.member.tree.sessions.get(session.id)!.held.all.length === 0);
    },
    retired: async () => {
      writeFileSync(identityFile, "{}");
      await worker.closed;
    },
  };
}

it.each(["expired", "retired"] as const)(
  "[S18] for five minutes after its token has %s",
  { tags: "ci" },
  async (how) => {
    const worker = await withWorker();
    await worker[how]();
    worker.pass(270);
    expect(await worker.ping()).toBe(1000);
    worker.pass(31);
    expect(await worker.ping()).toBe(4401);
  },
);

it("[S18] without a limit once it has renewed its token", { tags: "ci" }, async () => {
  const { expired, renew, pass, ping } = await withWorker();
  await expired();
  await renew();
  pass(400);
  expect(await ping()).toBe(1000);
});

it.each([
  { sessions: "end", hasExpired: false, code: 4410 },
  { sessions: "keep", hasExpired: false, code: 4401 },
  { sessions: "end", hasExpired: true, code: 4401 },
])("[S18] never after a revocation: %o", async ({ sessions, hasExpired, code }) => {
  const { expired, revoke, ping } = await withWorker();
  if (hasExpired) await expired();
  await revoke(sessions);
  expect(await ping()).toBe(code);
});

it("[S18] [S9] also on a hub for development, after a block has cost the connection", {
  tags: "ci",
}, async () => {
  const hub = await startHub({ lostSessionMs: 750 });
  onTestFinished(() => hub.destroy());
  const [blocked, killed] = [await RawClient.connect(hub.url), await RawClient.connect(hub.url)];
  await closeCodeOf(hub.url, blocked);
  await blocked.cut();
  await killed.cut();
  await until(async () => hub.member.tree.sessions.get(killed.session["session"].id) === undefined);
  expect(await closeCodeOf(hub.url, blocked)).toBe(1000);
});

it("[S18] for five minutes again when the renewed token expires", { tags: "ci" }, async () => {
  const { expired, renew, pass, ping } = await withWorker();
  await expired();
  await renew();
  pass(3_000);
  await expired();
  expect(await ping()).toBe(1000);
});

it("[S18] not again when a retired token expires", { tags: "ci" }, async () => {
  const { retired, expired, ping } = await withWorker();
  await retired();
  await expired();
  expect(await ping()).toBe(4401);
});

it("[C15] [S18] they keep their session's silent connection open, unless the secret is wrong", {
  tags: "ci",
}, async () => {
  const hub = await startHub({ silenceMs: 2_000 });
  onTestFinished(() => hub.destroy());
  const silent = async () => {
    const client = await RawClient.over(new WebSocket(hub.url, { autoPong: false }));
    return { client, session: (await client.ask({ op: "connect" }))["session"] };
  };
  const [kept, guessed] = [await silent(), await silent()];
  let isClosed = false;
  void guessed.client.closed.then(() => (isClosed = true));
  await until(async () => {
    for (const session of [kept.session, { ...guessed.session, secret: kept.session.secret }])
      await (await RawClient.open(hub.url)).ask({ op: "ping", session });
    return isClosed;
  });
  expect(await kept.client.ask({ op: "ping" })).not.toHaveProperty("error");
  expect((await kept.client.closed).code).toBe(1006);
});

it("[C15] [L23] they keep a waiter's connection only if it also holds a lock", {
  tags: "ci",
  timeout: 20_000,
}, async () => {
  const hub = await startHub({ silenceMs: 2_000 });
  onTestFinished(() => hub.destroy());
  const joining = async (...locks: string[]) => {
    const client = await RawClient.over(new WebSocket(hub.url, { autoPong: false }));
    const { session } = await client.ask({ op: "connect" });
    for (const lock of locks)
      await client.ask({ op: "acquire", path: `${lock}/lock-`, requeue: true });
    return { client, session };
  };
  const holders = [await joining("/a"), await joining("/a", "/b")];
  const waiter = await joining("/a");
  let isClosed = false;
  void waiter.client.closed.then(() => (isClosed = true));
  await until(async () => {
    for (const { session } of [...holders, waiter])
      await (await RawClient.open(hub.url)).ask({ op: "ping", session });
    return isClosed;
  });
  for (const { client } of holders)
    expect(await client.ask({ op: "ping" })).not.toHaveProperty("error");
});
