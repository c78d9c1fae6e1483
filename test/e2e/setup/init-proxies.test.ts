/** Three members behind real nginx and Caddy, with the files that `copse init` writes. */
// @module-tag ci

import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { createConnection, createServer } from "node:net";
import { join } from "node:path";
import { json, text } from "node:stream/consumers";
import { setTimeout as pause } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { WebSocket } from "ws";
import { CertificateAuthority } from "../../support/certificates.ts";
import { startHub, temporaryFolder } from "../../support/hub.ts";
import { mayUse } from "../../support/machine.ts";
import { command, copse, freePort, killAll, Process, until } from "../../support/processes.ts";
import { proxyCommand } from "../../support/proxy-programs.ts";
import { RawClient } from "../../support/raw-client.ts";
import { sampled } from "../../support/sizes.ts";
import { forVisitors } from "../../support/visitors.ts";

const isHere = mayUse("the proxies of init", ["nginx", "nginx"], ["caddy", "caddy"]);
const { cert, key, ca: caFile } = new CertificateAuthority().sign("localhost", "localhost");
const ca = readFileSync(caFile);

function startProxy(proxy: string, top: string): Process {
  const [program, ...args] = proxyCommand(proxy, top, { cert, key, ca: caFile });
  return new Process(program!, args);
}

it.runIf(isHere).each(["nginx", "caddy"])("%s serves an ensemble under a path", async (proxy) => {
  const [top, port] = [join(temporaryFolder("proxied"), "hub"), await freePort()];
  const members = [await freePort(), await freePort()].map((one) => `127.0.0.1:${one}`);
  const url = `wss://localhost:${port}/my/copse`;
  const { out } = await copse(
    url,
    ...["init", top, "--advertise", url, "--proxy", proxy, "--members", members.join()],
    ...["--tls-cert", cert, "--tls-key", key, "--output", "json"],
  );
  const { configs } = JSON.parse(out) as { configs: string[] };
  const started = configs.map(
    (file) => new Process(process.execPath, [command, "serve", "--config", file]),
  );
  await Promise.all(started.map((member) => member.printed(/copse serves/)));
  startProxy(proxy, top);
  const statusOf = (path: string): Promise<number | undefined> =>
    new Promise((resolve) => {
      request({ host: "localhost", family: 4, port, path, ca, agent: false })
        .on("response", (answer) => resolve(answer.resume().statusCode))
        .on("error", () => resolve(undefined))
        .end();
    });
  await until(async () => (await statusOf("/my/copse/v1/znodes/config")) === 200);
  expect([301, 302]).toContain(await statusOf("/my/copse"));
  const answerTo = async (path: string, method: string): Promise<IncomingMessage> => {
    const asked = request({ host: "localhost", family: 4, port, path, method, ca, agent: false });
    return (await once(asked.end(), "response"))[0];
  };
  const bulk = await json(await answerTo("/my/copse/ofrep/v1/evaluate/flags", "POST"));
  const { eventStreams } = bulk as { eventStreams: [{ endpoint: { requestUri: string } }] };
  const events = await answerTo(eventStreams[0].endpoint.requestUri, "GET");
  expect(String(await once(events, "data"))).toContain("refetchEvaluation");
  events.destroy();
  const client = await RawClient.over(new WebSocket(`${url}/v1`, { ca, family: 4 }));
  expect(await client.ask({ op: "connect", readOnly: true })).toHaveProperty("member");
  if (proxy === "nginx")
    expect(readFileSync(join(top, "nginx.conf"), "utf8")).toContain("@any_member");
  killAll();
});

async function keepsConnections(proxy: string, waitsForIdle: boolean): Promise<void> {
  const [top, port] = [join(temporaryFolder("proxied"), "hub"), await freePort()];
  const hub = await startHub(forVisitors);
  const closers: string[] = [];
  let opened = 0;
  const counter = createServer((near) => {
    opened++;
    const far = createConnection(hub.port, "127.0.0.1");
    near.on("end", () => closers.push("proxy")).on("error", () => far.destroy());
    far.on("end", () => closers.push("hub")).on("error", () => near.destroy());
    near.pipe(far).pipe(near);
  });
  const counterPort = await freePort();
  counter.listen(counterPort, "127.0.0.1");
  onTestFinished(async () => {
    killAll();
    counter.close();
    await hub.destroy();
  });
  const url = `wss://localhost:${port}`;
  await copse(
    url,
    ...["init", top, "--advertise", url, "--proxy", proxy],
    ...["--tls-cert", cert, "--tls-key", key],
  );
  const file = join(top, proxy === "caddy" ? "Caddyfile" : "nginx.conf");
  writeFileSync(file, readFileSync(file, "utf8").replace(":7181", `:${counterPort}`));
  startProxy(proxy, top);
  const get = (headers = {}): Promise<number | undefined> =>
    new Promise((resolve) => {
      request({ host: "localhost", family: 4, port, path: "/v1/znodes/a?after=", ca, headers })
        .on("response", (answer) => resolve(answer.resume().statusCode))
        .on("error", () => resolve(undefined))
        .end();
    });
  await until(async () => (await get()) === 200);
  // An offer that the hub ignores must not spoil the connection for the next visitor.
  expect(await get({ Upgrade: "h2c", Connection: "upgrade" })).toBe(200);
  expect(await get({ Cookie: `big=${"x".repeat(10_000)}` })).toBe(200);
  for (let count = 0; count < 50; count++) expect(await get()).toBe(200);
  expect(opened).toBeLessThan(5);
  const client = await RawClient.over(new WebSocket(`${url}/v1`, { ca, family: 4 }));
  expect(await get()).toBe(200);
  if (waitsForIdle) {
    await until(async () => closers.length > 0);
    expect(closers[0], "who closes an idle connection").toBe("proxy");
  }
  expect(await client.ask({ op: "connect", readOnly: true })).toHaveProperty("member");
}

