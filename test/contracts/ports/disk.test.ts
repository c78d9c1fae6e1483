import { pbkdf2 } from "node:crypto";
import fs, { readFileSync, writeFileSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import { type Disk, recover, Wal } from "@copse/log";
import { FileDisk } from "@copse/server";
import { FaultDisk, World } from "@copse/testing/simulation";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { temporaryFolder } from "../../support/hub.ts";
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
  it("needs no new memory for a log and a snapshot that are written at the same time", async () => {
    const folder = temporaryFolder("disk");
    const disk = new FileDisk(folder);
    const memories = new Set<unknown>();
    for (const [ofLog, ofSnapshot] of ["ab", "cd", "ef"]) {
      const entries = disk.encode([ofLog!.repeat(50_000)]);
      const piece = disk.encode([ofSnapshot!.repeat(100_000)]);
      memories.add(entries.buffer).add(piece.buffer);
      await Promise.all([
        new Promise((done) => disk.commit("a.wal", entries, done)),
        new Promise((done) => disk.append("a.snap", piece, false, done)),
      ]);
    }
    const runsIn = (name: string) =>
      readFileSync(join(folder, name), "utf8").replace(/(.)\1+/g, "$1");
    expect([runsIn("a.wal"), runsIn("a.snap"), memories.size]).toEqual(["ace", "bdf", 2]);
  });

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

  const writeTo = (disk: Disk, kind: "append" | "commit", text: string): Promise<Error | null> =>
    new Promise((resolve) =>
      kind === "append"
        ? disk.append("a.wal", disk.encode([text]), true, resolve)
        : disk.commit("a.wal", disk.encode([text]), resolve),
    );
  const restoreFs = (): void => {
    vi.restoreAllMocks();
    syncBuiltinESMExports();
  };

  // Windows can't sync a folder.
  it.runIf(process.platform !== "win32").each(["append", "commit"] as const)(
    "reports each %s only when its bytes and the name of its file are synced",
    async (kind) => {
      const folder = temporaryFolder("disk");
      onTestFinished(restoreFs);
      const synced = new Set<unknown>();
      const open = vi.spyOn(fs, "openSync").mock;
      const openingOf = (fd: number) =>
        open.calls[open.results.findLastIndex(({ value }) => value === fd)] ?? [];
      for (const name of ["fsync", "fdatasync"] as const) {
        const sync = fs[name];
        vi.spyOn(fs, name).mockImplementation((fd, done) =>
          sync(fd, (error) => {
            synced.add(openingOf(fd)[0]);
            done(error);
          }),
        );
      }
      const write = vi.spyOn(fs, "write").mock;
      syncBuiltinESMExports();
      const disk = new FileDisk(folder);
      for (const text of ["one", "two"]) {
        synced.delete(join(folder, "a.wal"));
        expect(await writeTo(disk, kind, text)).toBeNull();
        const [path, flags] = openingOf(write.lastCall![0]);
        const syncsItself = (Number(flags) & fs.constants.O_DSYNC) !== 0;
        const isSynced = { bytes: syncsItself || synced.has(path), name: synced.has(folder) };
        expect(isSynced).toEqual({ bytes: true, name: true });
      }
      await disk.close();
    },
  );

  it.each(["append", "commit"] as const)(
    "completes each %s of which the system takes only a part at a time",
    async (kind) => {
      const folder = temporaryFolder("disk");
      onTestFinished(restoreFs);
      const { write } = fs;
      const writeHalf = (
        fd: number,
        bytes: Uint8Array,
        from: number,
        length: number,
        at: number | null,
        done: () => void,
      ): void => write(fd, bytes, from, Math.ceil(length / 2), at, done);
      vi.spyOn(fs, "write").mockImplementation(writeHalf as typeof write);
      syncBuiltinESMExports();
      const disk = new FileDisk(folder);
      for (const text of ["first ", "second"]) expect(await writeTo(disk, kind, text)).toBeNull();
      await disk.close();
      expect(readFileSync(join(folder, "a.wal"), "utf8").slice(0, 12)).toBe("first second");
    },
  );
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
