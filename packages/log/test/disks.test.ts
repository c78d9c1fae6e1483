/** The disk in memory, and the view that can't change a disk. */
import { type Disk, readOnly, recover } from "@copse/log";
import { describe, expect, it, vi } from "vitest";
import { diskContract } from "../../../test/contracts/ports/disk.ts";
import { memoryDisk } from "../../../test/support/memory-disk.ts";
import { bytesOf, directory, entryAt, fileName, idle, put, segmentHead } from "./files.ts";

describe("the disk in memory", () => {
  diskContract(memoryDisk, (disk) => disk);

  it("loses in a crash only what was neither synced nor written again", async () => {
    const disk = memoryDisk();
    const append = (name: string, text: string, isSynced: boolean): void =>
      disk.append(name, disk.encode([text]), isSynced, () => {});
    append("a", "kept", true);
    append("a", "lost", false);
    append("b", "lost", false);
    append("c", "again", false);
    disk.rewrite("c");
    // The sync of a file that was cut meanwhile does not cover later bytes.
    append("d", "cut off", true);
    disk.truncate("d", 3);
    await idle();
    append("d", "lost", false);
    disk.crash();
    expect(disk.list().map((name) => disk.decode(bytesOf(disk, name)))).toEqual([
      "kept",
      "again",
      "cut",
    ]);
  });

  it("names a file that is missing", async () => {
    const [disk, done] = [memoryDisk(), vi.fn()];
    expect(() => disk.size("a")).toThrow("no file a");
    disk.readLater("a", 0, 1, done);
    await idle();
    expect(done.mock.calls).toEqual([[new Error("no file a"), new Uint8Array()]]);
  });
});

describe("a read-only disk", () => {
  it("lets recovery read a torn log, and changes no file", () => {
    const [disk, name] = [memoryDisk(), fileName(1, "wal")];
    put(disk, name, segmentHead(1), "E 1 1 x", Uint8Array.of(7));
    put(disk, "removed-1.tmp", "left");
    const before = bytesOf(disk, name);
    const view = readOnly(disk);
    expect(recover(view, directory, () => {})).toMatchObject({
      entries: [entryAt(1)],
      tornBytes: 1,
    });
    for (const write of [
      () => view.append(name, before, true, () => {}),
      () => view.commit(name, before, () => {}),
      () => view.rename(name, "other", () => {}),
    ])
      expect(write).toThrow("read-only");
    expect([disk.list().length, bytesOf(disk, name)]).toEqual([2, before]);
  });

  it("converts and reads bytes like its disk", async () => {
    const disk: Disk = memoryDisk();
    const [view, done] = [readOnly(disk), vi.fn()];
    const bytes = view.encode(["a", "b"]);
    put(disk, "a", bytes);
    view.readLater("a", 0, 9, done);
    await idle();
    expect([view.base64(bytes), view.keep!(bytes), done.mock.calls]).toEqual([
      "YWI=",
      ["ab"],
      [[null, bytes]],
    ]);
    disk.keep = () => ["kept"];
    expect(view.keep!(bytes)).toEqual(["kept"]);
  });
});
