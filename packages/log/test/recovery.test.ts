/** What a start accepts, refuses, removes and writes again. */
import { type Disk, loadSnapshot, type RecoveredLog, recover } from "@copse/log";
import { describe, expect, it, vi } from "vitest";
import {
  directory,
  entryAt,
  fileName,
  put,
  quickDisk,
  segmentHead,
  snapshotHead,
} from "./files.ts";

type Files = Record<string, (string | Uint8Array)[]>;

const [wal1, wal2, wal3] = [fileName(1, "wal"), fileName(2, "wal"), fileName(3, "wal")];
const [snap1, snap2] = [fileName(1, "snap"), fileName(2, "snap")];
const garbage = Uint8Array.of(1);
const nothing = new Uint8Array();

function diskWith(files: Files): Disk {
  const disk = quickDisk();
  for (const [name, records] of Object.entries(files)) put(disk, name, ...records);
  return disk;
}

function start(disk: Disk): RecoveredLog {
  return recover(
    disk,
    directory,
    () => {},
    () => {},
  );
}

describe("a long log", () => {
  const line = (index: number, bytes: number) => `E ${index} 1 ${"x".repeat(bytes)}`;
  const lines = Array.from({ length: 30 }, (_, at) => line(at + 1, 100_000));

  it("is read in windows, and only the entries after the snapshot are decoded", () => {
    const disk = diskWith({
      [fileName(28, "snap")]: [snapshotHead(28), "Z0"],
      [wal1]: [segmentHead(1), ...lines],
    });
    const [read, decode] = [vi.spyOn(disk, "read"), vi.spyOn(disk, "decode")];
    Object.assign(disk, { keep: undefined });
    expect(start(disk).entries.map(({ index }) => index)).toEqual([29, 30]);
    expect(Math.max(...read.mock.calls.map(([, , length]) => length))).toBe(1_048_576);
    expect(decode.mock.calls.filter(([bytes]) => bytes.length >= 100_000)).toHaveLength(2);
  });

  it("may have a record that is longer than a window, and a torn end", () => {
    const disk = diskWith({ [wal1]: [segmentHead(1), ...lines, line(31, 1_500_000), garbage] });
    const whole = disk.size(wal1) - 1;
    const { entries, tornBytes } = start(disk);
    expect([entries.length, tornBytes, disk.size(wal1)]).toEqual([31, 1, whole]);
  });

  it("is refused if a whole record follows far behind the damage", () => {
    const before = [segmentHead(1), ...lines.slice(0, 12)];
    const at = diskWith({ [wal1]: before }).size(wal1);
    const disk = diskWith({ [wal1]: [...before, new Uint8Array(1_200_000), line(13, 1)] });
    const reason = `at byte ${at} is damaged, and a whole one follows at byte ${at + 1_200_000}`;
    expect(() => start(disk)).toThrow(reason);
  });
});

