/** A member can use several processes (edges) on one port for its clients. */
// @module-tag full

import { writeFileSync } from "node:fs";
import { type Copse, connect } from "@copse/client";
import { afterEach, describe, expect, it } from "vitest";
import { processesBelow } from "../../../apps/cli/src/supervising/process-tree.ts";
import { metric } from "../../support/ensemble.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { command, copse, freePort, killAll, Process, until } from "../../support/processes.ts";
import { transports } from "../../support/transports.ts";

afterEach(killAll);

interface Edged {
  readonly hub: Process;
  readonly data: string;
  readonly port: number;
  readonly url: string;
}

async function start(port: number, data: string, ...flags: string[]): Promise<Edged> {
  const hub = new Process(process.execPath, [
    command,
    "serve",
    "--listen",
    `127.0.0.1:${port}`,
    "--data",
    data,
    "--edges",
    "2",
    ...flags,
  ]);
  await hub.printed(/copse serves ws:/);
  const edged = { hub, data, port, url: `ws://127.0.0.1:${port}` };
  // The log comes through another pipe, and may be later.
  await until(async () => pids(edged).size >= 2);
  return edged;
}

function pids({ hub }: Edged): ReadonlyMap<string, number> {
  const found = [...hub.err.matchAll(/"edge":"(m1-\d)","pid":(\d+)/g)];
  return new Map(found.map(([, name, pid]) => [name!, Number(pid)]));
}

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}

function losses(clients: readonly Copse[]): number[] {
  const lost = clients.map(() => 0);
  clients.forEach(
    (client, at) => void client.onState((state) => state !== "connected" && lost[at]!++),
  );
  return lost;
}

describe.each(transports)("edges of one port over %s", (transport) => {
  it("share the clients; one that dies is restarted, and sessions continue", async () => {
    const edged = await start(await freePort(), temporaryFolder("edged"), "--transport", transport);
    const clients = await Promise.all(Array.from({ length: 24 }, () => connect(edged.url)));
    await Promise.all(
      clients.map((client, at) => client.create(`/held-${at}`, null, { ephemeral: true })),
    );
    const sessions = clients.map(({ sessionId }) => sessionId);
    expect(await metric(edged.port, "copse_connections")).toBe(24);
    const lost = losses(clients);
    const before = pids(edged);
    expect([...before.keys()].sort()).toEqual(["m1-1", "m1-2"]);
    process.kill(before.get("m1-1")!, "SIGKILL");
    await edged.hub.printed(/"edge":"m1-1".*"an edge ended; it is started again"/);
    await until(async () => pids(edged).get("m1-1") !== before.get("m1-1"));
    for (const [at, client] of clients.entries())
      expect(await client.exists(`/held-${at}`)).not.toBeNull();
    expect(clients.map(({ sessionId }) => sessionId)).toEqual(sessions);
    // The clients of the other edge stay connected.
    expect(lost.filter((times) => times === 0).length).toBeGreaterThan(0);
    expect(lost.filter((times) => times > 0).length).toBeGreaterThan(0);
    expect(
      (await clients[0]!.children("/")).children.filter((name) => name.startsWith("held-")),
    ).toHaveLength(24);
    await Promise.all(clients.map((client) => client.close()));
    edged.hub.child.kill("SIGTERM");
    expect(await edged.hub.exited).toBe(0);
    for (const pid of pids(edged).values()) await until(async () => !isAlive(pid));
  });

  it("are killed and restarted when they hang", async () => {
    const edged = await start(await freePort(), temporaryFolder("edged"), "--transport", transport);
    const clients = await Promise.all(
      Array.from({ length: 8 }, () => connect(edged.url, { sessionTimeoutMs: 30_000 })),
    );
    const sessions = clients.map(({ sessionId }) => sessionId);
    const stopped = pids(edged).get("m1-2")!;
    process.kill(stopped, "SIGSTOP");
    await edged.hub.printed(
      /"edge":"m1-2","pid":\d+,"msg":"an edge lost the link to its member; killing it"/,
    );
    await until(async () => pids(edged).get("m1-2") !== stopped);
    for (const client of clients) await client.create("/after-", null, { sequential: true });
    expect(clients.map(({ sessionId }) => sessionId)).toEqual(sessions);
    await Promise.all(clients.map((client) => client.close()));
  });

  it("end with their member, however it ends, and it restarts on the same port with all data", async () => {
    const edged = await start(await freePort(), temporaryFolder("edged"), "--transport", transport);
    const client = await connect(edged.url);
    await client.create("/kept", "yes");
    const before = pids(edged);
    await edged.hub.kill9();
    for (const pid of before.values()) await until(async () => !isAlive(pid));
    const again = await start(edged.port, edged.data, "--transport", transport);
    expect((await client.get("/kept")).data).toBe("yes");
    await client.close();
    again.hub.child.kill("SIGTERM");
    expect(await again.hub.exited).toBe(0);
  });
});

