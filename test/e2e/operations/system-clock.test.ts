/** The system clock changes while a hub runs, simulated by libfaketime. */
// @module-tag ci

import { readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "@copse/client";
import { afterEach, expect, it } from "vitest";
import { metric } from "../../support/ensemble.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { mayInstall } from "../../support/machine.ts";
import { command, freePort, killAll, Process, until } from "../../support/processes.ts";

afterEach(killAll);

function library(): string {
  const found = readdirSync("/usr/lib", { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && entry.name.endsWith("-linux-gnu"))
    .map(({ name }) => `/usr/lib/${name}/faketime/libfaketimeMT.so.1`);
  return found[0] ?? "/usr/lib/faketime/libfaketimeMT.so.1";
}

it("a clock that jumps ahead ends no session or TTL early, and one that jumps back does not stop the time", async () => {
  if (!mayInstall("a system clock that is set", [library()], "faketime")) return;
  const clock = join(temporaryFolder("system-clock"), "offset");
  writeFileSync(clock, "+0");
  const config = join(temporaryFolder("system-clock-config"), "copse.json");
  writeFileSync(config, JSON.stringify({ reapMs: 500 }));
  const port = await freePort();
  const flags = ["--listen", `127.0.0.1:${port}`, "--config", config, "--transport", "ws"];
  const hub = new Process(
    process.execPath,
    [command, "serve", "--data", temporaryFolder("system-clock-data"), ...flags],
    {
      env: {
        ...process.env,
        LD_PRELOAD: library(),
        FAKETIME_TIMESTAMP_FILE: clock,
        FAKETIME_NO_CACHE: "1",
        FAKETIME_DONT_FAKE_MONOTONIC: "1",
      },
    },
  );
  await hub.printed(/copse serves/);
  const copse = await connect(`ws://127.0.0.1:${port}`);
  const offset = (): Promise<number> => metric(port, "copse_wall_offset_seconds");
  const reaped = async (path: string): Promise<void> => {
    await copse.create(path, null, { ttl: 300 });
    await until(async () => (await copse.exists(path)) === null || undefined);
  };
  await copse.create("/hour", null, { ttl: 1_800_000 });
  await copse.create("/mine", null, { ephemeral: true });

  writeFileSync(clock, "+3600");
  await until(async () => (await offset()) > 3_000 || undefined);
  await reaped("/ahead");
  expect(await copse.exists("/hour")).not.toBeNull();
  await hub.printed(/the wall clock is ahead of the state's time/);

  writeFileSync(clock, "-3600");
  await until(async () => (await offset()) < -3_000 || undefined);
  await reaped("/behind");
  expect(await copse.exists("/hour")).not.toBeNull();
  expect(await copse.exists("/mine")).not.toBeNull();
  await copse.close();
});
