/**
 * Adds to a counter in PostgreSQL under a lock: it reads, pauses, and writes. It prints a line
 * after each read, and after each write that the database has accepted.
 *
 *   node counting-worker.js redlock|copse|fenced LOCK_PORT DATABASE_PORT
 */
import { setTimeout as pause } from "node:timers/promises";
import { connect } from "copse/client";
import { withLock } from "copse/recipes/lock";
import { peerLibraries } from "./peer-libraries.js";

const [kind, lockPort, databasePort] = process.argv.slice(2);
const leaseMs = 4_000;
const load = peerLibraries();
const database = new (load("pg").Client)({
  host: "127.0.0.1",
  port: Number(databasePort),
  user: "postgres",
});
await database.connect();

/** Every worker checks its signal, as the guides of both libraries ask. */
async function add(signal, token) {
  const { rows } =
    kind === "fenced"
      ? await database.query(
          "UPDATE counter SET fence = $1 WHERE id = $2 AND fence <= $1 RETURNING n",
          [token, kind],
        )
      : await database.query("SELECT n FROM counter WHERE id = $1", [kind]);
  if (rows.length === 0 || signal.aborted) return;
  console.log("read");
  // Stands for whatever lies between the last check and the write: a pool, a queue, the network.
  await pause(100);
  const write = "UPDATE counter SET n = $1 WHERE id = $2 AND fence <= $3";
  const { rowCount } = await database.query(write, [
    rows[0].n + 1,
    kind,
    kind === "fenced" ? token : 0,
  ]);
  console.log(rowCount === 1 ? "added" : "refused");
}

async function locker() {
  if (kind === "redlock") {
    const redis = new (load("ioredis"))(Number(lockPort), "127.0.0.1");
    // The loop below retries. With endless retries, redlock would never stop releasing a lost lock.
    const redlock = new (load("redlock").default)([redis], { retryCount: 0 });
    return () => redlock.using(["counter"], leaseMs, (signal) => add(signal));
  }
  const copse = await connect(`ws://127.0.0.1:${lockPort}`, { sessionTimeoutMs: leaseMs });
  return () => withLock(copse, `/locks/${kind}`, {}, ({ signal, token }) => add(signal, token));
}

const turn = await locker();
let isStopping = false;
process.once("SIGTERM", () => (isStopping = true));
// A lock that is lost is an error of both libraries, and the next turn tries again.
while (!isStopping)
  await turn().then(
    () => pause(30),
    () => pause(30),
  );
process.exit(0);
