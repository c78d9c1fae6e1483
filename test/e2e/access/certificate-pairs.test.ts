/** A certificate and key with which no handshake succeeds are refused, wherever they are read. */
// @module-tag full

import { copyFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "node:tls";
import { afterEach, expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { run } from "../../support/machine.ts";
import { command, freePort, killAll, Process, serve } from "../../support/processes.ts";

afterEach(killAll);

const folder = temporaryFolder("pairs");

function pairOf(name: string, ...kind: string[]): { cert: string; key: string } {
  const [cert, key] = [join(folder, `${name}.pem`), join(folder, `${name}.key`)];
  const rest = ["-nodes", "-keyout", key, "-out", cert, "-subj", `/CN=${name}`];
  run("openssl", "req", "-x509", "-newkey", ...kind, ...rest);
  return { cert, key };
}

const onCurve = (curve: string): ReturnType<typeof pairOf> =>
  pairOf(curve, "ec", "-pkeyopt", `ec_paramgen_curve:${curve}`);
const rsa = pairOf("rsa", "rsa:2048");
const ec = onCurve("prime256v1");
const unusable = [
  [{ cert: rsa.cert, key: ec.key }, "does not match the certificate"],
  // TLS has no such curve by default.
  [onCurve("secp256k1"), "handshake"],
] as const;

async function ended(verb: string[], settings: object): Promise<[number | null, string]> {
  const file = join(folder, "copse.json");
  const place = { data: join(folder, "data"), listen: `127.0.0.1:${await freePort()}` };
  writeFileSync(file, JSON.stringify({ ...place, ...settings }));
  const run = new Process(process.execPath, [command, ...verb, file]);
  run.child.stdout!.once("data", () => verb[0] === "serve" && run.child.kill());
  return [await run.exited, run.err];
}

it.each(unusable)("check-config and serve refuse pair %#", async ({ cert, key }, why) => {
  const peerListen = `127.0.0.1:${await freePort()}`;
  for (const settings of [
    { tlsCert: cert, tlsKey: key },
    { peerTlsCert: cert, peerTlsKey: key, peerTlsCa: cert, peerListen },
  ])
    for (const verb of [["check-config"], ["serve", "--config"]])
      expect(await ended(verb, settings)).toEqual([2, expect.stringContaining(why)]);
});

it("check-config accepts RSA, P-384 and Ed25519", async () => {
  for (const { cert, key } of [rsa, onCurve("secp384r1"), pairOf("ed", "ed25519")])
    expect(await ended(["check-config"], { tlsCert: cert, tlsKey: key })).toEqual([0, ""]);
});

it("a hub keeps its certificate if the renewed one is unusable", async () => {
  const [cert, key] = [join(folder, "live.pem"), join(folder, "live.key")];
  const install = (pair: { cert: string; key: string }): void => {
    copyFileSync(pair.cert, cert);
    copyFileSync(pair.key, key);
  };
  install(ec);
  const flags = ["--tls-cert", cert, "--tls-key", key];
  const hub = await serve(temporaryFolder("renewed"), await freePort(), ...flags);
  const servedName = (): Promise<unknown> =>
    new Promise((resolve, reject) => {
      const socket = connect(
        { host: "127.0.0.1", port: hub.port, rejectUnauthorized: false },
        () => {
          resolve(socket.getPeerCertificate().subject.CN);
          socket.destroy();
        },
      ).on("error", reject);
    });
  for (const [pair, why] of unusable) {
    install(pair);
    hub.process.child.kill("SIGHUP");
    await hub.process.printed(new RegExp(`${why}.*what was read before still holds`));
    expect(await servedName()).toBe("prime256v1");
  }
  install(rsa);
  await expect.poll(servedName).toBe("rsa");
});
