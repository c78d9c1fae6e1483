/**
 * `pnpm bench --against COMMIT --equal-work`: the CPU of two builds for the same requests.
 *
 * In a fixed time, the quicker build makes a larger tree and more snapshots, and the machine
 * changes its speed between two rounds. Here both get the same number of requests, in slices that
 * alternate, and each round has new processes.
 */
import { setTimeout as after } from "node:timers/promises";
import { leads } from "./lone.js";
import { pipelined } from "./pipeline.js";
import { copseRequests, RawConnection } from "./raw-connection.js";
import { cpuUs } from "./systems.js";

const [connections, outstanding] = [100, 10];
/** Requests of each connection. */
const [warming, inSlice] = [500, 100];
const slices = 16;
/** For a snapshot or a collection that the last slice has begun. */
const restMs = 500;

/** `share` is of the usual number: a tenth of the long values already fills the log many times. */
function worksOf() {
  const [short, long] = [copseRequests(100), copseRequests(10_000)];
  return {
    get: { request: short.get, share: 1 },
    set: { request: short.set, share: 1 },
    "set 10 kB": { request: long.set, share: 0.1 },
    create: { request: short.create, share: 1 },
    "set, 3 members": { request: short.set, share: 0.5, members: 3 },
    "set 10 kB, 3 members": { request: long.set, share: 0.1, members: 3 },
  };
}

function send(connection, request, count) {
  let left = count;
  const next = () => (left-- > 0 ? request(connection.nextId++, connection) : null);
  return pipelined(connection, next, outstanding);
}

async function openHub(begin, build, members, port) {
  const { ports, pids, run, end } = await begin(build, members, port);
  const roles = await Promise.all(ports.map((one) => leads("copse", one)));
  const leader = ports[roles.indexOf(true)];
  // Creates the znodes.
  await run({ work: "get", connections: 1, outstanding: 1, seconds: 0.01 });
  const opening = Array.from({ length: connections }, () => RawConnection.open(leader));
  const opened = await Promise.all(opening);
  const load = (request, count) => Promise.all(opened.map((one) => send(one, request, count)));
  return { load, cpuUs: () => pids.reduce((sum, pid) => sum + cpuUs(pid), 0), end };
}

/** Returns the first hub's CPU divided by the second's. */
async function ratioOf(hubs, { request, share }) {
  for (const { load } of hubs) await load(request, share * warming);
  const from = hubs.map((hub) => hub.cpuUs());
  for (let slice = 0; slice < slices; slice++)
    for (const { load } of slice % 2 === 0 ? hubs : hubs.toReversed())
      await load(request, share * inSlice);
  await after(restMs);
  const [now, earlier] = hubs.map((hub, at) => hub.cpuUs() - from[at]);
  return now / earlier;
}

/** Returns the table's lines. */
export async function compareEqualWork({ begin, rounds, port }) {
  const works = worksOf();
  const ratios = new Map(Object.keys(works).map((name) => [name, []]));
  for (let round = 0; round < rounds; round++)
    for (const members of [1, 3]) {
      const open = (build, at) => openHub(begin, build, members, port + at);
      const hubs = [await open("copse", 0), await open("earlier", 40)];
      for (const [name, all] of ratios)
        if ((works[name].members ?? 1) === members) all.push(await ratioOf(hubs, works[name]));
      for (const { end } of hubs) await end();
    }
  const lines = [...ratios].map(([name, all]) => {
    const sorted = all.sort((one, other) => one - other).map((ratio) => ratio.toFixed(2));
    return [name, sorted[rounds >> 1], sorted[0], sorted.at(-1)];
  });
  return [["CPU for equal work, × the earlier build", "median", "least", "most"], ...lines];
}
