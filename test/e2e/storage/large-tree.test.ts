/** Members with a large tree, which may fill more than half of the heap. */
// @module-tag full

import { connect } from "@copse/client";
import { lock, withLock } from "@copse/recipes/lock";
import { afterEach, expect, it } from "vitest";
import { EnsembleProcesses } from "../../support/ensemble.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { mayUse } from "../../support/machine.ts";
import { command, freePort, killAll, Process, serve, until } from "../../support/processes.ts";
import { isFull } from "../../support/sizes.ts";

afterEach(killAll);

async function repeat(count: number, atOnce: number, work: (at: number) => Promise<unknown>) {
  let next = 0;
  const lane = async () => {
    while (next < count) await work(next++);
  };
  await Promise.all(Array.from({ length: atOnce }, lane));
}

async function filled(heapMiB: number, znodes: number, bytes: number) {
  const hub = await EnsembleProcesses.start(3, { node: [`--max-old-space-size=${heapMiB}`] });
  const copse = await connect((await hub.leader()).url, { sessionTimeoutMs: 60_000 });
  const value = (at: number) => String(at).padEnd(bytes, "x");
  const atOnce = Math.ceil(200_000 / bytes);
  await copse.create("/tree");
  await repeat(znodes, atOnce, (at) => copse.create(`/tree/${at}`, value(at)));
  const overwrite = (count: number, among: number) =>
    repeat(count, atOnce, (at) => copse.set(`/tree/${at % among}`, value(-at)));
  return { hub, copse, overwrite };
}

it("a follower catches up, although two trees don't fit", { timeout: 300_000 }, async () => {
  const [heapMiB, znodes, bytes] = isFull ? [256, 130_000, 800] : [160, 25_000, 3_000];
  const { hub, copse, overwrite } = await filled(heapMiB, znodes, bytes);
  await lock(copse, "/locks/held");
  const follower = await hub.follower();
  await follower.process.kill9();
  await overwrite((isFull ? 2 : 1.5) * znodes, znodes);
  await copse.create("/last");
  await hub.restart(follower);
  await until(async () => (await fetch(`http://127.0.0.1:${follower.port}/readyz`)).ok);
  const reader = await connect(follower.url);
  expect(await reader.exists("/last")).not.toBeNull();
  expect(await reader.get("/tree/7")).toEqual(await copse.get("/tree/7"));
  await Promise.all([reader.close(), copse.close()]);
});

it("[C17] a constant tree causes no refusal", { timeout: 300_000 }, async () => {
  const [heapMiB, znodes] = isFull ? [1_024, 6_400] : [256, 1_400];
  const { hub, copse, overwrite } = await filled(heapMiB, znodes, 100_000);
  for (let round = 0; round < 20; round++) {
    await overwrite(znodes / 20, 1);
    await withLock(copse, "/locks/a", () => {});
  }
  for (const { process } of hub.members)
    expect(process.out + process.err).not.toContain("the heap is nearly full");
  await copse.close();
});

it("hash and snapshot save show their progress in a terminal", async () => {
  mayUse("a terminal", ["script", "bsdutils"]);
  const { url } = await serve(temporaryFolder("hub"), await freePort());
  const copse = await connect(url);
  await repeat(600, 4, (at) => copse.create(`/${at}`, "x".repeat(100_000)));
  await copse.close();
  const inTerminal = (words: string) => {
    const line = `'${process.execPath}' '${command}' --url ${url} ${words}`;
    return new Process("script", ["-qec", line, "/dev/null"]);
  };
  const hash = inTerminal("hash");
  await hash.printed(/hashed \d+ %.*all members hold the same tree/s, 50_000);
  const save = inTerminal(`snapshot save '${temporaryFolder("backup")}/saved'`);
  await save.printed(/writing a snapshot.*saved \d+ bytes.*checking the saved file/s);
  expect([await hash.exited, await save.exited]).toEqual([0, 0]);
});
