/** Snapshots that are written side by side, read by others, or made while they are read. */
import { type Disk, LiveReading, recover, type SnapshotReading, SnapshotStore } from "@copse/log";
import { describe, expect, it, vi } from "vitest";
import {
  bytesOf,
  directory,
  fileName,
  idle,
  placeAt,
  put,
  quickDisk,
  snapshotHead,
} from "./files.ts";

const eio = new Error("EIO");

class Stored {
  readonly disk: Disk = quickDisk();
  readonly errors: Error[] = [];
  readonly store = new SnapshotStore(this.disk, [], null, directory, (error) =>
    this.errors.push(error),
  );

  /** Returns the size, or null if the snapshot was not finished. */
  async write(index: number, ...pieces: string[]): Promise<number | null> {
    let size: number | null = null;
    this.store.write(
      placeAt(index),
      () => pieces.shift() ?? null,
      (bytes) => {
        size = bytes;
      },
    );
    await idle();
    return size;
  }

  get indexes(): number[] {
    return this.disk.list().map((name) => Number.parseInt(name, 10));
  }
}

function nextOf(reading: SnapshotReading): Promise<string | null> {
  return new Promise((resolve, reject) =>
    reading.next((error, piece) => (error === null ? resolve(piece) : reject(error))),
  );
}

async function allBytesOf(reading: SnapshotReading, length: number): Promise<Uint8Array> {
  const all: number[] = [];
  for (let count = length; count === length;) {
    const base64 = await new Promise<string>((resolve, reject) =>
      reading.bytes(all.length, length, (error, base64, bytes) => {
        count = bytes;
        return error === null ? resolve(base64) : reject(error);
      }),
    );
    all.push(...Buffer.from(base64, "base64"));
  }
  return Uint8Array.from(all);
}

describe("the store of snapshots", () => {
  it("writes one of its own at a time, and reports its size", async () => {
    const stored = new Stored();
    expect(() => stored.store.open()).toThrow("no snapshot yet");
    const size = stored.write(5, "a");
    expect(stored.store.isWriting).toBe(true);
    await expect(stored.write(6)).rejects.toThrow("being written already");
    expect([await size, stored.store.isWriting]).toEqual([
      stored.disk.size(fileName(5, "snap")),
      false,
    ]);
  });

  it("keeps the newest two, in whichever order and however often they are finished", async () => {
    const stored = new Stored();
    const remove = vi.spyOn(stored.disk, "remove");
    for (const index of [5, 5, 9, 7, 3]) await stored.write(index);
    expect([stored.store.newest?.index, stored.indexes, remove.mock.calls.length]).toEqual([
      9,
      [7, 9],
      2,
    ]);
  });

  it("lets the later of two writers of one index win", async () => {
    const { disk, store } = new Stored();
    const files = [1, 2].map((term) => store.create(placeAt(5, term)));
    for (const [at, file] of files.entries()) file.add(`piece ${at}`, () => file.finish(() => {}));
    await idle();
    const receive = vi.fn();
    expect([store.newest, recover(disk, directory, receive).snapshot]).toEqual([
      placeAt(5, 2),
      placeAt(5, 2),
    ]);
    expect(receive.mock.calls).toEqual([["piece 1"]]);
  });

  it("leaves nothing of a snapshot that is abandoned, or unfinished at the next start", async () => {
    const { disk, store } = new Stored();
    const files = [5, 6].map((index) => store.create(placeAt(index)));
    for (const file of files) file.add("a", () => {});
    await idle();
    files[0]!.abandon();
    expect(disk.list()).toHaveLength(1);
    recover(disk, directory, () => {});
    expect(disk.list()).toEqual([]);
  });

  it("syncs after each 4 MiB, and at the end", async () => {
    const stored = new Stored();
    const synced: number[] = [];
    let count = 0;
    // Each record has 1 MiB, and the first write has two of them.
    stored.disk.encode = () => new Uint8Array(1_048_576);
    stored.disk.crc32 = () => 0;
    stored.disk.rename = (_from, _to, done) => done(null);
    stored.disk.append = (_name, _bytes, isSynced, done) => {
      count++;
      if (isSynced) synced.push(count);
      setImmediate(done, null);
    };
    await stored.write(5, ..."abcdefghi");
    expect(synced).toEqual([4, 8, 10]);
  });

  it.each<Partial<Disk>>([
    { append: (_name, _bytes, _isSynced, done) => void setImmediate(done, eio) },
    { rename: (_from, _to, done) => done(eio) },
    {
      encode: () => {
        throw eio;
      },
    },
  ])("reports an error of %o, and keeps the snapshot before", async (failing) => {
    const stored = new Stored();
    await stored.write(5);
    Object.assign(stored.disk, failing);
    expect([await stored.write(6, "a"), stored.errors, stored.store.newest?.index]).toEqual([
      null,
      [eio],
      5,
    ]);
  });

  it("reports that an old snapshot could not be removed", async () => {
    const stored = new Stored();
    stored.disk.remove = (_name, done) => done(eio);
    for (const index of [5, 6, 7]) await stored.write(index);
    expect(stored.errors).toEqual([eio]);
  });
});

