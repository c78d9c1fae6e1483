/** The invariants of a leader's view of one follower, whatever that follower answers. */
import fc from "fast-check";
import { expect, it } from "vitest";
import { Inflights } from "../src/quorum/inflights.ts";
import { Progress } from "../src/quorum/progress.ts";
import { Hosted } from "./hosted.ts";

/** It has acknowledged entry 5, and entries up to 9 are on their way with this commit index. */
function replicating(sentCommit: number): Progress {
  const inflights = new Inflights(9, 0);
  const progress = new Progress({ match: 5, next: 6, isLearner: false, isActive: true, inflights });
  progress.becomeReplicate();
  progress.sent(4, 0);
  return Object.assign(progress, { sentCommit });
}

it("a step back stays above the acknowledged entries, and forgets commits that may be lost", () => {
  const stepsBack: ((progress: Progress) => unknown)[] = [
    (progress) => progress.becomeProbe(),
    (progress) => progress.decrease(8, 0),
    (progress) => Object.assign(progress, { state: "probe" }).decrease(9, 0),
  ];
  const property = fc.property(fc.nat(9), fc.constantFrom(...stepsBack), (sentCommit, stepBack) => {
    const progress = replicating(sentCommit);
    stepBack(progress);
    expect([progress.next, progress.sentCommit]).toEqual([6, Math.min(sentCommit, 5)]);
  });
  fc.assert(property);
});

it("an answer that was known changes nothing", () => {
  const progress = replicating(0);
  progress.becomeSnapshot(20);
  expect([progress.update(5), progress.decrease(9, 0), progress.next]).toEqual([false, false, 21]);
});

it("a commit is worth a message only if the follower has more entries than it may commit", () => {
  expect([8, 9].map((sentCommit) => replicating(sentCommit).canBumpCommit(12))).toEqual([
    true,
    false,
  ]);
});

it("[R11] a full window takes no append", () => {
  const inflights = new Inflights(1, 0);
  inflights.add(1, 0);
  expect(() => inflights.add(2, 0)).toThrow("the window is full");
});

it("a member knows its own log, and at first no other", () => {
  const { progress } = new Hosted({ terms: [1, 1] }).raft.members;
  expect([...progress.values()].map(({ match }) => match)).toEqual([3, 0, 0]);
});
