/**
 * `pnpm bench --work`: calls, allocated bytes and pauses of the garbage collector for sets of
 * 100 B, with 10 outstanding on each of 100 connections.
 *
 *   node work.js '{"folder":"/tmp/x","command":"…/copse.js","port":7299,"transport":"auto"}'
 */
import { join } from "node:path";
import { inspectable, openDebugger } from "./debugger.js";
import { pipelined } from "./pipeline.js";
import { frame, RawConnection } from "./raw-connection.js";
import { startCopse } from "./systems.js";

const { folder, command, port, transport } = JSON.parse(process.argv[2] ?? "{}");
const data = "x".repeat(100);
const [connections, outstanding] = [100, 10];
const sum = (numbers) => numbers.reduce((all, one) => all + one, 0);

function write(connection, op, path, count, window = outstanding) {
  let left = count;
  const next = () => {
    if (left-- <= 0) return null;
    const id = connection.nextId++;
    return frame(JSON.stringify({ id, op, path, data, ack: id - 1 }));
  };
  return pipelined(connection, next, window);
}

async function withHub(measure, node = []) {
  const [directory, flags] = [join(folder, measure.name), ["--transport", transport]];
  const { ports, stop } = await startCopse(command, 1, directory, port, flags, [
    ...inspectable,
    ...node,
  ]);
  try {
    const { ask } = await openDebugger();
    const opening = Array.from({ length: connections }, () => RawConnection.open(ports[0]));
    const opened = await Promise.all(opening);
    const writeAll = (op, count) =>
      Promise.all(opened.map((one, at) => write(one, op, `/n${at}`, count / connections)));
    await writeAll("create", connections);
    return await measure(
      ask,
      (count) => writeAll("set", count),
      (count) => write(opened[0], "set", "/n0", count, 1),
    );
  } finally {
    await stop();
  }
}

async function calls(ask, set, setAlone) {
  await ask("Profiler.enable");
  await ask("Profiler.startPreciseCoverage", { callCount: true });
  const count = async (run, sets) => {
    await ask("Profiler.takePreciseCoverage");
    await run(sets);
    const { result } = await ask("Profiler.takePreciseCoverage");
    const own = result.filter(({ url }) => url.startsWith("file:")).flatMap((one) => one.functions);
    return Math.round(sum(own.map(({ ranges }) => ranges[0].count)) / sets);
  };
  await set(20_000);
  return {
    "calls for each set": await count(set, 20_000),
    "calls for a lone set": await count(setAlone, 1_000),
  };
}

/** Runs in the hub. */
function beginProfile() {
  const profiler = new (process.getBuiltinModule("node:v8").GCProfiler)();
  const cpu = process.cpuUsage();
  profiler.start();
  globalThis.endProfile = () => ({ ...process.cpuUsage(cpu), ...profiler.stop() });
}

async function collections(ask, set) {
  const sets = 400_000;
  const evaluate = async (expression) =>
    (await ask("Runtime.evaluate", { expression, returnByValue: true })).result.value;
  await set(sets / 2);
  await evaluate(`(${beginProfile})()`);
  await set(sets);
  const { user, system, statistics } = await evaluate("endProfile()");
  const used = ({ heapStatistics }) => heapStatistics.usedHeapSize;
  const freed = sum(statistics.map(({ beforeGC, afterGC }) => used(beforeGC) - used(afterGC)));
  const pausesUs = statistics.map(({ cost }) => cost).sort((one, other) => one - other);
  return {
    "garbage for each set, bytes": Math.round(freed / sets),
    "pauses, % of CPU": Math.round((1_000 * sum(pausesUs)) / (user + system)) / 10,
    "median pause, µs": Math.round(pausesUs[pausesUs.length >> 1]),
    "longest pause, µs": Math.round(pausesUs.at(-1)),
  };
}

// V8 counts calls only in functions that have a feedback vector.
const counted = await withHub(calls, ["--no-lazy-feedback-allocation", "--no-opt"]);
console.log(JSON.stringify({ ...counted, ...(await withHub(collections)) }));
process.exit(0);
