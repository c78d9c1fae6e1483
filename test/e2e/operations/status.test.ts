/** `copse status` fails for incidents and names their cause, and passes for ordinary routines. */
// @module-tag ci

import { once } from "node:events";
import { cpSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { connect as dial } from "node:net";
import { join } from "node:path";
import { type ConnectOptions, type Copse, connect } from "@copse/client";
import { signToken } from "@copse/server";
import { afterEach, describe, expect, it, onTestFinished } from "vitest";
import { connectError, withEnoughTime } from "../../support/enough-time.ts";
import { EnsembleProcesses } from "../../support/ensemble.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { Issuer } from "../../support/issuer.ts";
import { copse, freePort, killAll, oneProcess, serve, until } from "../../support/processes.ts";
import { RawClient } from "../../support/raw-client.ts";
import { transports } from "../../support/transports.ts";
import { copseOffline, serveFolder } from "../../support/written-hub.ts";

const clients: Copse[] = [];
afterEach(async () => {
  killAll();
  for (const one of clients.splice(0)) void one.close();
});

const ignore = (): void => {};

async function client(url: string, options: ConnectOptions = {}): Promise<Copse> {
  const one = await connect(url, options);
  clients.push(one);
  return one;
}

/** @param hub a URL, or a file of settings */
async function expectStatus(hub: string, code: 0 | 1, text: RegExp): Promise<void> {
  await expect
    .poll(() => copseOffline("status", hub.startsWith("ws:") ? "--url" : "--config", hub), {
      timeout: 40_000,
      interval: 300,
    })
    .toMatchObject({ code, out: expect.stringMatching(text) });
}

/** A hub of `copse init` that also accepts visitors, and the tokens of customers. */
async function startShop() {
  const top = join(temporaryFolder("status"), "hub");
  const listen = `127.0.0.1:${await freePort()}`;
  await copseOffline("init", top, "--listen", listen);
  const [config, identity, url] = [
    join(top, "copse.json"),
    join(top, "identity.json"),
    `ws://${listen}`,
  ];
  const customers = await Issuer.start();
  onTestFinished(() => customers.stop());
  const settings = JSON.parse(readFileSync(identity, "utf8"));
  settings.issuers.push(customers.settings());
  writeFileSync(identity, JSON.stringify({ ...settings, anonymous: "follow" }));
  await serveFolder(config);
  const token = (subject: string, role = "worker", lifetimeMs = 600_000) =>
    signToken(identity, { issuer: "hub", subject, roles: [role], lifetimeMs });
  return {
    config,
    identity,
    url,
    customers,
    token,
    admin: await client(url, { token: await token("ada", "admin") }),
  };
}

async function fiveTimes(attempt: () => Promise<unknown>, code: string): Promise<void> {
  for (let count = 0; count < 5; count++) await expect(attempt()).rejects.toMatchObject({ code });
}

describe("a deleted data directory", () => {
  const damages: Record<string, (data: string) => void> = {
    deleted: (data) => rmSync(data, { recursive: true }),
    "without its log": (data) => {
      for (const name of readdirSync(data)) if (name.endsWith(".wal")) rmSync(join(data, name));
    },
    "replaced by a copy": (data) => {
      renameSync(data, `${data}.old`);
      cpSync(`${data}.old`, data, { recursive: true, filter: (file) => !file.endsWith(".sock") });
    },
  };
  for (const [name, damage] of Object.entries(damages))
    it(`${name}: a lone member stops writing, and a snapshot rescues its tree`, {
      tags: name === "deleted" ? "ci" : "full",
    }, async () => {
      const top = temporaryFolder("lost");
      const hub = await serve(join(top, "data"), await freePort());
      const writer = await client(hub.url);
      await writer.create("/count", "0");
      damage(join(top, "data"));
      const damagedAt = performance.now();
      let acknowledged = 0;
      while (
        await writer.set("/count", `${acknowledged + 1}`, { timeoutMs: 1_000 }).catch(ignore)
      ) {
        acknowledged++;
        expect(performance.now() - damagedAt).toBeLessThan(5_000);
      }
      await expectStatus(
        hub.url,
        1,
        new RegExp(
          `^error: .*data directory was deleted.*\n.*\n.*snapshot save rescue.snap --url ${hub.url}\n`,
        ),
      );
      expect((await fetch(`${hub.page}/readyz`)).status).toBe(503);
      // A write that was only slow also ends the loop.
      await expect(writer.create("/late", "", { timeoutMs: 1_000 })).rejects.toThrow();
      const [file, restored] = [join(top, "rescue.snap"), join(top, "restored")];
      expect(await copse(hub.url, "snapshot", "save", file)).toMatchObject({ code: 0 });
      hub.process.child.kill("SIGTERM");
      expect(await copseOffline("snapshot", "restore", file, "--data", restored)).toMatchObject({
        code: 0,
      });
      const reader = await client((await serve(restored, await freePort())).url);
      expect(Number((await reader.get("/count")).data)).toBeGreaterThanOrEqual(acknowledged);
      expect(await hub.process.exited).toBe(0);
    });

  it("of the leader moves its clients and the lead, and all three can still be saved", {
    tags: "full",
  }, async () => {
    const ensemble = await EnsembleProcesses.start(3);
    const [lost, other] = [await ensemble.leader(), await ensemble.follower()];
    const writer = await client(lost.url);
    // Answers come in order, so after this one the client has learned the other members' URLs.
    await writer.create("/before");
    rmSync(lost.data, { recursive: true });
    for (const { url } of [lost, other])
      await expectStatus(
        url,
        1,
        new RegExp(`Member ${lost.id} has lost its data.*\n  The other members have`),
      );
    await writer.create("/after");
    expect((await writer.stats()).member).not.toBe(lost.id);
    await until(async () => (await ensemble.leader()) !== lost);
    rmSync(ensemble.folder, { recursive: true });
    await expectStatus(other.url, 1, /snapshot save/);
    for (const one of ensemble.members) if (one !== other) await one.process.kill9();
    expect(
      await copse(
        other.url,
        "--timeout",
        "3s",
        "snapshot",
        "save",
        join(temporaryFolder("saved"), "a.snap"),
      ),
    ).toMatchObject({ code: 0 });
  });
});

for (const at of [0, 2])
  it(`names the wrong peer secret of member ${at + 1}, and its second hub`, {
    tags: "full",
  }, async () => {
    const secret = (letter: string): string[] => {
      const file = join(temporaryFolder("secret"), "secret");
      writeFileSync(file, letter.repeat(40), { mode: 0o600 });
      return ["--peer-secret-file", file];
    };
    const ensemble = await EnsembleProcesses.start(3, { flags: secret("a") });
    const [odd, { url }] = [ensemble.members[at]!, ensemble.members[1]!];
    await odd.process.kill9();
    await expectStatus(url, 1, /is down\n/);
    ensemble.flagsOf = () => secret("b");
    await ensemble.restart(odd);
    await expectStatus(
      url,
      1,
      new RegExp(`^error: Member ${odd.id} .*its secret does not match.*\n.*peerSecretFile`),
    );
    await odd.process.kill9();
    const alone = (...flags: string[]) =>
      serve(temporaryFolder("second"), odd.port, "--id", odd.id, ...secret("a"), ...flags);
    for (const transport of transports) {
      const deaf = await alone("--transport", transport);
      await expectStatus(url, 1, new RegExp(`^error: Member ${odd.id} has become a second hub`));
      await deaf.process.kill9();
    }
    const listening = await alone("--peer-listen", ensemble.peerAddress(odd.id));
    await expectStatus(odd.url, 1, /has become a second hub: .*another cluster/);
    await listening.process.kill9();
    ensemble.flagsOf = () => secret("a");
    await ensemble.restart(odd);
    await expectStatus(url, 0, /tolerates 1 failure/);
  });

it("reaches a member without free connections, which refuses other clients", async () => {
  const flags = [...EnsembleProcesses.config({ budgets: { connections: 3 } }), ...oneProcess];
  const { url, port } = await serve(
    temporaryFolder("full"),
    await freePort(),
    ...flags,
    "--transport",
    "ws",
  );
  const leaked = [await client(url), await client(url), await client(url)];
  await expect(RawClient.open(`${url}/v1`)).rejects.toThrow("503");
  await expectStatus(url, 1, /^error: All 3 connections are in use/);
  const { err } = await withEnoughTime(async (ms) => {
    const idle = Array.from({ length: 6 }, () => dial(port, "127.0.0.1").on("error", ignore));
    const result = await copseOffline("status", "--url", url, "--timeout", `${ms}`);
    for (const socket of idle) socket.destroy();
    return result;
  });
  expect(err).toContain("no free connections");
  expect(err).not.toContain("wss://");
  expect(err).toContain(`${url}/v1: `);
  await Promise.all(leaked.map((one) => one.close()));
  await expectStatus(url, 0, /1 member/);
});

if (transports.includes("uws"))
  it("reaches a full member of uws, which closes an upgrade without a key with 426", async () => {
    const flags = [
      ...EnsembleProcesses.config({ budgets: { connections: 1 } }),
      ...oneProcess,
      "--transport",
      "uws",
    ];
    const { url, port } = await serve(temporaryFolder("full"), await freePort(), ...flags);
    const socket = dial(port, "127.0.0.1");
    socket.write(
      "GET /v1 HTTP/1.1\r\nHost: localhost\r\nUpgrade: websocket\r\nConnection: upgrade\r\n\r\n",
    );
    expect(`${await once(socket, "data")}`).toMatch(/^HTTP\/1.1 426.*connection: close/is);
    await client(url);
    await expect(RawClient.open(`${url}/v1`)).rejects.toThrow("503");
    await expectStatus(url, 1, /^error: All 1 connections/);
  });

it("[I9] notes outsiders, revoked tokens and old logins, but fails for our own programs", async () => {
  const { config, identity, url, customers, token, admin } = await startShop();
  const expired = (name: string) => token(name, "worker", -1_000);
  const customer = await client(url, { token: await customers.token({ sub: "kim" }) });
  await fiveTimes(() => customer.get("/locks"), "NO_AUTH");
  const revoked = [await token("gone"), await expired("gone")];
  for (let count = 0; count < 6; count++) await client(url, { token: await token("gone") });
  await copseOffline("revoke", "gone", "--config", config);
  for (const options of [
    ...revoked.map((token) => ({ token })),
    { token: await expired("bob"), name: "inspector" },
    { token: `${await expired("forged")}x` },
  ])
    await fiveTimes(() => connect(url, options), "AUTH_FAILED");
  await expectStatus(config, 0, /^(?=.*acme:kim)(?=.*hub:gone)(?=.*hub:bob)(?!.*forged)/s);

  const ada = await token("ada", "admin");
  const whole = readFileSync(identity);
  writeFileSync(identity, "{");
  await expect
    .poll(() => copse(url, "--token", ada, "status"), { timeout: 20_000 })
    .toMatchObject({
      code: 1,
      out: expect.stringMatching(/^warning: the identity file can't be used/),
    });
  expect((await copseOffline("status", "--config", config)).err).toContain(
    "can't sign a token: identity",
  );
  writeFileSync(identity, whole);
  await expectStatus(config, 0, /No problem is confirmed/);

  await fiveTimes(async () => connect(url, { token: await expired("billing") }), "AUTH_FAILED");
  await admin.create("/owner", "", { ephemeral: true });
  await fiveTimes(() => admin.create("/owner/child"), "NO_CHILDREN_FOR_EPHEMERALS");
  await admin.create("/copse/history/typed", '{"schema":{"*":{"type":"number"}}}');
  await fiveTimes(() => admin.create("/typed/a", "[]", { parents: true }), "SCHEMA");
  await expectStatus(
    config,
    1,
    /^error: The token hub:billing .*has expired\n.*\nerror: .*NO_CHILDREN.*\n.*\nerror: .*SCHEMA/,
  );
});

it("fails once the token of a single running worker has expired", { tags: "full" }, async () => {
  const { config, url, token } = await startShop();
  await client(url, { token: await token("billing", "worker", 3_000) });
  await expectStatus(config, 1, /^error: The token hub:billing .*has expired/);
});

it("names an issuer that can't be reached, and backups that fail", { tags: "full" }, async () => {
  const { config, url, customers } = await startShop();
  const token = await customers.token();
  await customers.stop();
  await connectError(url, { token });
  await expectStatus(config, 1, /^warning: the keys of acme: fetch failed/);
  const hub = await serve(
    temporaryFolder("backups"),
    await freePort(),
    "--snapshot-every",
    "1s",
    "--snapshot-to",
    join(config, "below"),
  );
  await expectStatus(hub.url, 1, /^warning: .*scheduled snapshot can't be saved: ENOTDIR/);
});

it("notes one tab of 21 that rejects a value, but fails for all tabs, or for one worker", async () => {
  const { config, url, token, admin } = await startShop();
  const path = "/config/shop";
  await admin.set("/copse/rules", '{"version":1,"otherwise":"allow","rules":[]}');
  const { mzxid } = (await admin.create(path, "{}")).stat;
  const subscriber = async (auth: object[] = []) => {
    const raw = await RawClient.open(`${url}/v1`);
    await raw.ask({ op: "connect", readOnly: true, reports: true, auth });
    await raw.ask({ op: "subscribe", path, scope: "node" });
    return { raw, reject: () => raw.ask({ op: "report", path, mzxid, rejected: "run ”this”" }) };
  };
  const old = await subscriber();
  const tabs = await Promise.all(Array.from({ length: 20 }, () => subscriber()));
  await old.reject();
  await expectStatus(
    config,
    0,
    /^note: .* 1 of 21 .*“run "this"”\n.*\n.*subscribers \/config\/shop --config \S+copse.json\n/,
  );
  await old.raw.cut();
  const worker = await subscriber([{ scheme: "token", credential: await token("billing") }]);
  await worker.reject();
  await expectStatus(config, 1, /^error: .* 1 of 21 /);
  await worker.raw.cut();
  await Promise.all(tabs.map(({ reject }) => reject()));
  await expectStatus(config, 1, /^error: .* 20 of 20 /);
});

it("notes a deploy of 24 clients that don't close their sessions", { tags: "full" }, async () => {
  const { config, url, token } = await startShop();
  const credential = await token("web");
  for (let count = 0; count < 24; count++) {
    const old = await RawClient.open(`${url}/v1`);
    await old.ask({ op: "connect", timeout: 4_000, auth: [{ scheme: "token", credential }] });
    await client(url, { token: credential });
    await old.cut();
  }
  await expectStatus(config, 0, /^note: Over a tenth of all sessions/);
});

it("notes hand-overs and planned restarts, but fails for leaders that keep freezing", {
  tags: "full",
}, async () => {
  const ensemble = await EnsembleProcesses.start(3);
  const { url } = ensemble.members[0]!;
  for (let count = 0; count < 4; count++) await copse(url, "member", "hand-over");
  await expectStatus(url, 0, /^note: The leader has changed/);
  const restarted = ensemble.members[2]!;
  for (let count = 0; count < 4; count++) {
    await copse(url, "member", "hand-over", restarted.id);
    restarted.process.child.kill("SIGTERM");
    await restarted.process.exited;
    await ensemble.restart(restarted);
    await expectStatus(url, 0, /^note: The leader has changed/);
  }
  for (let count = 0; count < 4; count++) {
    const [leader, follower] = [await ensemble.leader(), await ensemble.follower()];
    leader.process.child.kill("SIGSTOP");
    await copse(follower.url, "create", `/${count}`);
    leader.process.child.kill("SIGCONT");
    await until(async () => (await ensemble.leader()) !== leader);
  }
  await expectStatus(url, 1, /^warning: The leader has changed/m);
});

it("asks the folder's other members if its own is down, unless a URL is given", {
  tags: "full",
}, async () => {
  const top = join(temporaryFolder("status"), "hub");
  await copseOffline("init", top, "--advertise", "wss://copse.example.com", "--members", "a,b,c");
  const address = async () => `127.0.0.1:${await freePort()}`;
  const peers = [await address(), await address(), await address()];
  const configs = ["a", "b", "c"].map((name) => join(top, name, "copse.json"));
  const advertise = `ws://${await address()}`;
  for (const [at, config] of configs.entries()) {
    const own = { advertise, listen: await address(), peerListen: peers[at] };
    const all = peers.map((peer, id) => `${id + 1}=${peer}`).join();
    writeFileSync(
      config,
      JSON.stringify({ ...JSON.parse(readFileSync(config, "utf8")), ...own, peers: all }),
    );
  }
  const [first] = await Promise.all(configs.map((config) => serveFolder(config)));
  first!.child.kill("SIGKILL");
  // The other members may have to elect a leader within this timeout.
  const status = (...flags: string[]) =>
    copseOffline("status", "--timeout", "8s", "--config", configs[0]!, ...flags);
  expect(await Promise.all([status(), status("--url", advertise)])).toMatchObject([
    { code: 1, out: expect.stringMatching(/Member 1 is down[\s\S]*does not answer/) },
    { out: "", err: expect.stringContaining("UNAVAILABLE") },
  ]);
});

it("needs no other member's settings while its own member answers", { tags: "full" }, async () => {
  const top = join(temporaryFolder("status"), "hub");
  await copseOffline("init", top, "--advertise", "wss://copse.example.com", "--members", "a,b,c");
  const hub = await serve(temporaryFolder("status"), await freePort());
  writeFileSync(join(top, "b/copse.json"), "{");
  const config = join(top, "a/copse.json");
  const settings = { ...JSON.parse(readFileSync(config, "utf8")), advertise: hub.url };
  writeFileSync(config, JSON.stringify({ ...settings, listen: `127.0.0.1:${hub.port}` }));
  const status = (timeout: string) =>
    copseOffline("status", "--config", config, "--auth", "digest:a:b", "--timeout", timeout);
  expect(await status("20s")).toMatchObject({ out: expect.stringMatching(/./), err: "" });
  await hub.process.kill9();
  expect((await status("1s")).err).toContain("UNAVAILABLE");
});
