/** A hub that serves TLS itself. */
import { readFileSync } from "node:fs";
import { expect, it, onTestFinished } from "vitest";
import { CertificateAuthority } from "../support/certificates.ts";
import { startHub } from "../support/hub.ts";
import { freePort } from "../support/processes.ts";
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
