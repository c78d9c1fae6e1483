/** `check-config` and a start report invalid settings. */
// @module-tag full

import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, describe, expect, it, vi } from "vitest";
import { checkConfig } from "../../../apps/cli/src/commands/serve.ts";
import { CertificateAuthority } from "../../support/certificates.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { initHub } from "../../support/init-hub.js";
import { command, copse, freePort, killAll, Process, serve } from "../../support/processes.ts";

afterEach(killAll);

const folder = temporaryFolder("settings");
const at = (name: string): string => join(folder, name);

async function faultOf(settings: object): Promise<string> {
  writeFileSync(at("copse.json"), JSON.stringify(settings));
  const printing = vi.spyOn(process.stdout, "write").mockReturnValue(true);
  try {
    await checkConfig(at("copse.json"));
    expect(printing).toHaveBeenCalledWith(`${at("copse.json")}: ok\n`);
    return "";
  } catch (error) {
    expect((error as Error).name).toBe("UsageError");
    return (error as Error).message;
  } finally {
    printing.mockRestore();
  }
}

describe("settings", () => {
  it("are checked for use: an error names the setting, the file and the cause", async () => {
    const authority = new CertificateAuthority();
    const [{ cert, key, ca }, other] = [authority.sign("hub"), authority.sign("other")];
    const openssl = (...args: string[]): void => void execFileSync("openssl", args);
    openssl("x509", "-in", cert, "-outform", "der", "-out", at("cert.der"));
    openssl("pkey", "-in", key, "-outform", "der", "-out", at("key.der"));
    openssl("pkey", "-in", key, "-aes256", "-passout", "pass:x", "-out", at("locked.key"));
    const [tls, peerTls] = [
      { tlsCert: cert, tlsKey: key },
      { peerTlsCert: cert, peerTlsKey: key, peerTlsCa: ca },
    ];
    const etcd = { order: "etcd://127.0.0.1:1", cluster: "shop", etcdCert: cert, etcdKey: key };
    for (const settings of [tls, { ...tls, tlsClientCa: ca }, peerTls, etcd])
      expect(await faultOf(settings)).toBe("");
    for (const [settings, fault] of [
      [{ ...tls, tlsKey: other.key }, `tls-key: ${other.key} does not match the certificate`],
      [{ tlsCert: key, tlsKey: cert }, `tls-cert: ${key} holds a private key`],
      [{ ...tls, tlsKey: at("locked.key") }, `tls-key: ${at("locked.key")} is locked`],
      [{ ...tls, tlsCert: at("cert.der") }, `tls-cert: ${at("cert.der")} is in DER`],
      [{ ...tls, tlsKey: at("key.der") }, `tls-key: ${at("key.der")} is in DER`],
      [{ ...tls, tlsClientCa: key }, `tls-client-ca: ${key} holds a private key`],
      [{ ...peerTls, peerTlsKey: other.key }, `peer-tls-key: ${other.key} does not match`],
      [{ ...etcd, etcdKey: other.key }, `etcd-key: ${other.key} does not match`],
      [{ listen: "127.0.0.1:99999" }, "listen: 99999 is not a port"],
      [{ listen: "::1:7181" }, "an IPv6 host needs brackets, as in [::1]:7181"],
      [{ adminListen: "127.0.0.1:99999" }, "admin-listen: 99999 is not a port"],
      [{ peerListen: "127.0.0.1:99999" }, "peer-listen: 127.0.0.1:99999"],
      [{ peers: "1=127.0.0.1:1,2=127.0.0.1:99999" }, "peers: 2=127.0.0.1:99999"],
      [{ peers: "1=127.0.0.1:99999" }, "peers: 1=127.0.0.1:99999"],
      [{ peers: "" }, "--peers: is empty"],
      [{ origin: ["app.example.com"] }, 'origin: "app.example.com" is not an origin'],
      [{ origin: ["https://a.example.com/page"] }, "has more than scheme, host and port"],
      [{ advertise: "https://a.example.com" }, "advertise: https://a.example.com does not begin"],
    ] as const)
      expect([settings, await faultOf(settings)]).toEqual([
        settings,
        expect.stringContaining(fault),
      ]);
    for (const origin of ["https://App.Example.com:443/", "capacitor://localhost"])
      expect([origin, await faultOf({ origin: [origin] })]).toEqual([origin, ""]);
  });

  it.each([
    ["--origin", "https://*--shop.netlify.app", "has a wildcard that is not like"],
    ["--origin", "https://*.com", "has a wildcard that is not like"],
    ["--advertise", "https://a.example.com", "does not begin with ws://"],
    ["--peers", "", "--peers: is empty"],
    ["--admin-listen", "127.0.0.1:99999", "admin-listen"],
  ])("end a start: %s %j", async (flag, value, fault) => {
    const flags = ["--data", at("never"), "--listen", "127.0.0.1:0", flag, value];
    const ended = new Process(process.execPath, [command, "serve", ...flags]);
    expect([await ended.exited, ended.err]).toEqual([2, expect.stringContaining(fault)]);
  });

  it("of a new member are refused by the hub if it would stop on connecting to that port", async () => {
    const hub = await serve(at("dialling"), await freePort());
    const add = await copse(hub.url, "member", "add", "2", "--peer", "127.0.0.1:99999");
    expect(add).toMatchObject({ code: 2, err: expect.stringContaining("65535") });
    expect(await copse(hub.url, "create", "/alive")).toMatchObject({ code: 0 });
  });
});

it("check-config accepts numbers for edges and id, and names the line of a comma in the rules", async () => {
  const folder = join(temporaryFolder("causes"), "hub");
  const port = await freePort();
  initHub(folder, port);
  const config = join(folder, "copse.json");
  const check = () => copse(`ws://127.0.0.1:${port}`, "check-config", config);
  writeFileSync(
    config,
    JSON.stringify({ ...JSON.parse(readFileSync(config, "utf8")), edges: 1, id: 1 }),
  );
  expect(await check()).toMatchObject({ code: 0 });
  writeFileSync(join(folder, "rules.json"), '{\n  "version": 1,\n  "rules": [],\n}\n');
  expect(await check()).toMatchObject({
    code: 2,
    err: expect.stringContaining("rules.json, line 4"),
  });
});

it("a member with --peers but without --peer-listen says what it lacks", async () => {
  const [port, ...ports] = [await freePort(), await freePort(), await freePort(), await freePort()];
  const peers = ports.map((one, at) => `${at + 1}=127.0.0.1:${one}`).join();
  const flags = ["--data", temporaryFolder("deaf"), "--listen", `127.0.0.1:${port}`, "--id", "1"];
  const member = new Process(process.execPath, [command, "serve", ...flags, "--peers", peers]);
  const [advice] = await member.printed(/--peer-listen [\d.:]+\d/);
  expect(advice).toBe(`--peer-listen 127.0.0.1:${ports[0]}`);
  expect(await (await fetch(`http://127.0.0.1:${port}/readyz`)).text()).toContain(advice);
});
