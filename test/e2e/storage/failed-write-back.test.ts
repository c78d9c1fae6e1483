/**
 * A disk refuses writes for a moment. Linux lets the next process read the failed pages, but a
 * power cut loses them. The test uses ext4 on a loop device with a full storage; a copy of the
 * device simulates the power cut.
 */
// @module-tag ci

import { mkdirSync, rmSync } from "node:fs";
import { connect } from "@copse/client";
import { afterEach, expect, it } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
import { mayUseAsRoot, run } from "../../support/machine.ts";
import { freePort, killAll, serve } from "../../support/processes.ts";

const cleanUps: (() => void)[] = [];

afterEach(() => {
  killAll();
  for (const cleanUp of cleanUps.splice(0).reverse()) cleanUp();
});

/** Records of the log that take more than one page of the kernel's cache. */
const value = "x".repeat(20_000);

function mounted(device: string, folder: string): string {
  mkdirSync(folder);
  run("mount", "-o", "loop", device, folder);
  cleanUps.push(() => run("umount", "-l", folder));
  return `${folder}/data`;
}

it("loses no acknowledged write, even if the power fails after the next start", async () => {
  if (!mayUseAsRoot("a disk that refuses writes", ["mkfs.ext4", "e2fsprogs"], ["mount", "mount"]))
    return;
  const folder = temporaryFolder("write-back");
  const storage = `${folder}/storage`;
  mkdirSync(storage);
  run("mount", "-t", "tmpfs", "-o", "size=64m", "tmpfs", storage);
  cleanUps.push(() => run("umount", "-l", storage));
  run("truncate", "-s", "200m", `${storage}/device`);
  const device = `${storage}/device`;
  // Blocks as large as the storage's pages, because Linux 6.18 reports a partly stored write as
  // done.
  run("mkfs.ext4", "-q", "-b", "4096", "-O", "^has_journal", device);
  const data = mounted(device, `${folder}/disk`);

  const port = await freePort();
  const first = await serve(data, port, "--log-level", "error");
  const client = await connect(first.url, { sessionTimeoutMs: 60_000 });
  await client.create("/n", value);
  run("sync");
  const filler = `${storage}/filler`;
  expect(() => run("dd", "if=/dev/zero", `of=${filler}`, "bs=64k")).toThrow("No space left");
  const writes = Array.from({ length: 40 }, () => client.set("/n", value));
  expect(await first.process.exited).toBe(1);
  expect(first.process.err).toMatch(/EIO|ENOSPC/);

  rmSync(filler);
  await serve(data, port, "--log-level", "error");
  await Promise.all(writes);
  const { version } = await client.set("/n", "newest");
  expect(version).toBe(41);
  run("cp", "--sparse=always", device, `${folder}/copy`);
  killAll();

  const after = mounted(`${folder}/copy`, `${folder}/copied`);
  await serve(after, port, "--log-level", "error");
  expect(await client.get("/n")).toMatchObject({ data: "newest", stat: { version: 41 } });
  await client.close();
});
