/**
 * The hubs' wall clocks change while they run. A file and a signal change `Date.now` of the real
 * processes, so that this machine's clock stays right.
 */
// @module-tag ci

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { type Copse, connect } from "@copse/client";
import { afterEach, describe, expect, it } from "vitest";
import { EnsembleProcesses, type MemberProcess, metric } from "../../support/ensemble.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { command, copse, killAll, until } from "../../support/processes.ts";

const hourMs = 3_600_000;
const clients: Copse[] = [];

afterEach(async () => {
  await Promise.all(clients.splice(0).map((client) => client.close()));
  killAll();
});

async function connected(urls: string | readonly string[]): Promise<Copse> {
  const client = await connect(urls);
  clients.push(client);
  return client;
}

class Clock {
  readonly #file: string = join(temporaryFolder("clock"), "offset");
  readonly command: string = join(temporaryFolder("clock"), "copse.mjs");

  constructor() {
    this.start(0);
    writeFileSync(
      this.command,
      `import { readFileSync } from "node:fs";
const now = Date.now.bind(Date);
let offset = 0;
const set = () => { offset = Number(readFileSync(${JSON.stringify(this.#file)}, "utf8")); };
set();
process.on("SIGUSR2", set);
Date.now = () => now() + offset;
await import(${JSON.stringify(pathToFileURL(command).href)});
`,
    );
  }

  start(offsetMs: number): void {
    writeFileSync(this.#file, String(offsetMs));
  }

  async set({ process, port }: MemberProcess, offsetMs: number): Promise<void> {
    this.start(offsetMs);
    const before = await metric(port, "copse_wall_offset_seconds");
    process.child.kill("SIGUSR2");
    await until(
      async () =>
        Math.abs((await metric(port, "copse_wall_offset_seconds")) - before) > 60 || undefined,
    );
  }
}

/** Looks for expired TTLs twice a second. */
function eagerReaper(): readonly string[] {
  const file = join(temporaryFolder("config"), "config.json");
  writeFileSync(file, JSON.stringify({ reapMs: 500 }));
  return ["--config", file];
}

/** Waits until the reaper has checked every znode: it removes a znode with a short TTL. */
async function reaped(client: Copse, path: string): Promise<void> {
  await client.create(path, null, { ttl: 300 });
  await until(async () => (await client.exists(path)) === null || undefined);
}

describe("a change of the wall clock", () => {
  it("[T1] [T3] [T4] expires nothing early or late; an admin may set the state's time", async () => {
    const clock = new Clock();
    const ensemble = await EnsembleProcesses.start(1, {
      command: clock.command,
      flags: eagerReaper(),
    });
    const [hub] = ensemble.members as [MemberProcess];
    const client = await connected(hub.url);
    await client.create("/half", null, { ttl: hourMs / 2 });
    await clock.set(hub, hourMs);
    await hub.process.printed(/"wallOffsetSeconds":3\d\d\d.*ahead of the state's time/);
    await reaped(client, "/short");
    const { ctime } = (await client.create("/now", null)).stat;
    expect(Math.abs(ctime - Date.now())).toBeLessThan(60_000);
    expect(await client.exists("/half")).not.toBe(null);

    await clock.set(hub, -hourMs);
    await hub.process.printed(/"wallOffsetSeconds":-3\d\d\d.*behind the state's time/);
    await reaped(client, "/short");
    expect((await client.create("/later", null)).stat.ctime).toBeGreaterThan(ctime);

    const kept = await copse(hub.url, "time", "step");
    expect(kept.out).toMatch(/behind\)\nThe state's time never goes back/);
    await clock.set(hub, hourMs);
    expect((await copse(hub.url, "time")).out).toMatch(
      /^state {11}20.*\nclock of 1 {6}20.*\(3\d\d\d s ahead\)\n$/,
    );
    expect(await client.exists("/half")).not.toBe(null);
    expect((await copse(hub.url, "time", "step")).out).toContain("the clock is in step");
    await until(async () => (await client.exists("/half")) === null || undefined);
    expect(Math.abs(await metric(hub.port, "copse_wall_offset_seconds"))).toBeLessThan(60);
  });

  it("[T2] on the leader does not affect the next leader; only a start of all members uses a clock that is ahead", {
    tags: "full",
  }, async () => {
    const clock = new Clock();
    const ensemble = await EnsembleProcesses.start(3, { command: clock.command });
    const client = await connected(ensemble.urls);
    const ctime = async (path: string): Promise<number> =>
      (await client.create(path, null)).stat.ctime;
    const first = await ctime("/first");
    for (const member of ensemble.members) await clock.set(member, hourMs);
    const leader = await ensemble.leader();
    await leader.process.kill9();
    await ensemble.restart(leader);
    for (const member of ensemble.members.filter((one) => one !== leader)) {
      await ensemble.leader();
      expect((await ctime(`/after-${member.id}`)) - first).toBeLessThan(hourMs / 2);
      await member.process.kill9();
      await ensemble.restart(member);
    }
    await ensemble.leader();
    expect((await ctime("/once-more")) - first).toBeLessThan(hourMs / 2);

    for (const member of ensemble.members) await member.process.kill9();
    await Promise.all(ensemble.members.map((member) => ensemble.restart(member)));
    await ensemble.leader();
    expect((await ctime("/anew")) - first).toBeGreaterThan(hourMs - 60_000);
  });
});
