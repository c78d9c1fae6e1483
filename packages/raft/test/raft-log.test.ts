/** A member's log, and what its host has yet to store and apply. */
import { expect, it } from "vitest";
import { emptyConfiguration, message } from "../src/index.ts";
import { LocalState } from "../src/local-state.ts";
import { entryAt, follower } from "./hosted.ts";
import { options } from "./options.ts";

const snapshotAt = (index: number) => ({ index, term: 3, configuration: emptyConfiguration });

/** @param terms of the entries from index 2 on */
function stateWith(terms: readonly number[], commit: number): LocalState {
  return new LocalState(
    { ...options, id: 1, checksQuorum: false, preVotes: false, snapshot: () => snapshotAt(1) },
    {
      hardState: { term: 4, vote: 0, commit },
      base: { index: 1, term: 1 },
      configuration: { ...emptyConfiguration, voters: [1, 2, 3] },
      entries: terms.map((term, at) => entryAt(at + 2, term)),
    },
  );
}

it("compares and reads entries", () => {
  const { log } = follower({ terms: [2, 2, 3] }).raft;
  expect([log.isUpToDate(3, 4), log.isUpToDate(3, 3), log.isUpToDate(2, 9)]).toEqual([
    true,
    false,
    false,
  ]);
  expect(log.slice(2, 4)).toEqual([entryAt(2, 2), entryAt(3, 2)]);
});

it("commits an entry that is named by its term only if the log has it", () => {
  const { log } = stateWith([2, 2, 3], 1);
  log.commitIfPresent({ index: 4, term: 2 });
  log.commitIfPresent({ index: 3, term: 2 });
  expect(log.committed).toBe(3);
});

it("[R3] throws instead of losing a committed entry or leaving a gap", () => {
  const local = stateWith([1, 1, 1], 3);
  expect(() => local.put(entryAt(3, 2))).toThrow("would replace what is committed");
  expect(() => local.put(entryAt(6, 2))).toThrow("would leave a gap");
  expect(() => local.log.commit(5)).toThrow("this log ends at 4");
  expect(() => local.backlog.finishEntries(4, 0)).toThrow("beyond what is committed");
});

it("looks for no conflict before the last compacted entry", () => {
  const { log } = stateWith([2, 3, 4], 4);
  log.dropThrough(3);
  expect(log.lastWithin({ index: 4, term: 2 })).toEqual({ index: 2, term: 0 });
});

it("[R4] hands out each entry once to store, and once to apply", () => {
  const local = stateWith([], 1);
  const { backlog } = local;
  const entries = [entryAt(2, 1), entryAt(3, 1)];
  for (const entry of entries) local.put(entry);
  local.log.commit(2);
  expect([backlog.hasEntriesToStore, backlog.entriesToStore]).toEqual([true, entries]);
  expect([backlog.hasEntriesToApply, backlog.entriesToApply]).toEqual([true, [entries[0]]]);
  backlog.handOut(backlog.entriesToApply);
  expect([backlog.hasEntriesToStore, backlog.hasEntriesToApply]).toEqual([false, false]);
  expect([backlog.applying, backlog.applied]).toEqual([2, 1]);
});

it("[R8] has a snapshot until the newest is stored, and refuses one behind the commit", () => {
  const { log, backlog } = stateWith([2, 2, 3], 3);
  expect(() => log.restartAfter(snapshotAt(2))).toThrow("snapshot 2 is behind the commit");
  for (const snapshot of [snapshotAt(3), snapshotAt(7)]) {
    log.restartAfter(snapshot);
    backlog.addSnapshot(snapshot);
  }
  backlog.finishSnapshot(3);
  expect([backlog.awaitsSnapshot, backlog.snapshotToStore, backlog.applied]).toEqual([
    true,
    snapshotAt(7),
    1,
  ]);
  backlog.finishSnapshot(7);
  expect([backlog.awaitsSnapshot, backlog.applied, log.firstIndex]).toEqual([false, 7, 8]);
});

it("[R4] applies what follows a snapshot, although the entries before it were never reported", () => {
  const { raft } = follower({ terms: [1], options: { applyBytesMax: 6 } });
  raft.step(message("heartbeat", { commit: 2 }, 2, 1, 1));
  expect(raft.ready().committed).toHaveLength(1);
  const configuration = { ...emptyConfiguration, voters: [1, 2, 3] };
  raft.step(message("snapshot", { snapshot: { ...snapshotAt(7), configuration } }, 2, 1, 3));
  const entries = [entryAt(8, 3)];
  raft.step(message("append", { index: 7, logTerm: 3, entries, commit: 8 }, 2, 1, 3));
  raft.persisted(raft.ready().number);
  expect(raft.ready().committed).toEqual(entries);
});
