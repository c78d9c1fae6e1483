/** New ensembles need all members, and members without data can't found another one. */
// @module-tag ci

import * as fs from "node:fs";
import { cpSync, rmSync } from "node:fs";
import { join } from "node:path";
import { connect } from "@copse/client";
import { afterEach, describe, expect, it } from "vitest";
import { EnsembleProcesses, type MemberProcess } from "../../support/ensemble.ts";
import { temporaryFolder } from "../../support/hub.ts";
import {
  command,
  copse,
  freePort,
  killAll,
  Process,
  serve,
  until,
} from "../../support/processes.ts";
import { copseOffline, serveFolder } from "../../support/written-hub.ts";

afterEach(killAll);

const readiness = async (port: number): Promise<string> => {
  const answer = await fetch(`http://127.0.0.1:${port}/readyz`);
  return `${answer.status} ${await answer.text()}`;
};
const isReady = (port: number): Promise<unknown> =>
  until(async () => (await readiness(port)).startsWith("200"));
const killed = (members: readonly MemberProcess[]): Promise<unknown> =>
  Promise.all(members.map(({ process }) => process.kill9()));

const address = async (): Promise<string> => `127.0.0.1:${await freePort()}`;
const settingsIn = (file: string) => JSON.parse(fs.readFileSync(file, "utf8"));
const change = (file: string, more: object): void =>
  fs.writeFileSync(file, JSON.stringify({ ...settingsIn(file), ...more }));

describe("founding", () => {
  it("needs all configured members: two that lost their disks can't found one beside the member with the data", async () => {
    const ensemble = await EnsembleProcesses.start(3);
    const [first, second, third] = ensemble.members as [
      MemberProcess,
      MemberProcess,
      MemberProcess,
    ];
    // A write needs only a majority. The third must have the table of members on its disk, and
    // know that it is committed, which it stores with the next entry.
    for (const path of ["/a", "/b"])
      expect((await copse(third.url, "create", path, "kept")).code).toBe(0);
    third.process.child.kill("SIGTERM");
    await third.process.exited;
    await killed([first, second]);
    for (const { data } of [first, second]) rmSync(data, { recursive: true });
    for (const member of [first, second]) await ensemble.restart(member);
    for (const { port } of [first, second]) {
      await until(
        async () =>
          (await readiness(port)) === "503 not ready: not founded yet: waits for member 3\n",
      );
    }
    // The third has the data, and the others may not vote after they lost their own.
    await ensemble.restart(third);
    await third.process.printed(/member 1 has an empty data directory/);
    for (const { port } of [first, second]) expect(await readiness(port)).toMatch(/^503/);
    expect((await readiness(third.port)).trim()).toBe("503 not ready: no quorum");
  });

  it("needs only a majority if an operator says so", async () => {
    const ensemble = await EnsembleProcesses.start(2, { away: 1 });
    for (const { port } of ensemble.members) await isReady(port);
  });

  it("is impossible for a member that was started to join, with any later flags", async () => {
    const folder = temporaryFolder("joining");
    const [hubPort, hubPeer, port, peer] = await Promise.all([
      freePort(),
      freePort(),
      freePort(),
      freePort(),
    ]);
    const flags = ["--id", "2", "--peer-listen", `127.0.0.1:${peer}`, "--log-level", "warn"];
    const peers = ["--peers", `1=127.0.0.1:${hubPeer}`];
    const early = await serve(`${folder}/2`, port, ...flags, ...peers, "--join");
    await early.process.kill9();
    const alone = await serve(`${folder}/2`, port, ...flags);
    expect(await readiness(port)).toBe("503 not ready: waits to be added to its ensemble\n");
    await alone.process.kill9();
    const hub = await serve(`${folder}/1`, hubPort, "--log-level", "warn");
    expect((await copse(hub.url, "create", "/a", "kept")).code).toBe(0);
    const add = [
      "member",
      "add",
      "2",
      "--peer",
      `127.0.0.1:${peer}`,
      "--hub-peer",
      `127.0.0.1:${hubPeer}`,
    ];
    expect((await copse(hub.url, ...add)).code).toBe(0);
    const joined = await serve(`${folder}/2`, port, ...flags, ...peers);
    await isReady(port);
    await joined.process.kill9();
    const back = await serve(`${folder}/2`, port, ...flags);
    await isReady(port);
    expect((await copse(back.url, "get", "/a")).out.trim()).toBe("kept");
  });
});

