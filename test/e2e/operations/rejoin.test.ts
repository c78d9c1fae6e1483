/** Real members that start with an empty data directory and `--rejoin`. */
// @module-tag ci

import { existsSync, readFileSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { connect } from "@copse/client";
import { lock } from "@copse/recipes/lock";
import { afterEach, expect, it } from "vitest";
import { EnsembleProcesses, type MemberProcess, scrape } from "../../support/ensemble.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { command, copse, freePort, killAll, Process, until } from "../../support/processes.ts";
import { sized } from "../../support/sizes.ts";
import { copseOffline } from "../../support/written-hub.ts";

afterEach(killAll);

const readiness = async ({ port }: MemberProcess): Promise<string> =>
  (await fetch(`http://127.0.0.1:${port}/readyz`)).text();
const shows = (member: MemberProcess, words: RegExp): Promise<unknown> =>
  until(async () => words.test(await readiness(member)));

async function loseDisk(member: MemberProcess): Promise<void> {
  await member.process.kill9();
  renameSync(member.data, `${member.data}-lost`);
}

it("[O25] members are replaced in turn, and no lock or write is lost", {
  timeout: 180_000,
}, async () => {
  const ensemble = await EnsembleProcesses.start(3, { flags: ["--rejoin"] });
  const client = await connect(ensemble.urls);
  const held = await lock(client, "/locks/kept");
  await client.create("/written");
  let [isOver, written] = [false, 0];
  const writing = (async () => {
    for (; !isOver; written++) await client.set("/written", String(written));
  })();
  const leader = await ensemble.leader();
  const all = [leader, ...ensemble.members.filter((member) => member !== leader)];
  for (const member of all.slice(0, sized(1, 3))) {
    await loseDisk(member);
    const from = performance.now();
    await ensemble.restart(member);
    await shows(member, /has no data, and waits for 10 s/);
    await shows(member, /^ready/);
    const { members } = await client.ensemble();
    expect(members.find(({ id }) => id === member.id)!.role).not.toBe("observer");
    console.log(`member ${member.id} votes after ${Math.round(performance.now() - from)} ms`);
    await (await ensemble.leader()).process.printed(
      RegExp(`"member-replaced","id":"${member.id}"`),
    );
  }
  isOver = true;
  await writing;
  expect(held.isHeld).toBe(true);
  expect((await client.get("/written")).stat.version).toBe(written);
  expect((await copse(leader.url, "hash")).code).toBe(0);
  expect(await scrape(leader.port)).toContain(`_replacements_total{peer="${leader.id}"} 1`);
  expect((await copse(leader.url, "status")).out).toContain(
    `Member ${leader.id} started with an empty data directory, and was replaced`,
  );

  await leader.process.kill9();
  rmSync(leader.data, { recursive: true });
  renameSync(`${leader.data}-lost`, leader.data);
  await ensemble.restart(leader);
  await leader.process.printed(/has another data directory, and may not vote/);
  await shows(leader, /another data directory has replaced this one/);
  const stale = await fetch(`http://127.0.0.1:${leader.port}/v1/znodes/written`);
  expect(stale.status).toBe(503);
  expect(await readiness(leader)).toMatch(/^not ready/);
  await client.close();
});

it("[O26] two empty members found no hub beside the third, even with --found", async () => {
  const ensemble = await EnsembleProcesses.start(3);
  const [intact, ...lost] = ensemble.members as [MemberProcess, ...MemberProcess[]];
  expect((await copse(intact.url, "create", "/kept")).code).toBe(0);
  for (const member of lost) await loseDisk(member);
  ensemble.flagsOf = () => ["--rejoin", "--found"];
  await Promise.all(lost.map((member) => ensemble.restart(member)));
  for (const member of lost) await shows(member, /waits for a quorum of the other members/);
  expect((await copse(intact.url, "status")).out).toContain("they get no quorum until you recover");
});

it("[O26] an empty member without peers refuses to start", async () => {
  const data = join(temporaryFolder("rejoin"), "data");
  const words = ["serve", "--data", data, "--listen", `127.0.0.1:${await freePort()}`];
  const env = { ...process.env, COPSE_HUB_REJOIN: "true" };
  const run = new Process(process.execPath, [command, ...words], { env });
  expect(await run.exited).toBe(2);
  expect(run.err).toContain("rejoin: --peers must name the other members");
  expect(existsSync(join(data, "identity.json"))).toBe(false);
});

it.each([
  ["a,b,c", true],
  ["a", undefined],
])("init --members %s writes rejoin: %s", async (members, rejoin) => {
  const top = join(temporaryFolder("rejoin"), "hub");
  await copseOffline("init", top, "--advertise", "wss://copse.example.com", "--members", members);
  expect(JSON.parse(readFileSync(join(top, "a/copse.json"), "utf8")).rejoin).toBe(rejoin);
});
