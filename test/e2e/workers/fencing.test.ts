/** The figures of the guide's page on fencing: updates that are lost while holders are paused. */
// @module-tag full

import { join } from "node:path";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { mayUse } from "../../support/machine.ts";
import { peerLibraries } from "../../support/peer-libraries.js";
import { hasPostgres, startPostgres } from "../../support/postgres.js";
import { freePort, killAll, Process, root, serve, until } from "../../support/processes.ts";

const pauses = 5;
/** Turns of other workers during each pause. The paused holder's write then overwrites them. */
const turnsInPause = 3;
const linesOf = (workers: readonly Process[], line: string): number =>
  workers.reduce((sum, { out }) => sum + out.split(`${line}\n`).length - 1, 0);

afterAll(killAll);

it("only the token prevents lost updates", async () => {
  mayUse("fencing in PostgreSQL", ["redis-server", "redis-server"]);
  if (!hasPostgres()) mayUse("fencing in PostgreSQL", ["pg_ctlcluster", "postgresql"]);
  const { Client } = peerLibraries()("pg");
  const [postgres, hub, redisPort] = await Promise.all([
    startPostgres(await freePort()),
    serve(join(temporaryFolder("fencing"), "data"), await freePort()),
    freePort(),
  ]);
  onTestFinished(postgres.stop);
  const redis = new Process("redis-server", [
    "--port",
    String(redisPort),
    "--bind",
    "127.0.0.1",
    "--save",
    "",
  ]);
  await redis.printed(/Ready to accept/);
  const database = new Client({ host: "127.0.0.1", port: postgres.port, user: "postgres" });
  await database.connect();
  await database.query(
    "CREATE TABLE counter (id text PRIMARY KEY, n int DEFAULT 0, fence bigint DEFAULT 0)",
  );

  const lostBy = async (kind: string): Promise<number> => {
    await database.query("INSERT INTO counter (id) VALUES ($1)", [kind]);
    const args = [
      join(root, "test/support/counting-worker.js"),
      kind,
      String(kind === "redlock" ? redisPort : hub.port),
      String(postgres.port),
    ];
    const workers = [1, 2, 3].map(() => new Process(process.execPath, args));
    for (let pause = 0; pause < pauses; pause++) {
      const holder = await until(async () => workers.find(({ out }) => out.endsWith("read\n")));
      holder.child.kill("SIGSTOP");
      const others = workers.filter((worker) => worker !== holder);
      const [added, printed] = [linesOf(others, "added"), holder.out.length];
      await until(async () => linesOf(others, "added") >= added + turnsInPause);
      holder.child.kill("SIGCONT");
      await until(async () => holder.out.length > printed);
    }
    for (const { child } of workers) child.kill();
    await Promise.all(workers.map(({ exited }) => exited));
    const { rows } = await database.query("SELECT n FROM counter WHERE id = $1", [kind]);
    return linesOf(workers, "added") - rows[0].n;
  };
  const [redlock, copse, fenced] = await Promise.all(["redlock", "copse", "fenced"].map(lostBy));
  console.log(
    `updates lost in ${pauses} pauses: redlock ${redlock}, copse ${copse}, copse with the token ${fenced}`,
  );
  await database.end();
  await postgres.stop();
  expect([redlock! > 0, copse! > 0, fenced]).toEqual([true, true, 0]);
});
