/** The newest changes are the same after a snapshot. */
import type { Piece } from "@copse/protocol";
import { decodeValue, isValue, type Stat, type Value } from "@copse/protocol";
import { AclTable, type Change, open, Tree } from "@copse/tree";
import { describe, expect, it } from "vitest";
import { ChangeBuffer } from "../src/following/change-buffer.ts";

function heldValue(message: Record<string, unknown>): Value | null {
  const value = decodeValue(message, 1_000_000);
  if (!isValue(value)) throw new Error("no value");
  return value;
}

const values = [
  heldValue({}),
  heldValue({ data: "" }),
  heldValue({ data: "plain" }),
  heldValue({ data: 'quoted "text"\nof two lines, with a \\ and an é' }),
  heldValue({ data: "AAAA" }),
  heldValue({ data: "é\n" }),
  heldValue({ data64: Buffer.from([0xff, 0xfe, 0xfd]).toString("base64") }),
  heldValue({ data64: Buffer.alloc(5_000, 0xff).toString("base64") }),
];

const stat: Stat = {
  czxid: 2 ** 40,
  mzxid: 2 ** 40 + 1,
  pzxid: 3,
  ctime: 1_800_000_000_001,
  mtime: 1_800_000_000_002,
  version: -2,
  cversion: 5,
  aversion: 6,
  ephemeralOwner: null,
  dataLength: 7,
  numChildren: 8,
};

function changeOf(members: Partial<Change>): Change {
  const plain = { kind: "changed", path: "/n", value: null, stat, acl: open } as const;
  return { ...plain, before: null, parentAcl: null, isEphemeral: false, ...members };
}

function historyOf(lines: Iterable<Piece>): ChangeBuffer {
  const buffer = new ChangeBuffer(1_000, 1_000_000);
  for (const line of lines) buffer.restore(line, new Tree());
  return buffer;
}

function seen(buffer: ChangeBuffer): unknown {
  return buffer
    .since(0)
    ?.map(({ changes }) =>
      changes.map(({ value }) => value && [value.json, value.bytes, value.isBase64]),
    );
}

describe("the history in a snapshot", () => {
  const buffer = new ChangeBuffer(1_000, 1_000_000);
  for (const [at, value] of values.entries()) {
    buffer.add(at + 1, [changeOf({ path: `/n${at}`, value })]);
  }

  it("keeps text as text, and bytes as bytes", () => {
    expect(seen(historyOf(buffer.lines(5)))).toEqual(seen(buffer));
  });

  it("shares a value with the znode that still has it", () => {
    const restored = new ChangeBuffer(1_000, 1_000_000);
    const [quoted, bytes] = [values[3]!, values[6]!];
    const tree = {
      find: (path: string) =>
        ({ "/n3": { value: quoted }, "/n6": { value: quoted } })[path] as ReturnType<Tree["find"]>,
      texts: new Tree().texts,
    };
    for (const line of buffer.lines(5)) restored.restore(line, tree);
    const kept = restored.since(0)!.map(({ changes }) => changes[0]!.value);
    expect(kept[3]).toBe(quoted);
    expect(kept[6]).toEqual(bytes);
  });

  it("omits the oldest long values, and has all changes after its floor", () => {
    const full = new ChangeBuffer(1_000, 64_000_000);
    const change = changeOf({ value: heldValue({ data: "x".repeat(100_000) }) });
    for (let zxid = 1; zxid <= 200; zxid++) full.add(zxid, [change]);
    const lines = full.lines(5);
    const stored = [lines.next().value!];
    // Changes that are dropped or added during the write make no difference.
    full.shed();
    full.add(201, [change]);
    stored.push(...lines);
    const restored = new ChangeBuffer(1_000, 64_000_000);
    for (const line of stored) restored.restore(line, new Tree());
    const newest = Array.from({ length: 83 }, (_, at) => 118 + at);
    expect([restored.floor, restored.since(116)]).toEqual([117, null]);
    expect(restored.since(117)?.map(({ zxid }) => zxid)).toEqual(newest);
  });

  it("drops the older half if memory is short, and still has all changes after its floor", () => {
    const full = new ChangeBuffer(1_000, 1_000_000);
    const value = heldValue({ data: "x".repeat(1_000) });
    const change = changeOf({ value });
    for (let zxid = 1; zxid <= 100; zxid++) full.add(zxid, [change]);
    full.shed();
    expect([full.floor, full.since(49), full.since(50)?.map(({ zxid }) => zxid)]).toEqual([
      50,
      null,
      Array.from({ length: 50 }, (_, at) => 51 + at),
    ]);
    full.add(101, [change]);
    expect(full.since(99)?.map(({ zxid }) => zxid)).toEqual([100, 101]);
  });

  it("tells text from bytes if an older build did not mark them", () => {
    const older = [...buffer.lines(5)].map((line) =>
      String(line).replace(/,"isBase64":(true|false)/, ""),
    );
    expect(older.join()).not.toContain("isBase64");
    expect(seen(historyOf(older))).toEqual(seen(buffer));
  });
});

