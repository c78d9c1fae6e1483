/**
 * `pnpm bench --only restart`: the start of one member after many lone writes and `kill -9`.
 *
 * The comparison favours the others. Copse takes and releases locks, and is killed shortly before
 * its next snapshot. ZooKeeper and etcd overwrite one short value, and are killed at any point.
 */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect } from "copse/client";
import { lock, withLock } from "copse/recipes/lock";
import { EtcdConnection, etcdRequests } from "./etcd-connection.js";
import { pipelined } from "./pipeline.js";
import { ZooKeeperConnection, zookeeperRequests } from "./zookeeper-connection.js";

const holderCount = 30;
const locksPerLook = 100;
/** About the size of the znode of a lock. */
const valueBytes = 20;
const rivals = {
  zookeeper: [ZooKeeperConnection, zookeeperRequests(valueBytes)],
  etcd: [EtcdConnection, etcdRequests(valueBytes)],
};

const peakMiB = ({ pids }) =>
  Number(/VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${pids[0]}/status`, "utf8"))[1]) >> 10;

async function overwrite([Connection, { make, change }], port, writes) {
  const connection = await Connection.open(port);
  let sent = 0;
  const next = () =>
    sent++ >= writes ? null : (sent === 1 ? make : change)(connection.nextId++, "/value");
  await pipelined(connection, next, 1);
  connection.end();
}

/** Goes on to the worst moment, if it has seen how far snapshots are apart. */
async function takeLocks(url, writes) {
  const copse = await connect(url);
  let { snapshots } = await copse.stats();
  let [since, apart] = [0, 0];
  for (let locks = 0; 2 * locks < writes || since < 0.9 * apart; locks += locksPerLook) {
    for (let at = 0; at < locksPerLook; at++) await withLock(copse, "/locks/a", () => {});
    since += locksPerLook;
    const now = await copse.stats();
    if (now.snapshots > snapshots) [snapshots, apart, since] = [now.snapshots, since, 0];
  }
  await copse.close();
}

/** Returns a function that counts the locks that are still held, and ends their holders. */
async function holdLocks(url) {
  const hold = async (_, at) => {
    const copse = await connect(url, { sessionTimeoutMs: 15_000 });
    return { copse, held: await lock(copse, `/locks/held-${at}`) };
  };
  const holders = await Promise.all(Array.from({ length: holderCount }, hold));
  return async () => {
    await Promise.allSettled(holders.map(({ copse }) => copse.sync()));
    const kept = holders.filter(({ held }) => !held.signal.aborted).length;
    await Promise.all(holders.map(({ copse }) => copse.close()));
    return `${kept} of ${holderCount}`;
  };
}

async function measure(system, start, ages, port) {
  const folder = mkdtempSync(join(tmpdir(), `copse-bench-${system}-`));
  const lines = [];
  let hub = await start(1, folder, port);
  const url = `ws://127.0.0.1:${hub.ports[0]}`;
  try {
    for (const [at, age] of ages.entries()) {
      const writes = age - (ages[at - 1] ?? 0);
      const rival = rivals[system];
      await (rival ? overwrite(rival, hub.ports[0], writes) : takeLocks(url, writes));
      const countKept = rival ? () => "" : await holdLocks(url);
      const running = peakMiB(hub);
      await hub.stop();
      const from = performance.now();
      hub = await start(1, folder, port);
      const ms = Math.round(performance.now() - from);
      lines.push([system, age, ms, running, peakMiB(hub), await countKept()]);
    }
    return lines;
  } finally {
    await hub.stop();
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  }
}

/** Returns the table's lines. */
export async function measureRestarts({ starts, ages, port }) {
  const lines = [["a restart", "writes", "ready, ms", "MiB before", "MiB at start", "locks kept"]];
  for (const [system, start] of starts)
    lines.push(...(await measure(system, start, [0, ...ages], port)));
  return lines;
}
