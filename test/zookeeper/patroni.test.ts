/**
 * Patroni keeps one PostgreSQL primary on an ensemble, with the guide's file and commands.
 * `pnpm test:full` runs it.
 *
 * One process tries to write to each server in turn. Each promotion begins a new timeline, so there
 * were two primaries at once if a timeline has two, or if an older one appears after a newer.
 */
// @module-tag full

import { chownSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "@copse/client";
import { afterEach, expect, it } from "vitest";
import { EnsembleProcesses } from "../support/ensemble.ts";
import { temporaryFolder } from "../support/hub.ts";
import { mayInstall, mayUseAsRoot, run } from "../support/machine.ts";
import { freePort, killAll, Process, root, until } from "../support/processes.ts";

const programs = "/usr/lib/postgresql/15/bin";
const isHere =
  mayUseAsRoot("Patroni", ["patroni", "patroni"]) &&
  mayInstall("Patroni", [`${programs}/postgres`], "postgresql-15");
const guide = readFileSync(join(root, "apps/docs/examples.md"), "utf8");
const config = /```text\n(scope:[\s\S]*?)```/.exec(guide)![1]!;

interface Server {
  readonly port: string;
  readonly data: string;
  readonly run: (program: string, ...args: readonly string[]) => Process;
  patroni: Process;
}

const servers: Server[] = [];

afterEach(() => {
  killAll();
  for (const server of servers.splice(0)) signal(server, "SIGQUIT");
});

/** Signals PostgreSQL itself, which outlives its Patroni. */
function signal({ data }: Server, name: NodeJS.Signals): void {
  const file = join(data, "postmaster.pid");
  if (!existsSync(file)) return;
  try {
    process.kill(Number(readFileSync(file, "utf8").split("\n")[0]), name);
  } catch {
    // The process has ended, but its file remains.
  }
}

/** A folder that belongs to the user postgres, because PostgreSQL refuses to run as root. */
function ownFolder(user: { uid: number; gid: number }): string {
  const folder = temporaryFolder("patroni");
  chownSync(folder, user.uid, user.gid);
  return folder;
}

const startPatroni = (runAs: Server["run"]): Process => runAs("patroni", "patroni.yml");

async function startServer(name: string, hosts: readonly string[]): Promise<Server> {
  const [uid, gid] = ["-u", "-g"].map((flag) => Number(run("id", flag, "postgres")));
  const user = { uid: uid!, gid: gid! };
  const folder = ownFolder(user);
  const [port, api] = [await freePort(), `127.0.0.1:${await freePort()}`];
  const data = join(folder, "data");
  writeFileSync(join(folder, "patroni.yml"), config);
  const env = {
    PATH: process.env["PATH"],
    HOME: folder,
    LANG: "C.UTF-8",
    PATRONI_NAME: name,
    PATRONI_ZOOKEEPER_HOSTS: hosts.map((host) => `'${host}'`).join(),
    PATRONI_RESTAPI_LISTEN: api,
    PATRONI_RESTAPI_CONNECT_ADDRESS: api,
    PATRONI_POSTGRESQL_LISTEN: `127.0.0.1:${port}`,
    PATRONI_POSTGRESQL_CONNECT_ADDRESS: `127.0.0.1:${port}`,
    PATRONI_POSTGRESQL_DATA_DIR: data,
  };
  const runAs = (program: string, ...args: readonly string[]): Process =>
    new Process(program, args, { cwd: folder, env, ...user });
  const patroni = startPatroni(runAs);
  const server = { port: String(port), data, run: runAs, patroni };
  servers.push(server);
  return server;
}

/** The accepted writes, in order. Fails if there were two primaries at once. */
function sightings({ out }: Process): readonly (readonly [timeline: number, port: string])[] {
  const seen = [...out.matchAll(/^(\d+) (\d+)\n/gm)].map(
    ([, timeline, port]) => [Number(timeline), port!] as const,
  );
  const timelines = seen.map(([timeline]) => timeline);
  expect(timelines).toEqual([...timelines].sort((one, other) => one - other));
  expect(new Set(seen.map(String)).size).toBe(new Set(timelines).size);
  return seen;
}

it.runIf(isHere)(
  "Patroni has one primary, after the death of the primary, of the leader and of both",
  async () => {
    const ports = new Map<string, number>();
    for (const id of ["1", "2", "3"]) ports.set(id, await freePort());
    const ensemble = await EnsembleProcesses.start(3, {
      flagsOf: (id) => ["--zookeeper-listen", `127.0.0.1:${ports.get(id)}`],
    });
    const hosts = [...ports.values()].map((port) => `127.0.0.1:${port}`);
    for (const name of ["one", "two", "three"]) await startServer(name, hosts);
    const asking = new Process("/usr/bin/python3", [
      `${import.meta.dirname}/primaries.py`,
      ...servers.map(({ port }) => port),
    ]);

    /** The primary of a timeline with two replicas. */
    const primaryOf = (timeline: number): Promise<Server> =>
      until(async () => {
        const port = sightings(asking).find(([at]) => at === timeline)?.[1];
        if (port === undefined || (await replicas(port)) < 2) return undefined;
        return servers.find((server) => server.port === port);
      });
    const killPrimary = async (server: Server): Promise<void> => {
      const ended = server.patroni.kill9();
      signal(server, "SIGKILL");
      await ended;
    };

    const first = await primaryOf(1);
    await killPrimary(first);
    await until(async () => sightings(asking).some(([at]) => at === 2));
    first.patroni = startPatroni(first.run);
    const second = await primaryOf(2);

    const copse = await connect(ensemble.urls);
    const lock = await copse.exists("/service/shop/leader");
    const leader = await ensemble.leader();
    await leader.process.kill9();
    const { version } = (await copse.exists("/service/shop/status"))!;
    await until(async () => (await copse.exists("/service/shop/status"))!.version > version + 2);
    expect((await copse.exists("/service/shop/leader"))?.czxid).toBe(lock!.czxid);
    expect(sightings(asking).at(-1)).toEqual([2, second.port]);
    await ensemble.restart(leader);

    await Promise.all([killPrimary(second), (await ensemble.leader()).process.kill9()]);
    await until(async () => sightings(asking).some(([at]) => at === 3));
    second.patroni = startPatroni(second.run);
    await primaryOf(3);
    expect(sightings(asking).at(-1)![0]).toBe(3);
    await until(async () => (await roles(first)) === "Leader,Replica,Replica");
    await copse.close();
  },
  600_000,
);

async function roles(server: Server): Promise<string | undefined> {
  const list = server.run("patronictl", "-c", "patroni.yml", "list");
  await list.exited;
  return list.out
    .match(/Leader|Replica/g)
    ?.sort()
    .join();
}

/** The number of complete replicas that follow a server; 0 if it does not answer. */
async function replicas(port: string): Promise<number> {
  const query = `select count(*) from pg_stat_replication
    where state = 'streaming' and application_name <> 'pg_basebackup'`;
  const server = `postgres://postgres@127.0.0.1:${port}/postgres`;
  const psql = new Process(`${programs}/psql`, ["-Atc", query, server]);
  await psql.exited;
  return Number(psql.out);
}
