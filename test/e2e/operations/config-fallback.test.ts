/** With `--config`, the folder's token goes only to the folder's hub. */
// @module-tag ci

import { once } from "node:events";
import { cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { networkInterfaces } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, expect, it, onTestFinished } from "vitest";
import { startInitHub } from "../../support/bound-holder.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { missing } from "../../support/missing.ts";
import { command, freePort, killAll, Process } from "../../support/processes.ts";
import { copseOffline } from "../../support/written-hub.ts";

afterEach(killAll);

const quickly = ["--timeout", "500"];

function edit(config: string, change: object): void {
  const settings = JSON.parse(readFileSync(config, "utf8"));
  writeFileSync(config, JSON.stringify({ ...settings, ...change }));
}

async function serve(config: string): Promise<Process> {
  const words = ["serve", "--config", config, "--admin-listen", "127.0.0.1:0"];
  const member = new Process(process.execPath, [command, ...words]);
  await member.printed(/copse serves/);
  return member;
}

/** Writes the folders of three members on loopback, and starts none of them. */
async function stoppedHub() {
  const top = join(temporaryFolder("fallback"), "hub");
  const port = await freePort();
  const addresses = [2, 3, 4].map((host) => `127.0.0.${host}:${port}`);
  const { out } = await copseOffline("init", top, "--members", addresses.join(), "-o", "json");
  return { top, addresses, configs: (JSON.parse(out) as { configs: string[] }).configs };
}

async function singleHub(listen: string): Promise<string> {
  const folder = join(temporaryFolder("single"), "hub");
  await copseOffline("init", folder, "--advertise", `ws://${listen}`, "--listen", listen);
  return join(folder, "copse.json");
}

/** Listens like a hub with this answer, and counts the attempts to connect. */
async function listener(address: string, answer: string) {
  const seen = { connects: 0 };
  const server = createServer((request, response) => {
    if (request.method === "POST") seen.connects++;
    response.end(answer);
  }).on("upgrade", (_, socket) => {
    seen.connects++;
    socket.destroy();
  });
  const [host, port] = address.split(":");
  await new Promise<void>((resolve) => server.listen(Number(port), host, resolve));
  onTestFinished(() => void server.close().closeAllConnections());
  return seen;
}

/** An address of this machine that isn't loopback, so it stands for another machine. */
async function outerAddress(): Promise<string> {
  const all = Object.values(networkInterfaces()).flat();
  const outer = all.find((one) => one?.family === "IPv4" && !one.internal);
  if (outer === undefined) missing("another address", "an address besides loopback");
  return `${outer!.address}:${await freePort()}`;
}

const ownHub = "This hub has that key.\n";

it.each(["ls", "status"])("%s doesn't try a removed member", { tags: "full" }, async (name) => {
  const { top, configs } = await stoppedHub();
  const address = await outerAddress();
  edit(configs[2]!, { advertise: `ws://${address}` });
  const seen = await listener(address, ownHub);
  const words = [name, ...(name === "ls" ? ["/"] : []), "--config", configs[0]!, ...quickly];
  const folders = [dirname(configs[2]!).slice(top.length + 1)];
  writeFileSync(join(top, "removed.json"), JSON.stringify({ ids: ["3"], folders }));
  expect((await copseOffline(...words)).code).toBe(5);
  expect(seen.connects).toBe(0);
  rmSync(join(top, "removed.json"));
  await copseOffline(...words);
  expect(seen.connects).toBeGreaterThan(0);
});

it("no token goes from TLS to a plain address on another machine", async () => {
  const { configs } = await stoppedHub();
  const [address, advertise] = [await outerAddress(), `wss://127.0.0.1:${await freePort()}`];
  for (const config of configs) edit(config, { advertise });
  edit(configs[1]!, { listen: address });
  const seen = await listener(address, ownHub);
  expect((await copseOffline("ls", "/", "--config", configs[0]!, ...quickly)).code).toBe(5);
  expect(seen.connects).toBe(0);
  expect(await copseOffline("status", "--config", configs[0]!, ...quickly)).toMatchObject({
    code: 1,
    out: expect.stringContaining(`ws://${address} is ready`),
  });
  expect(seen.connects).toBe(0);
});

it("each command goes from a TLS proxy that is down to a member on this machine", async () => {
  const { configs } = await startInitHub();
  const advertise = `wss://127.0.0.1:${await freePort()}`;
  for (const [, config] of configs) edit(config!, { advertise });
  expect((await copseOffline("create", "/a", ...configs[0]!, "--timeout", "20s")).code).toBe(0);
});

it.each([
  ["without its peers", { peers: undefined, peerListen: undefined, rejoin: undefined }],
  ["with its peers", {}],
])("a hub in a copy of a member's folder, %s, gets no write", async (_, change) => {
  const { top, configs } = await stoppedHub();
  const copy = join(top, "practice/copse.json");
  cpSync(dirname(configs[1]!), dirname(copy), { recursive: true });
  const listen = `127.0.0.1:${await freePort()}`;
  const original = JSON.parse(readFileSync(copy, "utf8"));
  const alone = { peers: undefined, peerListen: undefined, rejoin: undefined };
  edit(copy, { listen, advertise: `ws://${listen}`, ...alone });
  await serve(copy);
  edit(copy, { peers: original.peers, ...change });
  expect((await copseOffline("create", "/a", "--config", configs[0]!, ...quickly)).code).toBe(5);
  expect((await copseOffline("get", "/a", "--config", copy)).code).toBe(3);
});

