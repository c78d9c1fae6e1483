/** The scenes of containers.full.timed.test.ts. Arguments: a scene's name, and the build of 0.9. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type ConnectOptions, connect } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import type { IIngress } from "kubernetes-models/networking.k8s.io/v1/Ingress";
import { parse } from "yaml";
import { command, Process, root } from "../../../support/processes.ts";
import { buildImage, Container, healthCheck } from "./container.ts";
import { gateway, names, publish, sh } from "./network.ts";
import { objectIn, PodSet } from "./stateful-set.ts";
import { expectFollows, expectInspector, startApp, startProxy } from "./visitors.ts";

const [scene, released] = process.argv.slice(2) as [string, string];
const service = "ws://copse:7181";
const password = "the password of the super user";
const asSuper = { auth: () => [{ scheme: "super", credential: password }] };
const workerToken = "copse token create billing --role worker";
const adminLink = "copse token create ada --role admin --link";
const site = "/v1/znodes/config/site";

async function statusOf(url: string, origin?: string): Promise<number> {
  return (await fetch(url, { headers: origin ? { origin } : {} })).status;
}

let paths = 0;

/** Returns a function that counts the locks that 90 holders have lost. */
async function holders(options: ConnectOptions, build = root): Promise<() => number> {
  const client = await import(join(build, "packages/client/dist/index.js"));
  const recipe = await import(join(build, "packages/recipes/dist/lock.js"));
  const locks: { readonly isHeld: boolean }[] = [];
  while (locks.length < 90)
    locks.push(await recipe.lock(await client.connect(service, options), `/locks/${++paths}`));
  return () => locks.filter(({ isHeld }) => !isHeld).length;
}

async function longestPauseMs(during: () => Promise<void>): Promise<number> {
  const writer = await connect(service, asSuper);
  await writer.create("/written");
  let [isOver, longestMs] = [false, 0];
  void during().then(() => (isOver = true));
  while (!isOver) {
    const from = performance.now();
    await writer.set("/written", "").catch(() => (longestMs = Number.MAX_VALUE));
    longestMs = Math.max(longestMs, Math.round(performance.now() - from));
    await sleep(100);
  }
  return longestMs;
}

