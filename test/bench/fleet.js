/**
 * What a fleet of lock holders loses when the leader is killed or stopped. Each run starts a new
 * hub and a new fleet, whose clients know all members and are of the same build as the hub.
 *
 * The fleet shares the machine with the hub. So it runs in several processes, on cheap sockets
 * unless it `usesWs`, and the table shows how busy the busiest process was.
 */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { startNginx } from "../support/shared-cache.js";
import { startCopse, startZooKeeper, statusOf, zookeeperJars } from "./systems.js";

const processes = 3;
const lookMs = 500;
const returnMsMax = 60_000;
const fleets = {
  stop: { holders: 3_000, signal: "SIGTERM" },
  "stop-nginx": { holders: 3_000, signal: "SIGTERM", hasProxy: true },
  "stop-pages": { holders: 180, signal: "SIGTERM", pages: 12_000 },
  "stop-TLS": { holders: 1_500, signal: "SIGTERM", isSecure: true },
  kill: { holders: 3_000, signal: "SIGKILL" },
  "kill-TLS": { holders: 540, signal: "SIGKILL", isSecure: true },
  "kill-TLS-ws": { holders: 540, signal: "SIGKILL", isSecure: true, usesWs: true },
  "kill-five": { holders: 500, signal: "SIGKILL", members: 5 },
  "kill-1000": { holders: 1_000, signal: "SIGKILL", usesWs: true, hasRival: true },
};

/** Returns the lines of a table. Rounds alternate between the systems. */
export async function measureFleets({ builds, hasZooKeeper, names, holders, rounds, ...terms }) {
  const lines = [
    [
      "fleet",
      "holders",
      "locks lost in each run",
      "dials for each move",
      "all back after ms",
      "longest away ms",
      "member gone after ms",
      "most arrivals",
      "load busy",
    ],
  ];
  for (const name of names ?? Object.keys(fleets)) {
    if (!(name in fleets)) throw new Error(`--fleets takes ${Object.keys(fleets).join(", ")}`);
    const fleet = { ...fleets[name], ...terms, holders: holders ?? fleets[name].holders };
    const starts = Object.entries(builds).map(([build, command]) => [
      build,
      (folder) => startHub(command, folder, fleet),
    ]);
    if (fleet.hasRival && hasZooKeeper)
      starts.push(["ZooKeeper", (folder) => startRival(folder, fleet)]);
    const runs = starts.map(() => []);
    for (let round = 0; round < rounds; round++)
      for (const [at, [, start]] of starts.entries()) runs[at].push(await runOnce(start, fleet));
    for (const [at, [system]] of starts.entries())
      lines.push([`${name}, ${system}`, fleet.holders, ...cellsOf(runs[at])]);
  }
  return lines;
}

/** Times are medians of the runs. The other figures are those of the worst run. */
function cellsOf(runs) {
  const sorted = (name) => runs.map((run) => run[name]).sort((a, b) => a - b);
  const median = (name) => sorted(name)[runs.length >> 1];
  const worst = (name) => {
    const value = sorted(name).at(-1);
    return Number.isFinite(value) ? value.toFixed(2) : "";
  };
  return [
    runs.map(({ lost }) => lost).join(" "),
    worst("dials"),
    ...["backMs", "awayMsMax", "goneMs"].map(median),
    worst("arrivalShare"),
    worst("utilization"),
  ];
}

async function runOnce(start, { signal, timeoutMs }) {
  const folder = mkdtempSync(join(tmpdir(), "copse-fleet-"));
  const hub = await start(folder);
  const ask = () => Promise.all(hub.loads.map((load) => load.ask()));
  const sum = (reports, name) => reports.reduce((all, report) => all + report[name], 0);
  const most = (reports, name) => Math.max(...reports.map((report) => report[name]));
  try {
    await ask();
    // Until each session has pinged, and is somewhere between two pings.
    await sleep(timeoutMs / 3);
    const pid = await hub.leaderPid();
    const before = await ask();
    if (sum(before, "moved") > 0) throw new Error("this machine is too slow for the idle fleet");
    const from = Date.now();
    process.kill(pid, signal);
    const gone = untilGone(pid).then(() => Date.now() - from);
    const looks = [];
    let isGone = false;
    do {
      isGone = (await Promise.race([gone, null])) !== null;
      await sleep(lookMs);
      looks.push(await ask());
      if (Date.now() - from > returnMsMax) throw new Error("the fleet has not come back");
    } while (!isGone || sum(looks.at(-1), "away") > 0 || sum(looks.at(-1), "moved") === 0);
    const after = looks.at(-1);
    const arrivals = new Map();
    for (const [url, count] of after.flatMap((report) => Object.entries(report.arrivals ?? {})))
      arrivals.set(url, (arrivals.get(url) ?? 0) + count);
    const busy = after.map((_, at) => looks.reduce((all, look) => all + look[at].utilization, 0));
    return {
      lost: sum(after, "lost"),
      dials: (sum(after, "dials") - sum(before, "dials")) / sum(after, "moved"),
      backMs: most(after, "backAt") - from,
      awayMsMax: most(after, "awayMsMax"),
      goneMs: await gone,
      arrivalShare: Math.max(...arrivals.values()) / sum(after, "moved"),
      utilization: Math.max(...busy) / looks.length,
    };
  } finally {
    await hub.stop();
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  }
}

