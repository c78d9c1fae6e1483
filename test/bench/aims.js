/**
 * `pnpm bench --bare`: the aims for many pages, beside a `ws` server that only moves the same
 * frames. Aims that are relative to an earlier build need `--against`.
 */
import { catalog } from "../support/catalog.js";
import { startPages, writers } from "./crowd.js";
import { stallOfEnd } from "./ephemerals.js";
import { startBare } from "./systems.js";

const fanOut = { work: "fan-out", connections: 1_000, bytes: 1_024 };
const ephemerals = 50_000;

async function followedBytes({ ports: [port] }) {
  const url = `ws://127.0.0.1:${port}`;
  await writers.copse(url, catalog(100_000));
  const { call, end } = startPages({ system: "copse", url, isReadOnly: true });
  await call("open", { pages: 1 });
  const bytes = await call("receivedBytes");
  await end();
  return bytes;
}

async function medianStall({ ports: [port] }) {
  const stalls = [];
  for (let round = 0; round < 3; round++) stalls.push(await stallOfEnd(port, ephemerals));
  return stalls.sort((one, other) => one - other)[1];
}

/** Returns the figures of each build, and of the bare server. */
export async function measureAims({ begin, load, medians, builds, port, seconds }) {
  const systems = new Map();
  for (const [at, build] of builds.entries())
    systems.set(build, await begin(build, 1, port + 10 * at));
  const { ports, pids, stop } = await startBare(port + 50);
  const bare = { run: (row) => load({ seconds, ...row, system: "copse", ports, pids }) };
  const figures = await medians(fanOut, new Map([...systems, ["bare", bare]]));
  await stop();
  for (const [build, system] of systems) {
    figures[build].followedBytes = await followedBytes(system);
    figures[build].stallMs = await medianStall(system);
    await system.end();
  }
  return figures;
}

const atMost = (most, of = null) => ({ most, of });

/** Returns the table's lines. A row that this run has not measured is left out. */
export function linesOfAims({ aims, crowd, results }) {
  const lone = results.find(({ name }) => name === "lone-3");
  const rows = [
    ["1 KiB to 1 000 subscribers, a second", aims, "opsPerSecond", { least: 0.85, of: "bare" }],
    ["  µs for each", aims, "serverCpuUs"],
    ["a page connects and subscribes, µs", crowd, "connectUs", atMost(1.3, "bare")],
    ["a page follows 100 kB of JSON, bytes", aims, "followedBytes", atMost(20_000)],
    ["idle pages, % of a core", crowd, "idlePercent", atMost(0.5, "earlier")],
    ["  bytes for each", crowd, "bytesEach", atMost(8_000)],
    ["kill -9 and start, µs for each page", crowd, "returnUs", atMost(0.5, "earlier")],
    ["  ms until all are back", crowd, "returnMs", atMost(0.5, "earlier")],
    ["50 000 ephemerals end, ms of standstill", aims, "stallMs", atMost(250)],
    ["a lone write on three members, ms", lone, "p50Ms", atMost(1.2, "zookeeper")],
  ];
  const systems = ["copse", "earlier", "bare", "zookeeper"];
  const lines = rows
    .filter(([, figures]) => figures !== undefined)
    .map(([title, figures, name, aim]) => {
      const of = (system) => figures[system]?.[name];
      return [title, ...systems.map(of), aim === undefined ? "" : verdict(of, aim)];
    });
  return [["aims", ...systems, ""], ...lines];
}

function verdict(of, { least, most, of: other }) {
  const value = of("copse") / (other === null ? 1 : of(other));
  if (Number.isNaN(value)) return "";
  const mark = (least === undefined ? value <= most : value >= least) ? "✓" : "✗";
  const aim = least === undefined ? `≤ ${most.toLocaleString("en")}` : `≥ ${least}`;
  return other === null ? `${mark} ${aim}` : `${mark} ${value.toFixed(2)} × ${other}, aim ${aim}`;
}
