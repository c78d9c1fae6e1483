/** A hub that serves TLS itself. */
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createConnection } from "node:net";
import { expect, it, onTestFinished } from "vitest";
import { WebSocket } from "ws";
import { CertificateAuthority } from "../support/certificates.ts";
import { startHub } from "../support/hub.ts";
import { freePort } from "../support/processes.ts";
import { RawClient } from "../support/raw-client.ts";
import { upgrade } from "../support/raw-socket.ts";

const files = new CertificateAuthority().sign("hub");
const tls = { cert: readFileSync(files.cert), key: readFileSync(files.key) };

it("serves the inspector on the operators' port, where no client has a certificate", async () => {
  const port = await freePort();
  const hub = await startHub({
    tls: { ...tls, clientCa: readFileSync(files.ca) },
    inspector: "admin",
    adminListen: { host: "127.0.0.1", port },
  });
  onTestFinished(hub.destroy);
  expect(await upgrade(port, "/v1")).toBe(101);
});

it("[C13] counts a socket for its address from before its handshake until its upgrade", async () => {
  const hub = await startHub({ tls, budgets: { connectionsPerAddress: 1 } });
  onTestFinished(hub.destroy);
  const open = (): Promise<RawClient> =>
    RawClient.over(new WebSocket(hub.url, { rejectUnauthorized: false }));
  const silent = createConnection(hub.port, "127.0.0.1");
  await once(silent, "connect");
  await expect(open().then(() => "open")).rejects.toThrow();
  silent.destroy();
  await expect.poll(() => open().then(() => "open")).toBe("open");
  // A status shows that the socket got in, and that only the limit of WebSockets is reached.
  await expect(open()).rejects.toThrow("429");
});