describe("a start", () => {
  const next = [segmentHead(2), "E 2 1 x"];
  it.each<[string, Files]>([
    ["does not begin with its header", { [wal1]: ["E 1 1 x"] }],
    ["its file name and its header disagree", { [wal1]: [segmentHead(2)] }],
    ["restarts after entry 5, but its snapshot is missing", { [wal1]: [segmentHead(1), "R 5 1"] }],
    ["no snapshot holds the 2 before it", { [wal3]: [segmentHead(3)] }],
    ["at byte 0 is damaged, and a whole one follows at byte 1", { [wal1]: [garbage, "E 1 1 x"] }],
    [
      "at byte 0 is damaged, and newer segments follow",
      { [wal1]: [new Uint8Array(9)], [wal2]: next },
    ],
    ["at byte 0 is damaged, and newer segments follow", { [wal1]: [nothing], [wal2]: next }],
    ["can't be trusted", { [snap1]: ["Z0"] }],
    ["can't be trusted", { [snap1]: [snapshotHead(1), "Pa", "Z2"] }],
    ["can't be trusted", { [snap1]: [snapshotHead(1), "Y0"] }],
    ["can't be trusted", { [snap1]: [snapshotHead(1), garbage] }],
    ["can't be trusted", { [snap1]: [snapshotHead(1), new Uint8Array(20)] }],
    ["can't be trusted", { [snap1]: [snapshotHead(1), "Z0", garbage] }],
    ["belongs to another data directory", { [snap1]: ['A{"format":1,"directory":"d2"}', "Z0"] }],
    [
      "has format 2; this build reads format 1. Start the release",
      { [snap1]: ['A{"format":2}', "Z0"] },
    ],
  ])("refuses with: %s", (reason, files) => {
    expect(() => start(diskWith(files))).toThrow(
      expect.objectContaining({
        name: "CorruptLogError",
        message: expect.stringContaining(reason),
      }),
    );
  });

  it("removes its own temporary files, and neither reads nor removes a user's files", () => {
    const own = [`${snap1}.1.tmp`, `${wal1}.3.end.tmp`, "removed-12.tmp"];
    const others = [
      `${snap1}.copy`,
      `${wal1}.copy`,
      "notes.tmp",
      `x${snap1}`,
      `x${snap1}.tmp`,
      `x${wal1}`,
    ];
    const disk = diskWith(Object.fromEntries([...own, ...others].map((name) => [name, [garbage]])));
    expect(start(disk)).toMatchObject({ segments: [], snapshotNames: [] });
    expect(disk.list()).toEqual(others);
  });

  it("removes a newest segment that is empty, and continues in the one before it", () => {
    const disk = diskWith({ [wal1]: [segmentHead(1), "E 1 1 x"], [wal2]: next, [wal3]: [nothing] });
    expect(start(disk).segments.map(({ name }) => name)).toEqual([wal1, wal2]);
    expect(disk.list()).toEqual([wal1, wal2]);
  });

  it("keeps the vote of the snapshot's term", () => {
    const disk = diskWith({
      [snap1]: [snapshotHead(1, 3), "Z0"],
      [wal1]: [segmentHead(1), "H 3 2 1"],
    });
    expect(start(disk).hardState).toEqual({ term: 3, vote: 2, commit: 1 });
  });

  it("replaces entries after a snapshot, also if the log skips the snapshot's entry", () => {
    const disk = diskWith({
      [snap2]: [snapshotHead(2, 2), "Z0"],
      [wal1]: [segmentHead(1), "E 1 1 x", "E 3 2 x\nE 4 2 x\nE 5 2 x", "E 4 3 y"],
    });
    expect(start(disk).entries).toEqual([entryAt(3, "x", 2), entryAt(4, "y", 3)]);
  });

  it("replaces a damaged snapshot by a log that ends exactly at its index", () => {
    const disk = diskWith({ [snap1]: [snapshotHead(1), "Z0"], [snap2]: [garbage], [wal2]: next });
    expect(start(disk)).toMatchObject({ damaged: [snap2], entries: [entryAt(2)] });
  });

  const mebibyte = 1_048_576;
  it.each([
    { what: "all of a short segment", sizes: [100, 100, 100], from: null },
    { what: "the header with the first record", sizes: [2 * mebibyte, 100], from: null },
    { what: "the last two records", sizes: [100, 100, 2 * mebibyte, 100], from: 2 },
    {
      what: "a mebibyte before the last record",
      sizes: [100, 100, mebibyte - 200, 100, 100, 100],
      from: 2,
    },
  ])("writes again $what, which a failed sync may have left only in memory", ({ sizes, from }) => {
    const records = sizes.map((size, at) => `E ${at + 1} 1 `.padEnd(size - 12, "x"));
    const disk = diskWith({ [wal1]: [segmentHead(1), ...records] });
    disk.rewrite = vi.fn();
    start(disk);
    const head = 12 + segmentHead(1).length;
    const offset = from === null ? 0 : sizes.slice(0, from).reduce((sum, size) => sum + size, head);
    expect(disk.rewrite).toHaveBeenCalledExactlyOnceWith(wal1, offset);
  });
});

it("a snapshot of any data directory can be loaded on request", () => {
  const disk = diskWith({ [snap1]: [snapshotHead(1), "Z0"] });
  expect(loadSnapshot(disk, snap1, null, () => {})).toMatchObject({ directory, index: 1 });
});
