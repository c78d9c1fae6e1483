/** A crowd that returns over TLS must not wait in the kernel for longer than its clients do. */
// @module-tag ci

import { afterEach, expect, it } from "vitest";
import { CertificateAuthority } from "../../support/certificates.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { mayUse, run } from "../../support/machine.ts";
import { freePort, killAll, oneProcess, serve } from "../../support/processes.ts";

afterEach(killAll);

/** For a listening socket, the third column is the length of its queue. */
async function queueOf(...flags: string[]): Promise<number> {
  const { port } = await serve(temporaryFolder("queue"), await freePort(), ...oneProcess, ...flags);
  return Number(run("ss", "-Hltn", `sport = :${port}`).split(/\s+/)[2]);
}

it.runIf(mayUse("the queue of a port", ["ss", "iproute2"]))(
  "a port with TLS lets 256 connections wait, and a plain one more",
  async () => {
    const { cert, key } = new CertificateAuthority().sign("localhost");
    expect(await queueOf("--tls-cert", cert, "--tls-key", key)).toBe(256);
    expect(await queueOf()).toBeGreaterThan(256);
  },
);

it("the log names the shorter queue at the start", async () => {
  const { cert, key } = new CertificateAuthority().sign("localhost");
  const flags = ["--tls-cert", cert, "--tls-key", key];
  const hub = await serve(temporaryFolder("queue"), await freePort(), ...flags);
  await hub.process.printed(/"msg":"serving"/);
  expect(hub.process.out + hub.process.err).toMatch(/"waitingMax":256,.*TLS handshake/);
});
