import { pbkdf2 } from "node:crypto";
import fs, { readFileSync, writeFileSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import { type Disk, recover, Wal } from "@copse/log";
import { FileDisk } from "@copse/server";
import { FaultDisk, World } from "@copse/testing/simulation";
import { describe, expect, it, vi } from "vitest";
import { temporaryFolder } from "../support/hub.ts";
import { diskContract } from "./disk.ts";

describe("the disk that can fail", () => {
  const world = new World(1);
  world.onSchedule = () => setImmediate(() => void world.run(world.now + 1));
  const open = (): Disk => new FaultDisk(world, { latencyMsMax: 1, stalls: 0, errors: 0 });
  diskContract(open, (disk) => disk);
});
describe("the real disk", () => {
  let folder = "";
  diskContract(
    () => {
      folder = temporaryFolder("disk");
      return new FileDisk(folder);
    },
    () => new FileDisk(folder),
  );
});

describe("the real disk", () => {
  it("finishes a rewrite that a power cut interrupted", async () => {
    const folder = temporaryFolder("disk");
    writeFileSync(join(folder, "a.wal"), "one ");
    writeFileSync(join(folder, "a.wal.4.end"), "two");
    writeFileSync(join(folder, "a.wal.3.end.tmp"), "torn");
    const disk = new FileDisk(folder);
    disk.finishRewrites();
    expect(readFileSync(join(folder, "a.wal"), "utf8")).toBe("one two");
    expect(disk.list()).toEqual(["a.wal", "a.wal.3.end.tmp"]);
  });

  it.each(["append", "commit"] as const)(
    "does not let a waiting %s to a removed file reach the next file",
    async (kind) => {
      const folder = temporaryFolder("disk");
      const disk = new FileDisk(folder);
      const close = vi.spyOn(fs, "closeSync");
      // Keeps all threads busy, so that the write waits.
      for (let thread = 0; thread < 8; thread++) pbkdf2("", "", 100_000, 32, "sha256", () => {});
      const written = new Promise((resolve) =>
        kind === "append"
          ? disk.append("old", disk.encode(["stray"]), false, resolve)
          : disk.commit("old", disk.encode(["stray"]), resolve),
      );
      disk.remove("old", () => {});
      // It gets the lowest free descriptor.
      const next = fs.openSync(join(folder, "next"), "w");
      syncBuiltinESMExports();
      try {
        expect([await written, fs.fstatSync(next).size]).toEqual([null, 0]);
        expect(close).toHaveBeenCalledTimes(1);
      } finally {
        close.mockRestore();
        syncBuiltinESMExports();
        fs.closeSync(next);
      }
    },
  );

  it.each([
    ["linux", 0],
    ["darwin", 2],
    ["win32", 2],
  ])("on %s, syncs %i of two commits separately from their write", async (system, syncs) => {
    const sync = vi.spyOn(fs, "fdatasync");
    syncBuiltinESMExports();
    try {
      const disk = new FileDisk(temporaryFolder("disk"), system);
      for (const text of ["one", "two"])
        expect(
          await new Promise((resolve) => disk.commit("a.wal", disk.encode([text]), resolve)),
        ).toBeNull();
      expect(sync).toHaveBeenCalledTimes(syncs);
    } finally {
      sync.mockRestore();
      syncBuiltinESMExports();
    }
  });
});

describe("closing the real disk", () => {
  it("waits for pending writes, calls no callbacks, and starts nothing new", async () => {
    const folder = temporaryFolder("disk");
    const disk = new FileDisk(folder);
    const called: string[] = [];
    disk.append("a", disk.encode(["whole"]), true, () => called.push("appended"));
    const closed = disk.close();
    disk.rename("a", "b", () => called.push("renamed"));
    await closed;
    expect([called, new FileDisk(folder).list()]).toEqual([[], ["a"]]);
    expect(readFileSync(join(folder, "a"), "utf8")).toBe("whole");
  });
});

it("a log that was read after a failed sync survives a power cut", async () => {
  const world = new World(1);
  const disk = new FaultDisk(world, { latencyMsMax: 1, stalls: 0, errors: 0 });
  const onError = vi.fn();
  const wal = new Wal(disk, [], 0, { directory: "d", segmentBytesMax: 1e5, nextIndex: 1, onError });
  const indexes = (from: Disk): number[] =>
    recover(from, "d", () => {}).entries.map(({ index }) => index);
  const append = (index: number): void =>
    wal.append([{ index, term: 1, kind: "normal", payload: "a", change: null }], null, () => {});
  append(1);
  await world.run(100);
  disk.faults = { ...disk.faults, errors: 1 };
  append(2);
  await world.run(200);
  expect(onError).toHaveBeenCalled();
  disk.faults = { ...disk.faults, errors: 0 };
  expect(indexes(disk.durableCopy())).toEqual([1]);
  // The member will acknowledge all that it reads here.
  expect(indexes(disk)).toEqual([1, 2]);
  expect(indexes(disk.durableCopy())).toEqual([1, 2]);
});

it("the real disk reports a first write that fails, although its folder can be synced", async () => {
  const folder = temporaryFolder("disk");
  fs.mkdirSync(join(folder, "taken"));
  const disk = new FileDisk(folder);
  const error = await new Promise((done) => disk.append("taken", Buffer.from("a"), true, done));
  expect(error).toMatchObject({ code: "EISDIR" });
  await disk.close();
});
