/** The command's advice for the mistakes of a new user. */
// @module-tag full

import { once } from "node:events";
import { statSync, writeFileSync } from "node:fs";
import { createConnection } from "node:net";
import { join } from "node:path";
import { connect } from "@copse/client";
import { afterAll, expect, it } from "vitest";
import { CertificateAuthority } from "../../support/certificates.ts";
import { withEnoughTime } from "../../support/enough-time.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { command, copse, freePort, killAll, Process, serve } from "../../support/processes.ts";

afterAll(killAll);

it.each([
  ["delete", "Did you mean rm?"],
  ["mv", "copse export FROM | copse import TO"],
  ["version", "copse --version"],
  ["craete", "Did you mean create?"],
])("%s gets the command that was meant", async (typed, advice) => {
  const { code, err } = await copse("ws://127.0.0.1:1", typed, "/a");
  expect(code).toBe(2);
  expect(err).toContain(advice);
  expect(err).not.toMatch(/elect|move/);
});

it.each([
  ["member delete", "Did you mean remove?"],
  ["session delete", "Did you mean kill?"],
  ["token delete", "It has create, list"],
  ["rules ls", "It has get, set"],
  ["member show", "Did you mean status?"],
  ["token add", "Did you mean create?"],
  ["serve --port 7000", "--listen 127.0.0.1:7181"],
  ["member demot", "Did you mean demote?"],
])("%s gets advice from its own group", async (typed, advice) => {
  const { code, err } = await copse("ws://127.0.0.1:1", ...typed.split(" "));
  expect(code).toBe(2);
  expect(err).toContain(advice);
});

it("restore explains a version without its v", async () => {
  const { url } = await serve(temporaryFolder("mistakes"), await freePort());
  await copse(url, "history", "on", "/config");
  await copse(url, "create", "/config/a", "1", "--parents");
  const { code, err } = await copse(url, "restore", "/config/a", "--at", "0");
  expect(code).toBe(3);
  expect(err).toContain("use --at v0");
});

it("a refused write says whether the server or the client is read-only, and observe what it takes", async () => {
  const still = await serve(temporaryFolder("mistakes"), await freePort(), "--read-only");
  expect((await copse(still.url, "create", "/a")).err).toContain("it runs with --read-only");
  const { url } = await serve(temporaryFolder("mistakes"), await freePort());
  const reader = await connect(url, { readOnly: true });
  await expect(reader.create("/a")).rejects.toThrow("it connected with readOnly");
  const observe = reader.observe.bind(reader) as (...given: unknown[]) => void;
  expect(() => observe("/a", () => {})).toThrow(TypeError);
  expect(() => observe("/a", {}, () => {})).toThrow("store(path).subscribe");
  await reader.close();
});

it.each([
  ["an untrusted certificate", "wss", "NODE_EXTRA_CA_CERTS"],
  ["a port with TLS", "ws", "use wss://"],
])("%s is no reason to start a hub", async (_, scheme, advice) => {
  const { key, cert } = new CertificateAuthority().sign("localhost", "localhost");
  const tls = ["--tls-cert", cert, "--tls-key", key];
  const { port } = await serve(temporaryFolder("mistakes"), await freePort(), ...tls);
  const url = `${scheme}://localhost:${port}`;
  // The advice comes from probes of the port, which give these words if they time out.
  const unanswered = /Is a hub running|no free connections/;
  const { code, err } = await withEnoughTime(
    (ms) => copse(url, "--timeout", `${ms}`, "get", "/"),
    unanswered,
  );
  expect(code).toBe(5);
  expect(err).toContain(advice);
  expect(err).not.toContain("copse serve");
});

it("the log of npm start tells a ZooKeeper client's user which port it needs", async () => {
  const port = await freePort();
  const flags = [
    "--welcome",
    "--data",
    temporaryFolder("mistakes"),
    "--listen",
    `127.0.0.1:${port}`,
  ];
  const hub = new Process(process.execPath, [command, "serve", ...flags]);
  await hub.printed(/is running/);
  const connectRequest = Buffer.alloc(49);
  connectRequest.writeUInt32BE(45);
  for (const bytes of [Buffer.alloc(49), connectRequest, connectRequest])
    await once(createConnection(port, "127.0.0.1").end(bytes).resume(), "close");
  hub.child.kill("SIGTERM");
  await hub.exited;
  expect(hub.err.match(/--zookeeper-listen/g)).toHaveLength(1);
});

it("create refuses a TTL without a unit", async () => {
  const { url } = await serve(temporaryFolder("mistakes"), await freePort());
  const runs = await Promise.all(
    ["3600", "60ms -o json"].map((words, at) =>
      copse(url, "create", `/${at}`, "--ttl", ...words.split(" ")),
    ),
  );
  expect(runs.map(({ err }) => err)).toEqual([expect.stringContaining("3600s or 3600ms"), ""]);
  expect(JSON.parse(runs[1]!.out).stat.ttl).toBe(60);
});

it("setacl takes the last default and a plus in a user, and a backup ignores a leftover", async () => {
  const { url } = await serve(temporaryFolder("mistakes"), await freePort());
  const item = `digest:ann+ci:${"A".repeat(27)}=+ip:127.0.0.1:read`;
  expect((await copse(url, "setacl", "/", "--no-default", "--default", item)).err).toBe("");
  expect((await copse(url, "getacl", "/")).out).toContain(`default ${item}`);
  const backup = join(temporaryFolder("mistakes"), "backup");
  writeFileSync(`${backup}.part`, "", { mode: 0o644 });
  await copse(url, "snapshot", "save", backup);
  expect(statSync(backup).mode & 0o077).toBe(0);
});
