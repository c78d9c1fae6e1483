/** Where segments and group commits begin and end, and what follows a disk error. */
import { type Disk, Wal } from "@copse/log";
import { describe, expect, it, vi } from "vitest";
import { directory, emptyWal, entryAt, fileName, idle, quickDisk, stored } from "./files.ts";

const firstsOf = (wal: Wal): number[] => wal.segments.map(({ firstIndex }) => firstIndex);
const hardState = { term: 1, vote: 0, commit: 0 };

describe("a segment", () => {
  it("ends when it is full, and not at a restart of the process", async () => {
    const first = emptyWal(quickDisk());
    await stored(first, entryAt(1));
    const { bytes } = first.counts;
    expect(bytes).toBe(12 + 46 + 12 + 7);
    for (const segmentBytesMax of [bytes, bytes + 1]) {
      const options = { directory, nextIndex: 2, segmentBytesMax, onError: vi.fn() };
      const wal = new Wal(quickDisk(), first.segments, bytes, options);
      await stored(wal, entryAt(2));
      expect(firstsOf(wal)).toEqual(segmentBytesMax === bytes ? [1, 2] : [1]);
    }
  });

  it("that begins without an entry is named after the next one", async () => {
    const wal = emptyWal(quickDisk());
    await stored(wal, entryAt(1), entryAt(2), entryAt(3));
    wal.append([], hardState, () => {});
    wal.endSegment();
    wal.append([], hardState, () => {});
    await idle();
    wal.endSegment();
    wal.append([], null, () => {}, { index: 20, term: 1 });
    expect(firstsOf(wal)).toEqual([1, 4, 21]);
  });

  it("is removed once a snapshot has all its entries, unless it is the newest", async () => {
    const disk = quickDisk();
    const wal = emptyWal(disk, { segmentBytesMax: 1 });
    for (const index of [1, 3, 5]) await stored(wal, entryAt(index), entryAt(index + 1));
    const left = [1, 2, 3, 9].map((index) => {
      wal.truncateBefore(index);
      return firstsOf(wal).join();
    });
    expect([left, disk.list()]).toEqual([["1,3,5", "3,5", "3,5", "5"], [fileName(5, "wal")]]);
  });
});

it("a group commit takes waiting appends up to 16 Mi units, and a larger append alone", async () => {
  const disk = quickDisk();
  const wal = emptyWal(disk);
  const commitOf: number[] = [];
  for (const [at, units] of [1, 8, 8, 1, 17, 1].entries()) {
    // It only claims to be that long.
    const payload = { parts: ["x"], length: units * 1_048_576 };
    wal.append([entryAt(at + 1, payload)], null, () => commitOf.push(wal.counts.commits));
  }
  await idle();
  expect(commitOf).toEqual([1, 2, 2, 3, 4, 5]);
});

describe("the owner of the log is told once, and no write begins,", () => {
  it("after segments could not be removed", async () => {
    const [disk, onError] = [quickDisk(), vi.fn()];
    const wal = emptyWal(disk, { segmentBytesMax: 1, onError });
    for (const index of [1, 2, 3]) await stored(wal, entryAt(index));
    disk.remove = (_name, done) => done(new Error("EIO"));
    wal.truncateBefore(3);
    wal.append([entryAt(4)], null, () => {});
    expect([onError.mock.calls, wal.counts.commits]).toEqual([[[new Error("EIO")]], 3]);
  });

  it("after a record could not be made", () => {
    const disk: Disk = quickDisk();
    const onError = vi.fn();
    const wal = emptyWal(disk, { onError });
    wal.append([], null, () => {});
    wal.append([entryAt(1)], null, () => {});
    expect([onError.mock.calls, disk.list()]).toEqual([
      [[new Error("a record must not be empty")]],
      [],
    ]);
  });
});
