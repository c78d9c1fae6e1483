/**
 * The table of the guide's page on services: real instances, callers and HTTP, on a hub from
 * `copse init`. CI has sessions of 4 s, and `test:full` has the defaults.
 */
// @module-tag full

import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { open } from "@copse/client";
import { afterAll, expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { initHub } from "../../support/init-hub.js";
import {
  command,
  copse,
  freePort,
  killAll,
  Process,
  root,
  until,
} from "../../support/processes.ts";
import { Relay } from "../../support/relay.ts";
import { isFull } from "../../support/sizes.ts";

afterAll(killAll);

const sessionTimeoutMs = isFull ? undefined : 4_000;
const outageSeconds = isFull ? 60 : 7;
const zones = ["a", "b", "c"];

it("no request fails, and no POST arrives twice", { timeout: isFull ? 900_000 : 300_000 }, async ({
  annotate,
}) => {
  const [top, port] = [temporaryFolder("services"), await freePort()];
  const [url, tokenFile, backup] = [
    `ws://127.0.0.1:${port}`,
    join(top, "token"),
    join(top, "backup"),
  ];
  const { flags, tokenOf } = initHub(join(top, "hub"), port);
  const operate = async (...args: string[]) => {
    const { code, out, err } = await copse(url, ...args);
    expect(code, err).toBe(0);
    return out;
  };
  const config = flags.slice(0, 2);
  const issue = async (expires: string) =>
    writeFileSync(
      tokenFile,
      await operate(
        "token",
        "create",
        "payments",
        "--role",
        "service",
        "--expires",
        expires,
        ...config,
      ),
    );
  const relay = new Relay();
  relay.to = port;
  const relayed = `ws://127.0.0.1:${await relay.listen()}`;
  const data = ["--data", join(top, "data")];
  const serve = async () => {
    // Otherwise the instances would learn the hub's own address, and pass by the relay.
    const started = new Process(process.execPath, [
      command,
      "serve",
      ...flags,
      ...data,
      "--advertise",
      relayed,
    ]);
    await started.printed(/copse serves/);
    return started;
  };
  const run = (name: string, terms: object) =>
    new Process(process.execPath, [
      join(root, `test/support/service-${name}.js`),
      JSON.stringify({ sessionTimeoutMs, ...terms }),
    ]);
  let hub = await serve();
  await issue("1d");
  const ports = [await freePort(), await freePort(), await freePort()];
  const [instances, everyInstance] = [[], []] as [Process[], Process[]];
  const start = async (at: number) => {
    instances[at] = run("instance", { hub: relayed, tokenFile, port: ports[at], zone: zones[at] });
    everyInstance.push(instances[at]);
    await instances[at].printed(/registered/);
  };
  const restart = async (at: number) => {
    instances[at]!.child.kill("SIGTERM");
    expect(await instances[at]!.exited).toBe(0);
    await start(at);
  };
  await Promise.all([0, 1, 2].map(start));
  const token = tokenOf("reader");
  const watcher = open(url, { token, readOnly: true, allowClusterChange: true });
  const listed = (count: number) =>
    until(
      async () =>
        (await watcher.exists("/services/payments").catch(() => null))?.numChildren === count,
    );
  await operate("snapshot", "save", backup, ...config);

  /** @param happen gets a function that waits until the caller has sent for some seconds */
  const row = async (
    name: string,
    happen: (traffic: (seconds: number) => Promise<unknown>) => unknown,
    terms = {},
  ) => {
    const caller = run("caller", { hub: url, token, cache: join(top, "cache"), ...terms });
    const tenths = () => caller.out.split("\n").length;
    const traffic = (seconds: number, from = tenths()) =>
      until(async () => tenths() >= from + 10 * seconds);
    await traffic(0.3);
    await happen(traffic);
    await traffic(1);
    caller.child.stdin!.end();
    const tally = JSON.parse((await caller.printed(/^{.*}$/m))[0]);
    const { sent, failed, failedTries, failedPosts } = tally;
    await annotate(
      `${name}: ${failed.length} of ${sent} failed (tries: ${failedTries}, POSTs: ${failedPosts})`,
    );
    expect.soft(failed.slice(0, 3), name).toEqual([]);
    return tally;
  };

  await row("the instances lose the hub", async (traffic) => {
    relay.cut();
    await Promise.all([listed(0), traffic(outageSeconds)]);
    relay.mend();
    await listed(3);
  });
  const killZone = async () => {
    await instances[0]!.kill9();
    await listed(2);
    await start(0);
  };
  await row("kill -9 of a zone's only instance", killZone, { zone: "a" });
  await row("one instance answers 503, then hangs", async (traffic) => {
    for (const mode of ["503", "hangs", "good"]) {
      instances[1]!.child.stdin!.write(mode);
      await traffic(isFull ? 10 : 1.5);
    }
  });
  await row("one instance crashes four times", async () => {
    for (let crash = 0; crash < 4; crash++) await instances[2]!.kill9().then(() => start(2));
    const shares = (await row("  a caller after these crashes", (traffic) => traffic(2))).zones;
    expect(shares.c).toBeLessThan(shares.a + shares.b);
    await listed(3);
  });
  const planned = await row("nine planned restarts", async () => {
    for (let count = 0; count < 9; count++) await restart(count % 3);
  });
  expect(planned).toMatchObject({ failedTries: 0, failedPosts: 0 });
  await row("the hub is down, and returns", async (traffic) => {
    await hub.kill9();
    await Promise.all([row("  a caller starts meanwhile", () => {}), traffic(outageSeconds)]);
    hub = await serve();
    await traffic(outageSeconds);
  });
  await row("the hub is restored from a backup", async () => {
    await hub.kill9();
    rmSync(data[1]!, { recursive: true });
    await operate("snapshot", "restore", backup, ...data, "--id", "1");
    hub = await serve();
    await row("  a new caller without a cache", () => listed(3), { cache: join(top, "empty") });
  });
  await row("the instances' token expires", async () => {
    await issue("8s");
    // An instance reads its token when it connects.
    relay.cut();
    relay.mend();
    await listed(0);
    for (const instance of instances) await instance.printed(/AUTH_FAILED/);
  });
  const posts = everyInstance.flatMap(({ out }) => out.match(/^POST .*/gm) ?? []);
  expect([posts.length > 300, new Set(posts).size]).toEqual([true, posts.length]);
  relay.close();
  await watcher.close();
});
