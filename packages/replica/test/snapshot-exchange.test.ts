/** A half of a snapshot is kept only while it is needed. */
import { SnapshotStore } from "@copse/log";
import { emptyConfiguration, message } from "@copse/raft";
import { expect, it } from "vitest";
import { memoryDisk } from "../../../test/support/memory-disk.ts";
import { settled } from "../../../test/support/settled.ts";
import { SnapshotExchange } from "../src/snapshots/snapshot-exchange.ts";

const [index, term, configuration] = [100, 1, emptyConfiguration];

function begin() {
  const disk = memoryDisk();
  const sent: unknown[] = [];
  const exchange = new SnapshotExchange({
    store: new SnapshotStore(disk, [], null, "d", (error) => expect.fail(error.message)),
    clock: { now: () => 0, wall: () => 0 },
    send: (_to, message) => sent.push(message),
    defer: (run) => run(),
    restorer: () => ({ add: () => {}, install: () => {} }),
    onSent: () => {},
    onUnreadable: () => {},
    onReceived: () => {},
  });
  exchange.receive(2, { kind: "offer", index, term, configuration }, 0);
  exchange.receive(2, { kind: "piece", index, number: 0, text: "T" }, 0);
  return { disk, sent, exchange };
}

it("drops an incoming snapshot when another leader sends the entries", async () => {
  const { disk, exchange } = begin();
  await settled();
  exchange.tick(99);
  expect(disk.list()).toHaveLength(1);
  exchange.tick(100);
  expect(disk.list()).toEqual([]);
});

const older = { kind: "offer", index: index - 1, term, configuration } as const;

it("continues a transfer after a late offer of an older snapshot", async () => {
  const { sent, exchange } = begin();
  await settled();
  exchange.receive(2, older, 0);
  exchange.receive(2, { ...older, index }, 0);
  expect(sent.at(-1)).toEqual({ kind: "wanted", index, number: 1 });
});

it.each([2, 3])("accepts an older snapshot from member %i after a link is lost", (from) => {
  const { sent, exchange } = begin();
  exchange.lost(from);
  exchange.receive(from, older, 0);
  expect(sent.at(-1)).toEqual({ kind: "wanted", index: older.index, number: 0 });
});

it("stores a snapshot only with all pieces of its own sender", async () => {
  const { disk, exchange } = begin();
  const isStoredAfterPieceOf = async (from: number): Promise<boolean> => {
    exchange.receive(from, { kind: "piece", index, number: 1, text: "T" }, 0);
    await settled();
    exchange.receive(2, { kind: "end", index, number: 2, message: message("snapshot", {}) }, 0);
    await settled();
    return disk.list().some((name) => name.endsWith(".snap"));
  };
  expect(await isStoredAfterPieceOf(3)).toBe(false);
  expect(await isStoredAfterPieceOf(2)).toBe(true);
});
