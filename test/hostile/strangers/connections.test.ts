/**
 * Each address has limits of its own, also behind a trusted proxy.
 *
 * The hubs trust a proxy at 127.0.0.1, so that a test can use any address.
 */
// @module-tag ci

import { connect as dial } from "node:net";
import { hashPassword } from "@copse/server";
import { afterEach, describe, expect, it } from "vitest";
import { WebSocket } from "ws";
import { EnsembleProcesses, metric } from "../../support/ensemble.ts";
import {
  type Hub,
  nativeUws,
  openIdentityFile,
  startHub,
  temporaryFolder,
} from "../../support/hub.ts";
import { command, freePort, killAll, Process, serve } from "../../support/processes.ts";
import { type Message, RawClient } from "../../support/raw-client.ts";
import { frame, upgraded } from "../../support/raw-socket.ts";
import { transports } from "../../support/transports.ts";

const hubs: Hub[] = [];
afterEach(async () => {
  killAll();
  for (const hub of hubs.splice(0)) await hub.destroy();
});

async function behindProxy(settings: Parameters<typeof startHub>[0] = {}): Promise<Hub> {
  const hub = await startHub({ trustProxy: ["127.0.0.1"], anonymous: "session", ...settings });
  hubs.push(hub);
  return hub;
}

const from = (address: string): { headers: Record<string, string> } => ({
  headers: { "X-Forwarded-For": address },
});

async function connectFrom(hub: Hub, address: string, members: Message = {}): Promise<RawClient> {
  const client = await RawClient.open(hub.url, from(address));
  client.session = await client.ask({ op: "connect", ...members });
  return client;
}

const figures = async (hub: Hub): Promise<string> => (await fetch(`${hub.page}/metrics`)).text();

