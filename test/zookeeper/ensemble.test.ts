/** A ZooKeeper client keeps its session, its lock and its watches when members die. */
// @module-tag full

import { connect } from "@copse/client";
import { afterEach, expect, it } from "vitest";
import { startEdge } from "../support/edge.ts";
import { EnsembleProcesses } from "../support/ensemble.ts";
import { temporaryFolder } from "../support/hub.ts";
import { mayInstall } from "../support/machine.ts";
import { freePort, killAll, Process, serve, until } from "../support/processes.ts";
import { creating, ownerIn, RawZookeeper, reading } from "./raw.ts";

afterEach(killAll);

const isHere = mayInstall(
  "kazoo",
  ["/usr/lib/python3/dist-packages/kazoo/client.py"],
  "python3-kazoo",
);

it.runIf(isHere)("a lock of kazoo survives the death of each leader", async () => {
  const ports = new Map<string, number>();
  for (const id of ["1", "2", "3"]) ports.set(id, await freePort());
  const ensemble = await EnsembleProcesses.start(3, {
    flagsOf: (id) => ["--zookeeper-listen", `127.0.0.1:${ports.get(id)}`],
  });
  const hosts = [...ports.values()].map((port) => `127.0.0.1:${port}`).join();
  const program = new Process("/usr/bin/python3", [`${import.meta.dirname}/holding.py`, hosts]);
  const count = (): number => Number(/(\d+)\n?$/.exec(program.out)?.[1] ?? 0);
  await program.printed(/held \d+\n/);
  const copse = await connect(ensemble.urls);
  for (let round = 0; round < 3; round++) {
    const leader = await ensemble.leader();
    await leader.process.kill9();
    const before = count();
    await until(async () => count() > before + 20);
    await ensemble.restart(leader);
  }
  expect(program.out).not.toContain("lost");
  expect((await copse.children("/lock")).children).toHaveLength(1);
  await program.kill9();
  await until(async () => (await copse.exists("/here")) === null);
  expect((await copse.children("/lock")).children).toEqual([]);
  await copse.close();
});

const listen = (port: number): string[] => ["--zookeeper-listen", `127.0.0.1:${port}`];

it("[Z2] a session continues at a member when its edge dies", async () => {
  const [at, atEdge, peers] = [await freePort(), await freePort(), await freePort()];
  const flags = ["--peers", `1=127.0.0.1:${peers}`, "--peer-listen", `127.0.0.1:${peers}`];
  await serve(temporaryFolder("edge"), await freePort(), "--id", "1", ...flags, ...listen(at));
  const edge = await startEdge([`127.0.0.1:${peers}`], ...listen(atEdge));
  await until(async () => (await fetch(`http://127.0.0.1:${edge.port}/readyz`)).status === 200);
  const first = new RawZookeeper(atEdge);
  const session = (await first.connect())!;
  expect((await first.ask(1, creating("/here", null, 1))).error).toBe(0);
  await edge.process.kill9();
  const second = new RawZookeeper(at);
  expect(await second.connect({ session })).toMatchObject({ id: session.id });
  const { error, body } = await second.ask(3, reading("/here"));
  expect([error, ownerIn(body)]).toEqual([0, session.id]);
  second.socket.destroy();
});

it("a hub with edges accepts ZooKeeper clients itself", async () => {
  const port = await freePort();
  const data = temporaryFolder("edges");
  const hub = await serve(data, await freePort(), "--edges", "2", ...listen(port));
  const raw = new RawZookeeper(port);
  await raw.connect();
  const copse = await connect(hub.url);
  await copse.create("/here");
  await raw.ask(9, (output) => output.text("/"));
  expect((await raw.ask(3, reading("/here"))).error).toBe(0);
  raw.socket.destroy();
  await copse.close();
});
