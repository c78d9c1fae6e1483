/** What a failure costs members on etcd, and what their operators see. */
// @module-tag ci

import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as after } from "node:timers/promises";
import { connect } from "@copse/client";
import { afterEach, describe, expect, it } from "vitest";
import { EnsembleProcesses, metric } from "../../support/ensemble.ts";
import { EtcdProcesses, hasEtcd } from "../../support/etcd.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { initHub } from "../../support/init-hub.js";
import { command, copse, freePort, killAll, Process, until } from "../../support/processes.ts";
import { sized } from "../../support/sizes.ts";

afterEach(killAll);

const started = async () => EnsembleProcesses.start(3, { etcd: await EtcdProcesses.start(1) });

describe.runIf(hasEtcd("members on etcd"))("on etcd", () => {
  it("a write after idle time has the present time, although the coordinator is silent", {
    tags: "full",
  }, async () => {
    const hub = await started();
    const client = await connect((await hub.follower()).url);
    const { process: coordinator } = await hub.leader();
    // A status follows the last write within six seconds, and makes the coordinator tell the time.
    await after(sized(11_000, 40_000));
    coordinator.child.kill("SIGSTOP");
    const before = Date.now();
    const { stat } = await client.create("/seat", "ann", { ttl: 30_000 });
    expect(stat.ctime).toBeGreaterThan(before - 1_000);
    expect(stat.ctime).toBeLessThan(Date.now() + 100);
    await client.close();
  });

  it("[I10] status names a killed member and a missing etcd, but no stopped member", {
    tags: "full",
    timeout: 120_000,
  }, async () => {
    const hub = await started();
    const staying = await hub.leader();
    const [stopped, killed] = hub.members.filter((one) => one !== staying);
    const status = () => copse(staying.url, "status");
    await until(async () => (await status()).out.includes("3 members, and tolerates 2 failures."));
    stopped!.process.child.kill("SIGTERM");
    await stopped!.process.exited;
    await killed!.process.kill9();
    await until(async () => (await metric(staying.port, "copse_vanished_servers")) > 0);
    const { code, out } = await status();
    expect([code, out.match(/Member \d vanished/g)]).toEqual([
      1,
      [`Member ${killed!.id} vanished`],
    ]);
    await hub.restart(killed!);
    await until(async () => (await status()).code === 0);
    await hub.etcd!.members[0]!.process.kill9();
    await until(async () => (await status()).out.includes(`Member ${staying.id} can't use etcd`));
    expect((await status()).out).not.toContain("Check its load");
  });

  it("a folder of init starts, and its scheduled backups can be restored", async () => {
    const [etcd, folder] = [await EtcdProcesses.start(1), temporaryFolder("init")];
    const { flags } = initHub(join(folder, "hub"), await freePort());
    const order = ["--order", `etcd://${etcd.endpoints}`, "--cluster", "shop", "--id", "1"];
    await new Process(process.execPath, [command, "serve", ...flags, ...order]).printed(/serves/);
    const saved = join(folder, "hub/snapshots");
    const file = await until(
      async () => existsSync(saved) && readdirSync(saved).find((name) => name.endsWith(".snap")),
    );
    const restored = await copse(
      "",
      "snapshot",
      "restore",
      join(saved, file),
      "--data",
      `${folder}/new`,
    );
    expect(restored).toMatchObject({ code: 0, err: expect.stringContaining("restored") });
  });
});