describe("an address", () => {
  it("[C13] has a limited number of connections, and others have their own", async () => {
    const hub = await behindProxy({ budgets: { connectionsPerAddress: 3 } });
    const clients = [];
    for (let at = 0; at < 3; at++) clients.push(await connectFrom(hub, "192.0.2.1"));
    await expect(connectFrom(hub, "192.0.2.1")).rejects.toThrow("429");
    await connectFrom(hub, "192.0.2.2");
    expect(await figures(hub)).toContain(
      'copse_upgrades_refused_total{reason="connectionsPerAddress"} 1',
    );
    await clients[0]!.cut();
    await expect
      .poll(() =>
        connectFrom(hub, "192.0.2.1").then(
          () => "in",
          () => "out",
        ),
      )
      .toBe("in");
    // One host may have a whole IPv6 network.
    for (let at = 0; at < 3; at++) await connectFrom(hub, `[2001:db8:0:1::${at}]`);
    await expect(connectFrom(hub, "2001:db8:0:1:ffff::9")).rejects.toThrow("429");
    await connectFrom(hub, "2001:db8:0:2::1");
  });

  it("[A4] [C16] has its own rate of new connections, which only valid handshakes use up", async () => {
    const hub = await behindProxy({ handshakes: { perSecond: 0.01, burst: 2 } });
    for (let at = 0; at < 5; at++) {
      const foreign = {
        headers: { ...from("192.0.2.1").headers, Origin: "https://evil.example.com" },
      };
      await expect(RawClient.open(hub.url, foreign)).rejects.toThrow("403");
      await expect(RawClient.open(`${hub.url}/other`, from("192.0.2.1"))).rejects.toThrow("404");
      await expect(RawClient.open(`${hub.url}?cluster=another`, from("192.0.2.1"))).rejects.toThrow(
        "421",
      );
    }
    for (let at = 0; at < 2; at++) await RawClient.open(hub.url, from("192.0.2.1"));
    await expect(RawClient.open(hub.url, from("192.0.2.1"))).rejects.toThrow("503");
    await RawClient.open(`${hub.url}?cluster=${hub.cluster}`, from("192.0.2.2"));
  });

  it("[C13] has a limited number of sessions, over all its connections", async () => {
    const hub = await behindProxy({ budgets: { sessionsPerAddress: 2 } });
    const first = await connectFrom(hub, "192.0.2.1");
    const second = await connectFrom(hub, "192.0.2.1");
    await second.cut();
    const third = await RawClient.open(hub.url, from("192.0.2.1"));
    expect((await third.ask({ op: "connect" }))["error"]).toMatchObject({ code: "QUOTA_EXCEEDED" });
    expect((await third.closed).code).toBe(4429);
    // Resumes and reads don't count, and the end of a session makes room for another.
    await connectFrom(hub, "192.0.2.1", { session: second.session["session"] });
    expect(
      (await connectFrom(hub, "192.0.2.1", { readOnly: true })).session["error"],
    ).toBeUndefined();
    expect((await connectFrom(hub, "192.0.2.2")).session["error"]).toBeUndefined();
    await first.ask({ op: "close" });
    expect((await connectFrom(hub, "192.0.2.1")).session["error"]).toBeUndefined();
  });

  it("has a limited number of guesses of the super password per minute", async () => {
    const hub = await behindProxy({
      superHash: await hashPassword("the right one"),
      budgets: { superFailuresPerMinute: 3 },
    });
    const guess = async (address: string, credential: string): Promise<unknown> => {
      const client = await RawClient.open(hub.url, from(address));
      return (await client.ask({ op: "connect", auth: [{ scheme: "super", credential }] }))["error"]
        ?.code as unknown;
    };
    for (let at = 0; at < 3; at++)
      expect(await guess("192.0.2.1", `guess ${at}`)).toBe("AUTH_FAILED");
    expect(await guess("192.0.2.1", "the right one")).toBe("THROTTLED");
    expect(await guess("192.0.2.2", "the right one")).toBeUndefined();
  });

  it("that sends many passwords delays no other, and must try again later if there are too many", async () => {
    const hub = await behindProxy({ budgets: { derivationsPerAddress: 40 } });
    const crowd = Array.from({ length: 60 }, (_, at) =>
      connectFrom(hub, "192.0.2.1", {
        auth: [{ scheme: "digest", credential: `user-${at}:right` }],
      }),
    );
    const order: string[] = [];
    const first = Promise.race(crowd);
    await first;
    const other = connectFrom(hub, "192.0.2.2", {
      auth: [{ scheme: "digest", credential: "other:right" }],
    }).then(() => order.push("other"));
    const answers = await Promise.all(
      crowd.map(async (client) => {
        const { session } = await client;
        order.push("crowd");
        return (session["error"]?.code ?? "in") as string;
      }),
    );
    await other;
    const busy = answers.filter((answer) => answer === "UNAVAILABLE").length;
    expect(busy).toBeGreaterThan(0);
    expect(answers.filter((answer) => answer === "in").length).toBe(60 - busy);
    expect(order.lastIndexOf("crowd")).toBeGreaterThan(order.indexOf("other") + 5);
  });
});

