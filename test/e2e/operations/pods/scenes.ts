/** The scenes of containers.timed.test.ts. Arguments: a scene, and the previous release. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type ConnectOptions, connect } from "copse/client";
import { lock } from "copse/recipes/lock";
import { parse } from "yaml";
import { moduleOf } from "../../../support/module-of.js";
import { command, Process, root } from "../../../support/processes.ts";
import { buildImage, Container, healthCheck } from "./container.ts";
import { ingressUrls, startIngresses } from "./ingress.ts";
import { gateway, names, publish, sh } from "./network.ts";
import { PodSet } from "./stateful-set.ts";
import { expectFollows, expectInspector, startApp, startProxy } from "./visitors.ts";

const [scene, released] = process.argv.slice(2) as [string, string];
const service = "ws://copse:7181";
const password = "the password of the super user";
const asSuper = { auth: () => [{ scheme: "super", credential: password }] };
const workerToken = "copse token create billing --role worker";
const adminLink = "copse token create ada --role admin --link";
const site = "/v1/znodes/config/site";
const page = readFileSync(join(root, "apps/docs/operating/containers.md"), "utf8").replaceAll(
  "\\\n",
  "",
);

/** What a section of the guide runs in the first pod. */
function podCommandsIn(heading: string): string[] {
  const section = page.split(/^#+ /m).find((text) => text.startsWith(heading))!;
  return section.match(/(?<=^kubectl exec copse-0 -- ).*/gm)!;
}

async function statusOf(url: string, origin?: string): Promise<number> {
  return (await fetch(url, { headers: origin ? { origin } : {} })).status;
}

let paths = 0;

/** Returns a function that counts the locks that its holders have lost. */
async function holders(
  options: ConnectOptions,
  build = root,
  url = service,
): Promise<() => number> {
  const command = join(build, "apps/cli/bin/copse.js");
  const client = await import(moduleOf("copse/client", command));
  const recipe = await import(moduleOf("copse/recipes/lock", command));
  const locks: { readonly isHeld: boolean }[] = [];
  while (locks.length < (url === service ? 90 : 30))
    locks.push(await recipe.lock(await client.connect(url, options), `/locks/${++paths}`));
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
    const shown = [...page.replace("172.17.0.1", gateway).matchAll(/-e (\w+)=(\S+)/g)];
    const env = Object.fromEntries(shown.map((found) => found.slice(1)));
    Object.assign(env, { PORT: "8080", COPSE_HUB_SECRET: "s".repeat(32) });
    const hub = new Container("one", env);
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
    assert.equal(await statusOf(`http://${hub.address}:8080/healthz`), 200);
    assert.equal(await hub.signal("SIGTERM"), 0);
    assert.equal(
      await new Container("one", {}, ["snapshot", "verify", "/data/backup"]).process.exited,
      0,
    );
    sh("mkdir -pm 700 volumes/new/lost+found; install -m 644 volumes/one/backup volumes/new");
    const restore = new Container("new", {}, /&& copse (.*)'/.exec(page)![1]!.split(" ")).process;
    assert.equal(await restore.exited, 0, restore.err);
    const restored = new Container("new", env, ["serve", "--log-level", "debug"]);
    await restored.process.printed(/copse serves/);
    await restored.exec(...healthCheck);
    assert.equal(await restored.run(`copse get /config/site --token ${token}`), "0");
  },

  async restoreAndGrow() {
    const { pods } = await new PodSet(root).start();
    await pods[0]!.run("copse create /kept 1; copse snapshot save /data/backup; copse rm /kept");
    sh("for at in 1 2; do cp -p volumes/copse-0/backup volumes/copse-$at; done");
    const restore = podCommandsIn("Back up and restore")[0]!;
    const { cluster } = JSON.parse(await pods[0]!.run(`${restore} -o json`));
    for (const at of [1, 2])
      await pods[at]!.run(`${restore} --id ${at + 1} --cluster-id ${cluster}`);
    await Promise.all(pods.map((pod) => pod.signal("SIGTERM")));
    const set = await new PodSet(root).with("--data=/data/restored").with("--join").start();
    const added = Promise.all([set.add(), set.add()]);
    for (const pod of set.pods) await pod.process.printed(/copse serves/);
    for (const line of podCommandsIn("Grow to five members")) await set.pods[0]!.run(line);
    await added;
    assert.equal(await set.pods[4]!.run("copse get /kept"), "1");
  },

  async move() {
    const set = await new PodSet(root).start();
    const lost = await holders(asSuper);
    const readyMs: number[] = [];
    const pauseMs = await longestPauseMs(async () => {
      for (const at of [2, 1, 0]) readyMs.push(await set.replace(at));
    });
    await set.pods[0]!.run("copse hash");
    return { lost: lost(), pauseMs, readyMs };
  },

  async manifest() {
    const { pods } = await new PodSet(root).start();
    const hub = pods[0]!;
    startIngresses(
      root,
      pods.map(({ address }) => address),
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
    startIngresses(
      root,
      set.pods.map(({ address }) => address),
    );
    process.env["NODE_TLS_REJECT_UNAUTHORIZED"] = "0";
    const behind = await Promise.all(
      Object.values(ingressUrls).map((url) => holders({ token }, root, url)),
    );
    const terms = JSON.stringify({ ...short, urls: service, path: "/locks/bound" });
    const bound = new Process(process.execPath, ["test/support/bound-worker.js", terms]);
    bound.child.stdin!.write("lock, mark, block 50000, write\n");
    await bound.printed(/marked/);
    lost.unplug();
    await lost.signal("SIGKILL");
    const [, blocked] = await bound.printed(/after .*: (\w+)/, 90_000);
    for (const pod of others) assert.ok(await set.passes(pod, "readinessProbe"));
    return {
      lost: counts[0]!(),
      lostAt10s: counts[1]!(),
      lostBehind: behind.map((count) => count()),
      blocked,
    };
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
    const lost = await holders(asSuper);
    return { pauseMs: await longestPauseMs(() => set.update(root, true)), lost: lost() };
  },
};

buildImage("image", root);
sh("for key in hub peer; do openssl rand -base64 32 > secrets/$key-secret; done");
sh(`${process.execPath} ${command} hash-password > secrets/super-hash`, password);
console.log(JSON.stringify((await scenes[scene]!()) ?? {}));
process.exit(0);
