/** A hub of the previous release is upgraded one member at a time. */
// @module-tag ci

import { pathToFileURL } from "node:url";
import { type Copse, connect } from "@copse/client";
import { lock, withLock } from "@copse/recipes/lock";
import { workQueue } from "@copse/recipes/work-queue";
import { afterEach, expect, it } from "vitest";
import { EnsembleProcesses } from "../../support/ensemble.ts";
import { hasCommit } from "../../support/missing.ts";
import {
  buildCommit,
  bundleCode,
  bundleCommit,
  previousCommit,
} from "../../support/older-build.ts";
import { command, freePort, killAll, Process, until } from "../../support/processes.ts";
import { expectRollingRestart } from "../../support/rolling-restart.ts";

afterEach(killAll);

const commit = previousCommit();
const thisBuild = { connect, withLock, workQueue };

async function previousBuild(): Promise<typeof thisBuild> {
  const modules = ["client", "recipes/lock", "recipes/work-queue"];
  const code = modules.map((name) => `export * from "@copse/${name}";`).join("\n");
  return import(/* @vite-ignore */ pathToFileURL(await bundleCode(commit, code)).href);
}

async function expectEqualTrees(client: Copse): Promise<void> {
  // Members of this build describe long values to each other.
  await client.set("/", '{"é":"😀"}\n'.repeat(2_000));
  // A hash is lost if the restarted member has no link to the other follower yet.
  const members = await until(async () => {
    const all = (await client.ensemble({ compare: true })).members;
    return all.every(({ hash }) => hash) && all;
  });
  expect(members.map(({ hash }) => hash)).toEqual(Array(3).fill(members[0]!.hash));
}

/** Under one lock, each worker counts up and puts the number as a job, which any worker runs. */
class Fleet {
  readonly counted: number[] = [];
  readonly done: number[] = [];
  readonly #workers: { turns: number; client: Copse; stop: () => Promise<void> }[] = [];
  #isStopping = false;

  async add(build: typeof thisBuild, urls: string | string[]): Promise<void> {
    const client = await build.connect(urls);
    const queue = build.workQueue(client, "/jobs/numbers");
    const running = queue.work(({ data }) => void this.done.push(Number(data)));
    const count = async () => {
      for (; !this.#isStopping; worker.turns++)
        await build.withLock(client, "/locks/count", async ({ guard }) => {
          const next = Number((await client.get("/count")).data) + 1;
          await client.set("/count", `${next}`, { guard });
          this.counted.push(next);
          await queue.put(`${next}`, { key: `${next}` });
        });
    };
    const counting = count();
    const stop = async () => {
      await counting;
      await until(async () => (await queue.size()) === 0);
      await running.close();
      await client.close();
    };
    const worker = { turns: 0, client, stop };
    this.#workers.push(worker);
  }

  async eachWorks(): Promise<void> {
    const goals = this.#workers.map(({ turns }) => turns + 3);
    await until(async () => this.#workers.every(({ turns }, at) => turns >= goals[at]!));
  }

  get sessions() {
    return this.#workers.map(({ client }) => client.sessionId);
  }

  async stop(): Promise<void> {
    this.#isStopping = true;
    await Promise.all(this.#workers.map(({ stop }) => stop()));
  }
}

it("[F1] each member is upgraded after its edge, beside clients and workers of the previous release", {
  timeout: 600_000,
}, async () => {
  if (!hasCommit("a mixed ensemble", commit)) return;
  const [older, previous] = [await bundleCommit(commit), await previousBuild()];
  const hub = await EnsembleProcesses.start(3, { command: older });
  const listen = `127.0.0.1:${await freePort()}`;
  const feeders = hub.members.map(({ id }) => hub.peerAddress(id)).join(",");
  const edgeOf = async (build: string): Promise<Process> => {
    const edge = new Process(process.execPath, [
      build,
      "edge",
      "--of",
      feeders,
      "--listen",
      listen,
    ]);
    await edge.printed(/copse serves ws:/);
    return edge;
  };
  const olderEdge = await edgeOf(older);

  const admin = await previous.connect(hub.urls);
  await admin.create("/count", "0");
  const page = await previous.connect(`ws://${listen}`, { readOnly: true });
  const shown = page.store("/count");
  shown.subscribe(() => {});
  const fleet = new Fleet();
  await fleet.add(previous, hub.urls);
  await fleet.add(previous, `ws://${listen}`);
  await fleet.add(thisBuild, hub.urls);
  const { sessions } = fleet;

  await fleet.eachWorks();
  olderEdge.child.kill("SIGTERM");
  expect(await olderEdge.exited).toBe(0);
  await edgeOf(command);
  await fleet.add(thisBuild, `ws://${listen}`);
  sessions.push(fleet.sessions.at(-1)!);
  hub.command = command;
  // The leader goes first if it is old, so that both builds lead and follow.
  for (const left = new Set(hub.members); left.size > 0;) {
    const leader = await hub.leader();
    const member = left.has(leader) ? leader : [...left][0]!;
    left.delete(member);
    member.process.child.kill("SIGTERM");
    expect(await member.process.exited).toBe(0);
    await hub.restart(member);
    await fleet.eachWorks();
    await expectEqualTrees(admin);
    await until(() => admin.reconfig({ lead: member.id }).catch(() => false));
    await fleet.eachWorks();
  }
  expect(fleet.sessions).toEqual(sessions);
  await fleet.stop();

  const numbers = Array.from(fleet.counted, (_, at) => at + 1);
  expect(fleet.counted).toEqual(numbers);
  expect(fleet.done.toSorted((one, other) => one - other)).toEqual(numbers);
  await expect.poll(() => shown.get()).toBe(`${numbers.length}`);
  const atEdge = async () => (await fetch(`http://${listen}/v1/znodes/count`)).text();
  await expect.poll(atEdge).toBe(`${numbers.length}`);
  await expectEqualTrees(admin);
  await Promise.all([admin.close(), page.close()]);
});

it("[F1] an upgrade and a downgrade leave a session its lock, and a subscriber each change", {
  tags: "full",
}, async () => {
  if (!hasCommit("a rolling upgrade", commit)) return;
  const older = buildCommit(commit);
  const flags = ["--hold-format", "25"];
  const ensemble = await EnsembleProcesses.start(3, { command: older, flags });
  const client = await connect(ensemble.urls);
  await client.create("/written-before", "kept");
  await expectRollingRestart(ensemble, [command, older]);
  expect((await client.get("/written-before", { linearizable: true })).data).toBe("kept");
  await (await lock(client, "/locks/after")).close();
  await client.close();
});
