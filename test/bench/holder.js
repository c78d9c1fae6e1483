/** Takes one lock with a timeout of 10 s, says so, and then fails as its parent tells it. */
import { execSync } from "node:child_process";
import { once } from "node:events";
import { connect } from "copse/client";
import { bindToProcess } from "copse/client/process";
import { withLock } from "copse/recipes/lock";
import { peerLibraries } from "../support/peer-libraries.js";

const { system, ports, key } = JSON.parse(process.argv[2]);
const timeoutMs = 10_000;
const asks = () => console.log("asks for the lock");

process.once("disconnect", () => process.exit());

async function hold() {
  process.send("holds");
  const [what] = await once(process, "message");
  if (what === "exit") process.exit(1);
  execSync("sleep 25");
  process.send("finished");
  await once(process, "message");
}

if (system === "redlock") {
  const load = peerLibraries();
  const [Redis, { default: Redlock }] = [load("ioredis"), load("redlock")];
  const clients = ports.map((port) => new Redis(port, "127.0.0.1"));
  asks();
  await new Redlock(clients, { retryCount: -1 }).using([`lock-${key}`], timeoutMs, hold);
} else if (system === "PostgreSQL") {
  const { Client } = peerLibraries()("pg");
  const client = new Client({ host: "127.0.0.1", port: ports[0], user: "postgres" });
  await client.connect();
  asks();
  await client.query("select pg_advisory_lock($1)", [key]);
  await hold();
} else {
  const copse = await connect(`ws://127.0.0.1:${ports[0]}`, { sessionTimeoutMs: timeoutMs });
  if (system === "bindToProcess") await bindToProcess(copse);
  if (system === "watchdog") await bindToProcess(copse, { watchdog: true });
  asks();
  await withLock(copse, `/locks/${key}`, hold);
}
