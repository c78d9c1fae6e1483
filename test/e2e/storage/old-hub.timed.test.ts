/** Restarts, backups and upgrades of a hub with a long past. A restart must fit in a session. */
// @module-tag ci

import { readdirSync, truncateSync } from "node:fs";
import { join } from "node:path";
import { connect } from "@copse/client";
import { lock, withLock } from "@copse/recipes/lock";
import { afterEach, beforeAll, expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { hasCommit } from "../../support/missing.ts";
import { oldHubs, serveBuild } from "../../support/old-hub.ts";
import { previousCommand, previousCommit } from "../../support/older-build.ts";
import { command, copse, freePort, killAll, serve } from "../../support/processes.ts";

const oldHub = oldHubs();
beforeAll(async () => void (await oldHub()), 600_000);
afterEach(killAll);

async function expectWhole(port: number, token: number) {
  const client = await connect(`ws://127.0.0.1:${port}`);
  expect((await client.get("/age")).data).toBe(String(token));
  expect(await withLock(client, "/locks/a", (held) => held.token)).toBeGreaterThan(token);
  await client.close();
}

/** Returns a function that checks the locks. */
async function holdLocks(port: number) {
  const holders = await Promise.all(
    Array.from({ length: 30 }, async (_, at) => {
      const client = await connect(`ws://127.0.0.1:${port}`, { sessionTimeoutMs: 15_000 });
      return { client, held: await lock(client, `/locks/held-${at}`) };
    }),
  );
  return async () => {
    await Promise.all(holders.map(({ client }) => client.sync()));
    expect(holders.filter(({ held }) => held.signal.aborted)).toHaveLength(0);
    await Promise.all(holders.map(({ client }) => client.close()));
  };
}

it.each(["SIGTERM", "SIGKILL"] as const)(
  "replays little after %s, and keeps locks",
  async (how) => {
    const { data, token } = await oldHub();
    const { process: first, port } = await serve(data, await freePort());
    const expectHeld = await holdLocks(port);
    first.child.kill(how);
    await first.exited;
    const { process: second } = await serve(data, port);
    await expectHeld();
    const replayed = () => Number(/"entries":(\d+)/.exec(second.out + second.err)?.[1]);
    await expect.poll(replayed).toBeLessThan(19_500);
    await expectWhole(port, token);
  },
);

it("starts from the older snapshot if the newest is damaged", async () => {
  const { data, token } = await oldHub();
  const snapshots = readdirSync(data).filter((name) => name.endsWith(".snap"));
  truncateSync(join(data, snapshots.sort().at(-1)!), 100);
  await expectWhole((await serve(data, await freePort())).port, token);
});

it("is restored from its backup", async () => {
  const { data, token } = await oldHub();
  const { url } = await serve(data, await freePort());
  const folder = temporaryFolder("backup");
  const [file, restored] = [join(folder, "saved"), join(folder, "restored")];
  expect((await copse(url, "snapshot", "save", file)).code).toBe(0);
  expect((await copse(url, "snapshot", "restore", file, "--data", restored)).code).toBe(0);
  await expectWhole((await serve(restored, await freePort())).port, token);
});

it("opens the long log of the previous release, which opens this build's files too", {
  tags: "full",
}, async () => {
  if (!hasCommit("the release with a long log", previousCommit())) return;
  const released = await previousCommand();
  for (const [make, next] of [
    [oldHubs(released), command],
    [oldHub, released],
  ] as const) {
    const { data, token } = await make();
    const port = await freePort();
    await serveBuild(next, data, port);
    await expectWhole(port, token);
  }
});
