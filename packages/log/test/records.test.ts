/** The formats on disk, which later releases must still read. */
import { type Disk, recordPlaces, recover } from "@copse/log";
import { type Entry, Parts, partsOf, payloadText } from "@copse/raft";
import { describe, expect, it, vi } from "vitest";
import {
  encodeRecord,
  findRecord,
  headBytes,
  payloadBytesMax,
  readRecord,
  readRecordBytes,
} from "../src/record.ts";
import { decodeGroup, encodeGroup } from "../src/segment.ts";
import {
  directory,
  emptyWal,
  entryAt,
  fileName,
  put,
  quickDisk,
  segmentHead,
  stored,
} from "./files.ts";

const disk = quickDisk();

describe("a record", () => {
  it("is whole, damaged, or the end", () => {
    const bytes = encodeRecord(disk, ["a"]);
    expect([0, 1, 13].map((offset) => readRecord(disk, bytes, offset))).toEqual([
      { kind: "whole", payload: "a", next: 13 },
      { kind: "bad" },
      { kind: "end" },
    ]);
    expect([0, 1].map((offset) => findRecord(disk, bytes, offset))).toEqual([0, -1]);
    expect(() => encodeRecord(disk, [""])).toThrow("must not be empty");
  });

  it("is damaged if it is cut, even if the checksum fits by chance", () => {
    const blind = { encode: disk.encode.bind(disk), crc32: () => 0 };
    expect(readRecordBytes(blind, encodeRecord(blind, ["ab"]).subarray(0, -1), 0).kind).toBe("bad");
  });

  it("has the same limit for writing and for reading", () => {
    // Memory that is never touched costs nothing.
    const bytes = new Uint8Array(headBytes + payloadBytesMax + 1);
    const blind = (size: number) => ({ encode: () => bytes.subarray(0, size), crc32: () => 0 });
    encodeRecord(blind(bytes.length - 1), []);
    expect(readRecordBytes(blind(0), bytes, 0).kind).toBe("whole");
    expect(() => encodeRecord(blind(bytes.length), [])).toThrow("exceeds the limit");
    const head = new DataView(bytes.buffer);
    head.setUint32(4, payloadBytesMax + 1);
    head.setUint32(8, Math.imul(payloadBytesMax + 1, 0x9e3779b1));
    expect(readRecordBytes(blind(0), bytes, 0).kind).toBe("bad");
  });
});

describe("a group commit", () => {
  const long = "é".repeat(5_000);

  it("has a line for each hard state, restart and entry", () => {
    const hardState = { term: 3, vote: 2, commit: 1 };
    const restart = { index: 4, term: 3 };
    const text = encodeGroup([{ entries: [entryAt(5, "a b", 3)], hardState, restart }]).join("");
    expect(text).toBe("H 3 2 1\nR 4 3\nE 5 3 a b");
    const receive = vi.fn();
    const receivers = { entry: receive, hardState: receive, restart: receive };
    decodeGroup(disk, disk.encode([text]), receivers);
    expect(receive.mock.calls.flat()).toEqual([hardState, restart, entryAt(5, "a b", 3)]);
    for (const unknown of ["X 1 1", `X 1 1 ${long}`, "R 4 3\n", "\nR 4 3"])
      expect(() => decodeGroup(disk, disk.encode([unknown]), receivers)).toThrow("a newer build");
  });

  it("gives a long payload to the disk without a copy, and joins short ones", () => {
    const entries = [entryAt(1, "a"), entryAt(2, long)];
    expect(encodeGroup([{ entries, hardState: null, restart: null }])).toEqual([
      "E 1 1 a\nE 2 1 ",
      long,
    ]);
  });

  it.each([false, true])(
    "returns payloads of any length (the disk keeps long ones: %s)",
    async (keeps) => {
      const disk: Disk = quickDisk();
      if (keeps) disk.keep = (bytes) => [disk.decode(bytes), ""];
      const entries: Entry[] = [
        entryAt(1, long, 12),
        entryAt(2, new Parts(["a", long, "b"]), 12),
        entryAt(3, "", 12),
        { ...entryAt(4, long, 12), kind: "change", change: { transition: "auto", changes: [] } },
      ];
      await stored(emptyWal(disk), ...entries);
      const found = recover(disk, directory, () => {}).entries;
      const plain = (entry: Entry): unknown => ({
        ...entry,
        payload: [payloadText(entry.payload), entry.payload.length],
      });
      expect(found.map(plain)).toEqual(entries.map(plain));
      expect(partsOf(found[0]!.payload)).toHaveLength(keeps ? 2 : 1);
    },
  );
});

it("the place of an entry is that of its newest record before any damage", () => {
  const disk = quickDisk();
  const [first, second] = [fileName(1, "wal"), fileName(3, "wal")];
  put(disk, first, segmentHead(1), "H 1 0 0\nE 1 1 x\nE 2 1 x", "E 2 2 x");
  put(disk, second, segmentHead(3), "R 2 2\nE 3 2 x", Uint8Array.of(1), "E 4 2 x");
  put(disk, "other", segmentHead(9), "E 9 2 x");
  const head = headBytes + segmentHead(1).length;
  expect([...recordPlaces(disk)]).toEqual([
    [1, { file: first, offset: head }],
    [2, { file: first, offset: head + headBytes + 23 }],
    [3, { file: second, offset: head }],
  ]);
});
