/** A coordinator that leaves the ensemble changes the members of the consensus first. */
import type { MemberChange } from "@copse/raft";
import { type MemberRow, Tree } from "@copse/tree";
import { expect, it } from "vitest";
import type { Consensus, EnsembleOptions } from "../src/ensemble/ensemble-options.ts";
import { Upkeep, type UpkeepState } from "../src/ensemble/upkeep.ts";
import { nothingRelayed } from "../src/peers/edge-message.ts";

type Said =
  readonly ["change", readonly MemberChange[]] | readonly ["hand over", readonly number[]];

/**
 * The actions of leader 1 with these voters in the consensus, these roles in the member table, and
 * the members in `caughtUp` ready to lead.
 */
function said(
  voters: readonly number[],
  roles: Readonly<Record<string, MemberRow["role"]>>,
  caughtUp: readonly number[],
): readonly Said[] {
  const heard: Said[] = [];
  const tree = new Tree();
  const members = Object.entries(roles).map(
    ([id, role]): MemberRow => ({
      id,
      role,
      isVoting: voters.includes(Number(id)),
      url: "",
      peer: "",
      directory: id,
      isUp: true,
    }),
  );
  tree.ensemble = { cluster: "c", version: 1, leader: "1", isSettled: false, members };
  const consensus: Consensus = {
    isFounded: true,
    members: { voters, outgoing: [], learners: [], learnersNext: [], autoLeave: false },
    needsSnapshot: false,
    lastIndex: 1,
    committedAtStart: 1,
    isCaughtUp: (id) => caughtUp.includes(id),
    acknowledged: () => 0,
    relayed: nothingRelayed,
    change: (changes) => heard.push(["change", changes]),
    handOver: (to = []) => heard.push(["hand over", to]),
  };
  const facts = {
    member: "1",
    url: "",
    peer: "",
    directory: "1",
    cluster: "c",
    isFounded: true,
    version: 1,
    founders: [],
    time: 0,
  };
  const factsOf = (id: string): typeof facts | undefined => (id === "1" ? facts : undefined);
  const state = {
    tree,
    consensus,
    coordinator: { isHere: true, term: 1, isHereIn: () => true },
    proposals: { add: () => {} },
    clock: { now: () => 1_000, wall: () => 0 },
    roster: { cluster: "c", factsOf },
  };
  new Upkeep(
    { member: "1", limits: tree.limits, rootAcl: null } as unknown as EnsembleOptions,
    state as unknown as UpkeepState,
  ).look();
  return heard;
}

it("hands over only to a member that stays and has all entries", () => {
  const roles = { 1: "leaving", 2: "voter", 3: "leaving" } as const;
  expect(said([1, 2, 3], roles, [2])).toEqual([["hand over", [2]]]);
  expect(said([1, 2, 3], roles, [])).toEqual([]);
});

it("adds new members while none is ready to lead, and removes others only if it stays itself", () => {
  const comes = { 1: "leaving", 2: "voter" } as const;
  expect(said([1], comes, [])).toEqual([["change", [{ kind: "add-learner", member: 2 }]]]);
  expect(said([1], comes, [2])).toEqual([["change", [{ kind: "add-learner", member: 2 }]]]);
  expect(said([1, 2], comes, [2])).toEqual([["hand over", [2]]]);
  const stays = { 1: "voter", 2: "voter", 3: "leaving" } as const;
  expect(said([1, 2, 3], stays, [2])).toEqual([["change", [{ kind: "remove", member: 3 }]]]);
});
