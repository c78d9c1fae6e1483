/** A build that meets a snapshot of a later release stops, and leaves the directory as it is. */
// @module-tag ci

import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "@copse/client";
import { afterAll, expect, it } from "vitest";
import { encodeRecord, readRecord } from "../../../packages/log/src/record.ts";
import { FileDisk } from "../../../packages/server/src/disk/file-disk.ts";
import { EnsembleProcesses } from "../../support/ensemble.ts";
import { temporaryFolder } from "../../support/hub.ts";
import { copse, freePort, killAll, serve } from "../../support/processes.ts";

afterAll(killAll);

const data = temporaryFolder("newer");
const snapshots = (): string[] => readdirSync(data).filter((name) => name.endsWith(".snap"));
const contents = (): object =>
  Object.fromEntries(
    readdirSync(data).map((name) => [name, readFileSync(join(data, name), "hex")]),
  );

/** Gives the record with that number the format 99, and a checksum that fits. */
function withNewerRecord(bytes: Buffer, number: number, offset = 0): Buffer {
  const disk = new FileDisk(data);
  const read = readRecord(disk, bytes, offset);
  if (read.kind !== "whole") throw new Error(`no record is at byte ${offset}`);
  if (number > 0) return withNewerRecord(bytes, number - 1, read.next);
  const record = encodeRecord(disk, [read.payload.replace(/"format":\d+/, '"format":99')]);
  return Buffer.concat([bytes.subarray(0, offset), record, bytes.subarray(read.next)]);
}

it("also if an older snapshot and the log could replace it", async () => {
  const config = EnsembleProcesses.config({ snapshotLogBytes: 20_000, segmentBytes: 20_000 });
  const hub = await serve(data, await freePort(), ...config);
  const client = await connect(hub.url);
  while (snapshots().length < 2) await client.set("/", "x".repeat(500));
  await client.close();
  hub.process.child.kill();
  await hub.process.exited;
  const newest = join(data, snapshots().sort().at(-1)!);
  const whole = readFileSync(newest);
  writeFileSync(`${newest}.tmp`, "unfinished");

  // The first record has the format of the file, and the second that of the tree.
  for (const number of [0, 1]) {
    writeFileSync(newest, withNewerRecord(whole, number));
    const before = contents();
    expect(await copse(hub.url, "serve", "--data", data, "--listen", "127.0.0.1:0")).toMatchObject({
      code: 1,
      err: expect.stringMatching(/format 99.*Start the release that wrote it/),
    });
    expect(contents()).toEqual(before);
  }
});