it.each([0, 1])("another program on the port of the member at %i gets no connect", async (at) => {
  const { addresses, configs } = await stoppedHub();
  const seen = await listener(addresses[at]!, "Welcome to another program");
  for (const words of [["status"], ["ls", "/"]])
    expect((await copseOffline(...words, "--config", configs[0]!, ...quickly)).code).toBe(5);
  expect(seen.connects).toBe(0);
});

it.each([
  { at: 0, code: 6 },
  { at: 1, code: 5 },
])("[C21] another hub on the port of the member at $at gets no token", async ({ at, code }) => {
  const { addresses, configs } = await stoppedHub();
  const other = await singleHub(addresses[at]!);
  const hub = await serve(other);
  for (const words of [["status"], ["ls", "/"]])
    expect((await copseOffline(...words, "--config", configs[0]!, ...quickly)).code).toBe(code);
  expect((await copseOffline("ls", "/", "--config", other)).code).toBe(0);
  // The log is in order, and this token has another reason than a token of the folder.
  await copseOffline("ls", "/", "--url", `ws://${addresses[at]}`, "--token", "marker");
  await hub.printed(/a token was refused/);
  expect(hub.err.split("\n").find((line) => line.includes("a token was refused"))).toMatch(
    /it is not a token/,
  );
});

it("a command goes on with the other members if another hub has its member's port", async () => {
  const { members, urls, configs } = await startInitHub();
  expect((await copseOffline("create", "/kept", ...configs[0]!)).code).toBe(0);
  await members[0]!.kill9();
  // An unchanged copy of its own folder is no reason for doubt.
  const own = dirname(configs[0]![1]!);
  cpSync(own, `${own}.bak`, { recursive: true, filter: (path) => !path.endsWith("/data") });
  await serve(await singleHub(urls[0]!.slice("ws://".length)));
  expect((await copseOffline("get", "/kept", ...configs[0]!, "--timeout", "20s")).code).toBe(0);
  expect((await copseOffline("status", ...configs[0]!)).out).toContain("another member");
});

it("unchanged copies of all members' folders don't hide the members", {
  tags: "full",
}, async () => {
  const { members, configs } = await startInitHub();
  await members[0]!.kill9();
  // A running member renames its temporary files.
  const filter = (path: string) => !/\/data$|\.tmp$/.test(path);
  for (const folder of configs.map(([, config]) => dirname(config!)))
    cpSync(folder, `${folder}.bak`, { recursive: true, filter });
  expect((await copseOffline("create", "/a", ...configs[0]!, "--timeout", "20s")).code).toBe(0);
  expect((await copseOffline("status", ...configs[0]!)).out).toContain("another member");
});

it("a hub in an unchanged copy gets no write while the original is stopped", async () => {
  const { configs } = await stoppedHub();
  const copy = `${dirname(configs[1]!)}.bak/copse.json`;
  cpSync(dirname(configs[1]!), dirname(copy), { recursive: true });
  const { peers } = JSON.parse(readFileSync(copy, "utf8"));
  edit(copy, { peers: undefined, peerListen: undefined, rejoin: undefined });
  await serve(copy);
  edit(copy, { peers });
  expect((await copseOffline("create", "/a", "--config", configs[0]!, ...quickly)).code).toBe(5);
  expect((await copseOffline("get", "/a", "--config", copy)).code).toBe(3);
});

it.each([
  ["another member", 1],
  ["its own member", 0],
])("a command waits for %s that starts after it", async (_, late) => {
  const { configs } = await stoppedHub();
  const addresses = [await outerAddress(), await outerAddress()];
  for (const [at, address] of addresses.entries())
    edit(configs[at]!, { advertise: `ws://${address}` });
  // Stands for members that aren't ready, and shows that the command has asked the other one.
  const early = createServer((_request, response) => response.writeHead(503).end());
  const [host, port] = addresses[1]!.split(":");
  await once(early.listen(Number(port), host), "listening");
  const words = ["ls", "/", "--config", configs[0]!, "--timeout", "10m"];
  const run = new Process(process.execPath, [command, ...words]);
  await once(early, "request");
  await once(early.close(), "close");
  const seen = await listener(addresses[late]!, ownHub);
  await expect.poll(() => seen.connects, { timeout: 30_000 }).toBeGreaterThan(0);
  await run.kill9();
});

it("a read from the last running member doesn't wait for the others", {
  tags: "full",
}, async () => {
  const { members, configs } = await startInitHub();
  expect((await copseOffline("create", "/kept", ...configs[0]!)).code).toBe(0);
  const ready = `${JSON.parse(readFileSync(configs[0]![1]!, "utf8")).listen}/v1?ready`;
  for (const at of [1, 2]) {
    await members[at]!.kill9();
    edit(configs[at]![1]!, { advertise: `ws://${await outerAddress()}` });
  }
  const status = async (): Promise<number> => (await fetch(`http://${ready}`)).status;
  await expect.poll(status, { timeout: 30_000 }).toBeGreaterThanOrEqual(500);
  const read = await copseOffline("get", "/kept", "--stale", ...configs[0]!, "--timeout", "1h");
  expect(read.code).toBe(0);
});
