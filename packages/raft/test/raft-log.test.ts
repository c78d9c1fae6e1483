/** The host's view of the log, under its released names. */
import { expect, it } from "vitest";
import { emptyConfiguration, message } from "../src/index.ts";
import { entryAt, follower } from "./hosted.ts";

const snapshotAt = (index: number) => ({ index, term: 3, configuration: emptyConfiguration });

it("compares and reads entries", () => {
  const { log } = follower({ terms: [2, 2, 3] }).raft;
  expect([log.matches(2, 3), log.matches(3, 2)]).toEqual([true, false]);
  expect([log.isUpToDate(3, 4), log.isUpToDate(3, 3), log.isUpToDate(2, 9)]).toEqual([
    true,
    false,
    false,
  ]);
  expect(log.slice(2, 4)).toEqual([entryAt(2, 2), entryAt(3, 2)]);
  log.commitMatching(2, 4);
  log.commitMatching(2, 3);
  expect(log.committed).toBe(3);
});

it("[R4] hands out each entry once to store, and once to apply", () => {
  const { log } = follower().raft;
  const entries = [entryAt(2, 1), entryAt(3, 1)];
  log.append(entries);
  log.commitTo(2);
  expect([log.hasEntriesToStore, log.entriesToStore]).toEqual([true, entries]);
  expect([log.hasEntriesToApply, log.entriesToApply]).toEqual([true, [entries[0]]]);
  log.handOut(log.entriesToApply);
  expect([log.hasEntriesToStore, log.hasEntriesToApply]).toEqual([false, false]);
  expect([log.applying, log.applied]).toEqual([2, 1]);
});

it("[R8] has a snapshot until the newest is stored, and refuses one behind the commit", () => {
  const { log } = follower({ terms: [2, 2, 3], commit: 3 }).raft;
  expect(() => log.restore(snapshotAt(2))).toThrow("snapshot 2 is behind the commit");
  log.restore(snapshotAt(3));
  log.restore(snapshotAt(7));
  log.compact(7);
  log.storedSnapshot(3);
  expect([log.hasSnapshot, log.snapshotToStore, log.applied]).toEqual([true, snapshotAt(7), 3]);
  log.storedSnapshot(7);
  expect([log.hasSnapshot, log.applied, log.firstIndex]).toEqual([false, 7, 8]);
});

it("[R4] applies what follows a snapshot, although the entries before it were never reported", () => {
  const { raft } = follower({ terms: [1], options: { applyBytesMax: 6 } });
  raft.step(message("heartbeat", { commit: 2 }, 2, 1, 1));
  expect(raft.ready().committed).toHaveLength(1);
  raft.log.restore(snapshotAt(7));
  raft.log.append([entryAt(8, 3)]);
  raft.log.commitTo(8);
  raft.persisted(raft.ready().number);
  expect(raft.ready().committed).toEqual([entryAt(8, 3)]);
});

it("lets a host move its cursors", () => {
  const { raft } = follower({ terms: [1, 1, 1] });
  Object.assign(raft.log, { committed: 4, applying: 3, applied: 2 });
  expect([raft.log.applied, raft.ready().committed]).toEqual([2, [entryAt(4, 1)]]);
});