describe("a member with edges", () => {
  it("shows the metrics of all its processes, on the operators' port if there is one", async () => {
    const admin = await freePort();
    const { url, port } = await start(
      await freePort(),
      temporaryFolder("edged"),
      "--admin-listen",
      `127.0.0.1:${admin}`,
    );
    const clients = await Promise.all(Array.from({ length: 6 }, () => connect(url)));
    for (const client of clients) await client.create("/a-", null, { sequential: true });
    expect(await metric(admin, "copse_connections")).toBe(6);
    expect(await metric(admin, 'copse_requests_total{op="create"}'.replace(/[{}"]/g, "\\$&"))).toBe(
      6,
    );
    const text = await (await fetch(`http://127.0.0.1:${admin}/metrics`)).text();
    for (const name of ["copse_sockets", "copse_class_connections"]) {
      const series = [...text.matchAll(new RegExp(`^${name}\\{.*\\} (\\d+)$`, "gm"))];
      expect([name, series.reduce((sum, [, count]) => sum + Number(count), 0)]).toEqual([name, 6]);
    }
    expect(await metric(admin, "copse_coordinates")).toBe(1);
    expect((await fetch(`http://127.0.0.1:${admin}/readyz`)).status).toBe(200);
    expect((await fetch(`http://127.0.0.1:${port}/metrics`)).status).toBe(404);
    expect((await fetch(`http://127.0.0.1:${port}/`)).status).toBe(200);
    await Promise.all(clients.map((client) => client.close()));
  });

  it("reloads an edge that is starting, once it serves, and restarts edges with the new log level", async () => {
    const folder = temporaryFolder("reloaded");
    const config = `${folder}/copse.json`;
    const setLevel = (logLevel: string): void =>
      writeFileSync(config, JSON.stringify({ logLevel }));
    setLevel("info");
    const edged = await start(await freePort(), `${folder}/data`, "--config", config);
    const { hub } = edged;
    const restart = async (whileStarting: () => void): Promise<void> => {
      const before = new Set(processesBelow(hub.child.pid!).map(({ pid }) => pid));
      const old = pids(edged).get("m1-1")!;
      process.kill(old, "SIGKILL");
      const { pid } = await until(async () =>
        processesBelow(hub.child.pid!).find((one) => !before.has(one.pid)),
      );
      whileStarting();
      await until(async () => pids(edged).get("m1-1") !== old);
      expect(pids(edged).get("m1-1")).toBe(pid);
    };
    const signals = (): number =>
      hub.err.match(/"level":20,.*"member":"edge-m1-1".*"a signal"/g)?.length ?? 0;
    await restart(() => {
      setLevel("debug");
      hub.child.kill("SIGHUP");
    });
    await until(async () => signals() === 1);
    await restart(() => {});
    process.kill(pids(edged).get("m1-1")!, "SIGHUP");
    await until(async () => signals() === 2);
  });

  it("answers operators who are connected to its edges", async () => {
    const edged = await start(await freePort(), temporaryFolder("edged"));
    const status = async (): Promise<string> => (await copse(edged.url, "member", "status")).out;
    await until(async () => /^1 +leader +up +\d/m.test(await status()));
    const compared = await copse(edged.url, "hash");
    expect(compared.out).toContain("all members hold the same tree");
    expect(compared.code).toBe(0);
  });

  it("refuses an invalid number of edges, or a port in use, and starts nothing", async () => {
    for (const count of ["-1", "65", "many"]) {
      const hub = new Process(process.execPath, [
        command,
        "serve",
        "--data",
        temporaryFolder("edged"),
        "--listen",
        "127.0.0.1:0",
        "--edges",
        count,
      ]);
      expect(await hub.exited).toBe(2);
      expect(hub.err).toContain("edges: must be auto, or 0 to 64");
    }
    const { port, url } = await start(await freePort(), temporaryFolder("edged"));
    const second = new Process(process.execPath, [
      command,
      "serve",
      "--data",
      temporaryFolder("edged"),
      "--listen",
      `127.0.0.1:${port}`,
      "--edges",
      "1",
    ]);
    expect(await second.exited).toBe(2);
    expect(second.err).toContain("is in use by another process");
    expect((await copse(url, "create", "/still", "there")).code).toBe(0);
  });
});