describe("a reading of a stored snapshot", () => {
  it("keeps the file until the last reader has closed, however often the others do", async () => {
    const stored = new Stored();
    await stored.write(5);
    const [first, second] = [stored.store.open(), stored.store.open()];
    for (const index of [6, 7]) await stored.write(index);
    first.close();
    first.close();
    expect(stored.indexes).toEqual([5, 6, 7]);
    second.close();
    expect(stored.indexes).toEqual([6, 7]);
  });

  it.each([0, 1])("calls nobody once it is closed, after %i reads of the disk", async (reads) => {
    const stored = new Stored();
    await stored.write(5, "a");
    const [reading, done] = [stored.store.open(), vi.fn()];
    await nextOf(reading);
    const readLater = vi.spyOn(stored.disk, "readLater");
    reading.next(done);
    if (reads === 1) await new Promise((resolve) => setImmediate(resolve));
    reading.bytes(0, 1, done);
    reading.close();
    await idle();
    expect([done.mock.calls, readLater.mock.calls.length]).toEqual([[], reads + 2]);
  });

  it.each([
    ["is truncated", new Uint8Array(11)],
    ["is damaged", new Uint8Array(12)],
    ["is damaged", new Uint8Array(12).fill(0xff)],
  ])("says that the file %s, and never asks for more than a record", async (reason, end) => {
    const disk = quickDisk();
    const name = fileName(5, "snap");
    put(disk, name, snapshotHead(5), end);
    const readLater = vi.spyOn(disk, "readLater");
    const store = new SnapshotStore(disk, [name], placeAt(5), directory, () => {});
    await expect(nextOf(store.open())).rejects.toThrow(`${name} ${reason}`);
    expect(Math.max(...readLater.mock.calls.map(([, , length]) => length))).toBeLessThan(1_000);
  });

  it("tries to read a record of the largest size", async () => {
    const stored = new Stored();
    await stored.write(5);
    const lengths: number[] = [];
    stored.disk.readLater = (_name, _offset, length, done) =>
      done(
        lengths.push(length) > 1 ? eio : null,
        Uint8Array.of(0, 0, 0, 0, 16, 0, 0, 0, 0, 0, 0, 0),
      );
    await expect(nextOf(stored.store.open())).rejects.toBe(eio);
    expect(lengths).toEqual([12, 12 + 268_435_456]);
  });

  it.each([1, 2])("passes on the error of the disk's read number %i", async (failing) => {
    const stored = new Stored();
    await stored.write(5);
    let count = 0;
    stored.disk.readLater = (name, offset, length, done) =>
      done(++count === failing ? eio : null, stored.disk.read(name, offset, length));
    await expect(nextOf(stored.store.open())).rejects.toBe(eio);
  });
});

describe("a snapshot that is read while it is made", () => {
  function live(...pieces: string[]): {
    reading: LiveReading;
    pieces: string[];
    release: () => void;
  } {
    const release = vi.fn();
    const nextPiece = (): string | null => pieces.shift() ?? null;
    const reading = new LiveReading({
      codec: quickDisk(),
      directory,
      place: placeAt(5),
      nextPiece,
      release,
    });
    return { reading, pieces, release };
  }

  it.each([1, 7, 70, 1_000])("has the bytes of the file, in parts of %i", async (length) => {
    const stored = new Stored();
    await stored.write(5, "one", "twö");
    const file = bytesOf(stored.disk, fileName(5, "snap"));
    for (const reading of [stored.store.open(), live("one", "twö").reading])
      expect([reading.place, await allBytesOf(reading, length)]).toEqual([placeAt(5), file]);
  });

  it("makes a piece only when it is needed", async () => {
    const { reading, pieces } = live("one", "two");
    reading.bytes(0, 12 + snapshotHead(5).length, () => {});
    expect([await nextOf(reading), pieces]).toEqual(["one", ["two"]]);
  });

  it("refuses a read out of order or after its end, and is released once", async () => {
    const [{ reading, release }, done] = [live("one"), vi.fn()];
    reading.bytes(1, 1, done);
    reading.close();
    reading.close();
    reading.bytes(0, 1, done);
    const refusal = [
      expect.objectContaining({ message: expect.stringContaining("in order") }),
      "",
      0,
    ];
    expect([done.mock.calls, await nextOf(reading)]).toEqual([[refusal, refusal], null]);
    expect(release).toHaveBeenCalledOnce();
  });
});
