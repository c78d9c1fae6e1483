/**
 * Debian's ClickHouse moves from ZooKeeper to a hub that strangers can reach, as in the guide,
 * while it inserts into a replicated table. `pnpm test:full` runs it.
 */
// @module-tag full

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, it } from "vitest";
import { hasZooKeeper, startZooKeeper } from "../conformance/zookeeper-server.ts";
import { temporaryFolder } from "../support/hub.ts";
import { mayInstall } from "../support/machine.ts";
import { copse, freePort, killAll, Process, serve, until } from "../support/processes.ts";

afterEach(killAll);

const program = "/usr/sbin/clickhouse-server";
const isHere = hasZooKeeper() && mayInstall("ClickHouse", [program], "clickhouse-server");

/** Resolves to null if the query fails. */
type Query = (sql: string) => Promise<string | null>;

async function startClickHouse(zookeeperPort: number): Promise<Query> {
  const [folder, port] = [temporaryFolder("clickhouse"), await freePort()];
  const config = join(folder, "config.xml");
  writeFileSync(
    config,
    `<yandex>
      <logger><console>1</console><level>error</level></logger>
      <listen_host>127.0.0.1</listen_host><http_port>${port}</http_port>
      <tcp_port>${await freePort()}</tcp_port>
      <interserver_http_host>127.0.0.1</interserver_http_host>
      <interserver_http_port>${await freePort()}</interserver_http_port>
      <path>${folder}/</path><mark_cache_size>100000000</mark_cache_size>
      <zookeeper><node><host>127.0.0.1</host><port>${zookeeperPort}</port></node></zookeeper>
      <profiles><default/></profiles><quotas><default/></quotas>
      <users><default>
        <password/><networks><ip>127.0.0.1</ip></networks>
        <profile>default</profile><quota>default</quota>
      </default></users>
    </yandex>`,
  );
  const server = new Process(program, [`--config-file=${config}`], { cwd: folder });
  const query: Query = async (body) => {
    if (server.child.exitCode !== null) throw new Error(`ClickHouse ended: ${server.err}`);
    const answer = await fetch(`http://127.0.0.1:${port}`, { method: "POST", body }).catch(
      () => null,
    );
    const text = await answer?.text();
    return answer?.ok === true ? text!.trim() : null;
  };
  await until(async () => (await query("SELECT 1")) === "1");
  return query;
}

it.runIf(isHere)("both replicas have each row once, and new tables can be created", async () => {
  const zookeeper = await startZooKeeper(3_600_000);
  const replicas = await Promise.all([0, 1].map(() => startClickHouse(zookeeper.port)));
  const createTable = async (name: string, path: string): Promise<void> => {
    for (const [at, query] of replicas.entries()) {
      const engine = `ReplicatedMergeTree('${path}', 'r${at}') ORDER BY n`;
      expect(await query(`CREATE TABLE ${name} (n UInt64) ENGINE = ${engine}`)).toBe("");
    }
  };
  await createTable("rows", "/clickhouse/tables/rows");
  let [inserted, wanted] = [0, Number.POSITIVE_INFINITY];
  const inserting = (async () => {
    // ClickHouse recognizes an insert that is repeated.
    for (; inserted < wanted; inserted++)
      await until(
        async () => (await replicas[inserted % 2]!(`INSERT INTO rows VALUES (${inserted})`)) === "",
      );
  })();
  await until(async () => inserted > 100);

  await zookeeper.stop();
  const folder = temporaryFolder("moved");
  const [file, data] = [join(folder, "zookeeper.snap"), join(folder, "data")];
  for (const args of [
    ["save", file, "--from", zookeeper.data],
    ["restore", file, "--data", data],
  ])
    expect(await copse("ws://127.0.0.1:1", "snapshot", ...args)).toMatchObject({ code: 0 });
  const flags = [
    "--zookeeper-listen",
    `127.0.0.1:${zookeeper.port}`,
    "--zookeeper-trust",
    "127.0.0.0/8",
    "--origin",
    "https://app.example",
  ];
  const hub = await serve(data, await freePort(), ...flags);
  wanted = inserted + 100;
  await inserting;
  // If ZooKeeper stopped during an insert, ClickHouse keeps the uncommitted part for five minutes.
  for (const [at, query] of replicas.entries()) {
    const path = `/clickhouse/tables/rows/replicas/r${at}/parts`;
    const committed = `SELECT name FROM system.zookeeper WHERE path = '${path}'`;
    await expect
      .poll(() => query(`SELECT count(), uniqExact(n) FROM rows WHERE _part IN (${committed})`))
      .toBe(`${wanted}\t${wanted}`);
  }
  await createTable("later", "/clickhouse/tables/later");

  // A new hub has a closed root.
  for (const query of replicas)
    for (const name of ["rows", "later"]) await query(`DROP TABLE ${name}`);
  await hub.process.kill9();
  await serve(temporaryFolder("new"), await freePort(), ...flags);
  await until(
    async () =>
      (await replicas[0]!("SELECT count() FROM system.zookeeper WHERE path = '/'")) !== null,
  );
  await until(
    async () =>
      (await replicas[1]!("SELECT count() FROM system.zookeeper WHERE path = '/'")) !== null,
  );
  for (const name of ["first", "second"]) await createTable(name, `/clickhouse/tables/${name}`);
});
