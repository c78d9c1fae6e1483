/**
 * `pnpm bench --against COMMIT --equal-work`: the CPU of two builds for the same requests.
 *
 * In a fixed time, the quicker build makes a larger tree and more snapshots, and the machine
 * changes its speed between two rounds. Here both get the same number of requests, in slices that
 * alternate, and each round has new processes.
 */
import { setTimeout as after } from "node:timers/promises";
import { pipelined } from "./pipeline.js";
import { frame, RawConnection } from "./raw-connection.js";
import { cpuUs } from "./systems.js";

const data = "x".repeat(100);
const [connections, outstanding] = [100, 10];
/** Requests of each connection. */
const [warming, inSlice] = [500, 100];
const slices = 16;
/** For a snapshot or a collection that the last slice has begun. */
const restMs = 500;
const works = {
  get: { op: "get", path: "/q" },
  set: { op: "set", path: "/q", data },
  "set 10 kB": { op: "set", path: "/q", data: data.repeat(100) },
  create: { op: "create", path: "/q/n-", sequential: true, data },
};

function request(connection, work, count) {
  const fields = JSON.stringify(work).slice(1);
  let left = count;
  const next = () => {
    if (left-- <= 0) return null;
    const id = connection.nextId++;
    return frame(`{"id":${id},"ack":${id - 1},${fields}`);
  };
  return pipelined(connection, next, outstanding);
}

async function openHub(begin, build, port) {
  const { ports, pids, end } = await begin(build, 1, port);
  const opening = Array.from({ length: connections }, () => RawConnection.open(ports[0]));
  const opened = await Promise.all(opening);
  await request(opened[0], { op: "create", path: "/q", data }, 1);
  const load = (work, count) => Promise.all(opened.map((one) => request(one, work, count)));
  return { load, cpuUs: () => cpuUs(pids[0]), end };
}

/** Returns the first hub's CPU divided by the second's. */
async function ratioOf(hubs, work) {
  // A tenth of the long values already fills the log several times.
  const share = work.data?.length > data.length ? 0.1 : 1;
  for (const { load } of hubs) await load(work, share * warming);
  const from = hubs.map((hub) => hub.cpuUs());
  for (let slice = 0; slice < slices; slice++)
    for (const { load } of slice % 2 === 0 ? hubs : hubs.toReversed())
      await load(work, share * inSlice);
  await after(restMs);
  const [now, earlier] = hubs.map((hub, at) => hub.cpuUs() - from[at]);
  return now / earlier;
}

/** Returns the table's lines. */
export async function compareEqualWork({ begin, rounds, port }) {
  const ratios = new Map(Object.keys(works).map((name) => [name, []]));
  for (let round = 0; round < rounds; round++) {
    const hubs = [await openHub(begin, "copse", port), await openHub(begin, "earlier", port + 10)];
    for (const [name, all] of ratios) all.push(await ratioOf(hubs, works[name]));
    for (const { end } of hubs) await end();
  }
  const lines = [...ratios].map(([name, all]) => {
    const sorted = all.sort((one, other) => one - other).map((ratio) => ratio.toFixed(2));
    return [name, sorted[rounds >> 1], sorted[0], sorted.at(-1)];
  });
  return [["CPU for equal work, × the earlier build", "median", "least", "most"], ...lines];
}
