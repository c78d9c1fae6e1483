/**
 * `pnpm bench`: copse under load, with ZooKeeper, etcd and Redis if they are installed. It prints
 * tables, and writes bench.json and bench.svg to test/.artifacts. README.md lists the flags.
 *
 * Machines differ, so compare only within one run. Every load has its own process, which reports
 * its share of a core.
 */

import { spawn, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { measureAllocations } from "./allocations.js";
import { linesBesideBare, measureBesideBare } from "./beside-bare.js";
import { drawChart } from "./chart.js";
import { runClients } from "./clients.js";
import { runCores } from "./cores.js";
import { linesOfCrowds, measureCrowds, pagesMax } from "./crowd.js";
import { buildEarlier } from "./earlier-build.js";
import { compareEqualWork } from "./equal-work.js";
import { measureFirstValues } from "./first-value.js";
import { measureFleets } from "./fleet.js";
import { measureFollowers } from "./followers.js";
import { measureCaches, measureFlags, measureGets, measureProxy, measureTurns } from "./gets.js";
import { measureGrowth } from "./growth.js";
import { measureHandOvers } from "./hand-overs.js";
import { measureHolders } from "./holders.js";
import { measureInterfaces } from "./interfaces.js";
import { measureLoneWrites } from "./lone.js";
import { runNats } from "./nats.js";
import { measureOwners } from "./owners.js";
import { measureRestarts } from "./restart.js";
import { columnsOf, printLine, printTable, rows } from "./rows.js";
import { runRules } from "./rules.js";
import { measureServices } from "./services.js";
import { inSlices } from "./slices.js";
import {
  hasEtcd,
  hasNats,
  hasRedis,
  hasZooKeeper,
  startCopse,
  startEtcd,
  startZooKeeper,
} from "./systems.js";
import { runWire } from "./wire.js";
import { measureGroups, measureJobs, measureLocks } from "./workers.js";
import { loopback, zones } from "./zones.js";

const here = dirname(fileURLToPath(import.meta.url));
const root = join(here, "../..");
const command = join(root, "apps/cli/bin/copse.js");
const given = process.argv.slice(2);
const isQuick = given.includes("--quick");
const isAlone = given.includes("--alone");
const after = (flag) => (given.includes(flag) ? given[given.indexOf(flag) + 1] : undefined);
const isInZones = given.includes("--zones");
if (isInZones && given.includes("--only"))
  throw new Error("--zones delays only the rows of `followers`, so it takes no --only");
const only = isInZones ? ["followers"] : (after("--only")?.split(",") ?? null);
const transport = after("--transport") ?? "ws";
const seconds = Number(after("--seconds") ?? (isQuick ? 0.5 : 5));
/** Seconds of load before the measurement, because a JVM must compile its code first. */
const warmSeconds = isQuick ? 3 : 8;
const port = 7_291;
const rounds = Number(after("--rounds") ?? 1);
const builds = { copse: command };
if (given.includes("--against")) builds.earlier = buildEarlier(root, after("--against"));
const startOf =
  (build) =>
  (members, folder, firstPort, more = []) =>
    startCopse(builds[build], members, folder, firstPort, ["--transport", transport, ...more]);
const starts = {
  copse: startOf("copse"),
  earlier: startOf("earlier"),
  zookeeper: (members, folder, firstPort) => startZooKeeper(members, folder, firstPort),
  etcd: startEtcd,
};
const has = { zookeeper: hasZooKeeper, etcd: hasEtcd };
const peers = isAlone
  ? []
  : ["zookeeper", "etcd"].filter((peer) => has[peer](given.includes("--install")));
if (!isAlone && peers.length < 2)
  console.log("not all peers are here; pnpm bench --install installs them where root may\n");
const carrier = await carrierOf(transport);
const report = { node: process.version, transport: carrier, seconds, results: [] };

async function carrierOf(wanted) {
  if (wanted !== "auto") return wanted;
  const { findUws } = await import("@copse/server");
  return typeof (await findUws("makers")) === "string" ? "ws" : "uws";
}

async function begin(system, members, firstPort = port, more = []) {
  const folder = mkdtempSync(join(tmpdir(), `copse-bench-${system}-`));
  const { ports, pids, stop } = await starts[system](members, folder, firstPort, more);
  const end = async () => {
    await stop();
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  };
  const target = { system: system in builds ? "copse" : system, ports, pids };
  return {
    target,
    run: (task) => load({ seconds, ...target, ...task }),
    end,
    command: builds[system],
    folder,
    ports,
    pids,
  };
}

function load(task) {
  const child = spawn(process.execPath, [join(here, "load.js"), JSON.stringify(task)]);
  child.stderr.pipe(process.stderr);
  let text = "";
  child.stdout.on("data", (chunk) => {
    text += chunk;
  });
  return new Promise((resolve, reject) => {
    child.once("exit", (code) =>
      code === 0 ? resolve(JSON.parse(text)) : reject(new Error(`the load ended with ${code}`)),
    );
  });
}

/** Three JVMs compile on the cores that they serve with, so their writes get faster for 40 s. */
function warmingOf({ members, work, outstanding }) {
  return members > 1 && work === "set" && outstanding > 1 ? 40 : 10;
}

/** Returns each system's figures for one row. */
function takeTurns(row, systems) {
  const loaded = [...systems].filter(([system]) => !row.without?.includes(system));
  const tasks = new Map(loaded.map(([system, { target }]) => [system, { ...row, ...target }]));
  return inSlices(tasks, { seconds: seconds * rounds, warmSeconds: isQuick ? 1 : warmingOf(row) });
}

/** The systems run at the same time, and take turns at each load. */
async function compare(members, columns) {
  const wanted = rows.filter(
    (row) => row.members === members && (only === null || only.includes(row.name)),
  );
  const hasLock = members === 3 && (only?.includes("lock") ?? true);
  if (wanted.length === 0 && !hasLock) return;
  console.log(`\n${members === 1 ? "one member" : `${members} members`}`);
  const started = [...Object.keys(builds), ...peers].map(async (system, at) => [
    system,
    await begin(system, members, port + at * 200),
  ]);
  const systems = new Map(await Promise.all(started));
  const warm = ({ run }) =>
    ["get", "set"].map((work) =>
      run({ work, connections: 20, outstanding: 10, seconds: warmSeconds }),
    );
  await Promise.all([...systems.values()].flatMap(warm));
  for (const row of wanted) {
    const result = { ...row, ...(await takeTurns(row, systems)) };
    report.results.push(result);
    printLine(
      columns,
      columns.map(([, , read]) => read(result)),
    );
  }
  if (hasLock) await compareHandOvers(systems);
  for (const { end } of systems.values()) await end();
}

async function compareHandOvers(systems) {
  report.lock = await measureHandOvers(systems, { seconds, warmSeconds: 2 * warmSeconds, rounds });
  const titles = {
    opsPerSecond: "hand-overs a second",
    serverCpuUs: "µs of the members for each",
    clientCpuUs: "µs of the contenders for each",
  };
  const line = ([name, title]) => [title, ...Object.values(report.lock).map((one) => one[name])];
  const head = ["a lock with ten contenders", ...Object.keys(report.lock)];
  printTable([head, ...Object.entries(titles).map(line)]);
}

function printFigures(title, figures) {
  const lines = Object.entries(figures).map(
    ([name, value]) => `${name.padEnd(30)} ${value?.toLocaleString("en")}`,
  );
  console.log(`\n${title}\n${lines.join("\n")}`);
}

function measured(name, task, title = name) {
  const folder = mkdtempSync(join(tmpdir(), `copse-${name}-`));
  const { stdout } = spawnSync(
    process.execPath,
    [join(here, `${name}.js`), JSON.stringify({ folder, command, ...task })],
    {
      stdio: ["ignore", "pipe", "inherit"],
    },
  );
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  report[title] = JSON.parse(String(stdout));
  printFigures(title, report[title]);
}

console.log(`clients are carried by ${carrier}\n`);
const columns = columnsOf([...Object.keys(builds), ...peers]);
if (rows.some(({ name }) => only?.includes(name) ?? true))
  printLine(
    columns,
    columns.map(([title]) => title),
  );
for (const members of [1, 3]) await compare(members, columns);
for (const [name, measure] of Object.entries({
  locks: measureLocks,
  jobs: measureJobs,
  groups: measureGroups,
  services: measureServices,
  holders: measureHolders,
  ...(only?.includes("interfaces") && { interfaces: measureInterfaces }),
})) {
  if (!(only?.includes(name) ?? (name !== "holders" || !isQuick))) continue;
  const rivals = {
    hasRedis: !isAlone && hasRedis(given.includes("--install")),
    hasEarlier: "earlier" in builds,
  };
  report[name] = await measure({
    begin,
    port: port + 1_300,
    seconds,
    warmSeconds,
    rounds,
    ...rivals,
  });
  printTable(report[name]);
}
if (only?.includes("followers") ?? !isQuick) {
  report.followers = await measureFollowers({
    builds,
    hasZooKeeper: peers.includes("zookeeper"),
    hasRedis: !isAlone && hasRedis(given.includes("--install")),
    place: isInZones ? zones() : loopback,
    port: port + 1_300,
    seconds,
    warmSeconds,
    rounds,
  });
  printTable(report.followers);
}
if (only?.includes("cold") ?? !isQuick) {
  const systems = [...Object.keys(builds), ...peers];
  report.lone = await measureLoneWrites(systems, { begin, port: port + 1_300, rounds });
  printTable(report.lone);
}
if (only?.includes("growth") ?? !isQuick) {
  report.growth = await measureGrowth({ begin, port: port + 1_300 });
  printTable(report.growth);
}
if (only?.includes("owners") ?? !isQuick) {
  report.owners = await measureOwners({ begin, port: port + 1_300 });
  printFigures("4 000 keys, ten owners, three members", report.owners);
}
if (only?.includes("restart")) {
  report.restart = await measureRestarts({
    starts: [...Object.keys(builds), ...peers].map((system) => [system, starts[system]]),
    ages: (after("--writes") ?? "100000,1000000").split(",").map(Number),
    port: port + 1_300,
  });
  printTable(report.restart);
}
if (only?.includes("fleet")) {
  report.fleet = await measureFleets({
    builds,
    hasZooKeeper: peers.includes("zookeeper"),
    names: after("--fleets")?.split(",") ?? null,
    holders: Number(after("--holders")) || undefined,
    timeoutMs: Number(after("--timeout") ?? 10_000),
    rounds,
    port: port + 1_300,
  });
  printTable(report.fleet);
}
if (only?.includes("crowd") ?? !isQuick) {
  const pages = Number(after("--pages") ?? pagesMax());
  report.crowd = await measureCrowds({
    builds,
    hasBare: given.includes("--bare"),
    isAlone,
    names: after("--crowds")?.split(",") ?? null,
    pages,
    rounds,
    flags: ["--transport", transport],
    port: port + 1_100,
  });
  printTable(linesOfCrowds(pages, report.crowd));
}
const forReaders = {
  reader: measureFirstValues,
  gets: measureGets,
  ofrep: measureFlags,
  turns: measureTurns,
  proxy: measureProxy,
  caches: measureCaches,
};
for (const [name, measure] of Object.entries(forReaders)) {
  if (!(only?.includes(name) ?? !isQuick)) continue;
  const pages = Number(after("--pages") ?? Math.min(10_000, pagesMax()));
  report[name] = await measure({
    begin,
    builds: Object.keys(builds),
    port: port + 1_500,
    seconds,
    rounds,
    pages,
  });
  printTable(report[name]);
}
const minutes = Number(after("--soak")) || (isQuick ? 1 : 10);
if (given.includes("--size")) {
  const znodes = isQuick ? 100_000 : 1_000_000;
  for (const system of ["copse", ...peers.filter((peer) => peer === "zookeeper")])
    measured("size", { system, znodes, port: port + 300 }, `size, ${system}`);
}
if (given.includes("--history"))
  measured("history", { znodes: isQuick ? 1_000 : 10_000, changes: 100, port: port + 340 });
if (given.includes("--subscribers"))
  measured("subscribers", { connections: isQuick ? 1_000 : 10_000, port: port + 300 });
if (given.includes("--questions"))
  measured("questions", { connections: isQuick ? 1_000 : 16_000, port: port + 300 });
if (given.includes("--edges")) {
  report.cores = await runCores({ begin, edges: 2, port: port + 500 });
  printFigures("edges on this machine", report.cores);
  measured("edges", {
    connections: isQuick ? 1_000 : 10_000,
    edges: 2,
    transport,
    port: port + 300,
  });
}
if (after("--order") === "etcd" && hasEtcd(given.includes("--install")))
  measured("on-etcd", { port: port + 600, writes: isQuick ? 1_000 : 10_000 }, "a hub on etcd");
if (given.includes("--page")) measured("page", { root, port: port + 300 });
for (const name of ["failover", "silent-leader"].filter((one) => given.includes(`--${one}`)))
  for (const [build, command] of Object.entries(builds)) {
    const isSilent = name === "silent-leader";
    const task = { command, firstPort: port + 310, rounds: isQuick ? 3 : 20, isSilent };
    measured("failover", task, build === "copse" ? name : `${name}, ${build}`);
  }
if (given.includes("--rules")) {
  report.rules = await runRules({ begin });
  printFigures("rules", report.rules);
}
if (given.includes("--wire") && hasZooKeeper(given.includes("--install"))) {
  report.wire = await runWire({ begin, load, seconds, port: port + 1_000 });
  printFigures("beside ZooKeeper, for its own clients", report.wire);
}
if (given.includes("--bare")) {
  const measuring = { begin, takeTurns, port: port + 400 };
  report.bare = await measureBesideBare({ ...measuring, builds: Object.keys(builds) });
  printTable(linesBesideBare(report.bare));
}
if (given.includes("--nats") && hasNats()) {
  report.nats = await runNats({ command, isQuick, port: port + 700 });
  printFigures("beside NATS KV, both over WebSocket", report.nats);
}
if (given.includes("--strangers"))
  measured("strangers", { port: port + 900, rounds: isQuick ? 3 : 10 }, "the longest turn");
if (given.includes("--equal-work") && "earlier" in builds) {
  report.equalWork = await compareEqualWork({ begin, rounds, port: port + 1_200 });
  printTable(report.equalWork);
}
if (given.includes("--allocations")) {
  report.allocations = await measureAllocations({ builds, port: port + 1_200 });
  printTable(report.allocations);
}
if (given.includes("--soak")) measured("soak", { port: port + 320, minutes });
if (given.includes("--clients")) report.clients = await runClients({ isQuick });
mkdirSync(join(root, "test/.artifacts"), { recursive: true });
writeFileSync(join(root, "test/.artifacts/bench.json"), JSON.stringify(report, null, 2));
writeFileSync(join(root, "test/.artifacts/bench.svg"), drawChart(report));
// Other client libraries may keep trying to reach a stopped server.
process.exit(0);
