/**
 * One workload against one system, in its own process.
 *
 *   node load.js
 *   '{"system":"copse","work":"get","ports":[7181],"pids":[123],"connections":10,"outstanding":20,"seconds":5,"bytes":100}'
 *
 * A closed loop with `outstanding` requests on each connection. `isInTurn`: one request in total,
 * on one connection after the other, so that leader and followers count equally. `perSecond`: an
 * open loop, which sends at fixed times and counts each wait from that time, so that a pause
 * affects all later requests. Prints JSON: operations per second, percentiles in milliseconds, the
 * members' CPU per operation in microseconds, and this process's own share of a core, to show if it
 * is at its limit. As a forked process, it instead runs the slices that `slices.js` asks for.
 */
import { readFileSync } from "node:fs";
import { EtcdConnection, etcdRequests } from "./etcd-connection.js";
import { pipelined } from "./pipeline.js";
import { copseRequests, RawConnection } from "./raw-connection.js";
import { ZooKeeperConnection, zookeeperRequests } from "./zookeeper-connection.js";

const task = JSON.parse(process.argv[2] ?? "{}");
const {
  system,
  work,
  ports,
  pids,
  connections,
  outstanding,
  seconds,
  bytes = 100,
  isInTurn = false,
  perSecond = null,
} = task;
const warmMs = Math.min(1_500, seconds * 300);
const latenciesMax = 2_000_000;
const followed = "/bench/n0";
let beforeSlice = async () => {};

const copse = {
  open: (port, isReader = work === "get") =>
    RawConnection.open(port, isReader ? { readOnly: true } : task.terms),
  requestsOf: copseRequests,
  /** A change contains the data. */
  isReadAgain: false,
};
const zookeeper = {
  open: (port) => ZooKeeperConnection.open(port),
  requestsOf: zookeeperRequests,
  isReadAgain: true,
};
const etcd = {
  open: (port) => EtcdConnection.open(port),
  requestsOf: etcdRequests,
  isReadAgain: false,
};
const { open, requestsOf, isReadAgain } = { copse, zookeeper, etcd }[system];
const requests = requestsOf(bytes);

/** The members' CPU time since their start, in microseconds; NaN if it is unknown. */
function serverCpu() {
  try {
    return pids.reduce((sum, pid) => {
      const fields = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ")[1].split(" ");
      return sum + (Number(fields[11]) + Number(fields[12])) * 10_000;
    }, 0);
  } catch {
    return Number.NaN;
  }
}

async function prepare() {
  const setUp = await open(ports[0], false);
  const wanted = ["/bench", "/bench/q", ...Array.from({ length: 100 }, (_, at) => `/bench/n${at}`)];
  let answered = 0;
  await new Promise((resolve) => {
    setUp.onFrame = (replies) => {
      answered += replies;
      if (answered >= wanted.length) resolve();
    };
    for (const path of wanted) setUp.write(requests.make(setUp.nextId++, path, setUp));
  });
  // A refusal would count as an answer, and is cheaper.
  if (system === "copse" && requests[work] !== undefined) {
    const answer = await new Promise((resolve) => {
      setUp.onFrame = (_replies, _changes, payload) => resolve(String(payload));
      setUp.write(requests[work](setUp.nextId++, setUp));
    });
    if (answer.includes('"error"')) throw new Error(`the load would be refused: ${answer}`);
  }
  // Every member must have them before the load starts.
  await new Promise((resolve) => setTimeout(resolve, ports.length > 1 ? 500 : 0));
}

function percentile(sorted, share) {
  return sorted.length === 0
    ? Number.NaN
    : sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))];
}

async function openAll() {
  const connected = [];
  for (let number = 0; number < connections; number++)
    connected.push(await open(ports[number % ports.length]));
  return connected;
}

// Each of the loops returns a function that runs until a time, and returns its operations. No
// request is in flight afterwards.

async function inTurn() {
  const connected = await openAll();
  return async (until, latencies) => {
    let at = 0;
    for (; task.count ? at < task.count : performance.now() < until; at++) {
      const connection = connected[at % connections];
      const sentAt = performance.now();
      await new Promise((resolve) => {
        connection.onFrame = resolve;
        connection.write(requests[work](connection.nextId++, connection));
      });
      latencies.push(performance.now() - sentAt);
    }
    return at;
  };
}

async function openLoop() {
  const connected = await openAll();
  return async (until, latencies) => {
    const start = performance.now();
    const dueAt = (number) => start + (number * 1_000) / perSecond;
    for (const [first, connection] of connected.entries()) {
      let number = first;
      connection.onFrame = (replies) => {
        for (let left = replies; left > 0; left--, number += connections)
          latencies.push(performance.now() - dueAt(number));
      };
    }
    let sent = 0;
    while (dueAt(sent) < until || latencies.length < sent) {
      for (const now = Math.min(until, performance.now()); dueAt(sent) < now; sent++) {
        const connection = connected[sent % connections];
        connection.write(requests[work](connection.nextId++, connection));
      }
      await new Promise((resolve) => setTimeout(resolve, 1));
    }
    return sent;
  };
}

