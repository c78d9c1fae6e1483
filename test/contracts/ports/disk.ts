/** The contract of every disk, simulated and real. */
import type { Disk } from "@copse/log";
import { expect, it } from "vitest";

/** @param reopen the same files, as after a restart */
export function diskContract(open: () => Disk, reopen: (disk: Disk) => Disk): void {
  const append = (disk: Disk, name: string, text: string, isSynced = true): Promise<void> =>
    new Promise((resolve, reject) =>
      disk.append(name, disk.encode([text]), isSynced, (error) =>
        error === null ? resolve() : reject(error),
      ),
    );
  const content = (disk: Disk, name: string): string =>
    disk.decode(disk.read(name, 0, disk.size(name)));

  it("appends in order, and calls back later", async () => {
    const disk = open();
    let isLater = false;
    const first = new Promise<void>((resolve) => {
      disk.append("a.wal", disk.encode(["one "]), true, () => {
        expect(isLater).toBe(true);
        resolve();
      });
    });
    isLater = true;
    await first;
    await append(disk, "a.wal", "two ", false);
    await append(disk, "a.wal", "három");
    expect(content(disk, "a.wal")).toBe("one two három");
    expect(disk.size("a.wal")).toBe(14);
  });

  it("commits in order, with only zeros after the last record, and continues after a cut", async () => {
    const disk = open();
    const commit = (text: string): Promise<void> =>
      new Promise((resolve, reject) =>
        disk.commit("a.wal", disk.encode([text]), (error) =>
          error === null ? resolve() : reject(error),
        ),
      );
    for (const text of ["one ", "x".repeat(20_000), " two ", "három"]) await commit(text);
    const whole = `one ${"x".repeat(20_000)} two három`;
    expect(content(disk, "a.wal").slice(0, whole.length)).toBe(whole);
    expect(content(disk, "a.wal").slice(whole.length)).toMatch(/^\0*$/);
    disk.truncate("a.wal", 8);
    const again = reopen(disk);
    await new Promise((resolve) => again.commit("a.wal", again.encode(["!"]), resolve));
    expect(content(again, "a.wal")).toMatch(/^one xxxx!\0*$/);
  });

  it("never writes memory of other buffers", async () => {
    const disk = open();
    // Short buffers share their memory.
    const [committed, neighbour] = [Buffer.from("committed"), Buffer.from("neighbour")];
    await new Promise((resolve) => disk.commit("a.wal", committed, resolve));
    disk.encode(["x".repeat(1_000)]);
    expect(String(neighbour)).toBe("neighbour");
  });

  it("rewrites the end of a file, and continues after it", async () => {
    const disk = open();
    const commit = (on: Disk, text: string): Promise<unknown> =>
      new Promise((resolve) => on.commit("a.wal", on.encode([text]), resolve));
    await commit(disk, "one two");
    const again = reopen(disk);
    again.finishRewrites();
    again.rewrite("a.wal", 4);
    expect(again.list()).toEqual(["a.wal"]);
    expect(content(again, "a.wal")).toMatch(/^one two\0*$/);
    again.truncate("a.wal", 7);
    await commit(reopen(again), " three");
    expect(content(again, "a.wal")).toMatch(/^one two three\0*$/);
  });

  it("lists files sorted, reads parts, cuts, renames over, removes", async () => {
    const disk = open();
    for (const name of ["b", "a", "c"]) await append(disk, name, `content of ${name}`);
    expect(disk.list()).toEqual(["a", "b", "c"]);
    expect(disk.decode(disk.read("a", 8, 100))).toBe("of a");
    disk.truncate("a", 7);
    expect(content(disk, "a")).toBe("content");
    await append(disk, "a", "!");
    expect(content(disk, "a")).toBe("content!");
    await new Promise<void>((resolve) => disk.rename("a", "b", () => resolve()));
    expect([disk.list(), content(disk, "b")]).toEqual([["b", "c"], "content!"]);
    await new Promise<void>((resolve) => disk.remove("b", () => resolve()));
    expect(disk.list()).toEqual(["c"]);
  });

  it("keeps a new file with the name of one that is being removed", async () => {
    const disk = open();
    await append(disk, "a", "old");
    const removed = new Promise((resolve) => disk.remove("a", resolve));
    await append(disk, "a", "new");
    expect([await removed, disk.list(), content(disk, "a")]).toEqual([null, ["a"], "new"]);
    expect(await new Promise((resolve) => disk.remove("missing", resolve))).toBeNull();
  });

  it("finishes a write to a file that is removed meanwhile", async () => {
    const disk = open();
    const writes = [
      append(disk, "a", "appended"),
      new Promise((resolve) => disk.commit("b", disk.encode(["x".repeat(5_000_000)]), resolve)),
    ];
    const removed = ["a", "b"].map((name) => new Promise((resolve) => disk.remove(name, resolve)));
    expect(await Promise.all([...writes, ...removed])).toEqual([undefined, null, null, null]);
    expect(disk.list()).toEqual([]);
  });

  it("encodes texts one after the other, with any characters, after the requested space", () => {
    const disk = open();
    for (const texts of [
      ["plain", "", "é"],
      ["é"],
      ["€uro", "plain"],
      ["😀"],
      ["x".repeat(9_000), "é"],
      [],
    ]) {
      const bytes = disk.encode(texts, 3);
      expect([bytes.length, disk.decode(bytes.subarray(3))]).toEqual([
        3 + Buffer.byteLength(texts.join("")),
        texts.join(""),
      ]);
    }
  });

  it("has the standard CRC-32", () => {
    const disk = open();
    expect(disk.crc32(disk.encode(["123456789"]))).toBe(0xcbf43926);
    expect(disk.crc32(new Uint8Array())).toBe(0);
  });
}