describe("addresses of peers", () => {
  it("may all change at once: members try those of their flags, too, and store them in the table", async () => {
    const ensemble = await EnsembleProcesses.start(3);
    expect((await copse(ensemble.urls.join(","), "create", "/a", "kept")).code).toBe(0);
    await killed(ensemble.members);
    await ensemble.movePeers();
    for (const member of ensemble.members) await ensemble.restart(member);
    for (const { port } of ensemble.members) await isReady(port);
    expect((await copse(ensemble.urls.join(","), "get", "/a")).out.trim()).toBe("kept");
    const client = await connect(ensemble.urls);
    await until(async () =>
      (await client.ensemble()).members.every(({ id, peer }) => peer === ensemble.peerAddress(id)),
    );
    await client.close();
  });
});

describe("an older copy of a data directory", () => {
  it("is refused by any leader, because its votes could lose acknowledged entries", async () => {
    const ensemble = await EnsembleProcesses.start(3);
    const client = await connect(ensemble.urls);
    await client.create("/a", "0");
    const member = await ensemble.follower();
    const copy = `${temporaryFolder("copy")}/data`;
    await member.process.kill9();
    cpSync(member.data, copy, { recursive: true, filter: (path) => !path.endsWith(".sock") });
    await ensemble.restart(member);
    await isReady(member.port);
    // The leader notes a member's progress when it writes its state to the table. `ensemble()` is
    // ahead of the table, so read the znode.
    const isNotedAs = (state: string): Promise<unknown> =>
      until(async () => {
        const { members } = JSON.parse(String((await client.get("/copse/config")).data));
        return members.find(({ id }: MemberProcess) => id === member.id).state === state;
      });
    await isNotedAs("up");
    for (let count = 1; count <= 20; count++) await client.set("/a", String(count));
    await until(async () => (await copse(member.url, "get", "/a")).out.trim() === "20");
    await member.process.kill9();
    await isNotedAs("down");
    await client.set("/a", "noted");
    const expectCopyToExit = async (): Promise<void> => {
      rmSync(member.data, { recursive: true });
      cpSync(copy, member.data, { recursive: true });
      const run = new Process(process.execPath, member.process.child.spawnargs.slice(1));
      expect(await run.exited).toBe(1);
      expect(run.err).toContain("replaced by an older copy");
    };
    await expectCopyToExit();
    // A new leader, which never saw the member's acknowledgements, knows them from the table.
    const leader = await ensemble.leader();
    await leader.process.kill9();
    await ensemble.restart(leader);
    await ensemble.leader();
    await isReady(leader.port);
    await expectCopyToExit();
    await client.set("/a", "after");
    const others = ensemble.members
      .filter((other) => other !== member)
      .map(({ url }) => url)
      .join(",");
    expect((await copse(others, "member", "remove", member.id)).code).toBe(0);
    expect(
      (await copse(others, "member", "add", member.id, "--peer", ensemble.peerAddress(member.id)))
        .code,
    ).toBe(0);
    rmSync(member.data, { recursive: true });
    await ensemble.restart(member);
    await isReady(member.port);
    expect((await copse(member.url, "get", "/a")).out.trim()).toBe("after");
    await client.close();
  });
});

it("the first member of a grown hub never serves alone", { timeout: 120_000 }, async () => {
  const top = join(temporaryFolder("grown"), "hub");
  const config = join(top, "copse.json");
  await copseOffline("init", top, "--listen", await address());
  const first = await serveFolder(config);
  const add = async (id: string) =>
    copseOffline(
      "member",
      "add",
      id,
      "--peer",
      await address(),
      "--listen",
      await address(),
      "--hub-peer",
      await address(),
      "--config",
      config,
    );
  const added = [await add("2"), await add("3")];
  expect(added.map(({ err }) => err.includes("add a third"))).toEqual([true, false]);
  expect(settingsIn(/--config (\S+)/.exec(added[0]!.out)![1]!).rejoin).toBe(true);
  expect(settingsIn(config).rejoin).toBe(true);
  await until(async () => (first.out + first.err).includes("would found a second hub"));
  const { peers } = settingsIn(config);
  expect(peers).toMatch(/^1=.*,2=.*,3=/);
  change(config, { peers: undefined, id: undefined, rejoin: undefined });
  expect((await copseOffline("init", top, "--update")).out).toContain("its peers");
  expect(settingsIn(config)).toMatchObject({ peers, rejoin: true });
  // Without `rejoin`, the hub keeps refusing its empty directory.
  change(config, { rejoin: false });

  await first.kill9();
  const restarted = await serveFolder(config);
  await Promise.all(added.map(({ out }) => serveFolder(/--config (\S+)/.exec(out)![1]!)));
  expect(restarted.out + restarted.err).not.toContain("second hub");
  await restarted.kill9();
  fs.rmSync(join(top, "data"), { recursive: true });
  const admin = await address();
  const empty = new Process(process.execPath, [
    command,
    "serve",
    "--config",
    config,
    "--admin-listen",
    admin,
  ]);
  await until(async () => /refused by member/.test(empty.out + empty.err));
  expect((await fetch(`http://${admin}/readyz`)).status).toBe(503);
  killAll();
});
