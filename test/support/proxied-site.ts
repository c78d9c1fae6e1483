/** Three members from `copse init`, each on its own machine, behind a real proxy with TLS. */
import { join } from "node:path";
import { CertificateAuthority } from "./certificates.ts";
import { temporaryFolder } from "./hub.ts";
import { run } from "./machine.ts";
import { command, Process, root, until } from "./processes.ts";
import { proxyCommand } from "./proxy-programs.ts";
import { startSite } from "./site.ts";
import { copseOffline, tokenFrom } from "./written-hub.ts";

export const memberIds = ["1", "2", "3"];
export type ProxiedSite = Awaited<ReturnType<typeof startProxiedSite>>;
const host = "copse.example.com";
const addressOf = (id: string) => `10.0.0.${id}`;

export async function startProxiedSite(proxy: string) {
  const certificate = new CertificateAuthority().sign(host, host);
  const site = await startSite(memberIds.map(addressOf), { hosts: `127.0.0.1 ${host}\n` });
  const [top, url] = [join(temporaryFolder("proxied"), "hub"), `wss://${host}`];
  await copseOffline(
    ...["init", top, "--advertise", url, "--proxy", proxy === "caddy" ? proxy : "nginx"],
    ...["--members", memberIds.map(addressOf).join()],
    ...["--tls-cert", certificate.cert, "--tls-key", certificate.key],
  );
  const env = { PATH: process.env["PATH"], NODE_EXTRA_CA_CERTS: certificate.ca };
  const on = (id?: string) => site.enter(root, id && addressOf(id)).slice(1);
  const start = (words: readonly string[], id?: string) =>
    new Process("nsenter", [...on(id), ...words], { env });
  const outputOf = async (words: readonly string[]) => {
    const started = start(words);
    await started.exited;
    return started.out;
  };
  const configOf = (id: string) => join(top, addressOf(id), "copse.json");
  const members = new Map<string, Process>();
  const serve = (id: string) => {
    members.set(id, start([process.execPath, command, "serve", "--config", configOf(id)], id));
    return members.get(id)!.printed(/copse serves/);
  };
  const statusOf = (target: string, ...flags: string[]) =>
    outputOf(["curl", "-so", "/dev/null", "-w", "%{http_code}", ...flags, target]);
  /** The status of a visitor's GET through the proxy. */
  const get = (from = 1) =>
    statusOf(
      `https://${host}/v1/znodes/config`,
      ...["--cacert", certificate.ca, "--interface", `127.0.${from}.1`],
    );
  await Promise.all(memberIds.map(serve));
  const untilCheck = (id: string, status: string) =>
    until(async () => (await statusOf(`http://${addressOf(id)}:7181/v1?ready`)) === status);
  for (const id of memberIds) await untilCheck(id, "426");
  start(proxyCommand(proxy, top, certificate));
  const token = await tokenFrom(configOf("1"), "worker", "worker");
  await until(async () => (await get()) === "200");
  return {
    members,
    serve,
    get,
    untilUnready: (id: string) => untilCheck(id, "502"),
    ip: (id: string, words: string) => run("nsenter", ...on(id), "ip", ...words.split(" ")),
    /** Runs a command at a member, as an admin. */
    copse: async (id: string, ...args: string[]) => {
      const hub = ["--url", `ws://${addressOf(id)}:7181`, "--config", configOf(id)];
      const started = start([process.execPath, command, ...args, ...hub]);
      if ((await started.exited) !== 0) throw new Error(started.err);
    },
    holders: (terms: { kind: string; count: number; member?: string | undefined }) => {
      const program = join(root, "test/support/proxied-holders.js");
      return start([process.execPath, program, JSON.stringify({ url, token, ...terms })]);
    },
  };
}