async function untilGone(pid) {
  try {
    while (process.kill(pid, 0)) await sleep(20);
  } catch {
    // There is no such process.
  }
}

/** `ask` returns the figures of the load, the first time when all its clients are connected. */
function startLoad(program, args, env = {}) {
  const child = spawn(program, args, {
    env: { ...process.env, ...env },
    stdio: ["pipe", "pipe", "inherit"],
  });
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  const exited = once(child, "exit");
  let isFirst = true;
  return {
    async ask() {
      if (!isFirst) child.stdin.write("\n");
      isFirst = false;
      const { value, done } = await lines.next();
      if (done) throw new Error("a process of the fleet has ended");
      return JSON.parse(value);
    },
    stop: () => child.kill("SIGKILL") && exited,
  };
}

async function startHub(command, folder, fleet) {
  const { holders, timeoutMs, port, members = 3, pages = 0, isSecure, hasProxy, usesWs } = fleet;
  const [cert, key] = ["cert", "key"].map((name) => join(folder, name));
  if (isSecure) createCertificate(cert, key);
  const proxyUrl = `ws://127.0.0.1:${port + 11}`;
  const flags = [
    ...(isSecure ? ["--tls-cert", cert, "--tls-key", key] : []),
    ...(hasProxy ? ["--advertise", proxyUrl] : []),
  ];
  const hub = await startCopse(command, members, folder, port, flags);
  const stopProxy = hasProxy
    ? await startNginx(port + 11, proxyBlock(command, folder, port))
    : null;
  const direct = hub.ports.map((one) => `ws${isSecure ? "s" : ""}://127.0.0.1:${one}`);
  const env = isSecure ? { NODE_EXTRA_CA_CERTS: cert } : {};
  const terms = { build: join(command, "../../../.."), urls: hasProxy ? [proxyUrl] : direct };
  const loadsOf = (count, more) =>
    Array.from({ length: count === 0 ? 0 : processes }, (_, at) => {
      const part = { ...terms, ...more, count: Math.floor((count + at) / processes) };
      const args = [join(import.meta.dirname, "fleet-load.js"), JSON.stringify(part)];
      return startLoad(process.execPath, args, env);
    });
  const visitors = loadsOf(pages, { arePages: true });
  await Promise.all(visitors.map((load) => load.ask()));
  const loads = loadsOf(holders, { timeoutMs, usesWs });
  return {
    loads,
    leaderPid: async () => hub.pids[Number((await loads[0].ask()).leader) - 1],
    async stop() {
      await Promise.all([...loads, ...visitors].map((load) => load.stop()));
      await Promise.all([hub.stop(), stopProxy?.()]);
    },
  };
}

/** With RSA, which costs the hub more than the ECDSA that the guide advises. */
function createCertificate(cert, key) {
  const names = ["-subj", "/CN=localhost", "-addext", "subjectAltName=IP:127.0.0.1"];
  const files = ["-newkey", "rsa:2048", "-nodes", "-keyout", key, "-out", cert];
  execFileSync("openssl", ["req", "-x509", ...files, ...names], { stdio: "ignore" });
}

/** The file of `copse init`, but without TLS and forwarded addresses, as the hub is open. */
function proxyBlock(command, folder, port) {
  const members = ["--members", "10.0.0.1,10.0.0.2,10.0.0.3"];
  const init = ["init", join(folder, "init"), "--advertise", "wss://copse.example.com", ...members];
  execFileSync(process.execPath, [command, ...init]);
  return readFileSync(join(folder, "init/nginx.conf"), "utf8")
    .replace(/^.*(ssl_certificate|X-Forwarded-For).*$/gm, "")
    .replace(/listen .*/, `listen 127.0.0.1:${port + 11};`)
    .replace(/10\.0\.0\.(\d):7181/g, (_, id) => `127.0.0.1:${port + Number(id)}`);
}

async function startRival(folder, { holders, timeoutMs, port }) {
  const { ports, pids, stop } = await startZooKeeper(3, folder, port);
  const addresses = ports.map((one) => `127.0.0.1:${one}`).join(",");
  const program = ["-cp", zookeeperJars.join(":"), join(import.meta.dirname, "Fleet.java")];
  const load = startLoad("java", [...program, addresses, `${holders}`, `${timeoutMs}`]);
  return {
    loads: [load],
    async leaderPid() {
      const statuses = await Promise.all(ports.map(statusOf));
      return pids[statuses.findIndex((status) => status.includes("Mode: leader"))];
    },
    stop: () => Promise.all([load.stop(), stop()]),
  };
}
