// @module-tag ci

import { connect } from "@copse/client";
import { afterEach, describe, expect, it } from "vitest";
import { EtcdProcesses, hasEtcd } from "../support/etcd.ts";
import { temporaryFolder } from "../support/hub.ts";
import { bundleCommit, previousCommit } from "../support/older-build.ts";
import {
  copse,
  freePort,
  killAll,
  Process,
  type ServedHub,
  serve,
  until,
} from "../support/processes.ts";

afterEach(killAll);

async function hubOn(etcd: EtcdProcesses, id: string, ...flags: string[]): Promise<ServedHub> {
  const order = ["--order", `etcd://${etcd.endpoints}`, "--cluster", "timed"];
  const hub = await serve(
    temporaryFolder("timed"),
    await freePort(),
    "--id",
    id,
    ...order,
    ...flags,
  );
  await until(async () => (await fetch(`${hub.page}/readyz`)).status === 200);
  return hub;
}

async function olderOn(etcd: EtcdProcesses, released: string, port: number): Promise<ServedHub> {
  const order = ["--order", `etcd://${etcd.endpoints}`, "--cluster", "timed", "--id", "1"];
  const flags = ["serve", "--data", temporaryFolder("older"), "--listen", `127.0.0.1:${port}`];
  const old = new Process(process.execPath, [released, ...flags, ...order]);
  const page = `http://127.0.0.1:${port}`;
  await old.printed(/copse serves ws:/);
  await until(async () => (await fetch(`${page}/readyz`)).status === 200);
  return { process: old, port, url: `ws://127.0.0.1:${port}`, page };
}

describe.runIf(hasEtcd("a member of the release before"))(
  "a member of the previous release",
  { timeout: 900_000 },
  () => {
    it("shares an etcd with this build, whichever of them coordinates", async () => {
      const released = await bundleCommit(previousCommit());
      const etcd = await EtcdProcesses.start(1);
      const startOld = (port: number): Promise<ServedHub> => olderOn(etcd, released, port);
      const port = await freePort();
      let old = await startOld(port);
      const hub = await hubOn(etcd, "2");
      for (const isOldFirst of [true, false]) {
        if (!isOldFirst) {
          old.process.child.kill("SIGTERM");
          await old.process.exited;
          old = await startOld(port);
        }
        // Long enough to be idle, because the coordinator sends the time of the next write.
        await new Promise((resolve) => setTimeout(resolve, 6_000));
        for (const [at, { url }] of [old, hub].entries()) {
          const client = await connect(url);
          const before = Date.now();
          await client.create(`/n${isOldFirst}${at}`);
          const { mtime } = (await client.exists(`/n${isOldFirst}${at}`))!;
          expect(mtime).toBeGreaterThan(before - 1_500);
          expect(mtime).toBeLessThan(Date.now() + 1_500);
          await client.close();
        }
        expect(await copse(hub.url, "hash")).toMatchObject({ code: 0 });
      }
    });
  },
);
