/** The host's view of the members, and the exported functions over it. */
import { expect, it } from "vitest";
import { Progress } from "../src/members.ts";
import { follower, settledLeader } from "./hosted.ts";
import { voteResult } from "./member-adapters.ts";

const unknown = { state: "probe", match: 0, isActive: false, isLearner: false, isPaused: false };

it("a follower knows no progress of its peers, and no successor", () => {
  const { raft } = follower({ terms: [1] });
  expect(raft.members.progress.get(2)).toEqual({ ...unknown, next: 3 });
  expect(new Progress({})).toEqual({ ...unknown, next: 1 });
  expect(raft.transferee).toBe(0);
});

it("a leader's view stays the same object, and shows the newest progress", () => {
  const leader = settledLeader();
  const { members } = leader.raft;
  leader.raft.reportUnreachable(9);
  leader.propose();
  leader.acknowledge(2);
  expect(leader.raft.members).toBe(members);
  expect(members.progress.get(2)!.match).toBe(3);
});

it("half of the votes can't win an election, but can prevent it", () => {
  expect(voteResult(new Set([1, 2]), new Map([[1, true]]))).toBe("pending");
  expect(voteResult(new Set([1, 2]), new Map([[1, false]]))).toBe("lost");
});