describe.runIf(isHere).each(["nginx", "caddy"])("%s", (proxy) => {
  it("keeps its connections to the hub, and still upgrades", () => keepsConnections(proxy, false));
  it("closes an idle connection before the hub does", { tags: "full" }, () =>
    keepsConnections(proxy, true),
  );
});

describe.runIf(isHere).each(sampled(["nginx", "caddy"]))("behind %s", (proxy) => {
  const top = join(temporaryFolder("proxied"), "hub");
  const members = new Map<number, Process>();
  let port = 0;
  let token = "";
  let config = "";

  /** Clients have addresses of the network that the members trust, as in a private network. */
  const via = (last: number) => ({ ca, family: 4, localAddress: `127.0.7.${last}` });

  function ask(last: number, method: string, headers: object = {}) {
    const target = { host: "localhost", port, path: "/v1/znodes/config", method, agent: false };
    const sent = request({ ...target, ...via(last), headers: { ...headers } });
    const status = new Promise<number | undefined>((resolve) => {
      sent.on("response", (response: IncomingMessage) => resolve(response.resume().statusCode));
      sent.on("error", () => resolve(undefined));
    });
    return { sent, status };
  }

  function get(last: number, headers: object = {}): Promise<number | undefined> {
    const { sent, status } = ask(last, "GET", headers);
    sent.end();
    return status;
  }

  async function open(last: number, headers: Record<string, string> = {}): Promise<RawClient> {
    const socket = new WebSocket(`wss://localhost:${port}/v1`, { ...via(last), headers });
    const client = await RawClient.over(socket);
    await client.ask({ op: "connect", readOnly: true });
    return client;
  }

  /** The member that gives a session to a new WebSocket. */
  async function memberOfSocket(): Promise<unknown> {
    const client = await RawClient.over(new WebSocket(`wss://localhost:${port}/v1`, via(1)));
    return (await client.ask({ op: "connect", auth: [{ scheme: "token", credential: token }] }))
      .member;
  }

  /** Opens a connection without a WebSocket, and returns a function that asks over it. */
  async function overHttp(): Promise<(message: object) => Promise<Record<string, unknown>>> {
    const headers: Record<string, string> = {};
    const send = (method: string, query: string, body?: string): Promise<string> =>
      new Promise((resolve, reject) => {
        const target = { host: "localhost", port, path: `/v1/http${query}`, method, agent: false };
        request({ ...target, ...via(1), headers }, (answer) => resolve(text(answer)))
          .on("error", reject)
          .end(body);
      });
    headers["Copse-Connection"] = JSON.parse(await send("POST", "")).connection;
    let id = 0;
    return async (message) => {
      await send("POST", `?n=${++id}`, JSON.stringify({ id, ...message }));
      return JSON.parse(await send("GET", `?after=${id - 1}`)).frame;
    };
  }

  beforeAll(async () => {
    port = await freePort();
    // Each member also uses the port 100 above its own.
    const ports = [await freePort(), await freePort(), await freePort()];
    const written = await copse(
      "ws://127.0.0.1:9",
      ...["init", top, "--advertise", `wss://localhost:${port}`, "--proxy", proxy],
      ...["--members", ports.map((one) => `127.0.0.1:${one}`).join(",")],
      ...["--tls-cert", cert, "--tls-key", key, "--trust-proxy", "127.0.0.0/8", "--output", "json"],
    );
    const { configs } = JSON.parse(written.out) as { configs: string[] };
    for (const [at, config] of configs.entries()) {
      const flags = ["--config", config, "--admin-listen", "127.0.0.1:0"];
      members.set(ports[at]!, new Process(process.execPath, [command, "serve", ...flags]));
    }
    config = configs[0]!;
    const create = ["token", "create", "ci", "--role", "editor", "--config", configs[0]!];
    token = (await copse("ws://127.0.0.1:9", ...create)).out.trim();
    for (const one of ports)
      await until(() =>
        fetch(`http://127.0.0.1:${one}/v1/znodes/config`).then(
          ({ ok }) => ok,
          () => false,
        ),
      );
    startProxy(proxy, top);
    await until(async () => (await get(1)) === 200);
  });
  afterAll(killAll);

  it("a write gets no 502 if the hub pauses for 3.5 s", { tags: "full" }, async () => {
    // A proxy would repeat a PUT, and so hide the closed connection.
    const post = (): Promise<number | undefined> => {
      const { sent, status } = ask(1, "POST");
      sent.end("1");
      return status;
    };
    const usual = [await post(), await post(), await post()];
    await pause(3_000);
    for (const { child } of members.values()) child.kill("SIGSTOP");
    const statuses = Promise.all([post(), post(), post()]);
    await pause(3_500);
    for (const { child } of members.values()) child.kill("SIGCONT");
    expect([await statuses, usual.includes(502)]).toEqual([usual, false]);
    await until(async () => (await get(1)) === 200);
  });

  it("no request of a visitor makes the proxy consider a member dead", async () => {
    const follower = await open(2);
    const faults: Record<string, () => Promise<unknown>> = {
      "an upload of 20 MB": () => {
        const { sent, status } = ask(1, "PUT");
        sent.end(Buffer.alloc(20_000_000));
        return status;
      },
      "an upload that breaks off": async () => {
        const headers = { Authorization: `Bearer ${token}`, "Content-Length": 900_000 };
        const { sent, status } = ask(1, "PUT", headers);
        await new Promise((resolve) => sent.write(Buffer.alloc(300_000), resolve));
        await follower.ask({ op: "sync" });
        sent.destroy();
        return status;
      },
      "a long origin": async () =>
        expect(await get(1, { Origin: `https://localhost/${"a".repeat(5_000)}` })).toBe(403),
    };
    for (const [what, fault] of Object.entries(faults))
      for (let times = 0; times < 3; times++) {
        await fault();
        expect([what, await get(1), await get(2)]).toEqual([what, 200, 200]);
      }
    expect(await follower.ask({ op: "exists", path: "/config" })).toHaveProperty("stat.czxid");
  });

  it("[A10] clients in a trusted network have their own addresses, and can't choose them", async () => {
    for (const last of [5, 6]) {
      const client = await open(last, { "X-Forwarded-For": "203.0.113.9" });
      const { identities } = await client.ask({ op: "whoami" });
      expect(identities).toEqual([{ scheme: "ip", id: `127.0.7.${last}` }]);
    }
  });

  it("[C20] the clients of a drained member reach another, with and without WebSockets", async () => {
    const usual = String(await memberOfSocket());
    const another = `ws://127.0.0.1:${[...members.keys()][Number(usual) % 3]}`;
    expect((await copse(another, "drain", usual, "--config", config)).code).toBe(0);
    const other = expect.stringMatching(`^[^${usual}]$`);
    await expect.poll(memberOfSocket, { timeout: 20_000 }).toEqual(other);
    const connect = { op: "connect", auth: [{ scheme: "token", credential: token }] };
    const write = async (): Promise<unknown> => {
      const askOverHttp = await overHttp();
      const { member } = await askOverHttp(connect);
      return {
        member,
        ...(await askOverHttp({ op: "set", path: "/config", data: "x".repeat(500_000) })),
      };
    };
    await expect
      .poll(write, { timeout: 20_000 })
      .toMatchObject({ member: other, stat: { dataLength: 500_000 } });
    expect(await get(1)).toBe(200);
    await copse(another, "drain", usual, "--off", "--config", config);
    await expect.poll(memberOfSocket, { timeout: 20_000 }).toBe(usual);
  });

  it("[C20] so do those of a member that can't reach its peers", async () => {
    const usual = String(await memberOfSocket());
    const own = [...members.keys()][Number(usual) - 1]!;
    const words = members.get(own)!.child.spawnargs.slice(1);
    const restart = async (...flags: string[]): Promise<void> => {
      await members.get(own)!.kill9();
      members.set(own, new Process(process.execPath, [...words, ...flags]));
      await members.get(own)!.printed(/copse serves/);
    };
    writeFileSync(join(top, "other-secret"), "no other member has this secret");
    await restart("--peer-secret-file", join(top, "other-secret"));
    await until(async () => (await copse(`ws://127.0.0.1:${own}`, "member", "list")).code === 0);
    const other = expect.stringMatching(`^[^${usual}]$`);
    await expect.poll(memberOfSocket, { timeout: 20_000 }).toEqual(other);
    const reader = async (): Promise<unknown> =>
      (await (await overHttp())({ op: "connect", readOnly: true }))["member"];
    await expect.poll(reader, { timeout: 20_000 }).toEqual(other);
    await restart();
    await expect.poll(memberOfSocket, { timeout: 20_000 }).toBe(usual);
  });

  it("the clients of a dead member reach another", async () => {
    const client = await open(1);
    const { member } = client.received[0]!;
    await [...members.values()][Number(member) - 1]!.kill9();
    await client.closed;
    await until(async () => (await get(1)) === 200);
  });

  it("[C20] without a majority, readers still reach the last member", async () => {
    await [...members.values()].find(({ child }) => child.signalCode === null)!.kill9();
    await expect
      .poll(async () => (await open(1)).received[0], { timeout: 20_000 })
      .toMatchObject({ stale: true });
    expect(await (await overHttp())({ op: "connect", readOnly: true })).toMatchObject({
      stale: true,
    });
  });
});
