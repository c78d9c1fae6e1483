/** Members compare hashes of their states, also while a state is replaced. */
import { Tree } from "@copse/tree";
import { expect, it } from "vitest";
import { Comparison, type ComparisonState } from "../src/ensemble/comparison.ts";
import type { PeerMessage } from "../src/peers/peer-message.ts";

function comparisonOf(tree: Tree, told: PeerMessage[], proposed: unknown[] = []): Comparison {
  const state = {
    tree,
    clock: { now: () => 0, wall: () => 0 },
    coordinator: { isHere: false, member: "1" },
    proposals: { add: (txn: unknown) => proposed.push(txn) },
    roster: { others: ["1", "2"], places: [{ id: "1" }] },
    edges: { following: [] },
    tell: (_peer: string, message: PeerMessage) => told.push(message),
    tally: { hashMismatches: 0 },
    trace: null,
  };
  const options = { member: "3", compareMs: 3_600_000 };
  return new Comparison(options, state as unknown as ComparisonState);
}

it("sends no hash that mixes two states", () => {
  const told: PeerMessage[] = [];
  const tree = new Tree();
  const comparison = comparisonOf(tree, told);
  comparison.begin();
  comparison.look();
  expect(told).toMatchObject([{ kind: "hash" }]);
  comparison.begin();
  tree.adopt(new Tree());
  comparison.restored();
  comparison.look();
  expect(told).toHaveLength(1);
});

it.each([1, 2])("keeps a peer's hash of this member's next entry, with %i marks", (marks) => {
  const told: PeerMessage[] = [];
  const tree = new Tree();
  tree.index = 7;
  const comparison = comparisonOf(tree, told);
  const results: unknown[] = [];
  comparison.compare((result) => results.push(result));
  // The peers have applied the next entry, which starts the comparison.
  for (const member of ["1", "2"])
    comparison.receive(member, { kind: "hash", index: 7, hash: "same" });
  for (let mark = 0; mark < marks; mark++) comparison.begin();
  comparison.look();
  expect(results).toMatchObject([{ zxid: 0 }]);
  expect([...(results[0] as { hashes: ReadonlyMap<string, string> }).hashes.keys()]).toEqual([
    "1",
    "2",
    "3",
  ]);
});

it("asks again if the coordinator changes, because the txn may be lost", () => {
  const proposed: unknown[] = [];
  const comparison = comparisonOf(new Tree(), [], proposed);
  comparison.coordinated();
  expect(proposed).toEqual([]);
  comparison.compare(() => {});
  comparison.coordinated();
  expect(proposed).toMatchObject([{ kind: "hash" }, { kind: "hash" }]);
});