describe("a connection", () => {
  it("[C14] has a rate of requests; excess requests are refused and not executed", async () => {
    const hub = await behindProxy({
      isInsecure: true,
      budgets: { requestsPerSecond: 1, requestsBurst: 20 },
    });
    const client = await connectFrom(hub, "192.0.2.1");
    const ids = client.sendAll(
      Array.from({ length: 40 }, (_, at) => ({ op: "create", path: `/a-${at}` })),
    );
    const codes = await Promise.all(
      ids.map(async (id) => (await client.reply(id))["error"]?.code as unknown),
    );
    expect(codes.slice(0, 20)).toEqual(Array(20).fill(undefined));
    expect(codes.slice(-15)).toEqual(Array(15).fill("THROTTLED"));
    expect((await client.ask({ op: "ping" }))["error"]).toBeUndefined();
    const witness = await connectFrom(hub, "192.0.2.2");
    expect((await witness.ask({ op: "exists", path: "/a-39" }))["stat"]).toBeNull();
    // On a busy machine the rate may allow a request in between, and the count starts again.
    const flood = setInterval(() => {
      if (client.socket.readyState === client.socket.OPEN)
        client.sendAll(Array.from({ length: 1_500 }, () => ({ op: "exists", path: "/" })));
    }, 500);
    expect((await client.closed.finally(() => clearInterval(flood))).code).toBe(4429);
  });

  it("has a limited number of bytes per second", async () => {
    const hub = await behindProxy({
      isInsecure: true,
      budgets: { bytesPerSecond: 1_000, bytesBurst: 2_000_000 },
    });
    const client = await connectFrom(hub, "192.0.2.1");
    const set = { op: "create", path: "/a-", sequential: true, data: "x".repeat(900_000) };
    for (let at = 0; at < 2; at++) expect((await client.ask(set))["error"]).toBeUndefined();
    expect((await client.ask(set))["error"]).toMatchObject({ code: "THROTTLED" });
  });

  for (const transport of transports) {
    it(`[C15] that is silent, or stops within a frame, gets a ping and is closed; one that answers stays (${transport})`, async () => {
      const hub = await behindProxy({
        silenceMs: 1_500,
        uws: transport === "uws" ? await nativeUws() : null,
      });
      const quiet = await RawClient.connect(hub.url, { readOnly: true });
      const closes = async (bytes: Buffer): Promise<void> => {
        const socket = await upgraded(hub.port);
        socket.on("error", () => {});
        socket.write(frame(1, Buffer.from('{"id":1,"op":"connect","readOnly":true}')));
        socket.write(bytes);
        const drip = setInterval(() => socket.write(Buffer.from(" ")), 100);
        await new Promise((resolve) => socket.once("close", resolve));
        clearInterval(drip);
      };
      const half = frame(
        1,
        Buffer.from(`{"id":2,"op":"get","path":"${"x".repeat(1_000)}"}`),
      ).subarray(0, 100);
      await Promise.all([closes(half), closes(Buffer.alloc(0))]);
      expect((await quiet.ask({ op: "exists", path: "/" }))["error"]).toBeUndefined();
    });

    it(`is closed if it sends endless frames without a request (${transport})`, {
      tags: "full",
    }, async () => {
      const hub = await behindProxy({ uws: transport === "uws" ? await nativeUws() : null });
      const [text, ping, pong] = [1, 9, 10];
      for (const one of [
        frame(text, Buffer.from("[]")),
        ...[ping, pong].map((op) => frame(op, Buffer.alloc(0))),
      ]) {
        const socket = await upgraded(hub.port);
        socket.on("error", () => {}).resume();
        socket.write(frame(1, Buffer.from('{"id":1,"op":"connect","readOnly":true}')));
        socket.write(Buffer.concat(Array.from({ length: 1_500 }, () => one)));
        await new Promise((resolve) => socket.once("close", resolve));
      }
    });
  }
});

describe("a socket that requests pages and does not read the answers", () => {
  for (const transport of transports) {
    it(`is closed, and others are answered (${transport})`, async () => {
      const hub = await behindProxy({ uws: transport === "uws" ? await nativeUws() : null });
      const socket = dial(hub.port, "127.0.0.1");
      const cut = new Promise((resolve) => socket.once("close", resolve));
      socket.on("error", () => {});
      let answers = 0;
      socket.on("data", (bytes) => {
        answers += String(bytes).split("HTTP/1.1 404").length - 1;
      });
      socket.write("GET /x HTTP/1.1\r\nHost: a\r\n\r\n".repeat(2_000));
      await cut;
      expect(answers).toBeLessThanOrEqual(1_000);
      const asked = Array.from({ length: 10 }, () => fetch(`${hub.page}/healthz`));
      for (const { status } of await Promise.all(asked)) expect(status).toBe(200);
    });
  }
});

