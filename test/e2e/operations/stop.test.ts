/** A stopping hub moves its clients to other members, and informs systemd. */
// @module-tag ci

import { once } from "node:events";
import { readFileSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { afterEach, expect, it } from "vitest";
import { WebSocket } from "ws";
import { EnsembleProcesses } from "../../support/ensemble.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { mayUse, mayUseAsRoot } from "../../support/machine.ts";
import { command, freePort, killAll, Process, root, until } from "../../support/processes.ts";
import { RawClient } from "../../support/raw-client.ts";

afterEach(killAll);

/** More than leave in one slice. */
const clients = 1_100;
/** Five pauses of 100 ms between six slices, less the imprecision of timers. */
const pausesMs = 480;

it("is not ready, accepts no clients, and closes connections in slices, which continue elsewhere", async () => {
  const ensemble = await EnsembleProcesses.start(3);
  const leader = await ensemble.leader();
  const other = await ensemble.follower();
  const here = await Promise.all(
    Array.from({ length: clients }, () =>
      RawClient.connect(`${leader.url}/v1`, { readOnly: true }),
    ),
  );
  const kept = await RawClient.connect(`${leader.url}/v1`, { timeout: 60_000 });
  await kept.ask({ op: "create", path: "/here", data: "", ephemeral: true });

  // The hub is gone a moment after its last client, which a busy machine can miss. So the request
  // begins before the signal, and a client that reads nothing makes the hub wait.
  const probe = connect(leader.port, "127.0.0.1");
  probe.write("GET /readyz HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n");
  const deaf = new WebSocket(`${leader.url}/v1`, ["copse.v1"]);
  await once(deaf, "open");
  deaf.pause();

  const closes = here.map(({ closed }) => closed);
  const signalled = performance.now();
  const lastClose = Promise.all(closes).then(() => performance.now());
  leader.process.child.kill("SIGTERM");
  await Promise.race(closes);
  probe.write("\r\n");
  expect(await text(probe)).toMatch(/^HTTP\/1.1 503 .*stopping/s);
  const late = new WebSocket(`${leader.url}/v1`, ["copse.v1"]);
  const refused = await new Promise<string>((resolve) =>
    late.once("error", ({ message }) => resolve(message)),
  );
  expect(refused).toMatch(/503|ECONNREFUSED|ECONNRESET|socket hang up/);
  expect(new Set((await Promise.all(closes)).map(({ code }) => code))).toEqual(new Set([1001]));
  expect((await lastClose) - signalled).toBeGreaterThan(pausesMs);
  deaf.terminate();

  const resumed = await RawClient.connect(`${other.url}/v1`, {
    session: kept.session.session,
    timeout: 60_000,
  });
  expect(resumed.session).toMatchObject({ resumed: true });
  expect(await resumed.ask({ op: "get", path: "/here" })).toMatchObject({ data: "" });
  expect(await leader.process.exited).toBe(0);
});

it("tells systemd that it serves, that it is alive, and that it stops", async () => {
  if (!mayUse("what systemd is told", ["systemd-notify", "systemd"], ["python3", "python3"]))
    return;
  const folder = temporaryFolder("systemd");
  const socket = `${folder}/notify`;
  // Node does not support Unix datagram sockets, so Python receives the messages for systemd.
  const listens = `import socket
s = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
s.bind(${JSON.stringify(socket)})
print("listening", flush=True)
while True: print(s.recv(4096).decode(), flush=True)`;
  const systemd = new Process("python3", ["-c", listens]);
  await systemd.printed(/listening/);
  const env = { ...process.env, NOTIFY_SOCKET: socket, WATCHDOG_USEC: "300000" };
  const flags = ["serve", "--data", `${folder}/data`, "--listen", `127.0.0.1:${await freePort()}`];
  const hub = new Process(process.execPath, [command, ...flags], { env });
  await systemd.printed(/READY=1/);
  await hub.printed(/copse serves/);
  await until(async () => systemd.out.split("WATCHDOG=1").length > 3);
  hub.child.kill("SIGTERM");
  await systemd.printed(/STOPPING=1/);
  expect(await hub.exited).toBe(0);
});

it("stops as process 1 of a container with a read-only root", async () => {
  if (!mayUseAsRoot("a container", ["unshare", "util-linux"])) return;
  const data = temporaryFolder("container");
  const port = await freePort();
  const serve = `exec ${process.execPath} ${join(root, "apps/cli/bin/copse.js")} serve --data ${data}/data --listen 127.0.0.1:${port}`;
  const script = `mount --bind ${data} ${data} && mount -o remount,ro,bind / && mount -t proc proc /proc && echo PID $$ && ${serve}`;
  const container = new Process("unshare", [
    "--mount",
    "--pid",
    "--fork",
    "--kill-child",
    "sh",
    "-c",
    script,
  ]);
  await container.printed(/copse serves/);
  expect(container.out).toContain("PID 1\n");
  const inner = readFileSync(
    `/proc/${container.child.pid}/task/${container.child.pid}/children`,
    "utf8",
  ).trim();
  process.kill(Number(inner), "SIGTERM");
  expect(await container.exited).toBe(0);
});
