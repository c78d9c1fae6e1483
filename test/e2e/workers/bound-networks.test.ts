/** `bindToProcess` behind TLS and proxies: it reaches the hub as its client does, or it warns. */
// @module-tag full

import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { type AddressInfo, connect } from "node:net";
import { join } from "node:path";
import { afterAll, describe, expect, it, onTestFinished } from "vitest";
import { startHolder } from "../../support/bound-holder.ts";
import { CertificateAuthority } from "../../support/certificates.ts";
import { HttpProxy } from "../../support/http-proxy.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { run } from "../../support/machine.ts";
import { freePort, killAll, serve } from "../../support/processes.ts";

const authority = new CertificateAuthority();
const { key, cert, ca } = authority.sign("localhost", "localhost");
const tls = ["--tls-cert", cert, "--tls-key", key];
const trust = { NODE_EXTRA_CA_CERTS: ca };
const warning = /the thread of bindToProcess can't reach the hub/;
const watched = { sessionTimeoutMs: 120_000, binding: { watchdog: true } };
afterAll(killAll);

const startHub = async (...flags: string[]) =>
  serve(temporaryFolder("bound"), await freePort(), ...flags);
const literalOf = (file: string) => JSON.stringify(readFileSync(file, "utf8"));

function preloading(code: string): string[] {
  const file = join(temporaryFolder("preload"), "preload.cjs");
  writeFileSync(file, code);
  return ["--require", file];
}

describe.concurrent("X9: the client", () => {
  it("warns if it only has the HTTP fallback, but not if the hub is down or all is well", async () => {
    const [port, down] = [await freePort(), await startHub()];
    const proxy = Object.assign(new HttpProxy(port), { upgrades: "refuse" });
    const urls = `ws://127.0.0.1:${await proxy.listen()}`;
    const { url } = await serve(temporaryFolder("bound"), port, "--advertise", urls);
    const [well, cut] = await Promise.all([
      startHolder({ urls: url }),
      startHolder({ urls: down.url, binding: null }),
    ]);
    // It is bound before it notices that its hub has gone.
    await cut.begin("block 500, rebind");
    await down.process.kill9();
    await cut.outcome();
    const worker = await startHolder({ urls });
    await worker.printed(warning);
    expect([await worker.does("write"), well.err, cut.err]).toEqual(["held", "", ""]);
    proxy.close();
  });

  it("warns if it needs a client certificate", async () => {
    const identity = join(temporaryFolder("identity"), "identity.json");
    writeFileSync(identity, JSON.stringify({ anonymous: "deny", admins: ["x509 CN=worker"] }));
    const { port } = await startHub(...tls, "--tls-client-ca", ca, "--identity", identity);
    const own = authority.sign("worker");
    const preload = preloading(`
      const tls = require("tls"), { connect } = tls;
      tls.connect = (to) => connect({ ...to, key: ${literalOf(own.key)}, cert: ${literalOf(own.cert)} });`);
    const how = { env: trust, node: [process.execPath, ...preload] };
    const worker = await startHolder({ urls: `wss://localhost:${port}` }, how);
    await worker.printed(warning);
  });

  it("is bound with a flag that Node refuses for a thread", async () => {
    const urls = `wss://localhost:${(await startHub(...tls)).port}`;
    const env = { SSL_CERT_FILE: ca, NODE_OPTIONS: "--use-openssl-ca" };
    const worker = await startHolder({ urls, ...watched }, { env });
    await worker.kill9();
    await startHolder({ urls, path: worker.path }, { env });
    expect(worker.err).toBe("");
  });
});

it("X8: a blocked worker keeps its lock with --use-system-ca", async () => {
  const urls = `wss://localhost:${(await startHub(...tls)).port}`;
  const how = { env: { SSL_CERT_FILE: ca }, node: [process.execPath, "--use-system-ca"] };
  const worker = await startHolder({ urls, sessionTimeoutMs: 6_000 }, how);
  expect(await worker.does("block 7000, write")).toBe("held");
  expect(worker.err).not.toMatch(warning);
});

it("X9: the client warns after tls.setDefaultCACertificates", async () => {
  const urls = `wss://localhost:${(await startHub(...tls)).port}`;
  const preload = preloading(`require("tls").setDefaultCACertificates([${literalOf(ca)}])`);
  await (await startHolder({ urls }, { node: [process.execPath, ...preload] })).printed(warning);
});

for (const way of ["only through HTTPS_PROXY", "only beside HTTPS_PROXY"])
  it(`X8, X10: a block keeps a lock and a kill frees it, with a hub ${way}`, async () => {
    const isProxied = way.includes("through");
    const port = await freePort();
    const urls = `wss://localhost:${isProxied ? await freePort() : port}`;
    await serve(temporaryFolder("bound"), port, ...tls, "--advertise", urls);
    const proxy = createServer().on("connect", ({ headers }, near) => {
      if (!isProxied || headers["proxy-authorization"] !== `Basic ${btoa("ann:sesame")}`)
        return void near.on("error", () => {}).end("HTTP/1.1 403 Forbidden\r\n\r\n");
      const far = connect(port, "127.0.0.1").on("error", () => near.destroy());
      near.on("error", () => far.destroy()).write("HTTP/1.1 200 OK\r\n\r\n");
      near.pipe(far).pipe(near);
    });
    await once(proxy.listen(0, "127.0.0.1"), "listening");
    onTestFinished(() => void proxy.close());
    const HTTPS_PROXY = `http://ann:sesame@127.0.0.1:${(proxy.address() as AddressInfo).port}`;
    const unset = { https_proxy: undefined, NO_PROXY: undefined, no_proxy: undefined };
    const how = {
      env: { ...trust, ...unset, HTTPS_PROXY, NODE_USE_ENV_PROXY: "1" },
    };
    const blocked = await startHolder({ urls, sessionTimeoutMs: 6_000 }, how);
    expect(await blocked.does("block 7000, write")).toBe("held");
    expect(blocked.err).not.toMatch(warning);
    const worker = await startHolder({ urls, ...watched }, how);
    const shell = run("pgrep", "-P", String(worker.child.pid)).trim();
    expect(run("ps", "eww", "-p", shell)).not.toContain("sesame");
    await worker.kill9();
    await startHolder({ urls, path: worker.path, binding: null }, how);
  });