describe("the history in memory", () => {
  const acls = new AclTable();
  const acl = acls.of([{ id: "world", allow: ["read"] }] as never, null);
  const kinds: readonly Partial<Change>[] = [
    {},
    { kind: "created", stat: { ...stat, ttl: 1_000 }, value: values[2]! },
    { kind: "created", stat: { ...stat, container: true } },
    { kind: "created", stat: { ...stat, ephemeralOwner: "s1" }, isEphemeral: true },
    { kind: "deleted", stat: null, parentAcl: acl, isEphemeral: true },
    { kind: "acl", acl, before: open, parentAcl: open },
    { kind: "children", path: "/" },
  ];

  it("returns each change as it was, however many are added and dropped", () => {
    const buffer = new ChangeBuffer(1_000, 1_000_000);
    const txns: { readonly zxid: number; readonly changes: readonly Change[] }[] = [];
    for (let zxid = 1; zxid <= 5_000; zxid++) {
      // Some txns have several hundred changes.
      const length = zxid % 701 === 0 ? 700 : 1 + (zxid % 3);
      const changes = Array.from({ length }, (_, at) =>
        changeOf({ path: `/n${zxid}`, ...kinds[(zxid + at) % kinds.length] }),
      );
      txns.push({ zxid, changes });
      buffer.add(zxid, changes);
      if (zxid % 391 === 0) {
        const left = txns.filter((txn) => txn.zxid > buffer.floor);
        expect(buffer.since(buffer.floor)).toEqual(left);
        expect(buffer.since(zxid - 5)).toEqual(left.slice(-5));
      }
    }
    expect(buffer.floor).toBeGreaterThan(4_000);
  });

  it.each([0, 1, 4, 11])("writes one moment, whatever is added after %i lines", (first) => {
    const buffer = new ChangeBuffer(10, 1_000_000);
    const add = (from: number, to: number): void => {
      for (let zxid = from; zxid <= to; zxid++) buffer.add(zxid, [changeOf({ path: `/n${zxid}` })]);
    };
    add(1, 10);
    const lines = buffer.lines(5);
    const read = Array.from({ length: first }, () => lines.next().value!);
    add(11, 13);
    if (first < 11) read.push(lines.next().value!);
    add(14, 200);
    const before = historyOf([...read, ...lines]).since(0)!;
    expect(before.map(({ changes }) => changes[0]!.path)).toEqual(
      Array.from({ length: 10 }, (_, at) => `/n${at + 1}`),
    );
  });
});

it("[C17] keeps fewer changes while it has a second limit", () => {
  const buffer = new ChangeBuffer(1_000, 1_000_000);
  const add = (zxid: number) => buffer.add(zxid, [changeOf({ value: heldValue({ data: "ab" }) })]);
  for (const zxid of [1, 2, 3, 4]) add(zxid);
  buffer.limitTo(4);
  expect(buffer.floor).toBe(2);
  add(5);
  buffer.limitTo(Number.POSITIVE_INFINITY);
  add(6);
  expect(buffer.floor).toBe(3);
});
