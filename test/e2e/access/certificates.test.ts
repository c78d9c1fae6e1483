/**
 * Clients can log in with certificates (x509), and the listener's own certificate is renewed
 * without a restart.
 */
// @module-tag ci

import { copyFileSync, readFileSync, writeFileSync } from "node:fs";
import * as https from "node:https";
import { join } from "node:path";
import * as tls from "node:tls";
import { afterAll, beforeAll, expect, test } from "vitest";
import { WebSocket } from "ws";
import { type Certificate, CertificateAuthority } from "../../support/certificates.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { freePort, killAll, oneProcess, type ServedHub, serve } from "../../support/processes.ts";
import { RawClient } from "../../support/raw-client.ts";

const folder = temporaryFolder("certificates");
const authority = new CertificateAuthority();
const identity = join(folder, "identity.json");
const [cert, key] = [join(folder, "cert.pem"), join(folder, "key.pem")];
let hub: ServedHub;
let url: string;
let tlsFlags: readonly string[];

function install(certificate: Certificate): void {
  copyFileSync(certificate.key, key);
  copyFileSync(certificate.cert, cert);
}

function client(certificate: Certificate | null): Promise<RawClient> {
  const pair =
    certificate === null
      ? {}
      : { cert: readFileSync(certificate.cert), key: readFileSync(certificate.key) };
  return RawClient.over(new WebSocket(url, ["copse.v1"], { ...pair, rejectUnauthorized: false }));
}

function served(): Promise<string> {
  return new Promise((resolve, reject) => {
    const socket = tls.connect(
      { host: "127.0.0.1", port: hub.port, rejectUnauthorized: false },
      () => {
        resolve(String(socket.getPeerX509Certificate()?.subject));
        socket.destroy();
      },
    );
    socket.once("error", reject);
  });
}

beforeAll(async () => {
  install(authority.sign("hub-one"));
  writeFileSync(identity, JSON.stringify({ admins: ["x509 CN=boss"] }));
  const ca = authority.sign("any").ca;
  tlsFlags = ["--tls-cert", cert, "--tls-key", key, "--tls-client-ca", ca, "--identity", identity];
  hub = await serve(join(folder, "data"), await freePort(), ...tlsFlags);
  url = `wss://127.0.0.1:${hub.port}/v1`;
});
afterAll(killAll);

test("[x509] a client's certificate proves its subject; clients without one, or with one of another authority, are refused", async () => {
  const ada = await client(authority.sign("ada"));
  expect((await ada.ask({ op: "connect" }))["error"]).toBeUndefined();
  const { identities, admin, expiresAt } = await ada.ask({ op: "whoami" });
  expect(identities).toContainEqual({ scheme: "x509", id: "CN=ada" });
  expect(admin).toBe(false);
  expect(expiresAt).toBeGreaterThan(Date.now());
  const boss = await client(authority.sign("boss"));
  await boss.ask({ op: "connect" });
  expect((await boss.ask({ op: "whoami" }))["admin"]).toBe(true);
  const acl = [{ perms: ["read", "write"], scheme: "x509", id: "CN=ada" }];
  expect(
    (await boss.ask({ op: "create", path: "/adas", data: "x", acl }))["error"],
  ).toBeUndefined();
  expect((await ada.ask({ op: "set", path: "/adas", data: "y" }))["error"]).toBeUndefined();
  const nobody = await client(null);
  expect((await nobody.ask({ op: "connect" }))["error"]).toMatchObject({ code: "AUTH_FAILED" });
  await expect(client(new CertificateAuthority().sign("ada"))).rejects.toThrow("403");
  ada.socket.close();
  boss.socket.close();
});

test("[x509] a client's certificate also counts over HTTP, for each request that uses it", async () => {
  const alone = await serve(join(folder, "http"), await freePort(), ...tlsFlags, ...oneProcess);
  const ada = authority.sign("ada");
  const pair = { cert: readFileSync(ada.cert), key: readFileSync(ada.key) };
  let token = "";
  const ask = (method: string, query: string, frame = "", own = pair): Promise<string> =>
    new Promise((resolve, reject) => {
      const request = https.request(`https://127.0.0.1:${alone.port}/v1/http?${query}`, {
        ...{ method, ...own, rejectUnauthorized: false, agent: false },
        headers: token === "" ? {} : { "Copse-Connection": token },
      });
      request.once("error", reject);
      request.once("response", (response) => {
        let text = "";
        response.on("data", (chunk) => (text += String(chunk)));
        response.once("end", () => resolve(text));
      });
      request.end(frame);
    });
  token = (JSON.parse(await ask("POST", "")) as { connection: string }).connection;
  await ask("POST", "n=1", '[{"id":1,"op":"connect"},{"id":2,"op":"whoami"}]');
  let lines = "";
  for (let after = 0; !lines.includes('"id":2'); after = lines.split('"n":').length - 1)
    lines += await ask("GET", `after=${after}`);
  expect(lines).toContain('{"scheme":"x509","id":"CN=ada"}');
});

test("the listener's certificate is read again on SIGHUP and when it changes, and no connection is closed", async () => {
  const before = await client(authority.sign("ada"));
  await before.ask({ op: "connect" });
  expect(await served()).toBe("CN=hub-one");
  writeFileSync(cert, "rubbish");
  hub.process.child.kill("SIGHUP");
  await hub.process.printed(
    /the certificate for clients can't be used; what was read before still holds/,
  );
  expect(await served()).toBe("CN=hub-one");
  install(authority.sign("hub-two"));
  hub.process.child.kill("SIGHUP");
  await expect.poll(served).toBe("CN=hub-two");
  install(authority.sign("hub-three"));
  await expect.poll(served).toBe("CN=hub-three");
  expect((await before.ask({ op: "whoami" }))["identities"]).toContainEqual({
    scheme: "x509",
    id: "CN=ada",
  });
  before.socket.close();
});
