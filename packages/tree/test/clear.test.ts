import { expect, it } from "vitest";
import { Tree } from "../src/tree.ts";

it("a znode of a cleared tree leads only to its ancestors", () => {
  const tree = new Tree();
  const { parent } = tree.find("/copse/config")!;
  tree.clear();
  expect([parent!.child("config"), parent!.parent!.child("copse")]).toEqual([undefined, undefined]);
});

it("an open reader still gets the whole state", () => {
  const tree = new Tree();
  const reader = tree.read("/", Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY);
  tree.clear();
  expect([...reader.rest()].map(({ path }) => path)).toEqual(["/", "/copse", "/copse/config"]);
});
