/** `copse init` and `copse token create`: their files, questions and refusals. */
// @module-tag ci

import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "@copse/client";
import { SignJWT } from "jose";
import { afterAll, expect, it } from "vitest";
import { CertificateAuthority } from "../../support/certificates.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { mayUse } from "../../support/machine.ts";
import { command, copse, freePort, killAll, Process, until } from "../../support/processes.ts";
import { RawClient } from "../../support/raw-client.ts";

afterAll(killAll);

const offline = (...args: string[]): ReturnType<typeof copse> => copse("ws://127.0.0.1:9", ...args);
const newFolder = (): string => join(temporaryFolder("init"), "my hub");
const jsonIn = (...names: string[]) => JSON.parse(readFileSync(join(...names), "utf8"));

/** Its port for operators would be that of another test. */
async function serveFolder(folder: string): Promise<Process> {
  const flags = ["--config", join(folder, "copse.json"), "--admin-listen", "127.0.0.1:0"];
  const hub = new Process(process.execPath, [command, "serve", ...flags]);
  await hub.printed(/copse serves/);
  return hub;
}

it("[A18] a worker that dials while a new hub starts finds its first rules", async () => {
  const [folder, address] = [newFolder(), `127.0.0.1:${await freePort()}`];
  await offline("init", folder, "--listen", address);
  const credential = (await tokenOf(folder, "early", "--role", "worker")).trim();
  const started = serveFolder(folder);
  let client: RawClient | null = null;
  while (client === null) client = await RawClient.open(`ws://${address}/v1`).catch(() => null);
  const [, create] = client.sendAll([
    { op: "connect", auth: [{ scheme: "token", credential }] },
    { op: "create", path: "/locks/early" },
  ]);
  expect(await client.reply(create!)).not.toHaveProperty("error");
  await (await started).kill9();
});

it("init listens on IPv6 for such an address, and prints only an address that it writes", async () => {
  const [one, two] = [newFolder(), newFolder()];
  await offline("init", one, "--advertise", "wss://[::1]");
  expect(readFileSync(join(one, "nginx.conf"), "utf8")).toContain("listen [::]:443 ssl");
  const flags = [
    "--advertise",
    "ws://localhost:9000",
    "--members",
    "127.0.0.1:7001,127.0.0.1:7002",
  ];
  const { out, err } = await offline("init", two, ...flags, "-o", "json");
  const { url, configs } = JSON.parse(out);
  expect([url, err]).toEqual([jsonIn(configs[0]).advertise, expect.stringContaining("ignored")]);
});

async function tokenOf(folder: string, ...args: string[]): Promise<string> {
  const made = await offline("token", "create", "--config", join(folder, "copse.json"), ...args);
  expect(made.code, made.err).toBe(0);
  return made.out;
}

it("a private hub works at once, and each refusal names the next step", async () => {
  const [folder, port] = [newFolder(), await freePort()];
  const url = `ws://127.0.0.1:${port}`;
  const written = await offline("init", folder, "--private", "--listen", `127.0.0.1:${port}`);
  expect(written.out).toContain(`copse serve --config '${folder}/copse.json'`);
  const modeOf = (name: string): number => statSync(join(folder, name)).mode & 0o777;
  expect([modeOf("."), modeOf("token-secret")]).toEqual([0o700, 0o600]);
  const secret = readFileSync(join(folder, "token-secret"), "utf8");
  const [again, token, hub] = await Promise.all([
    offline("init", folder),
    tokenOf(folder, "deploy", "--role", "editor", "--expires", "30d"),
    serveFolder(folder),
  ]);
  expect(again).toMatchObject({ code: 2, err: expect.stringContaining("never overwrites") });
  expect(readFileSync(join(folder, "token-secret"), "utf8")).toBe(secret);

  const editor = await connect(url, { token });
  await editor.create("/config/web", "1");
  expect(Math.round((editor.expiresAt! - Date.now()) / 86_400_000)).toBe(30);
  await editor.close();
  const foreign = await new SignJWT({})
    .setProtectedHeader({ alg: "HS256" })
    .setIssuer("copse")
    .setAudience("billing-api")
    .sign(Buffer.from(secret.trim()));
  const [visitor, locker, stranger] = await Promise.all([
    copse(url, "get", "/config/web"),
    copse(url, "--token", token.trim(), "create", "/locks/my lock"),
    copse(url, "--token", foreign, "whoami"),
  ]);
  expect(visitor).toMatchObject({ code: 6, err: expect.stringContaining("COPSE_TOKEN") });
  expect(locker.err).toContain("to see why: copse explain create '/locks/my lock'\n");
  expect(stranger.err).toContain('"aud":"billing-api"');
  await hub.printed(/aud: it is \\"billing-api\\", and the identity file has \[\\"copse\\"\]/);
});