async function closedLoop() {
  const connected = await openAll();
  return async (until, latencies) => {
    let done = 0;
    const keepBusy = (connection, resolve) => {
      const sentAt = [];
      const send = (times, now) => {
        const frames = [];
        for (let left = times; left > 0; left--) {
          frames.push(requests[work](connection.nextId++, connection));
          sentAt.push(now);
        }
        connection.write(frames.length === 1 ? frames[0] : Buffer.concat(frames));
      };
      connection.onFrame = (replies) => {
        if (replies === 0) return;
        const now = performance.now();
        done += replies;
        for (let left = replies; left > 0; left--) {
          const latency = now - sentAt.shift();
          if (latencies.length < latenciesMax) latencies.push(latency);
        }
        if (now < until) send(replies, now);
        else if (sentAt.length === 0) resolve();
      };
      send(outstanding, performance.now());
    };
    await Promise.all(connected.map((one) => new Promise((resolve) => keepBusy(one, resolve))));
    return done;
  };
}

/** Up to ten thousand siblings each. */
async function fill() {
  const connection = await open(ports[0]);
  let made = 0;
  const next = () => {
    if (made === task.znodes) return null;
    const at = made++;
    const path =
      at % 10_000 === 0
        ? `/bench/fill${at / 10_000}`
        : `/bench/fill${Math.floor(at / 10_000)}/n${at}`;
    return requests.make(connection.nextId++, path, connection);
  };
  return () => pipelined(connection, next, outstanding).then(() => task.znodes);
}

/** Milliseconds until the last follower has the new value. */
async function fanOut() {
  const writer = await open(ports[0]);
  let got = 0;
  let resolveRound = () => {};
  const opening = Array.from({ length: connections }, (_, number) =>
    open(ports[number % ports.length]),
  );
  const followers = await Promise.all(opening);
  for (const connection of followers) {
    await new Promise((resolve) => {
      connection.onFrame = resolve;
      connection.write(requests.follow(connection.nextId++, followed));
    });
    connection.onFrame = (replies, changes) => {
      if (isReadAgain && changes > 0)
        connection.write(requests.read(connection.nextId++, followed));
      got += isReadAgain ? replies : changes;
      if (got >= connections) resolveRound();
    };
  }
  // A server closes a connection that stays silent, and the round would then never end.
  const touch = (connection) =>
    new Promise((resolve) => {
      const { onFrame } = connection;
      connection.onFrame = (replies) => {
        if (replies === 0) return;
        connection.onFrame = onFrame;
        resolve();
      };
      connection.write(requests.get(connection.nextId++, connection));
    });
  if (system === "copse") beforeSlice = () => Promise.all(followers.map(touch));
  return async (until, latencies) => {
    while (performance.now() < until) {
      got = 0;
      const sentAt = performance.now();
      const round = new Promise((resolve) => {
        resolveRound = resolve;
      });
      writer.write(requests.change(writer.nextId++, followed, writer));
      await round;
      latencies.push(performance.now() - sentAt);
    }
    return latencies.length * connections;
  };
}

async function runSlice(loop, ms) {
  await beforeSlice();
  const [cpu, own, start] = [serverCpu(), process.cpuUsage(), performance.now()];
  const latencies = [];
  const operations = await loop(start + ms, latencies);
  const elapsedMs = performance.now() - start;
  const { user, system } = process.cpuUsage(own);
  return { operations, latencies, elapsedMs, cpu, ownUs: user + system };
}

/** The members' CPU counts from the first slice until now, so it includes work between slices. */
function figures(slices) {
  const sum = (name) => slices.reduce((total, slice) => total + slice[name], 0);
  return {
    opsPerSecond: Math.round((sum("operations") * 1_000) / sum("elapsedMs")),
    serverCpuUs: round((serverCpu() - slices[0].cpu) / sum("operations")),
    loadCpuShare: round(sum("ownUs") / 1_000 / sum("elapsedMs")),
    ...percentiles(slices.flatMap(({ latencies }) => latencies)),
  };
}

function percentiles(latencies) {
  const sorted = Float64Array.from(latencies).sort();
  const at = (share) => round(percentile(sorted, share));
  return {
    p50Ms: at(0.5),
    p99Ms: at(0.99),
    p999Ms: at(0.999),
    maxMs: round(sorted[sorted.length - 1] ?? Number.NaN),
  };
}

function round(value) {
  return Math.round(value * 100) / 100;
}

await prepare();
const run =
  work === "fan-out"
    ? fanOut
    : work === "fill"
      ? fill
      : isInTurn
        ? inTurn
        : perSecond !== null
          ? openLoop
          : closedLoop;
const loop = await run();
if (process.send === undefined) {
  if (work !== "fill" && !task.count) await runSlice(loop, warmMs);
  console.log(JSON.stringify(figures([await runSlice(loop, seconds * 1_000)])));
  process.exit(0);
}
const measured = [];
process.on("message", async (order) => {
  if (order === "end") return process.send(figures(measured), () => process.exit(0));
  const slice = await runSlice(loop, order.sliceMs);
  if (order.isMeasured) measured.push(slice);
  process.send(figures([slice]));
});
process.send("ready");
