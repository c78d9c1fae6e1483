/** Behind nginx and HAProxy with the guide's configuration, a client can't choose its address. */
// @module-tag full

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { WebSocket } from "ws";
import { proxyFileOf } from "../../../apps/cli/src/setup/host-files.ts";
import { planOf } from "../../../apps/cli/src/setup/hub-plan.ts";
import { CertificateAuthority } from "../../support/certificates.ts";
import { type Hub, nativeUws, startHub, temporaryFolder } from "../../support/hub.ts";
import { mayUse } from "../../support/machine.ts";
import { freePort, killAll, Process, until } from "../../support/processes.ts";
import { haproxyBlock } from "../../support/proxy-programs.ts";
import { RawClient } from "../../support/raw-client.ts";
import { transports } from "../../support/transports.ts";

const isHere = mayUse(
  "a hub behind the guide's proxies",
  ["nginx", "nginx"],
  ["haproxy", "haproxy"],
  ["openssl", "openssl"],
);

function withHub(block: string, port: number): string {
  return block
    .replaceAll("10.0.0.1:7181", `127.0.0.1:${port}`)
    .replace(/.*server (\w+ )?10\.0\.0\.[23]:7181.*\n/g, "");
}

const proxies = {
  nginx: (folder: string, outer: number, hub: number): readonly string[] => {
    const { cert, key } = new CertificateAuthority().sign("localhost");
    const own = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"]
      .map((kind) => `${kind}_temp_path ${folder}/${kind};`)
      .join("\n");
    const plan = planOf({
      advertise: "wss://copse.example.com",
      members: "10.0.0.1,10.0.0.2,10.0.0.3",
    });
    const block = withHub(proxyFileOf(plan)!.text, hub)
      .replace("listen 443", `listen 127.0.0.1:${outer}`)
      .replace(/\S+fullchain\.pem/, cert)
      .replace(/\S+privkey\.pem/, key);
    const file = join(folder, "nginx.conf");
    writeFileSync(
      file,
      `daemon off; master_process off; pid ${folder}/pid; error_log ${folder}/error.log; events {}
      http { access_log off; ${own} ${block} }`,
    );
    return ["-c", file];
  },
  haproxy: (folder: string, outer: number, hub: number): readonly string[] => {
    const { cert, key } = new CertificateAuthority().sign("localhost");
    const pair = join(folder, "copse.pem");
    writeFileSync(pair, readFileSync(cert, "utf8") + readFileSync(key, "utf8"));
    const block = withHub(haproxyBlock(), hub)
      .replace("bind :443", `bind 127.0.0.1:${outer}`)
      .replace("/etc/haproxy/copse.pem", pair);
    const file = join(folder, "haproxy.cfg");
    writeFileSync(file, block);
    return ["-db", "-f", file];
  },
} as const;

describe.runIf(isHere)("behind the guide's proxies", () => {
  const hubs: Hub[] = [];
  afterAll(async () => {
    killAll();
    for (const hub of hubs) await hub.destroy();
  });

  for (const program of ["nginx", "haproxy"] as const) {
    for (const transport of transports) {
      it(`[A10] a client's own headers do not change its address (${program}, ${transport})`, async () => {
        const hub = await startHub({
          trustProxy: ["127.0.0.1"],
          anonymous: "session",
          uws: transport === "uws" ? await nativeUws() : null,
        });
        hubs.push(hub);
        const outer = await freePort();
        const flags = proxies[program](temporaryFolder(program), outer, hub.port);
        new Process(program, flags);
        const ipWith = async (headers: Record<string, string>): Promise<string> => {
          const client = await RawClient.over(
            new WebSocket(`wss://127.0.0.1:${outer}/v1`, ["copse.v1"], {
              rejectUnauthorized: false,
              // Not the proxy's own address, which is trusted.
              localAddress: "127.0.0.2",
              headers,
            }),
          );
          await client.ask({ op: "connect", readOnly: true });
          const { identities } = await client.ask({ op: "whoami" });
          return JSON.stringify(identities);
        };
        const isOwn = '"id":"127.0.0.2"';
        const forged = "203.0.113.7";
        expect(await until(() => ipWith({}).catch(() => undefined))).toContain(isOwn);
        expect(await ipWith({ "X-Forwarded-For": forged })).toContain(isOwn);
        expect(await ipWith({ Forwarded: `for=${forged}` })).toContain(isOwn);
        expect(await ipWith({ "X-Real-IP": forged })).toContain(isOwn);
      });
    }
  }
});