it("refuses what would not work, before it writes a file", async () => {
  const folder = newFolder();
  const exposed = ["--advertise", "wss://a.example.com"];
  const cases: readonly (readonly [string[], string])[] = [
    [["--advertise", "ws://a.example.com"], "in the clear"],
    [["--members", "a,b,c"], "needs TLS"],
    [["--advertise", "wss://a.example.com/a;b"], "may only have"],
    [
      ["--advertise", "wss://a.example.com/a", "--tls-cert", "c", "--tls-key", "k"],
      "needs a proxy",
    ],
    [[...exposed, "--members", "a,b;include x"], "is not an address"],
    [[...exposed, "--origin", "shop.example.com"], "is not an origin"],
    [[...exposed, "--tls-cert", "none.pem", "--tls-key", "none.key"], "can't be read"],
  ];
  for (const [flags, words] of cases)
    expect(await offline("init", folder, ...flags)).toMatchObject({
      code: 2,
      err: expect.stringContaining(words),
    });
  expect(existsSync(folder)).toBe(false);
});

it("in a terminal it asks what the flags leave open; token create refuses a useless token", async () => {
  const folder = newFolder();
  const line = `${process.execPath} ${command} init '${folder}' --members a,b,c`;
  const typed = new Process("script", ["-qec", line, "/dev/null"]);
  for (const [question, answer] of [
    [/Where will clients/, "https://copse.example.com/"],
    [/Where does TLS end/, "apache"],
    [/Type nginx/, "Caddy"],
    [/Which sites/, "https://a.example.com, https://b.example.com"],
  ] as const) {
    await typed.printed(question);
    typed.child.stdin!.write(`${answer}\n`);
  }
  expect(await typed.exited).toBe(0);
  expect(typed.out).toContain("reverse_proxy a:7181 b:7181 c:7181");
  expect(readdirSync(folder).sort()).toEqual(["Caddyfile", "a", "b", "c"]);
  expect(jsonIn(folder, "b/copse.json")).toMatchObject({
    id: "2",
    advertise: "wss://copse.example.com",
    origin: ["https://a.example.com", "https://b.example.com"],
    peers: "1=a:7281,2=b:7281,3=c:7281",
  });
  const create = ["token", "create", "x", "--config", join(folder, "a/copse.json"), "--role"];
  const refused = await Promise.all([
    offline(...create, "boss"),
    offline(...create, "admin", "--expires", "9999d"),
  ]);
  expect(refused).toMatchObject([
    { code: 2, out: "", err: expect.stringContaining("reader, worker, editor, admin") },
    { code: 2, out: "", err: expect.stringContaining("1830 days at most") },
  ]);
});

for (const front of ["a certificate", "Caddy"])
  it(`TLS ends at ${front}, and systemd accepts the unit`, { tags: "full" }, async () => {
    if (!mayUse("Caddy's block", ["caddy", "caddy"], ["systemd-analyze", "systemd"])) return;
    const { cert, key, ca } = new CertificateAuthority().sign("localhost", "localhost");
    const [folder, outer, inner] = [newFolder(), await freePort(), await freePort()];
    const url = `wss://localhost:${outer}`;
    const where = front === "Caddy" ? ["--proxy", "caddy"] : [];
    const listen = ["--listen", `127.0.0.1:${front === "Caddy" ? inner : outer}`];
    const tls = ["--tls-cert", cert, "--tls-key", key];
    await offline("init", folder, "--advertise", url, ...where, ...listen, ...tls);
    await serveFolder(folder);
    if (front === "Caddy") {
      const file = join(folder, "Caddyfile");
      const quiet = "{\n  admin off\n  auto_https disable_redirects\n  default_bind 127.0.0.1\n}\n";
      writeFileSync(file, quiet + readFileSync(file, "utf8"));
      new Process("caddy", ["run", "--config", file], { env: { ...process.env, HOME: folder } });
    }
    const COPSE_TOKEN = (await tokenOf(folder, "w", "--role", "worker")).trim();
    const env = { ...process.env, NODE_EXTRA_CA_CERTS: ca, COPSE_TOKEN, COPSE_URL: url };
    await until(async () => {
      const locked = new Process(process.execPath, [command, "lock", "/locks/a", "true"], { env });
      expect([0, 5], locked.err).toContain(await locked.exited);
      return (await locked.exited) === 0;
    });
    // The check needs a program that exists.
    const unit = join(temporaryFolder("unit"), "copse.service");
    const text = readFileSync(join(folder, "copse.service"), "utf8");
    writeFileSync(unit, text.replace("ExecStart=copse", "ExecStart=true"));
    const verified = new Process("systemd-analyze", ["verify", unit]);
    expect([await verified.exited, verified.err]).toEqual([0, ""]);
  });