describe("behind a proxy", () => {
  for (const transport of transports) {
    it(`[A10] the client's address comes from the header of trusted proxies (${transport})`, async () => {
      const trustProxy = ["127.0.0.0/8", "10.0.0.0/8"];
      const uws = transport === "uws" ? await nativeUws() : null;
      const hub = await behindProxy({ trustProxy, uws });
      const ipOf = async (
        headers: Record<string, string | string[]>,
        { url }: Hub = hub,
      ): Promise<unknown> => {
        const client = await RawClient.over(new WebSocket(url, ["copse.v1"], { headers }));
        await client.ask({ op: "connect", readOnly: true });
        const identities = (await client.ask({ op: "whoami" }))["identities"] as Message[];
        return identities.find(({ scheme }) => scheme === "ip")?.["id"] as unknown;
      };
      const forwarded = 'for="[2001:db8::7]:4711";proto=https, for=10.0.0.1';
      expect(await ipOf({ "X-Forwarded-For": "192.0.2.7" })).toBe("192.0.2.7");
      expect(await ipOf({ "X-Forwarded-For": "127.0.0.1, 192.0.2.7, 10.1.2.3" })).toBe("192.0.2.7");
      expect(await ipOf({ "X-Forwarded-For": "192.0.2.7", Forwarded: forwarded })).toBe(
        "192.0.2.7",
      );
      expect(await ipOf({ "X-Forwarded-For": ["203.0.113.9", "192.0.2.7"] })).toBe("192.0.2.7");
      // Without a valid address the client's is unknown, and matches no grant.
      expect(await ipOf({})).toBeUndefined();
      expect(await ipOf({ Forwarded: forwarded })).toBeUndefined();
      expect(await ipOf({ "X-Forwarded-For": "nonsense" })).toBeUndefined();

      const other = await behindProxy({ trustProxy, uws, proxyHeader: "Forwarded" });
      expect(await ipOf({ Forwarded: forwarded, "X-Forwarded-For": "192.0.2.7" }, other)).toBe(
        "2001:db8::7",
      );
      expect(await ipOf({ "X-Forwarded-For": "192.0.2.7" }, other)).toBeUndefined();
    });
  }

  it("the headers of an untrusted sender are ignored", async () => {
    const hub = await startHub({ trustProxy: ["10.0.0.1"], anonymous: "follow" });
    hubs.push(hub);
    const client = await RawClient.open(hub.url, from("192.0.2.7"));
    await client.ask({ op: "connect", readOnly: true });
    expect((await client.ask({ op: "whoami" }))["identities"]).toContainEqual({
      scheme: "ip",
      id: "127.0.0.1",
    });
    await expect(startHub({ trustProxy: ["10.0.0.0/99"] })).rejects.toThrow("trust-proxy");
    await expect(startHub({ proxyHeader: "For: me" })).rejects.toThrow("proxy-header");
  });
});

describe("plain HTTP sockets", () => {
  it("[C13] count for their address, and are closed if they don't read answers", {
    tags: "full",
  }, async () => {
    const data = temporaryFolder("plain");
    const flags = [
      "--log-level",
      "error",
      "--transport",
      "ws",
      "--origin",
      "https://app.example.com",
      "--identity",
      openIdentityFile(),
    ];
    const hub = await serve(
      data,
      await freePort(),
      ...flags,
      ...EnsembleProcesses.config({ budgets: { connectionsPerAddress: 20 } }),
    );
    const ask = (page: string): string => `GET /${page} HTTP/1.1\r\nHost: x\r\n\r\n`;
    let cut = 0;
    const deaf = Array.from({ length: 60 }, () => {
      const socket = dial(hub.port, "127.0.0.1", () => socket.write(ask("metrics")));
      socket.once("data", () => socket.pause());
      return socket.on("error", () => {}).once("close", () => cut++);
    });
    await expect.poll(() => cut).toBe(40);
    const other = dial({ port: hub.port, host: "127.0.0.1", localAddress: "127.0.0.2" }).on(
      "error",
      () => {},
    );
    // One request at a time, until the answers exceed the socket's buffers. A socket that sends all
    // requests together is closed.
    for (let wave = 0; wave < 120; wave++) {
      for (const socket of deaf) if (!socket.destroyed) socket.write(ask("metrics"));
      other.write(ask("healthz"));
      const answer = String(await new Promise((resolve) => other.once("data", resolve)));
      expect(answer).toContain("200 OK");
    }
    expect(cut).toBe(40);
    const isAnswered = (): Promise<boolean> =>
      new Promise((resolve) => {
        const socket = dial(hub.port, "127.0.0.1", () => socket.write(ask("healthz")));
        socket.on("error", () => {}).once("close", () => resolve(false));
        socket.once("data", () => {
          resolve(true);
          socket.destroy();
        });
      });
    expect(await isAnswered()).toBe(false);
    await expect.poll(isAnswered, { interval: 500 }).toBe(true);
    for (const socket of [...deaf, other]) socket.destroy();
  });
});

