/**
 * `npm run bench -- --allocations`: the bytes that one small set allocates on the member that
 * proposes it, and on a member that only applies it. A busy machine hardly changes these figures.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { inspectable, openDebugger } from "./debugger.js";
import { leads } from "./lone.js";
import { pipelined } from "./pipeline.js";
import { copseRequests, RawConnection } from "./raw-connection.js";
import { startCopse } from "./systems.js";

const [connections, outstanding, setsOfEach] = [99, 10, 600];
const sampling = {
  samplingInterval: 4_096,
  includeObjectsCollectedByMinorGC: true,
  includeObjectsCollectedByMajorGC: true,
};
const functionsShown = 10;

function send(connection, request, count) {
  let left = count;
  const next = () => (left-- > 0 ? request(connection.nextId++, connection) : null);
  return pipelined(connection, next, outstanding);
}

/** Returns bytes for each set by function, the largest first. */
function bytesByFunction({ head }) {
  const sums = new Map();
  const nodes = [[head, ""]];
  for (const [{ callFrame, selfSize, children }, caller] of nodes) {
    // A built-in function, such as JSON.parse, gets the name of its caller too.
    const name =
      callFrame.url === ""
        ? `${caller}: ${callFrame.functionName}`
        : callFrame.functionName || `${caller}: a closure`;
    sums.set(name, (sums.get(name) ?? 0) + selfSize / (connections * setsOfEach));
    nodes.push(...children.map((child) => [child, name]));
  }
  return [...sums].sort((one, other) => other[1] - one[1]);
}

async function measureBuild(command, port) {
  const folder = mkdtempSync(join(tmpdir(), "copse-allocations-"));
  const { ports, stop } = await startCopse(command, 3, folder, port, [], inspectable);
  const leader = (await Promise.all(ports.map((one) => leads("copse", one)))).indexOf(true);
  const opening = Array.from({ length: connections }, () => RawConnection.open(ports[leader]));
  const opened = await Promise.all(opening);
  const { make, set } = copseRequests(100);
  const paths = ["/bench", ...Array.from({ length: 100 }, (_, at) => `/bench/n${at}`)];
  await send(opened[0], (id, to) => make(id, paths.shift(), to), paths.length);
  const load = () => Promise.all(opened.map((one) => send(one, set, setsOfEach)));
  await load();
  const members = [leader, (leader + 1) % 3];
  const debuggers = await Promise.all(members.map((at) => openDebugger(at + 1)));
  for (const { ask } of debuggers) await ask("HeapProfiler.startSampling", sampling);
  await load();
  const found = [];
  for (const { ask, close } of debuggers) {
    found.push(bytesByFunction((await ask("HeapProfiler.stopSampling")).profile));
    close();
  }
  await stop();
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  return found;
}

/** Returns the table's lines. */
export async function measureAllocations({ builds, port }) {
  const lines = [["bytes for each set", "proposer", "", "follower"]];
  for (const [build, command] of Object.entries(builds)) {
    const [proposer, follower] = await measureBuild(command, port);
    const total = (all) => Math.round(all.reduce((sum, [, bytes]) => sum + bytes, 0));
    const cells = (all, at) => [`  ${all[at][0]}`, Math.round(all[at][1])];
    lines.push([build, total(proposer), build, total(follower)]);
    for (let at = 0; at < functionsShown; at++)
      lines.push([...cells(proposer, at), ...cells(follower, at)]);
  }
  return lines;
}
