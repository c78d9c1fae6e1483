/** A reap checks its znode again, because a write may have been ordered before it. */
import { textValue, type Value } from "@copse/protocol";
import { expect, it } from "vitest";
import { open } from "../src/access/acl.ts";
import { apply } from "../src/apply.ts";
import { Work } from "../src/operations/work.ts";
import { snapshotFormatOf } from "../src/snapshot.ts";
import { Tree } from "../src/tree.ts";
import { kindOf, persistent, room } from "../src/znode.ts";

const title = textValue("title", 100) as Value;

it.each([
  ["a room with data", "refused", room, title, 11],
  ["an empty room", "done", room, null, 1],
  ["a TTL znode with data", "done", kindOf(null, 997, false), title, 1],
])("[O6] the reap of %s is %s", (_name, outcome, kind, value, format) => {
  const tree = new Tree();
  const work = new Work(tree);
  work.create("/a", tree.find("/")!, { value, acl: open, kind });
  const folder = tree.find("/a")!;
  work.create("/a/guest", folder, { value: null, acl: open, kind: persistent });
  work.remove("/a/guest", tree.find("/a/guest")!);
  work.finish();
  const result = apply(tree, { kind: "reap", path: "/a", czxid: folder.czxid }, 5_000, 1);
  expect([result.outcome, snapshotFormatOf(tree)]).toEqual([outcome, format]);
});
