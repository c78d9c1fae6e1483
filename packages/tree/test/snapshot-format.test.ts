/** A build that would misread a snapshot refuses it. 0.6 and 0.7 read the formats up to 9. */
import { rulesPath, textValue, type Value } from "@copse/protocol";
import { expect, it } from "vitest";
import { open } from "../src/access/acl.ts";
import { documentOf } from "../src/access/rules-document.ts";
import { amendNote } from "../src/operations/job-notes.ts";
import { Work } from "../src/operations/work.ts";
import { SnapshotLoader, SnapshotWriter, snapshotFormatOf } from "../src/snapshot.ts";
import { Tree } from "../src/tree.ts";
import { persistent } from "../src/znode.ts";

/** @param reads the newest format of entries that the only member reads */
function treeWithNote(reads: number): Tree {
  const tree = new Tree();
  const row = { id: "1", isVoting: true, url: "", peer: "", directory: "d", isUp: true, reads };
  tree.ensemble = { ...tree.ensemble, members: [{ ...row, role: "voter" }] };
  const work = new Work(tree);
  const born = { value: null, acl: open, kind: persistent };
  work.create("/jobs", tree.root, born);
  work.create("/jobs/job-1", tree.find("/jobs")!, born);
  amendNote(work, tree.find("/jobs/job-1")!, { crashes: 1 });
  work.finish();
  tree.zxid = work.zxid;
  return tree;
}

it("[F1] a snapshot has format 10 while it contains a job note", () => {
  const tree = treeWithNote(18);
  expect(snapshotFormatOf(tree)).toBe(10);
  const loader = new SnapshotLoader();
  const text = new SnapshotWriter(tree).piece(1_000_000)!;
  loader.add(text);
  expect(new SnapshotWriter(loader.finish()).piece(1_000_000)).toBe(text);
  const work = new Work(tree);
  work.remove("/jobs/job-1", tree.find("/jobs/job-1")!);
  work.finish();
  expect(snapshotFormatOf(tree)).toBeLessThan(10);
});

it("[F1] a member of 0.7 can load the snapshots of the others", () => {
  expect(snapshotFormatOf(treeWithNote(17))).toBeLessThan(10);
});

it("[F1] a newer format has an error of its own, so that recovery keeps the file", () => {
  const text = new SnapshotWriter(treeWithNote(18)).piece(1_000_000)!;
  expect(() => new SnapshotLoader().add(text.replace('"format":10', '"format":99'))).toThrow(
    expect.objectContaining({ name: "UnknownFormatError" }),
  );
});

it("[F1] rules that name sasl need txns of format 20, and give a snapshot format 11", () => {
  const rules = [{ path: "/a", allow: [{ scheme: "sasl", id: "ann", perms: ["read"] }] }];
  const value = textValue(JSON.stringify({ version: 1, otherwise: "deny", rules }), 1_000) as Value;
  expect(documentOf(value, 19)).toBe("rules[0].allow[0].id: not one that its scheme takes");
  const tree = treeWithNote(20);
  const work = new Work(tree);
  work.create(rulesPath, tree.find("/copse")!, { value, acl: open, kind: persistent });
  work.finish();
  tree.zxid = work.zxid;
  expect(snapshotFormatOf(tree)).toBe(11);
  const loader = new SnapshotLoader();
  loader.add(new SnapshotWriter(tree).piece(1_000_000)!);
  expect(loader.finish().rules).not.toBeNull();
});
