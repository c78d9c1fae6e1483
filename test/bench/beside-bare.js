/** `pnpm bench --bare`: what pages cost, compared with a `ws` server that only moves frames. */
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
export async function measureBesideBare({ begin, takeTurns, builds, port }) {
  const systems = new Map();
  for (const [at, build] of builds.entries())
    systems.set(build, await begin(build, 1, port + 10 * at));
  const { ports, pids, stop } = await startBare(port + 50);
  const bare = { target: { system: "copse", ports, pids } };
  const figures = await takeTurns(fanOut, new Map([...systems, ["bare", bare]]));
  await stop();
  for (const [build, system] of systems) {
    figures[build].followedBytes = await followedBytes(system);
    figures[build].stallMs = await medianStall(system);
    await system.end();
  }
  return figures;
}

export function linesBesideBare(figures) {
  const titles = {
    opsPerSecond: "1 KiB to 1 000 subscribers, a second",
    serverCpuUs: "  µs for each",
    followedBytes: "a page follows 100 kB of JSON, bytes",
    stallMs: "50 000 ephemerals end, ms of standstill",
  };
  const line = ([name, title]) => [title, ...Object.values(figures).map((one) => one[name])];
  return [["one member", ...Object.keys(figures)], ...Object.entries(titles).map(line)];
}