describe("a full table of file descriptors", () => {
  for (const transport of transports) {
    it(`stops no member, because some are reserved for its files (${transport})`, async () => {
      const data = temporaryFolder("descriptors");
      const port = await freePort();
      const flags = [
        "serve",
        "--listen",
        `127.0.0.1:${port}`,
        "--data",
        data,
        "--log-level",
        "error",
        "--transport",
        transport,
      ];
      const config = EnsembleProcesses.config({ snapshotLogBytes: 2_000_000 });
      const limited = [
        "-c",
        `ulimit -n 200; exec "$0" "$@"`,
        process.execPath,
        command,
        ...flags,
        ...config,
      ];
      const member = new Process("sh", limited);
      const { child } = member;
      try {
        await expect.poll(() => metric(port, "copse_has_quorum").catch(() => 0)).toBe(1);
        expect(await metric(port, 'copse_budget{budget="connections"}')).toBe(150);
        const witness = await RawClient.connect(`ws://127.0.0.1:${port}/v1`);
        const sockets = Array.from({ length: 400 }, () =>
          dial(port, "127.0.0.1").on("error", () => {}),
        );
        await Promise.all(
          sockets.map(
            (socket) =>
              new Promise((resolve) => socket.once("connect", resolve).once("close", resolve)),
          ),
        );
        for (let at = 0; at < 6; at++) {
          expect(
            (await witness.ask({ op: "create", path: `/n-${at}`, data: "x".repeat(1_000_000) }))[
              "error"
            ],
          ).toBeUndefined();
        }
        expect(child.exitCode).toBeNull();
        for (const socket of sockets) socket.destroy();
        await expect
          .poll(() => metric(port, "copse_snapshots_total").catch(() => 0))
          .toBeGreaterThan(1);
        expect(child.exitCode).toBeNull();
      } finally {
        child.kill("SIGKILL");
      }
    });
  }
});

describe("an operator's port", () => {
  it("has health and metrics, which the clients' port then lacks", async () => {
    const admin = await freePort();
    const hub = await serve(
      temporaryFolder("admin"),
      await freePort(),
      "--log-level",
      "error",
      "--admin-listen",
      `127.0.0.1:${admin}`,
    );
    // The member is ready after its first session.
    await RawClient.connect(`${hub.url}/v1`);
    const status = async (base: string, path: string): Promise<number> =>
      (await fetch(base + path)).status;
    for (const path of ["/metrics", "/healthz", "/readyz"]) {
      expect([
        path,
        await status(`http://127.0.0.1:${admin}`, path),
        await status(hub.page, path),
      ]).toEqual([path, 200, 404]);
    }
    expect(await status(hub.page, "/")).toBe(200);
  });

  it("has the inspector if the settings say so, and other ports don't", async () => {
    const admin = await freePort();
    const flags = ["--admin-listen", `127.0.0.1:${admin}`, "--transport", "ws"];
    const hub = await serve(
      temporaryFolder("inspector"),
      await freePort(),
      ...["--log-level", "error", ...flags, "--inspector", "admin"],
    );
    expect((await fetch(`${hub.page}/`)).status).toBe(404);
    expect((await fetch(`http://127.0.0.1:${admin}/`)).status).toBe(200);
    const client = await RawClient.connect(`ws://127.0.0.1:${admin}/v1`);
    expect(await client.ask({ op: "exists", path: "/" })).toHaveProperty("stat");
  });

  it("sends frequent callers no text that is older than their request", {
    tags: "full",
  }, async () => {
    const hub = await startHub();
    hubs.push(hub);
    const client = await RawClient.connect(hub.url, { timeout: 120_000 });
    const scrape = async (): Promise<number> =>
      Number(/^copse_requests_total\{op="exists"\} (\d+)/m.exec(await figures(hub))?.[1]);
    let answered = 0;
    let stale = 0;
    // Eight callers at once, so that a busy machine is fast enough, too.
    const call = async (): Promise<void> => {
      for (let at = 0; at < 40; at++) {
        await client.ask({ op: "exists", path: "/" });
        const known = ++answered;
        if ((await scrape()) < known) stale++;
      }
    };
    await Promise.all(Array.from({ length: 8 }, call));
    expect(stale).toBe(0);
    await expect.poll(scrape, { interval: 300 }).toBe(320);
  });
});
