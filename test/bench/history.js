/**
 * `pnpm bench --history` compares writes with and without a history: live memory, the size of a
 * snapshot, and the time of a restart from it. Then it measures the longest turn of requests for
 * all changes at once.
 *
 *   node history.js
 *   '{"folder":"/tmp/x","command":"…/copse.js","port":7299,"znodes":10000,"changes":100}'
 */
import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { inspectable, liveHeap } from "./memory.js";
import { pipelined } from "./pipeline.js";
import { copseRequests, frame, RawConnection } from "./raw-connection.js";
import { startCopse } from "./systems.js";

const { folder, command, port, znodes, changes } = JSON.parse(process.argv[2] ?? "{}");
const window = 500;
const policy = JSON.stringify({ versions: changes, bytes: 1e12 });

function ask(connection, members) {
  const request = frame(JSON.stringify({ id: connection.nextId++, ...members }));
  return new Promise((resolve, reject) => {
    connection.onFrame = (_replies, _changes, payload) => {
      const text = String(payload.subarray(0, 1_000));
      if (text.includes('"error":')) reject(new Error(text));
      else resolve(Number(/"zxid":(\d+)/.exec(text)?.[1]));
    };
    connection.write(request);
  });
}

/** In milliseconds. */
async function longestTurn(at, work) {
  const scrape = async () => {
    const text = await (await fetch(`http://127.0.0.1:${at}/metrics`)).text();
    return Number(/^copse_turn_max_seconds (\S+)$/m.exec(text)?.[1]) * 1_000;
  };
  await scrape();
  await work();
  return Math.round((await scrape()) * 10) / 10;
}

async function measured(hasHistory, firstPort) {
  const own = join(folder, hasHistory ? "with" : "without");
  const hub = await startCopse(command, 1, own, firstPort, [], inspectable);
  const at = hub.ports[0];
  const connection = await RawConnection.open(at);
  const create = (path, data) =>
    ask(connection, { op: "create", path, data, parents: true, ack: connection.nextId - 1 });
  await create("/h", "");
  if (hasHistory) {
    // A new hub of this build has that znode already.
    await create("/copse/history", policy).catch(() => {});
    await ask(connection, { op: "set", path: "/copse/history", data: policy });
  }
  const empty = await liveHeap();
  const { make, change } = copseRequests(100);
  let written = 0;
  const next = () => {
    if (written === znodes * changes) return null;
    const [round, znode] = [Math.floor(written / znodes), written++ % znodes];
    return (round === 0 ? make : change)(connection.nextId++, `/h/${znode}`, connection);
  };
  const from = performance.now();
  await pipelined(connection, next, window);
  const writeMs = performance.now() - from;
  const live = (await liveHeap()) - empty;
  await ask(connection, { op: "snapshot" });
  const data = join(own, "1");
  const sizes = readdirSync(data)
    .filter((name) => name.endsWith(".snap"))
    .map((name) => statSync(join(data, name)))
    .sort((a, b) => b.mtimeMs - a.mtimeMs);
  connection.end();
  await hub.stop();
  const restartFrom = performance.now();
  const again = await startCopse(command, 1, own, firstPort);
  const restartMs = performance.now() - restartFrom;
  const turns = hasHistory ? await turnsOf(await RawConnection.open(at), at) : {};
  await again.stop();
  return { writeMs, live, snapshotBytes: sizes[0].size, restartMs, turns };
}

/** The median of each longest turn, without the first round, in which Node compiles the code. */
async function medianTurns(at, requests) {
  const turns = requests.map(() => []);
  for (let round = 0; round < 6; round++)
    for (const [index, request] of requests.entries())
      turns[index].push(await longestTurn(at, request));
  return turns.map(([, ...rest]) => rest.sort((one, other) => one - other)[2]);
}

async function turnsOf(connection, at) {
  const asked = (members) => () => ask(connection, members);
  const path = "/copse/history/h";
  let zxid = await ask(connection, { op: "exists", path: "/h" });
  const undone = (since, members) => async () => {
    zxid = await ask(connection, { op: "undo", since: zxid - since, until: zxid, ...members });
  };
  await undone(5 * znodes, { path: "/h", scope: "tree" })();
  const [page] = await medianTurns(at, [asked({ op: "history", path: "/h", scope: "tree" })]);
  const [undo] = await medianTurns(at, [undone(1, { path: "/h", scope: "tree" })]);
  const [created, deleted] = await medianTurns(at, [
    asked({ op: "create", path, data: policy }),
    asked({ op: "delete", path }),
  ]);
  const smaller = await longestTurn(at, asked({ op: "set", path: "/copse/history", data: "{}" }));
  const last = await longestTurn(at, asked({ op: "set", path: "/copse/history" }));
  return {
    "a page of the history": page,
    "an undo that changes each znode": undo,
    "a policy is created for all changes": created,
    "it is deleted, and that above it applies": deleted,
    "all but 16 MiB are dropped": smaller,
    "the last policy is deleted": last,
  };
}

const without = await measured(false, port);
const withHistory = await measured(true, port + 2);
const total = znodes * changes;
const figures = { znodes, changes: total };
figures["live bytes of a change"] = Math.round((withHistory.live - without.live) / total);
figures["snapshot bytes of a change"] = Math.round(
  (withHistory.snapshotBytes - without.snapshotBytes) / total,
);
for (const [name, figure] of [
  ["live memory", "live"],
  ["snapshot", "snapshotBytes"],
  ["restart", "restartMs"],
  ["time of the writes", "writeMs"],
])
  figures[`${name}, × without`] = Math.round((withHistory[figure] / without[figure]) * 100) / 100;
figures["restart ms"] = Math.round(withHistory.restartMs);
for (const [name, ms] of Object.entries(withHistory.turns))
  figures[`longest turn ms, ${name}`] = ms;
console.log(JSON.stringify(figures));
process.exit(0);