const scenes: Record<string, () => Promise<unknown>> = {
  async bare() {
    const hub = new Container("bare", { PORT: "8080" });
    await hub.process.printed(/copse serves ws:\/\/127.0.0.1:7181/);
    await hub.process.printed(/only inside its container. Set COPSE_HUB_SECRET/);
    await hub.exec(...healthCheck);
    await hub.run("copse create /here");
    await assert.rejects(fetch(`http://${hub.address}:7181`));
    const clear = new Container("clear", { COPSE_HUB_SECRET: "s".repeat(32) }).process;
    await clear.printed(/would travel in the clear/);
    assert.equal(await clear.exited, 2);
  },

  async compose() {
    const { environment, ports } = parse(readFileSync(join(root, "compose.yaml"), "utf8")).services
      .copse;
    assert.deepEqual(ports, ["127.0.0.1:7181:7181"]);
    const hub = new Container("laptop", environment);
    names.set("copse", hub.address).set("rebound.example.com", hub.address);
    publish(8000, hub.address, 7181);
    startApp();
    await hub.process.printed(/copse serves/);
    await hub.exec(...healthCheck);
    await hub.run("copse create /config/site 0 --parents");
    await lock(await connect(service), "/locks/invoices");
    await expectFollows("http://localhost:5173/#ws://localhost:8000", hub);
    await expectInspector("http://localhost:8000");
    assert.equal(await statusOf(`http://copse:7181${site}`), 200);
    assert.equal(await statusOf(`http://copse:7181${site}`, "https://example.org"), 403);
    assert.equal(await statusOf(`http://rebound.example.com:7181${site}`), 421);
  },

  async platform() {
    const page = readFileSync(join(root, "apps/docs/operating/containers.md"), "utf8");
    const shown = [...page.replace("172.17.0.1", gateway).matchAll(/-e (\w+)=(\S+)/g)];
    const env = Object.fromEntries(shown.map((found) => found.slice(1)));
    const hub = new Container("one", { ...env, PORT: "8080", COPSE_HUB_SECRET: "s".repeat(32) });
    startApp();
    startProxy([`${hub.address}:8080`]);
    await hub.process.printed(/copse serves/);
    await hub.exec(...healthCheck);
    await hub.run("copse create /config/site 0 && copse ls / --url ws://[::1]:8080");
    const commands = [...page.matchAll(/^docker exec copse (.*)$/gm)];
    const [token, link] = await Promise.all(commands.map(([, line]) => hub.run(line!)));
    process.env["NODE_TLS_REJECT_UNAUTHORIZED"] = "0";
    await lock(await connect("wss://copse.example.com", { token: token! }), "/locks/invoices");
    assert.match(await hub.run("copse session list -o json"), /203\.0\.113\.7/);
    await expectFollows("https://app.example.com/#wss://copse.example.com", hub);
    await expectInspector(link!);
    assert.equal(await statusOf(`http://${hub.address}:8080/metrics`), 404);
    assert.equal(await hub.signal("SIGTERM"), 0);
    assert.equal(
      await new Container("one", {}, ["snapshot", "verify", "/data/backup"]).process.exited,
      0,
    );
  },

  async manifest() {
    const { pods } = await new PodSet(root).start();
    const hub = pods[0]!;
    const { annotations } = objectIn<IIngress>(root, "Ingress").metadata!;
    const hashBy = annotations!["nginx.ingress.kubernetes.io/upstream-hash-by"];
    startProxy(
      pods.map(({ address }) => `${address}:7181`),
      hashBy,
    );
    startApp();
    publish(8000, hub.address, 7181);
    await hub.run("copse create /config/site 0");
    await lock(await connect(service, { token: await hub.run(workerToken) }), "/locks/invoices");
    for (const script of ["", "delete window.WebSocket"])
      await expectFollows("https://app.example.com/#wss://copse.example.com", hub, script);
    const link = await hub.run(adminLink);
    await expectInspector(link);
    await expectInspector(link.replace("https://copse.example.com", "http://localhost:8000"));
    for (const name of ["copse", "copse.default.svc", "copse.default.svc.cluster.local", "a.org"]) {
      names.set(name, names.get("copse")!);
      assert.equal(await statusOf(`http://${name}:7181${site}`), name === "a.org" ? 421 : 200);
    }
  },

  async lostNode() {
    const set = await new PodSet(root).start();
    const [lost, ...others] = set.pods as [Container, ...Container[]];
    const token = await lost.run(workerToken);
    const short = { token, sessionTimeoutMs: 10_000 };
    const counts = [await holders({ token }), await holders(short)];
    const terms = JSON.stringify({ ...short, urls: service, path: "/locks/bound" });
    const bound = new Process(process.execPath, ["test/support/bound-worker.js", terms]);
    bound.child.stdin!.write("lock, mark, block 50000, write\n");
    await bound.printed(/marked/);
    lost.unplug();
    await lost.signal("SIGKILL");
    const [, blocked] = await bound.printed(/after .*: (\w+)/, 90_000);
    for (const pod of others) assert.ok(await set.passes(pod, "readinessProbe"));
    return { lost: counts[0]!(), lostAt10s: counts[1]!(), blocked };
  },

  async update() {
    const set = await new PodSet(root).start();
    const token = await set.pods[0]!.run(workerToken);
    const lost = await holders({ token, sessionTimeoutMs: 10_000 }, released);
    return { pauseMs: await longestPauseMs(() => set.update(root, false)), lost: lost() };
  },

  async upgrade() {
    buildImage("released", released);
    const set = await new PodSet(released, "released").start();
    await (await connect(service, asSuper)).create("/config/site", "0", { parents: true });
    const lost = await holders(asSuper);
    const pauseMs = await longestPauseMs(() => set.update(root, true));
    const hub = set.pods[0]!;
    assert.equal(await statusOf(`http://copse:7181${site}`), 401);
    await hub.run((await hub.process.printed(/"command":"(copse rules .*?)"/))[1]!);
    await lock(await connect(service, { token: await hub.run(workerToken) }), "/locks/invoices");
    assert.equal(await statusOf(`http://copse:7181${site}`), 200);
    return { pauseMs, lost: lost() };
  },
};

buildImage("image", root);
sh("for key in hub peer; do openssl rand -base64 32 > secrets/$key-secret; done");
sh(`${process.execPath} ${command} hash-password > secrets/super-hash`, password);
console.log(JSON.stringify((await scenes[scene]!()) ?? {}));
process.exit(0);
